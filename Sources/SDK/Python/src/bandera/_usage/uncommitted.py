"""The reports that a node has accepted, but can still lose in a crash. Performs no I/O."""

from __future__ import annotations

from collections import deque

from .._age import Instant
from .reports import Report

_SECONDS_MAX = 15.0
_REPORTS_MAX = 128
_BYTES_MAX = 16 << 20


class Uncommitted:
    """The periodic reports of the last 15 seconds, which a flush repeats."""

    def __init__(self) -> None:
        self.reports: deque[Report] = deque()
        """The newest is first, since it is the least likely to be committed."""

    def has_room(self, report: Report) -> bool:
        """Returns whether a report can be kept. If not, it must wait for its own commit."""
        return len(self.reports) < _REPORTS_MAX and sum(len(each.body) for each in (report, *self.reports)) <= _BYTES_MAX

    def add(self, report: Report) -> None:
        """Keeps a report that was just accepted."""
        self.reports.appendleft(report._replace(accepted_at=Instant.now()))

    def expire(self) -> None:
        """Removes the reports that their nodes have had the time to commit."""
        while self.reports and (accepted_at := self.reports[-1].accepted_at) and accepted_at.age() > _SECONDS_MAX:
            self.reports.pop()
