"""The values of contexts: conversion from Python's types, and their texts."""

from __future__ import annotations

import math
import numbers
import re
from collections import UserString
from collections.abc import Collection, Iterable, Mapping, Sequence, Set, Sized, ValuesView
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from enum import Enum
from typing import Any, Protocol

from .records import fields_of, is_data

LONG_INTEGER_MIN = 2**53

_LONG_NUMBER = re.compile(r"-?[1-9][0-9]{15,308}")
_EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
_MILLISECOND = timedelta(milliseconds=1)


class Reader(Protocol):
    """An evaluation, which logs the part of its context that it could not read."""

    unreadable: str | None


def plain(value: Any, reader: Reader | None = None) -> Any:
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
    return _converted(value, reader)


def _converted(value: Any, reader: Reader | None) -> Any:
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
    if isinstance(value, Mapping) or is_data(value):
        return value
    if isinstance(value, bytes | bytearray | memoryview):
        return _opaque(value, reader)
    if isinstance(value, Sequence | Set | ValuesView) and not isinstance(value, str | UserString):
        return list(value)
    if hasattr(value.__class__, "tolist"):
        # An array or a scalar of NumPy or pandas.
        return plain(value.tolist(), reader)
    if value.__class__.__str__ is not object.__str__:
        # `str` can return an instance of a subclass.
        return plain(str.__str__(str(value)))
    if fields_of(value) is not None:
        return value
    # Django's querysets have a length. An iterator has none, and only its first evaluation would see the elements.
    return list(value) if issubclass(value.__class__, Sized) and isinstance(value, Iterable) else _opaque(value, reader)


def _opaque(value: Any, reader: Reader | None) -> Any:
    if reader is not None:
        reader.unreadable = f"a value of the type {value.__class__.__name__} cannot be read"
    return value


def plain_time(value: Any, reader: Reader | None = None) -> Any:
    """Like `plain`, for operators that read a time. It saves writing and parsing the text of a `datetime`."""
    if type(value) is not str and isinstance(value, datetime):
        return ((value.astimezone() if value.utcoffset() is None else value) - _EPOCH) // _MILLISECOND
    return plain(value, reader)


def child_of(value: Any, name: str, reader: Reader | None = None) -> Any:
    """Returns a member of a mapping or a field of a record, or `None`."""
    if isinstance(value, Mapping):
        return value.get(name)
    fields = fields_of(value)
    if fields is None:
        if not isinstance(value, Sequence | numbers.Number | None):
            _opaque(value, reader)
    elif name in fields:
        return getattr(value, fields[name], None)
    elif reader is not None and (hasattr(value.__class__, name) or name in getattr(value, "__dict__", ())):
        reader.unreadable = f"{value.__class__.__name__}.{name} is not a declared field"
    return None


def member_names(value: Any) -> list[str]:
    """Returns the names for which `child_of` can have a value, without aliases."""
    return list(value if isinstance(value, Mapping) else dict.fromkeys((fields_of(value) or {}).values()))


def json_form(native: object, depth_max: int) -> Any:
    """Converts a value with all that it contains. Raises `ValueError` if it is too deep or has no JSON form."""
    value = plain(native)
    if value is None or type(value) in (str, bool, int, float):
        return value
    if depth_max == 0:
        raise ValueError("a value is too deep")
    if type(value) is list:
        return [json_form(element, depth_max - 1) for element in value]
    if not (names := member_names(value)) and not isinstance(value, Mapping):
        raise ValueError("a value has no JSON form")
    return {str(plain(name)): json_form(child_of(value, name), depth_max - 1) for name in names}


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


def field_of(value: Any, reader: Reader | None = None) -> str | None:
    """Converts the value of a built-in field, such as `company`. An empty string is missing.

    The result can be invalid Unicode, which is an error only for an evaluation that reads the field.
    """
    if value is None or type(value) is str:
        return value or None
    try:
        converted = plain(value)
    except UnicodeEncodeError:
        return "\ud800"
    text = text_of(converted)
    if text is None and converted is not None and reader is not None:
        reader.unreadable = f"a built-in field such as company must be a string, not {value.__class__.__name__}"
    return text or None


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
