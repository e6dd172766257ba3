"""The comparisons of one value with the values of a clause."""

from __future__ import annotations

import math
import operator
import re
from collections.abc import Callable
from decimal import Decimal
from typing import Any, Final

from .case_folding import fold
from .documents import Document, buckets, member, optional
from .hashing import BUCKETS, compile_hashing
from .networks import address_of, network_of
from .outcomes import MISSING_PROGRAM, UnsupportedError
from .patterns import Pattern
from .scope import Scope
from .times import time_of
from .values import LONG_INTEGER_MIN, exceeds, number_of, text_of, unit_of
from .versions import lenient_version_of, version_of

# The verdicts, in an order in which "any of" is their maximum. The members of an enum would be slower to look up.
UNDECIDED: Final = 0
FAILS: Final = 1
UNKNOWN: Final = 2
HOLDS: Final = 3

# Returns the verdict on a plain value. A list is undecided.
Comparison = Callable[[Any, Scope], int]

_SEARCHED_BYTES_MAX = 8192
_OVERSIZED_MATCH_STEPS = 1001
_DECIMAL_BYTES_MAX = 256
_DECIMAL = re.compile(r"[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([eE][+-]?[0-9]+)?")
# Each relation, and the one of several bounds that is easiest to satisfy.
_RELATIONS: dict[str, tuple[Callable[[Any, Any], bool], Callable[[list[Any]], Any]]] = {
    "equal": (lambda value, bounds: value in bounds, frozenset),
    "less": (operator.lt, max),
    "less_or_equal": (operator.le, max),
    "greater": (operator.gt, min),
    "greater_or_equal": (operator.ge, min),
}


def compile_comparison(clause: Document) -> Comparison | None:
    """Returns the comparison of a clause, or `None` if its operator is unknown or can use none of its values."""
    name = member(clause, "operator", "")
    values = [_as_double(value) for value in member(clause, "values", list[Any]())]
    is_lenient, ignores_case = member(clause, "lenient", False), member(clause, "ignore_case", False)
    text = text_of if is_lenient else _string_of
    family, _, relation = name.partition("_")
    match name:
        case "in":
            return _text_search(name, values, text, ignores_case) if is_lenient else _equality(values, ignores_case)
        case "starts_with" | "ends_with" | "contains":
            return _text_search(name, values, text, ignores_case)
        case "matches":
            return _pattern_match(values, member(clause, "programs", list[Any]()), text)
        case "before" | "after":
            return _order("less" if name == "before" else "greater", _usable(values, time_of), time_of)
        case "cidr":
            return _network_match(values)
        case "position":
            return _position(values)
        case _ if family == "number" and relation in _RELATIONS:
            return _order(relation, _usable(values, number_of), _lenient_number_of if is_lenient else number_of)
        case _ if family == "semver" and relation in _RELATIONS:
            version = lenient_version_of if is_lenient else version_of
            return _order(relation, _usable(values, version), version)
    return None


def _as_double(value: Any) -> Any:
    # `float` raises for an integer above the largest double.
    return float(Decimal(value)) if type(value) is int else value


def _usable(values: list[Any], convert: Callable[[Any], Any]) -> list[Any]:
    return [converted for converted in map(convert, values) if converted is not None]


def _string_of(value: Any) -> str | None:
    return value if type(value) is str else None


def _lenient_number_of(value: Any) -> float | None:
    if type(value) is str and len(value) <= _DECIMAL_BYTES_MAX and _DECIMAL.fullmatch(value):
        value = float(value)
    return number_of(value)


def _equality(values: list[Any], ignores_case: bool) -> Comparison | None:
    # One set for each type, because `True == 1`.
    strings = {fold(value) if ignores_case else value for value in values if type(value) is str}
    numbers = {value for value in values if type(value) is float and math.isfinite(value)}
    booleans = {value for value in values if type(value) is bool}
    has_long_numbers = any(abs(number) >= LONG_INTEGER_MIN for number in numbers)

    def compare(value: Any, scope: Scope) -> int:
        kind = type(value)
        if kind is str:
            is_equal = (fold(value) if ignores_case else value) in strings or (has_long_numbers and number_of(value) in numbers)
        elif kind is bool:
            is_equal = value in booleans
        elif kind is int or (kind is float and math.isfinite(value)):
            is_equal = value in numbers
        else:
            return UNDECIDED
        return HOLDS if is_equal else FAILS

    return compare if strings or numbers or booleans else None


