"""Tells the cluster which revision evaluations include, which one the program waits for, and that the client is alive."""

from __future__ import annotations

import json
import math
import time
from collections.abc import Callable, Mapping
from contextlib import closing
from random import Random

from .._errors import Error
from .._evaluation.ruleset import Update
from .._network.backoff import backoff
from .._network.channel import Channel
from .._threads import Condition, Signal

_INTERVAL = 1.0
_SIGN_OF_LIFE = (20.0, 30.0)


class Schedule:
    """Decides when to acknowledge: at once if somebody may be waiting, and otherwise once a second. Reads no clock."""

    def __init__(self, random: Random) -> None:
        self._random = random
        self._revision: int | None = None
        self._wanted: int | None = None
        self._changed_at: float | None = None
        self._due = math.inf
        self._sent_at = self._not_before = -math.inf
        self._failures = 0

    def due(self, wanted: int | None = None) -> float:
        """Returns the time of the next acknowledgement, while the program waits for the revision `wanted`."""
        due = self._due
        if wanted is not None and self._revision is not None:
            due = min(due, self._sent_at + (_INTERVAL if wanted == self._wanted else 0))
        return max(due, self._not_before)

    def published(self, update: Update, now: float, quiet_until: float = -math.inf) -> None:
        """Evaluations include an update. Unless somebody may be waiting for it, it waits until `quiet_until`."""
        if update.revision == self._revision and not update.is_snapshot:
            return
        if self._changed_at is None and not update.is_snapshot and (update.flags or update.segments):
            self._changed_at = now
        if update.is_snapshot or update.is_urgent:
            self._due, self._not_before, self._failures = now, -math.inf, 0
        else:
            self._due = min(self._due, max(now, self._sent_at + _INTERVAL, quiet_until))
        self._revision = update.revision

    def take(self, now: float, wanted: int | None = None) -> dict[str, int]:
        """Returns the members of the acknowledgement that is due."""
        delay = 0 if self._changed_at is None else now - self._changed_at
        self._due = now + self._random.uniform(*_SIGN_OF_LIFE)
        self._changed_at, self._sent_at, self._wanted = None, now, wanted
        return {"revision": self._revision or 0, "delay_ms": int(delay * 1000)} | ({"wanted": wanted} if wanted else {})

    def failed(self, now: float) -> None:
        """The acknowledgement did not reach the stream's node."""
        self._failures += 1
        self._due, self._not_before = now, now + backoff(self._failures, self._random)

    def succeeded(self) -> None:
        """The acknowledgement needs no repetition."""
        self._failures = 0


class Acknowledger:
    """Sends the acknowledgements of one stream, on its own thread and connection so that nothing delays them."""

    def __init__(self, channel: Channel, path: str, stream: str, wanted: Callable[[], int | None]) -> None:
        self._channel = channel
        self._path = path
        self._stream = stream
        self._wanted = wanted
        self._schedule = Schedule(Random())
        self._condition = Condition()
        self._is_stopped = False
        self._is_leaving = False
        self.ended = Signal()
        """Set after the last request."""

    def published(self, update: Update, quiet_until: float) -> None:
        """Evaluations include an update."""
        with self._condition:
            due = self._schedule.due()
            self._schedule.published(update, time.monotonic(), quiet_until)
            if self._schedule.due() < due or self._wanted():
                self._condition.notify()

    def ask(self) -> None:
        """The program has begun to wait for a revision."""
        with self._condition:
            self._condition.notify()

    def stop(self, *, is_leaving: bool = False) -> None:
        """Makes `run` return. A client that is leaving says so first."""
        with self._condition:
            self._is_stopped = True
            self._is_leaving |= is_leaving
            self._condition.notify()

    def run(self) -> None:
        """Acknowledges until the stream ends."""
        with closing(self._channel):
            while members := self._wait():
                is_done = self._send(members)
                with self._condition:
                    if is_done:
                        self._schedule.succeeded()
                    else:
                        self._schedule.failed(time.monotonic())
            if self._is_leaving:
                self._send(self._schedule.take(time.monotonic()) | {"leaving": True})
        self.ended.set()

    def _wait(self) -> dict[str, int] | None:
        with self._condition:
            while not self._is_stopped:
                now, wanted = time.monotonic(), self._wanted()
                if (due := self._schedule.due(wanted)) <= now:
                    return self._schedule.take(now, wanted)
                self._condition.wait(due - now)
        return None

    def _send(self, members: Mapping[str, int]) -> bool:
        """Returns false if a later attempt can succeed. The channel opens a new connection for it."""
        try:
            response = self._channel.request("POST", self._path, json.dumps({"stream": self._stream, **members}).encode())
        except Error:
            return False
        return response.status != 421 and not response.is_temporary
