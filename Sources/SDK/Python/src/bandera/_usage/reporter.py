"""Sends reports, and repeats them until a node has accepted them."""

from __future__ import annotations

import itertools
import os
import threading
import time
from collections import deque
from collections.abc import Callable
from random import Random

from .._errors import Error, UsageError
from .._network.backoff import backoff
from .._network.channel import Channel, Network
from .._process import spawn
from .._settings import ClusterSettings
from .._store import Store
from .recorder import Recorder
from .reports import Report, encode_reports

_URGENT_INTERVAL = 0.5


class Reporter:
    """The thread that reports.

    While a report waits for a node, new events stay in the recorder, where they add up and are bounded.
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
        attempted = 0
        due = self._next_regular_time()
        while (requested := self._wait(attempted, due)) is not None:
            if self._recorder.is_dropping:
                self._store.report("dropped", UsageError("events were dropped: the usage buffer is full, or they are invalid"))
            is_urgent = self._recorder.is_urgent and not self._outbox
            if requested == attempted and time.monotonic() < due and not is_urgent:
                continue
            attempted = requested
            if self._send_outbox():
                self._fill_outbox()
                if self._send_outbox():
                    self._rounds_failed, due = 0, self._next_regular_time()
                    self._finish_flushes(requested)
                    continue
            self._rounds_failed += 1
            due = time.monotonic() + backoff(self._rounds_failed, self._random, self._retry_after)
        self._close_channel()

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

    def _send_outbox(self) -> bool:
        """Returns false if every node has failed."""
        untried = self._urls()
        while self._outbox and untried:
            if self._send(untried[0], self._outbox[0]):
                self._outbox.popleft()
            else:
                untried.pop(0)
        return not self._outbox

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
        if response.status >= 300:
            self._recorder.lose(report.events)
            self._store.report("reports", UsageError(f"{url} rejected a report of usage: {response.error()}"))
        else:
            dropped = response.document.get("dropped")
            self._recorder.lose(dropped if type(dropped) is int and dropped > 0 else 0)
            self._store.resolve("reports")
        return True

    def _close_channel(self) -> None:
        if self._channel is not None:
            self._channel.close()
