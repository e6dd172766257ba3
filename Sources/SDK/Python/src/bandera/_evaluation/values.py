"""The values of contexts: conversion from Python's types, and their texts."""

from __future__ import annotations

import math
import numbers
import re
from collections import UserString
from collections.abc import Collection, Mapping, Sequence, Set, ValuesView
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from enum import Enum
from typing import Any

LONG_INTEGER_MIN = 2**53

_LONG_NUMBER = re.compile(r"-?[1-9][0-9]{15,308}")
_EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
_MILLISECOND = timedelta(milliseconds=1)


def plain(value: Any) -> Any:
    """Converts a value of a context to its JSON form: `None` or an exact `str`, `bool`, `int`, `float` or `list`.

    The elements of a list are not converted. Any other result stands for an object. Callers compare types with `is`,
    because `True == 1`.

    Raises:
        UnicodeEncodeError: A string has half a surrogate pair.
    """
    kind = type(value)
    if kind is str:
        if not value.isascii():
            value.encode()
        return value
    if kind is int:
        # Unlike `str`, `Decimal` has no limit of digits.
        return value if -LONG_INTEGER_MIN < value < LONG_INTEGER_MIN else str(Decimal(value))
    if value is None or kind is bool or kind is float or kind is list or kind is dict:
        return value
    return _converted(value)


def _converted(value: Any) -> Any:
    # `isinstance` and `__class__` see through lazy proxies, such as those of Django and Werkzeug.
    if isinstance(value, Enum):
        return plain(value.value)
    if isinstance(value, type(None)):
        return None
    if isinstance(value, bool):
        return bool(value)
    if isinstance(value, numbers.Integral):
        return plain(int(value))
    if isinstance(value, Decimal):
        is_integer = value.is_finite() and value.adjusted() < 309 and value == value.to_integral_value()
        return plain(int(value)) if is_integer else math.nan if value.is_nan() else float(value)
    if isinstance(value, numbers.Real):
        return float(value)
    if isinstance(value, datetime):
        return value.astimezone(timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z")
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, Mapping | bytes | bytearray | memoryview) or _field_names(value) is not None:
        return value
    if isinstance(value, Sequence | Set | ValuesView) and not isinstance(value, str | UserString):
        return list(value)
    if value.__class__.__str__ is not object.__str__:
        # `str` can return an instance of a subclass.
        return plain(str.__str__(str(value)))
    return value


def plain_time(value: Any) -> Any:
    """Like `plain`, for operators that read a time. It saves writing and parsing the text of a `datetime`."""
    if type(value) is not str and isinstance(value, datetime):
        return ((value.astimezone() if value.utcoffset() is None else value) - _EPOCH) // _MILLISECOND
    return plain(value)


def child_of(value: Any, name: str) -> Any:
    """Returns a member of a mapping, a dataclass or a Pydantic model, or `None`."""
    if isinstance(value, Mapping):
        return value.get(name)
    return getattr(value, name, None) if name in (_field_names(value) or ()) else None


def member_names(value: Any) -> list[str]:
    """Returns the names for which `child_of` can have a value."""
    return list(value if isinstance(value, Mapping) else _field_names(value) or ())


def _field_names(value: Any) -> Collection[str] | None:
    kind = value.__class__
    names = getattr(kind, "__dataclass_fields__", None) or getattr(kind, "model_fields", None)
    return names if isinstance(names, dict) else None


def text_of(value: Any) -> str | None:
    """Returns the text of a plain string, Boolean or finite number."""
    kind = type(value)
    if kind is str or kind is int:
        return str(value)
    if kind is bool:
        return "true" if value else "false"
    if kind is not float or not math.isfinite(value):
        return None
    if abs(value) < LONG_INTEGER_MIN and value.is_integer():
        return str(int(value))
    # `repr` changes to an exponent only at 1e16.
    if LONG_INTEGER_MIN < abs(value) < 1e16:
        digits = repr(abs(value)).removesuffix(".0").rstrip("0")
        return f"{'-' if value < 0 else ''}{digits[0]}.{digits[1:]}e+15"
    return repr(value)


def field_of(value: Any) -> str | None:
    """Converts the value of a built-in field, such as `company`. An empty string is missing.

    The result can be invalid Unicode, which is an error only for an evaluation that reads the field.
    """
    if value is None or type(value) is str:
        return value or None
    try:
        return text_of(plain(value)) or None
    except UnicodeEncodeError:
        return "\ud800"


def unit_of(value: Any) -> str | None:
    """Returns the text that is hashed for a plain value."""
    kind = type(value)
    if kind is str or kind is int:
        return str(value) or None
    if kind is float and abs(value) <= LONG_INTEGER_MIN and value.is_integer():
        return str(int(value))
    return None


def number_of(value: Any) -> float | None:
    """Returns a plain value as a number, if it is a finite number or the digits of a long integer."""
    kind = type(value)
    if kind is str and _LONG_NUMBER.fullmatch(value):
        number = float(value)
        return number if LONG_INTEGER_MIN <= abs(number) < math.inf else None
    return value if kind is int or (kind is float and math.isfinite(value)) else None


def is_listed(value: Any, units: Collection[str]) -> bool:
    """Returns whether a list of units contains a plain value, or one of its elements."""
    if type(value) is str:
        return value in units
    if type(value) is list:
        return any(_is_unit_listed(plain(element), units) for element in value)
    return _is_unit_listed(value, units)


def _is_unit_listed(value: Any, units: Collection[str]) -> bool:
    kind = type(value)
    if kind is float:
        return value.is_integer() and -(2**63) <= value < 2**63 and str(int(value)) in units
    return (kind is str or kind is int) and str(value) in units


def exceeds(text: str, bytes_max: int) -> bool:
    """Returns whether a text has more than `bytes_max` bytes in UTF-8."""
    return len(text) > bytes_max or (not text.isascii() and len(text.encode()) > bytes_max)
