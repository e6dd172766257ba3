"""The values of flags, as callers receive them."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Decimal
from enum import Enum
from typing import Any

from ._evaluation.outcomes import Outcome
from ._types import JSON

# Returns a flag's value in the type that the caller asked for, or `None` if it has another type.
Conversion = Callable[[JSON], Any]


def as_any(value: JSON) -> JSON:
    """Returns a copy, so that a caller cannot change the flag."""
    if type(value) is dict:
        return {name: as_any(member) for name, member in value.items()}
    return [as_any(element) for element in value] if type(value) is list else value


def as_boolean(value: JSON) -> bool | None:
    """Accepts a Boolean."""
    return value if type(value) is bool else None


def as_string(value: JSON) -> str | None:
    """Accepts a string."""
    return value if type(value) is str else None


def as_integer(value: JSON) -> int | None:
    """Accepts a whole number."""
    return int(value) if type(value) is int or (type(value) is float and value.is_integer()) else None


def as_number(value: JSON) -> float | None:
    """Accepts any number."""
    # `float` raises for an integer above the largest double.
    return value if type(value) is float else float(Decimal(value)) if type(value) is int else None


def as_object(value: JSON) -> JSON:
    """Accepts an object or a list."""
    return as_any(value) if type(value) in (dict, list) else None


_CONVERSIONS: dict[type, Conversion] = {
    bool: as_boolean,
    str: as_string,
    int: as_integer,
    float: as_number,
    Mapping: as_object,
    Sequence: as_object,
}


def conversion_for(default: object) -> Conversion:
    """Returns the conversion to the type of a default. Without a default, any value is accepted."""
    if conversion := _CONVERSIONS.get(type(default)):
        return conversion
    if default is None:
        return as_any
    if isinstance(default, Enum):
        convert, members = conversion_for(default.value), list(type(default))
        return lambda value: next((member for member in members if member.value == convert(value)), None)
    return next((conversion for kind, conversion in _CONVERSIONS.items() if isinstance(default, kind)), as_any)


class Values(Mapping[str, JSON]):
    """The values of all client-side flags for one context, by key. Flags whose evaluation failed have none."""

    def __init__(self, outcomes: Mapping[str, Outcome], revision: int) -> None:
        """Use `Flags.all_values` instead."""
        self.revision = revision
        """The revision at which the flags were evaluated."""
        self._outcomes = outcomes
        self._values = {key: as_any(outcome.value) for key, outcome in outcomes.items() if outcome.error_code is None}

    @property
    def json(self) -> str:
        """The values as an OFREP bulk evaluation response, which is safe to embed in a `<script>` element."""
        flags = [
            {"key": key, "errorCode": outcome.error_code}
            if outcome.error_code
            else {"key": key, "value": outcome.value, "reason": outcome.reason, "variant": outcome.variant}
            for key, outcome in self._outcomes.items()
        ]
        return json.dumps({"flags": flags}, separators=(",", ":")).replace("<", "\\u003c")

    def __getitem__(self, key: str) -> JSON:
        return self._values[key]

    def __iter__(self) -> Iterator[str]:
        return iter(self._values)

    def __len__(self) -> int:
        return len(self._values)

    def __repr__(self) -> str:
        return f"Values({self._values!r}, revision={self.revision})"
