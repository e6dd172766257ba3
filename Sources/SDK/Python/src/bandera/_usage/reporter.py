"""Sends reports, and repeats them until a node has accepted them."""

from __future__ import annotations

import itertools
import os
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from random import Random

from .._errors import Error, UsageError
from .._network.backoff import backoff
from .._network.channel import Channel, Network
from .._process import spawn
from .._settings import ClusterSettings
from .._store import Store
from .recorder import Recorder
from .reports import Report, encode_raw_reports, encode_reports

_URGENT_INTERVAL = 0.5


class Reporter:
    """The thread that reports.

    While a report waits for a node, new events stay in the recorder, where they add up and are bounded. Raw events have
    their own reports and their own retries, so that observations pass them.
    """

    def __init__(
        self, settings: ClusterSettings, network: Network, store: Store, recorder: Recorder, urls: Callable[[], list[str]]
    ) -> None:
        self._settings = settings
        self._network = network
        self._store = store
        self._recorder = recorder
        self._urls = urls
        self._random = Random()
        prefix = os.urandom(12).hex()
        self._ids = (f"{prefix}-{number}" for number in itertools.count(1))
        self._outbox: deque[Report] = deque()
        self._channel: Channel | None = None
        self._rounds_failed = 0
        self._retry_after = 0.0
        self._has_answer = False
        self._due = self._raw_due = self._next_regular_time()
        self._raw_reports: Iterator[Report] = iter(())
        self._raw_outbox: deque[Report] = deque()
        self._raw_rounds_failed = 0

        self._condition = threading.Condition()
        self._flushes_requested = 0
        self._flushes_finished = 0
        self._is_stopped = False

    def start(self) -> None:
        """Starts the thread."""
        spawn("reports", self._run)

    def flush(self, timeout: float | None) -> bool:
        """Reports now, and returns whether nodes answered in time."""
        with self._condition:
            self._flushes_requested += 1
            ticket = self._flushes_requested
            self._condition.notify_all()
            timeout = None if timeout is None else min(timeout, threading.TIMEOUT_MAX)
            self._condition.wait_for(lambda: self._flushes_finished >= ticket or self._is_stopped, timeout)
            return self._flushes_finished >= ticket

    def close(self, timeout: float) -> None:
        """Sends the last report, and ends the thread."""
        self.flush(timeout)
        with self._condition:
            self._is_stopped = True
            self._condition.notify_all()

    def _run(self) -> None:
        attempted = counted = 0
        while (requested := self._wait(attempted, self._due)) is not None:
            for check_timeout in self._recorder.timeout_checks.copy():
                check_timeout()
            if self._recorder.is_dropping:
                self._store.report("dropped", UsageError("events were dropped: the usage buffer is full, or they are invalid"))
            is_filling = (raw := self._recorder.raw) is not None and raw.is_filling
            # Raw events wait for the first response.
            is_urgent = (self._recorder.is_urgent or (is_filling and not self._has_answer)) and not self._outbox
            if requested > attempted or time.monotonic() >= self._due or is_urgent:
                attempted = requested
                if self._send_counts() and requested > counted:
                    counted, self._raw_due = requested, 0
            is_raw_due = time.monotonic() >= self._raw_due or (is_filling and not self._raw_outbox)
            if is_raw_due and not self._outbox and self._send_raw_events():
                self._finish_flushes(counted)
        self._close_channel()

    def _send_counts(self) -> bool:
        """Returns false if every node has failed."""
        if self._send_outbox(self._outbox):
            self._fill_outbox()
            if self._send_outbox(self._outbox):
                self._rounds_failed, self._due = 0, self._next_regular_time()
                return True
        self._rounds_failed += 1
        self._due = time.monotonic() + backoff(self._rounds_failed, self._random, self._retry_after)
        return False

    def _send_raw_events(self) -> bool:
        """Returns false if every node has failed."""
        if self._send_raw_reports():
            if not self._recorder.keeps_events:
                return True
            self._raw_reports = encode_raw_reports(self._recorder.drain_raw(), self._ids)
            if self._send_raw_reports():
                self._raw_rounds_failed, self._raw_due = 0, self._next_regular_time()
                return True
        self._raw_rounds_failed += 1
        self._raw_due = time.monotonic() + backoff(self._raw_rounds_failed, self._random, self._retry_after)
        return False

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
        if not buffer.dropped:
            self._store.resolve("dropped")
        self._outbox.extend(encode_reports(buffer, self._ids, self._store.now()))

    def _finish_flushes(self, count: int) -> None:
        with self._condition:
            self._flushes_finished = count
            self._condition.notify_all()

    def _next_regular_time(self) -> float:
        return time.monotonic() + self._settings.report_interval * self._random.uniform(0.9, 1)

    def _wait(self, attempted: int, due: float) -> int | None:
        """Waits for a flush or the next look at the buffer. Returns the number of flushes, or `None` at the end."""
        with self._condition:
            timeout = min(due - time.monotonic(), _URGENT_INTERVAL)
            self._condition.wait_for(lambda: self._flushes_requested > attempted or self._is_stopped, timeout)
            return None if self._is_stopped or self._store.is_closed else self._flushes_requested

    def _send_outbox(self, outbox: deque[Report]) -> bool:
        """Returns false if every node has failed."""
        untried = self._urls()
        while outbox and untried:
            if self._send(untried[0], outbox[0]):
                outbox.popleft()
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
        try:
            response = self._channel.request("POST", self._settings.path("reports"), report.body)
        except Error:
            return False
        if response.status == 401 or response.is_temporary:
            self._retry_after = response.retry_after
            return False
        self._has_answer = True
        problem = "raw events" if report.is_raw else "reports"
        if response.status >= 300:
            self._recorder.lose(report.events)
            self._store.report(problem, UsageError(f"{url} rejected a report of usage: {response.error()}"))
        else:
            self._recorder.set_keeps_events(response.document.get("keep_events") is True)
            dropped = 0 if report.is_raw else response.document.get("dropped")
            self._recorder.lose(dropped if type(dropped) is int and dropped > 0 else 0)
            self._store.resolve(problem)
        return True

    def _close_channel(self) -> None:
        if self._channel is not None:
            self._channel.close()
