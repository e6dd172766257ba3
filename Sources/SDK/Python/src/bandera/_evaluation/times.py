"""Times, as milliseconds since 1970."""

from __future__ import annotations

import math
import re
from datetime import date
from typing import Any

_RFC_3339 = re.compile(
    r"(\d{4})-(\d\d)-(\d\d)"
    r"(?:[Tt ]([01]\d|2[0-3]):([0-5]\d):([0-5]\d|60)(?:\.(\d{1,3})\d*)?(?:[Zz]|([+-])([01]\d|2[0-3]):([0-5]\d)))?",
    re.ASCII,
)
_EARLIEST = -62_167_219_200_000  # 0000-01-01T00:00:00Z
_LATEST = 253_402_300_799_999  # 9999-12-31T23:59:59.999Z
_EPOCH_DAY = date(1970, 1, 1).toordinal()
_DAYS_IN_400_YEARS = 146_097


def time_of(value: Any) -> int | None:
    """Returns the time that a plain number or RFC 3339 text names."""
    if type(value) is str:
        value = _parse(value)
    if type(value) in (int, float) and _EARLIEST <= value <= _LATEST:
        return math.floor(float(value))
    return None


def _parse(text: str) -> int | None:
    match = _RFC_3339.fullmatch(text)
    if match is None:
        return None
    year, month, day, hour, minute, second, fraction, sign, offset_hours, offset_minutes = match.groups("0")
    # `date` has no year 0, and the calendar repeats after 400 years.
    cycles, year_in_cycle = divmod(int(year), 400)
    try:
        days = date(400 + year_in_cycle, int(month), int(day)).toordinal() + (cycles - 1) * _DAYS_IN_400_YEARS - _EPOCH_DAY
    except ValueError:
        return None
    offset = int(offset_hours) * 60 + int(offset_minutes)
    minutes = (days * 24 + int(hour)) * 60 + int(minute) + (offset if sign == "-" else -offset)
    return (minutes * 60 + int(second)) * 1000 + int(fraction.ljust(3, "0"))
