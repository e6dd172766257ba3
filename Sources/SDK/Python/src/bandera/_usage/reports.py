"""Encodes a buffer as reports that fit a node's limits. Performs no I/O."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any, NamedTuple

from .._age import Instant
from .buffer import Buffer
from .raw_events import RawEvents
from .tracking import BUILT_IN_EVENTS

BYTES_MAX = 1 << 20
ROWS_MAX = 10_000
KEYS_MAX = 50_000

_HEAD_BYTES_MAX = 2048
# Even if each byte of these keys is escaped, their row fits a report.
_KEYS_PER_ROW = 128
_USAGE_MEMBERS = ("flag", "variant", "company", "plan", "role", "region")
_LABELS = ("variant", "company", "plan", "region")
_RAW_MEMBERS = ("name", "flag", "variant", "revision", "phase", "user", "company", "plan", "role", "region")
_SUMS = {event.sum_name for event in BUILT_IN_EVENTS.values()}
_encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode


class Report(NamedTuple):
    """The body of a request, and the number of events in its usage."""

    body: bytes
    events: int
    is_raw: bool = False
    accepted_at: Instant | None = None

    def request_body(self, application: str, *, wait_for_commit: bool) -> bytes:
        """Returns the body with the members that depend on the client and on the attempt."""
        name = b',"application":%b' % _encode(application).encode() if application else b""
        return self.body[:-1] + name + (b',"wait_for_commit":true}' if wait_for_commit else b"}")


class _Row(NamedTuple):
    table: str
    members: dict[str, Any]
    events: int = 0


def encode_reports(buffer: Buffer, ids: Iterator[str], now: int) -> Iterator[Report]:
    """Yields the reports of a buffer. Rows are encoded one by one, so that other threads get the interpreter in between."""
    head = {"start": now if buffer.start is None else buffer.start, "dropped": buffer.dropped}
    tables: dict[str, list[str]] = {}
    size = rows = keys = events = 0
    for row in _rows(buffer):
        text, row_keys = _encode(row.members), len(row.members.get("keys", ()))
        if size + len(text) + _HEAD_BYTES_MAX > BYTES_MAX or rows == ROWS_MAX or keys + row_keys > KEYS_MAX:
            yield _report({"id": next(ids), **head}, tables, events)
            head["dropped"], tables = 0, {}
            size = rows = keys = events = 0
        tables.setdefault(row.table, []).append(text)
        size, rows, keys, events = size + len(text) + 1, rows + 1, keys + row_keys, events + row.events
    if tables or head["dropped"] or buffer.start is not None:
        yield _report({"id": next(ids), **head}, tables, events)


def encode_raw_reports(events: RawEvents, ids: Iterator[str]) -> Iterator[Report]:
    """Yields the reports of raw events."""
    rows: list[bytes] = []
    size, dropped = 0, events.dropped
    for (subject, fields, _), (time, count, total, metadata) in events.rows.items():
        members = {name: value for name, value in zip(_RAW_MEMBERS, (*subject, *fields), strict=True) if value is not None}
        row = _encode(members | {"time": time, "count": count} | ({"sum": total} if total else {})).encode()
        if metadata:
            row = b'%b,"metadata":%b}' % (row[:-1], metadata)
        if size + len(row) + _HEAD_BYTES_MAX > BYTES_MAX or len(rows) == ROWS_MAX:
            yield _raw_report(next(ids), dropped, rows)
            rows, size, dropped = [], 0, 0
        rows.append(row)
        size += len(row) + 1
    if rows or dropped:
        yield _raw_report(next(ids), dropped, rows)


def _raw_report(report_id: str, dropped: int, rows: list[bytes]) -> Report:
    return Report(b'{"id":"%b","events_dropped":%d,"events":[%b]}' % (report_id.encode(), dropped, b",".join(rows)), 0, True)


def _report(head: dict[str, Any], tables: dict[str, list[str]], events: int) -> Report:
    members = [_encode(head)[1:-1], *(f'"{name}":[{",".join(rows)}]' for name, rows in tables.items())]
    return Report(f"{{{','.join(members)}}}".encode(), events)


def _rows(buffer: Buffer) -> Iterator[_Row]:
    # Guardrails wait for observations, so they come first.
    for (flag, phase, unit, kind, detail, labels, _, _), (time, count, total) in buffer.observations.items():
        row = {"flag": flag, "phase": phase, "unit": unit, kind: detail, "time": time, "count": count}
        row |= {name: text for name, text in zip(_LABELS, labels, strict=False) if text}
        yield _Row("observations", row | {"sum": total} if total else row)
    for (flag, phase), count in buffer.dropped_observations.items():
        yield _Row("observations", {"flag": flag, "phase": phase, "dropped": count})
    for (flag, code), count in buffer.failures.items():
        yield _Row("failures", {"flag": flag, "code": code, "count": count})
    for key, counts in buffer.usage.items():
        members = {name: text for name, text in zip(_USAGE_MEMBERS, key, strict=True) if text is not None}
        yield _Row("usage", {**members, "counts": counts}, sum(counts[name] for name in counts if name not in _SUMS))
    for (flag, variant), users in buffer.users.items():
        members, keys = {"flag": flag} | ({} if variant is None else {"variant": variant}), list(users)
        for start in range(0, len(keys), _KEYS_PER_ROW):
            yield _Row("users", {**members, "keys": keys[start : start + _KEYS_PER_ROW]})
