"""The single events for an environment that keeps them, in bounded memory. Performs no I/O and takes no lock."""

from __future__ import annotations

import json

from .._evaluation.scope import Fields
from .._evaluation.values import json_form
from .buffer import OTHERS, is_reportable, reportable

# Name, flag, variant, revision and phase.
Subject = tuple[str, str | None, str | None, int | None, int | None]
# Only evaluations add up, so the key of another event ends with the number of its row.
RawKey = tuple[Subject, Fields, int | None]

_ROWS_MAX = 50_000
_BYTES_MAX = 16 << 20
# The size of a row's names and numbers in a report.
_ROW_BYTES = 160
_METADATA_BYTES_MAX = 4096
_METADATA_DEPTH_MAX = 8


class RawEvents:
    """The rows between two reports."""

    def __init__(self) -> None:
        self.rows: dict[RawKey, tuple[int, int, int, bytes]] = {}
        """The earliest time, the count, the sum and the metadata of each row."""
        self.dropped = 0
        self._bytes = 0
        self._rows_max, self._bytes_max = _ROWS_MAX, _BYTES_MAX

    @property
    def is_filling(self) -> bool:
        """Whether it could be full before the next regular report."""
        return len(self.rows) * 5 >= _ROWS_MAX or self._bytes * 5 >= _BYTES_MAX

    def reserve(self, in_flight: RawEvents | None) -> None:
        """Counts the rows that are being sent toward the limits."""
        self._rows_max = _ROWS_MAX - (len(in_flight.rows) if in_flight else 0)
        self._bytes_max = _BYTES_MAX - (in_flight._bytes if in_flight else 0)

    def add(self, subject: Subject, fields: Fields, now: int, thousandths: int = 0, metadata: bytes = b"") -> None:
        """Adds an evaluation or an event."""
        key: RawKey = subject, fields, None if subject[0] == "evaluation" else len(self.rows)
        row = self.rows.get(key)
        if row is None:
            texts = "".join(filter(None, (*subject[:3], *fields)))
            # Most rows are so short that one check covers all their texts.
            if not is_reportable(texts):
                key = _reportable(key)
                row, texts = self.rows.get(key), "".join(filter(None, (*key[0][:3], *key[1])))
        if row is not None:
            self.rows[key] = min(row[0], now), row[1] + 1, 0, b""
            return
        size = self._bytes + _ROW_BYTES + len(texts.encode()) + len(metadata)
        if len(self.rows) < self._rows_max and size <= self._bytes_max:
            self.rows[key], self._bytes = (now, 1, thousandths, metadata), size
        else:
            self.dropped += 1


def _reportable(key: RawKey) -> RawKey:
    (name, flag, variant, revision, phase), (user, company, plan, role, region), number = key
    subject = reportable(name) or OTHERS, reportable(flag), reportable(variant), revision, phase
    user = user if user and is_reportable(user) else None
    return subject, (user, reportable(company), reportable(plan), reportable(role), reportable(region)), number


def encode_metadata(metadata: object) -> bytes:
    """Returns metadata as JSON, or no bytes if a node would not keep it. Never raises."""
    if metadata is None:
        return b""
    try:
        text = json.dumps(
            json_form(metadata, _METADATA_DEPTH_MAX), separators=(",", ":"), ensure_ascii=False, allow_nan=False
        ).encode()
    except Exception:
        # Values can run the caller's code.
        return b""
    return text if text.startswith(b"{") and len(text) <= _METADATA_BYTES_MAX else b""
