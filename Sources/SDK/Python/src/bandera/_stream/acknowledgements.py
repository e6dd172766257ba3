"""Tells a stream's node which revision evaluations include."""

from __future__ import annotations

import json
import math
import threading
import time

from .._errors import Error
from .._evaluation.ruleset import Update
from .._network.channel import Channel

_INTERVAL = 1.0
_PAUSE_MAX = 60.0
_MISDIRECTED_REPEATS_MAX = 16


class Schedule:
    """Decides when to acknowledge: at once if somebody may be waiting, and otherwise once a second. Reads no clock."""

    def __init__(self) -> None:
        self.due = math.inf
        self._revision: int | None = None
        self._changed_at: float | None = None
        self._sent_at = -math.inf
        self._pause = 0.0

    def published(self, update: Update, now: float) -> None:
        """Evaluations include an update."""
        if update.revision == self._revision and not update.is_snapshot:
            return
        if self._changed_at is None and not update.is_snapshot and (update.flags or update.segments):
            self._changed_at = now
        is_awaited = self._revision is None or update.is_snapshot or update.is_urgent
        self.due = min(self.due, now if is_awaited else max(now, self._sent_at + (self._pause or _INTERVAL)))
        self._revision = update.revision

    def take(self, now: float) -> dict[str, int]:
        """Returns the members of the acknowledgement that is due."""
        delay = 0 if self._changed_at is None else now - self._changed_at
        self.due, self._changed_at, self._sent_at = math.inf, None, now
        return {"revision": self._revision or 0, "delay_ms": int(delay * 1000)}

    def failed(self, now: float) -> None:
        """The acknowledgement did not reach the node. Each failure in a row doubles the pause."""
        self._pause = min(2 * self._pause or _INTERVAL, _PAUSE_MAX)
        if self.due > now:
            self.due = now + self._pause

    def succeeded(self) -> None:
        """The node has answered the acknowledgement."""
        self._pause = 0.0


class Acknowledger:
    """Sends the acknowledgements of one stream, on its own thread and connection so that nothing delays them."""

    def __init__(self, channel: Channel, path: str, stream: str) -> None:
        self._channel = channel
        self._path = path
        self._stream = stream
        self._schedule = Schedule()
        self._condition = threading.Condition()
        self._is_stopped = False

    def published(self, update: Update) -> None:
        """Evaluations include an update."""
        with self._condition:
            due = self._schedule.due
            self._schedule.published(update, time.monotonic())
            if self._schedule.due < due:
                self._condition.notify()

    def stop(self) -> None:
        """Makes `run` return."""
        with self._condition:
            self._is_stopped = True
            self._condition.notify()

    def run(self) -> None:
        """Acknowledges until the stream ends."""
        while members := self._wait():
            is_answered = self._send(json.dumps({"stream": self._stream, **members}).encode())
            with self._condition:
                if is_answered:
                    self._schedule.succeeded()
                else:
                    self._schedule.failed(time.monotonic())
        self._channel.close()

    def _wait(self) -> dict[str, int] | None:
        with self._condition:
            while not self._is_stopped:
                now = time.monotonic()
                if self._schedule.due <= now:
                    return self._schedule.take(now)
                self._condition.wait(None if self._schedule.due == math.inf else self._schedule.due - now)
        return None

    def _send(self, body: bytes) -> bool:
        """Returns false if a later attempt can succeed."""
        # Behind a load balancer, another node answers 421. The channel then opens a new connection.
        for _ in range(1 + _MISDIRECTED_REPEATS_MAX):
            try:
                response = self._channel.request("POST", self._path, body)
            except Error:
                return False
            if response.status != 421:
                return not response.is_temporary
        return False
