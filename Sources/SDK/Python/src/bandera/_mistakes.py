"""Logs the wrong calls of a program."""

from __future__ import annotations

import logging
from collections.abc import Callable

from ._evaluation.outcomes import Outcome
from ._process import log_later
from ._types import ErrorCode

_LOGGED_MAX = 1000
# An outcome without a code has a value, but an attribute could not be read. The client reports other causes as events.
_CURES = {
    ErrorCode.FLAG_NOT_FOUND: "Check the key and the environment.",
    ErrorCode.TYPE_MISMATCH: "Use a getter or a default of the flag's type.",
    ErrorCode.TARGETING_KEY_MISSING: "Add targetingKey, or the flag's bucket_by attribute, to the context.",
    ErrorCode.INVALID_CONTEXT: "Pass a mapping, a dataclass or a model, with valid strings.",
    None: "Pass its data as strings, numbers, lists or mappings.",
}


class Mistakes:
    """Logs each flag and cause once."""

    def __init__(self, write: Callable[..., None] = log_later) -> None:
        self._write = write
        self._logged: dict[tuple[str, ErrorCode | None], object] = {}

    def log(self, flag: str, outcome: Outcome) -> None:
        """Logs the problem of an outcome with its cure, unless that was done before."""
        code, mark = outcome.error_code, object()
        # `setdefault` is atomic, so one of several threads logs.
        if code in _CURES and len(self._logged) < _LOGGED_MAX and self._logged.setdefault((flag, code), mark) is mark:
            result = f"returned the default ({code})" if code else "ignored an attribute"
            self._write(logging.WARNING, "Feature flags: %r %s: %s. %s", flag, result, outcome.error_message, _CURES[code])
