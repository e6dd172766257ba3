"""The results of evaluations."""

from __future__ import annotations

from dataclasses import dataclass

from .._types import JSON, ErrorCode, Reason

MISSING_PROGRAM = (
    "a pattern has no program: remove what is not portable, such as a look-ahead; "
    "in a file or a test, take the definition from 'bandera export -o json --compiled'"
)


@dataclass(frozen=True, slots=True)
class Outcome:
    """A result. A flag creates its outcomes when it is compiled, and every evaluation shares them."""

    value: JSON
    variant: str | None
    reason: Reason
    error_code: ErrorCode | None = None
    error_message: str | None = None
    """Without a code, it names an attribute that the evaluation could not read."""
    is_fallthrough: bool = False
    """Whether the flag's rollout or weights decided."""


def failure(code: ErrorCode, message: str) -> Outcome:
    """Returns the outcome of an error."""
    return Outcome(None, None, Reason.ERROR, code, message)


class ContextError(Exception):
    """Ends an evaluation whose context cannot be read. The text has none of its values."""


class UnsupportedError(Exception):
    """Ends an evaluation that needs something which this SDK cannot evaluate, also inside a prerequisite or a segment."""