def _text_search(name: str, values: list[Any], convert: Callable[[Any], str | None], ignores_case: bool) -> Comparison | None:
    texts = [fold(text) if ignores_case else text for text in _usable(values, convert)]
    needles = frozenset(texts) if name == "in" else tuple(texts)
    searches: dict[str, Callable[[str, Any], bool]] = {
        "in": lambda text, needles: text in needles,
        "starts_with": str.startswith,
        "ends_with": str.endswith,
        "contains": lambda text, needles: any(map(text.__contains__, needles)),
    }
    search, is_limited = searches[name], name == "contains"

    def compare(value: Any, scope: Scope) -> int:
        text = value if type(value) is str else convert(value)
        if text is None:
            return UNDECIDED
        if is_limited and exceeds(text, _SEARCHED_BYTES_MAX):
            return UNKNOWN
        return HOLDS if search(fold(text) if ignores_case else text, needles) else FAILS

    return compare if needles else None


def _pattern_match(values: list[Any], programs: list[Any], convert: Callable[[Any], str | None]) -> Comparison | None:
    patterns = [_pattern(programs, index) for index, value in enumerate(values) if type(value) is str]

    def compare(value: Any, scope: Scope) -> int:
        text = convert(value)
        if text is None:
            return UNDECIDED
        size = len(text) if text.isascii() else len(text.encode())
        is_oversized = size > _SEARCHED_BYTES_MAX
        for pattern in patterns:
            if isinstance(pattern, str):
                raise UnsupportedError(pattern)
            if not scope.pay(_OVERSIZED_MATCH_STEPS if is_oversized else 1 + size * pattern.size // 4096):
                return UNKNOWN
            if not is_oversized and pattern.matches(text):
                return HOLDS
        return UNKNOWN if is_oversized else FAILS

    return compare if patterns else None


def _pattern(programs: list[Any], index: int) -> Pattern | str:
    """Returns a pattern, or the reason why it cannot be matched."""
    program = programs[index] if index < len(programs) else None
    if type(program) is not dict:
        return MISSING_PROGRAM
    try:
        return Pattern(program)
    except (TypeError, ValueError):
        return "the program of a regular expression is not valid"


def _order(relation: str, bounds: list[Any], convert: Callable[[Any], Any]) -> Comparison | None:
    if not bounds:
        return None
    is_related, reduce = _RELATIONS[relation]
    bound = reduce(bounds)

    def compare(value: Any, scope: Scope) -> int:
        converted = convert(value)
        return UNDECIDED if converted is None else HOLDS if is_related(converted, bound) else FAILS

    return compare


def _network_match(values: list[Any]) -> Comparison | None:
    networks = _usable(values, network_of)

    def compare(value: Any, scope: Scope) -> int:
        address = address_of(value)
        if address is None:
            return UNDECIDED
        return HOLDS if any(network.contains(address) for network in networks) else FAILS

    return compare if networks else None


def _position(values: list[Any]) -> Comparison | None:
    ranges = _usable(values, _bucket_range)

    def compare(value: Any, scope: Scope) -> int:
        unit = unit_of(value)
        if unit is None:
            return UNDECIDED
        return HOLDS if any(start <= bucket(unit) < end for bucket, start, end in ranges) else FAILS

    return compare if ranges else None


def _bucket_range(value: Any) -> tuple[Callable[[str], int], int, int] | None:
    if type(value) is not dict:
        return None
    try:
        hashing = compile_hashing(optional(value, "hashing", dict) or {})
        start, end = buckets(value, "from"), buckets(value, "to", 100)
    except ValueError:
        return None
    return (hashing, start, end) if hashing and 0 <= start <= BUCKETS and 0 <= end <= BUCKETS else None
