"""Case folding that does not depend on the Unicode version of the interpreter."""

from .case_folding_table import CASE_FOLDING

_FOLDED = {point: point + delta for first, last, step, delta in CASE_FOLDING for point in range(first, last + 1, step)}


def fold(text: str) -> str:
    """Replaces each code point by its lowercase form."""
    return text.lower() if text.isascii() else text.translate(_FOLDED)
