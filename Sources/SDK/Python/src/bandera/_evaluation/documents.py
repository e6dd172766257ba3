"""Typed access to the members of JSON objects."""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any, TypeVar

Document = Mapping[str, Any]

_T = TypeVar("_T")
_TYPE_NAMES = {bool: "true or false", int: "a whole number", str: "a string", list: "a list", dict: "an object"}


class DocumentError(ValueError):
    """A JSON object does not have the expected form."""


def optional(document: Document, name: str, kind: type[_T]) -> _T | None:
    """Returns a member, or `None` if it is missing or null."""
    value = document.get(name)
    if value is None or type(value) is kind:
        return value
    raise DocumentError(f"'{name}' must be {_TYPE_NAMES[kind]}")


def required(document: Document, name: str, kind: type[_T]) -> _T:
    """Returns a member that must be present."""
    value = optional(document, name, kind)
    if value is None:
        raise DocumentError(f"'{name}' is missing")
    return value


def member(document: Document, name: str, default: _T) -> _T:
    """Returns a member of the type of `default`, or `default` if it is missing or null."""
    value = optional(document, name, type(default))
    return default if value is None else value


def elements(document: Document, name: str, kind: type[_T]) -> list[_T]:
    """Returns a list whose elements have one type. A missing list is empty."""
    values: list[Any] = member(document, name, [])
    for value in values:
        if type(value) is not kind:
            raise DocumentError(f"each element of '{name}' must be {_TYPE_NAMES[kind]}")
    return values


def buckets(document: Document, name: str, default: float = 0) -> int:
    """Returns a percentage as a number of buckets."""
    percent = document.get(name)
    if percent is None:
        percent = default
    if type(percent) not in (int, float) or not abs(percent) < 1e12:
        raise DocumentError(f"'{name}' must be a percentage")
    return thousandths(percent)


def thousandths(number: float) -> int:
    """Multiplies by 1,000 and rounds halves away from zero, which `round` does not."""
    magnitude = math.floor(abs(number) * 1000 + 0.5)
    return -magnitude if number < 0 else magnitude
