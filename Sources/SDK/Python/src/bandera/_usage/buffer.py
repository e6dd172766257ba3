"""The counts between two reports, in bounded memory. Performs no I/O and takes no lock."""

from __future__ import annotations

from collections import Counter

from .._evaluation.phases import Observation
from .._evaluation.scope import Fields
from .._evaluation.values import exceeds
from .._types import ErrorCode

OTHERS = "(others)"

# Flag, variant, company, plan, role and region.
UsageKey = tuple[str, str | None, str | None, str | None, str | None, str | None]
# The variant, company, plan and region of an exposure. Other observations have none.
Labels = tuple[str | None, ...]
# Flag, phase, unit, kind, detail, labels, and the time and the rounded value if rows that differ in them must stay apart.
ObservationKey = tuple[str, int, str, str, int | str, Labels, int | None, int | None]

_STRING_BYTES_MAX = 1024
_SUM_MAX = 2**53 - 1
_USAGE_ROWS_MAX = 20_000
_USER_KEYS_MAX = 200_000
_OBSERVATIONS_MAX = 200_000
_CHARACTERS_MAX = 16 << 20
# A report has 200 rows of failures, among them one of `(others)` for each code.
_FAILURES_MAX = 200 - len(ErrorCode)


def is_reportable(text: str) -> bool:
    """Returns whether a text is short enough for a report, and valid Unicode."""
    try:
        return not exceeds(text, _STRING_BYTES_MAX)
    except UnicodeEncodeError:
        return False


def reportable(label: str | None) -> str | None:
    """Returns a label, or `(others)` if a report cannot have it."""
    return label if label is None or is_reportable(label) else OTHERS


def _rounded(thousandths: int) -> int:
    """Rounds away from zero to two significant digits."""
    digits, scale = abs(thousandths), 1 if thousandths > 0 else -1
    while digits > 100:
        digits, scale = (digits + 9) // 10, scale * 10
    return digits * scale


class Buffer:
    """Usage, user keys and observations.

    When a table is full, it drops new rows whatever their arm. Usage first falls back to one row for each variant.
    """

    def __init__(self, scale: float = 1) -> None:
        self.start: int | None = None
        self.dropped = 0
        self.usage: dict[UsageKey, dict[str, int]] = {}
        self.users: dict[tuple[str, str | None], set[str]] = {}
        self.observations: dict[ObservationKey, tuple[int, int, int]] = {}
        """The earliest time, the count and the sum of each row."""
        self.dropped_observations: Counter[tuple[str, int]] = Counter()
        self.failures: Counter[tuple[str, ErrorCode]] = Counter()
        self._user_keys = 0
        self._characters = 0
        self._usage_rows_max = int(_USAGE_ROWS_MAX * scale)
        self._user_keys_max = int(_USER_KEYS_MAX * scale)
        self._observations_max = int(_OBSERVATIONS_MAX * scale)
        self._characters_max = int(_CHARACTERS_MAX * scale)

    @property
    def is_urgent(self) -> bool:
        """Whether it has observations, or could be full before the next regular report."""
        return (
            bool(self.observations)
            or len(self.usage) * 4 > self._usage_rows_max
            or self._user_keys * 8 > self._user_keys_max
            or self._characters * 8 > self._characters_max
        )

    def counts(self, flag: str, variant: str | None, fields: Fields, now: int) -> dict[str, int] | None:
        """Notes the user, and returns the counts to add an event to. Returns `None` if the event is dropped."""
        user, company, plan, role, region = fields
        counts = self.usage.get((flag, variant, company, plan, role, region))
        if counts is None and (counts := self._add_row(flag, variant, fields, now)) is None:
            self.dropped += 1
            return None
        if user is not None and user not in self.users.get((flag, variant), ()):
            self._add_user(flag, variant, user)
        return counts

    def add_failure(self, flag: str, code: ErrorCode, now: int) -> None:
        """Counts an evaluation that returned the caller's default."""
        has_room = len(self.failures) < _FAILURES_MAX or (flag, code) in self.failures
        self.failures[flag if has_room else OTHERS, code] += 1
        if self.start is None:
            self.start = now

    def observe(self, observation: Observation, thousandths: int, now: int, labels: Labels = ()) -> None:
        """Adds an exposure, a bypass or an outcome."""
        phase, unit, kind, detail = observation
        time = now if phase.has_window and kind != "arm" else None
        value = _rounded(thousandths) if thousandths and detail in phase.percentile_events else None
        key = phase.flag, phase.id, unit, kind, detail, labels, time, value
        row = self.observations.get(key)
        if row and abs(row[2] + thousandths) <= _SUM_MAX:
            self.observations[key] = min(row[0], now), row[1] + 1, row[2] + thousandths
            return
        texts = unit + "".join(filter(None, labels))
        # Most rows are so short that one check covers all their texts.
        is_short = is_reportable(texts)
        if not is_short and (shortened := tuple(map(reportable, labels))) != labels:
            self.observe(observation, thousandths, now, shortened)
        elif len(self.observations) < self._observations_max and self._has_room() and (is_short or is_reportable(unit)):
            if row:
                # Its sum would not be exact in JSON, so the row moves to a time that no event has.
                self.observations[phase.flag, phase.id, unit, kind, detail, labels, -len(self.observations), value] = row
            self.observations[key] = now, 1, thousandths
            self._characters += len(texts)
            if self.start is None:
                self.start = now
        else:
            self.dropped += 1
            if len(self.dropped_observations) < self._usage_rows_max:
                self.dropped_observations[phase.flag, phase.id] += 1

    def _has_room(self) -> bool:
        return self._characters < self._characters_max

    def _add_row(self, flag: str, variant: str | None, fields: Fields, now: int) -> dict[str, int] | None:
        if self.start is None:
            self.start = now
        company, plan, role, region = map(reportable, fields[1:])
        key: UsageKey = flag, variant, company, plan, role, region
        if key not in self.usage and (len(self.usage) >= self._usage_rows_max or not self._has_room()):
            key = flag, variant, OTHERS, OTHERS, OTHERS, OTHERS
        if key not in self.usage:
            if len(self.usage) >= 2 * self._usage_rows_max:
                return None
            self.usage[key] = {}
            self._characters += sum(len(text) for text in key if text)
        return self.usage[key]

    def _add_user(self, flag: str, variant: str | None, user: str) -> None:
        if not is_reportable(user):
            return
        if self._user_keys < self._user_keys_max and self._characters < self._characters_max:
            self.users.setdefault((flag, variant), set()).add(user)
            self._user_keys += 1
            self._characters += len(user)
        else:
            self.dropped += 1
