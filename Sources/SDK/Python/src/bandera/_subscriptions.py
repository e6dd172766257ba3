"""The delivery of events to listeners, none of which can delay the client or another listener."""

from __future__ import annotations

import logging
import os
from collections import deque
from collections.abc import Callable

from ._process import log
from ._threads import Signal, new_lock, spawn
from ._types import Event, EventKind

_EVENTS_MAX = 1024


class Subscription:
    """A bounded queue of events. `wake` is called after every change of the client, and must not block."""

    def __init__(self, wake: Callable[[], object]) -> None:
        self.wake = wake
        self.has_ended = False
        self._events: deque[Event] = deque(maxlen=_EVENTS_MAX)
        self._missed_revision: int | None = None
        self._lock = new_lock()

    def put(self, event: Event) -> None:
        """Adds an event. A full queue discards its oldest."""
        with self._lock:
            if len(self._events) == _EVENTS_MAX:
                self._missed_revision = self._events[0].revision
            self._events.append(event)

    def take(self) -> Event | None:
        """Removes the oldest event."""
        with self._lock:
            if self._missed_revision is not None:
                event, self._missed_revision = Event(EventKind.CHANGED, self._missed_revision), None
                return event
            return self._events.popleft() if self._events else None

    def end(self, *, discard: bool = False) -> None:
        """Ends the subscription, after the events that it has unless they are discarded."""
        with self._lock:
            self.has_ended = True
            if discard:
                self._events.clear()
                self._missed_revision = None
        self.wake()


class Listener(Subscription):
    """A subscription that calls a function on a thread of its own."""

    def __init__(self, callback: Callable[[Event], object]) -> None:
        self._signal = Signal()
        self._process_id = os.getpid()
        super().__init__(self._signal.set)
        self.callback = callback

    def start(self) -> None:
        """Starts the thread."""
        spawn("listener", self._run, may_be_green=True)

    def _run(self) -> None:
        # A greenlet outlives a fork, but the child has a listener of its own.
        while self._process_id == os.getpid():
            is_last_round = self.has_ended
            if event := self.take():
                try:
                    self.callback(event)
                except Exception:
                    log(logging.ERROR, "A listener of flags raised an exception", exc_info=True)
            elif is_last_round:
                return
            else:
                self._signal.wait()
