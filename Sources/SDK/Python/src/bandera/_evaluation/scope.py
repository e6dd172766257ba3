"""The state of one evaluation, and its access to the context and to other flags and segments."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any, Protocol, TypeVar

from .outcomes import Outcome
from .values import child_of, field_of, plain

FIELD_NAMES = ("targetingKey", "company", "plan", "role", "region")
Fields = tuple[str | None, str | None, str | None, str | None, str | None]

_STEPS_MAX = 10_000
_INVALID_ESCAPE = re.compile(r"~(?![01])")

_Compiled_co = TypeVar("_Compiled_co", covariant=True)


class Attributes(Protocol):
    """The part of a mapping that evaluations use. They never copy a context or iterate over it."""

    def get(self, name: str, /) -> Any:
        """Returns the value with this name, or `None`."""


class _Prerequisite(Protocol):
    def evaluate(self, scope: Scope, depth: int) -> Outcome: ...


class _Segment(Protocol):
    def verdict(self, scope: Scope) -> int: ...


class _Dependency(Protocol[_Compiled_co]):
    revision: int

    def compiled(self) -> _Compiled_co: ...


class Dependencies(Protocol):
    """The part of a ruleset in which an evaluation looks up prerequisites and segments."""

    @property
    def flags(self) -> Mapping[str, _Dependency[_Prerequisite]]: ...

    @property
    def segments(self) -> Mapping[str, _Dependency[_Segment]]: ...


class Scope:
    """The inputs of an evaluation, and the rest of its budget."""

    __slots__ = ("attribute", "fields", "now", "ruleset", "segment_depth", "steps", "unreadable")

    def __init__(self, ruleset: Dependencies, context: Attributes, now: int) -> None:
        self.ruleset = ruleset
        self.unreadable: str | None = None
        self.attribute = get = context.get
        # Strings, the usual case, need no call.
        self.fields: Fields = (
            (value or None) if (value := get("targetingKey")) is None or type(value) is str else field_of(value, self),
            (value or None) if (value := get("company")) is None or type(value) is str else field_of(value, self),
            (value or None) if (value := get("plan")) is None or type(value) is str else field_of(value, self),
            (value or None) if (value := get("role")) is None or type(value) is str else field_of(value, self),
            (value or None) if (value := get("region")) is None or type(value) is str else field_of(value, self),
        )
        self.now = now
        self.steps = _STEPS_MAX
        self.segment_depth = 0

    def pay(self, steps: int) -> bool:
        """Takes steps from the budget, and returns whether it had enough."""
        is_enough = steps <= self.steps
        self.steps = self.steps - steps if is_enough else 0
        return is_enough


# Returns a plain value, or `None` if the attribute is missing.
Reference = Callable[[Scope], Any]


def compile_reference(name: str, convert: Callable[[Any, Scope], Any] = plain) -> Reference:
    """Returns the function that reads a field, an attribute or a path (RFC 6901)."""
    first, path = name or "targetingKey", []
    if name.startswith("/"):
        first, *path = (step.replace("~1", "/").replace("~0", "~") for step in name[1:].split("/"))
        if not first or _INVALID_ESCAPE.search(name) or (path and first in FIELD_NAMES):
            return lambda scope: None
    if first in FIELD_NAMES:
        index = FIELD_NAMES.index(first)

        def read_field(scope: Scope) -> str | None:
            text = scope.fields[index]
            return text if text is None or text.isascii() else plain(text)

        return read_field
    if not path:
        return lambda scope: convert(scope.attribute(first), scope)

    def follow_path(scope: Scope) -> Any:
        value = scope.attribute(first)
        for step in path:
            if value is None:
                return None
            value = value.get(step) if type(value) is dict else child_of(value, step, scope)
        return convert(value, scope)

    return follow_path
