"""The state of one evaluation, and its access to the context."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Protocol

from .values import child_of, field_of, plain

if TYPE_CHECKING:
    from .ruleset import Ruleset

FIELD_NAMES = ("targetingKey", "company", "plan", "role", "region")
Fields = tuple[str | None, str | None, str | None, str | None, str | None]

_STEPS_MAX = 10_000
_INVALID_ESCAPE = re.compile(r"~(?![01])")


class Attributes(Protocol):
    """The part of a mapping that evaluations use. They never copy a context or iterate over it."""

    def get(self, name: str, /) -> Any:
        """Returns the value with this name, or `None`."""


class Scope:
    """The inputs of an evaluation, and the rest of its budget."""

    __slots__ = ("attribute", "fields", "now", "ruleset", "segment_depth", "steps")

    def __init__(self, ruleset: Ruleset, context: Attributes, now: int) -> None:
        self.ruleset = ruleset
        self.attribute = get = context.get
        self.fields: Fields = (
            field_of(get("targetingKey")),
            field_of(get("company")),
            field_of(get("plan")),
            field_of(get("role")),
            field_of(get("region")),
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


def compile_reference(name: str, convert: Callable[[Any], Any] = plain) -> Reference:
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
        return lambda scope: convert(scope.attribute(first))

    def follow_path(scope: Scope) -> Any:
        value = scope.attribute(first)
        for step in path:
            if value is None:
                return None
            value = value.get(step) if type(value) is dict else child_of(value, step)
        return convert(value)

    return follow_path
