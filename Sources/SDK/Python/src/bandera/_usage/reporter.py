"""Sends reports, and repeats them until a node has accepted them."""

from __future__ import annotations

import itertools
import math
import os
import time
from collections import deque
from collections.abc import Iterator
from random import Random
from typing import Protocol

from .._errors import Error, UsageError
from .._network.backoff import backoff
from .._network.channel import Channel, Network
from .._process import spawn_worker
from .._settings import ClusterSettings
from .._store import Store
from .._threads import Condition
from .._uvicorn import close_with_uvicorn
from .recorder import Recorder
from .reports import Report, encode_raw_reports, encode_reports
from .uncommitted import Uncommitted

_URGENT_INTERVAL = 0.5


class Route(Protocol):
    """The part of a connection that decides where and when to report."""

    def urls(self) -> list[str]:
        """Returns the URLs of the nodes, the best first."""

    def quiet_until(self) -> float:
        """Returns the time until which periodic reports wait."""


class Reporter:
    """The thread that reports.

    While a report waits for a node, new events stay in the recorder, where they add up and are bounded. Raw events have
    their own reports and their own retries, so that observations pass them. During a flush, each report waits for its commit.
    """

    def __init__(self, settings: ClusterSettings, network: Network, store: Store, recorder: Recorder, route: Route) -> None:
        self._settings = settings
        self._network = network
        self._store = store
        self._recorder = recorder
        self._route = route
        self._random = Random()
        prefix = os.urandom(12).hex()
        self._ids = (f"{prefix}-{number}" for number in itertools.count(1))
        self._outbox: deque[Report] = deque()
        self._is_outbox_urgent = False
        self._channel: Channel | None = None
        self._rounds_failed = 0
        self._retry_after = 0.0
        self._has_answer = False
        self._due = self._raw_due = self._next_regular_time()
        self._raw_reports: Iterator[Report] = iter(())
        self._raw_outbox: deque[Report] = deque()
        self._raw_rounds_failed = 0
        self._uncommitted = Uncommitted()
        self._has_lost_report = False
        """Whether a node has rejected a report since the last flush."""

        self._condition = Condition()
        self._flushes_requested = 0
        self._flushes_finished = 0
        self._last_failed_flush = 0
        self._is_closing = False
        self._is_stopped = False

    def start(self) -> None:
        """Starts the thread."""
        spawn_worker("reports", self._run)

    def flush(self, timeout: float | None) -> bool:
        """Reports now, and returns whether the cluster has committed all reports in time."""
        with self._condition:
            self._flushes_requested += 1
            ticket = self._flushes_requested
            self._condition.notify()
            timeout = math.inf if timeout is None else timeout
            self._condition.wait_for(lambda: self._flushes_finished >= ticket or self._is_stopped, timeout)
            return self._flushes_finished >= ticket > self._last_failed_flush

    def close(self, timeout: float) -> None:
        """Sends the last reports, and ends the thread. Only their repetitions wait, so that a slow commit loses none."""
        self._is_closing = True
        self.flush(timeout)
        with self._condition:
            self._is_stopped = True
            self._condition.notify()

    def _run(self) -> None:
        attempted = counted = 0
        while (requested := self._wait(attempted)) is not None:
            # A worker of gunicorn starts uvicorn after the client.
            close_with_uvicorn()
            # A flush keeps the reports that it began with, however long it takes.
            if attempted == self._flushes_finished:
                self._uncommitted.expire()
            for check_timeout in self._recorder.timeout_checks.copy():
                check_timeout()
            if self._recorder.is_dropping:
                self._store.report("dropped", UsageError("events were dropped: the usage buffer is full, or they are invalid"))
            is_filling = (raw := self._recorder.raw) is not None and raw.is_filling
            # Raw events wait for the first response.
            is_urgent = (self._recorder.is_urgent or (is_filling and not self._has_answer)) and not self._outbox
            if requested > attempted or self._seconds_until(self._due) <= 0 or is_urgent:
                attempted = requested
                if self._send_counts() and requested > counted:
                    counted, self._raw_due = requested, 0
            is_raw_due = self._seconds_until(self._raw_due) <= 0 or (is_filling and not self._raw_outbox)
            if is_raw_due and not self._outbox:
                self._send_rest(counted)
        self._close_channel()

    @property
    def _is_flushing(self) -> bool:
        return self._flushes_requested > self._flushes_finished

    @property
    def _is_routine(self) -> bool:
        """Whether the reports can wait after a failover."""
        is_filling = (raw := self._recorder.raw) is not None and raw.is_filling
        return not (self._is_flushing or is_filling or self._recorder.is_urgent or (self._outbox and self._is_outbox_urgent))

    def _seconds_until(self, due: float) -> float:
        return (max(due, self._route.quiet_until()) if self._is_routine else due) - time.monotonic()

    def _send_counts(self) -> bool:
        """Returns false if a report is left for the next round."""
        if self._send_outbox(self._outbox):
            self._fill_outbox()
            if self._send_outbox(self._outbox):
                self._rounds_failed, self._due = 0, self._next_regular_time()
                return True
        self._rounds_failed += 1
        self._due = time.monotonic() + backoff(self._rounds_failed, self._random, self._retry_after)
        return False

    def _send_rest(self, flushes: int) -> None:
        """Sends the raw events, and completes the flushes whose counts were sent."""
        ends_flush = flushes > self._flushes_finished
        if self._send_raw_events() and (not ends_flush or self._send_outbox(self._uncommitted.reports)):
            if self._recorder.keeps_events:
                self._raw_due = self._next_regular_time()
            self._raw_rounds_failed = 0
            if ends_flush:
                self._finish_flushes(flushes)
        else:
            self._raw_rounds_failed += 1
            self._raw_due = time.monotonic() + backoff(self._raw_rounds_failed, self._random, self._retry_after)

    def _send_raw_events(self) -> bool:
        """Returns false if a report is left for the next round."""
        if not self._send_raw_reports():
            return False
        if self._recorder.keeps_events:
            self._raw_reports = encode_raw_reports(self._recorder.drain_raw(), self._ids)
        return self._send_raw_reports()

    def _send_raw_reports(self) -> bool:
        """Encodes and sends one report at a time, with new observations in between."""
        while self._raw_outbox or self._encode_raw_report():
            if (self._recorder.is_urgent and not self._send_counts()) or not self._send_outbox(self._raw_outbox):
                return False
        self._recorder.release_raw()
        return True

    def _encode_raw_report(self) -> bool:
        self._raw_outbox.extend(itertools.islice(self._raw_reports, 1))
        return bool(self._raw_outbox)

    def _fill_outbox(self) -> None:
        buffer = self._recorder.drain()
        self._is_outbox_urgent = buffer.is_urgent
        if not buffer.dropped:
            self._store.resolve("dropped")
        self._outbox.extend(encode_reports(buffer, self._ids, self._store.now()))

    def _finish_flushes(self, count: int) -> None:
        with self._condition:
            self._flushes_finished = count
            if self._has_lost_report:
                self._has_lost_report, self._last_failed_flush = False, self._flushes_requested
            self._condition.notify()

    def _next_regular_time(self) -> float:
        return time.monotonic() + self._settings.report_interval * self._random.uniform(0.9, 1)

    def _wait(self, attempted: int) -> int | None:
        """Waits for a flush or the next look at the buffer. Returns the number of flushes, or `None` at the end."""
        with self._condition:
            timeout = min(self._seconds_until(self._due), _URGENT_INTERVAL)
            self._condition.wait_for(lambda: self._flushes_requested > attempted or self._is_stopped, timeout)
            return None if self._is_stopped else self._flushes_requested

    def _send_outbox(self, outbox: deque[Report]) -> bool:
        """Returns false if a report is left for the next round."""
        untried = self._route.urls()
        while outbox and untried:
            if self._send(untried[0], outbox[0]):
                outbox.popleft()
            elif self._is_routine and not (self._rounds_failed or self._raw_rounds_failed or self._retry_after):
                # If the node has crashed, the quiet time is about to begin.
                break
            else:
                untried.pop(0)
        if not self._recorder.keeps_events:
            self._raw_reports = iter(())
            self._raw_outbox.clear()
        return not outbox

    def _send(self, url: str, report: Report) -> bool:
        """Returns false if the report must be sent again."""
        self._retry_after = 0
        if self._channel is None or self._channel.url != url:
            self._close_channel()
            self._channel = Channel(self._network, url)
        is_repetition = report.accepted_at is not None
        waits = is_repetition or (self._is_flushing and not self._is_closing) or not self._uncommitted.has_room(report)
        body = report.request_body(self._settings.application, wait_for_commit=waits)
        try:
            response = self._channel.request("POST", self._settings.path("reports"), body)
        except Error:
            return False
        if response.status == 401 or response.is_temporary:
            self._retry_after = response.retry_after
            return False
        self._has_answer = True
        problem = "raw events" if report.is_raw else "reports"
        if response.status >= 300:
            self._has_lost_report = True
            self._recorder.lose(0 if is_repetition else report.events)
            self._store.report(problem, UsageError(f"{url} rejected a report of usage: {response.error()}"))
        else:
            self._recorder.set_keeps_events(response.document.get("keep_events") is True)
            dropped = 0 if report.is_raw or is_repetition else response.document.get("dropped")
            self._recorder.lose(dropped if type(dropped) is int and dropped > 0 else 0)
            self._store.resolve(problem)
            if not waits:
                self._uncommitted.add(report)
        return True

    def _close_channel(self) -> None:
        if self._channel is not None:
            self._channel.close()
