"""The flags and the state that evaluations see, and the news about them."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import NamedTuple, TypeVar

from ._errors import ClosedError, Error, TimedOutError, UnsupportedLevelError, UnsupportedPatternError
from ._evaluation.definitions import Name
from ._evaluation.outcomes import MISSING_PROGRAM
from ._evaluation.ruleset import Ruleset, Update
from ._process import log
from ._subscriptions import Listener, Subscription
from ._types import Event, EventKind, State
from ._usage.recorder import Recorder

_T = TypeVar("_T")
_NAMES_TOLD_MAX = 10


class View(NamedTuple):
    """The ruleset and its state, which are replaced together."""

    ruleset: Ruleset | None = None
    state: State = State.NOT_READY

    @property
    def revision(self) -> int:
        """The revision of the ruleset, or 0."""
        return 0 if self.ruleset is None else self.ruleset.revision


class Store:
    """The meeting point of a source of flags, evaluations and listeners, in one process.

    Evaluations read `view` without a lock.
    """

    def __init__(self, view: View, recorder: Recorder | None = None) -> None:
        self.view = view
        self.recorder = recorder
        self.clock_offset = 0
        """The milliseconds by which the cluster's time is ahead of the local clock."""
        self.listeners: dict[object, Listener] = {}
        self._lock = threading.RLock()
        self._subscriptions: set[Subscription] = set()
        self._problems: dict[str, Error] = {}
        self._causes = ""
        self._verdict: Error | None = None
        self.is_closed = False

    def now(self) -> int:
        """Returns the cluster's time in milliseconds."""
        return time.time_ns() // 1_000_000 + self.clock_offset

    def publish(self, update: Update, state: State) -> bool:
        """Applies an update, and returns whether the flags or segments changed."""
        with self._lock:
            if self.is_closed:
                return False
            before = self.view
            ruleset, keys = (before.ruleset or Ruleset()).apply(update)
            self.view = View(ruleset, state)
            if keys and before.ruleset is not None:
                self._emit(Event(EventKind.CHANGED, ruleset.revision, tuple(keys)))
            if state is not before.state:
                self.announce_state()
            if ruleset.unsupported:
                kind, key = min(ruleset.unsupported)
                self.report("level", UnsupportedLevelError(f"the {kind} '{key}' needs a later version of the SDK"))
            else:
                self.resolve("level")
            old = before.ruleset
            self._check_programs(ruleset.uncompiled, old.uncompiled if old else frozenset())
            self._wake_all()
            return old is None or old.flags is not ruleset.flags or old.segments is not ruleset.segments

    def set_state(self, state: State) -> None:
        """Changes the state of the flags, if there are any."""
        with self._lock:
            if self.view.ruleset is not None and self.view.state is not state and not self.is_closed:
                self.view = View(self.view.ruleset, state)
                self.announce_state()

    def announce_state(self) -> None:
        """Tells the listeners whether the flags are current or stale."""
        with self._lock:
            if self.view.state is State.STALE:
                log(logging.WARNING, "The flags are stale: no up-to-date node is connected")
            if event := self._state_event():
                self._emit(event)

    def report(self, topic: str, error: Error) -> None:
        """Tells of a problem, unless one of this kind was told and has not been resolved."""
        with self._lock:
            if type(self._problems.get(topic)) is not type(error) and not self.is_closed:
                self._problems[topic] = error
                log(logging.WARNING, "Feature flags: %s", str(error))
                self._emit(Event(EventKind.ERROR, self.view.revision, error=error))

    def resolve(self, topic: str) -> bool:
        """Ends a problem, and returns whether there was one."""
        with self._lock:
            return self._problems.pop(topic, None) is not None

    def explain_absence(self, causes: str, verdict: Error | None) -> None:
        """Sets the causes that a timeout names, and the error that ends waiting early."""
        with self._lock:
            self._causes, self._verdict = causes, verdict
            self._wake_all()

    def close(self) -> None:
        """Ends all waiting and listening. Evaluations go on with the last flags."""
        with self._lock:
            self.is_closed = True
            if self.view.ruleset is not None:
                self.view = View(self.view.ruleset, State.STALE)
            for subscription in self._subscriptions:
                subscription.end()

    def add_listener(self, handle: object, callback: Callable[[Event], object], *, replay: bool = True) -> None:
        """Starts a listener. With `replay`, it first receives the current state and problems."""
        listener = self.listeners[handle] = Listener(callback)
        self._subscribe(listener, replay)
        listener.start()

    def remove_listener(self, handle: object) -> None:
        """Stops a listener."""
        if listener := self.listeners.pop(handle, None):
            self._unsubscribe(listener)

    @contextmanager
    def subscription(self, wake: Callable[[], object]) -> Iterator[Subscription]:
        """Subscribes for the duration of a block."""
        subscription = Subscription(wake)
        self._subscribe(subscription, replay=True)
        try:
            yield subscription
        finally:
            self._unsubscribe(subscription)

    def wait(self, check: Callable[[bool], _T | None], timeout: float | None) -> _T:
        """Returns the first result of `check`, whose argument is whether the timeout has passed."""
        deadline = None if timeout is None else time.monotonic() + timeout
        signal = threading.Event()
        with self.subscription(signal.set):
            while (result := check(deadline is not None and time.monotonic() >= deadline)) is None:
                signal.wait(None if deadline is None else min(deadline - time.monotonic(), threading.TIMEOUT_MAX))
                signal.clear()
        return result

    def check_ready(self, is_late: bool) -> State | None:
        """Returns the result of waiting for flags, or `None` to wait longer."""
        view, verdict = self.view, self._verdict
        if self.is_closed:
            raise ClosedError("the client is closed")
        if view.state is State.LIVE or (view.ruleset is not None and (is_late or verdict)):
            return view.state
        if verdict:
            # Raising one instance many times would grow its traceback.
            raise type(verdict)(*verdict.args)
        if is_late:
            raise TimedOutError(f"no flags arrived in time: {self._causes or 'no node has answered'}")
        return None

    def check_revision(self, revision: int, is_late: bool) -> int | None:
        """Returns the result of waiting for a revision, or `None` to wait longer."""
        view = self.view
        if view.ruleset is not None and view.revision >= revision:
            return view.revision
        if self.is_closed:
            raise ClosedError("the client is closed")
        if is_late:
            causes = f": {self._causes}" if self._causes else ""
            raise TimedOutError(f"revision {revision} did not arrive in time; the client is at {view.revision}{causes}")
        return None

    def _check_programs(self, lacking: frozenset[Name], told: frozenset[Name]) -> None:
        """Tells of the flags and segments that have begun to lack a program."""
        names = [f"the {kind} '{key}'" for kind, key in sorted(lacking - told)]
        if names or not lacking:
            self.resolve("pattern")
        if names:
            listed = ", ".join(names[:_NAMES_TOLD_MAX]) + (" and more" if len(names) > _NAMES_TOLD_MAX else "")
            self.report("pattern", UnsupportedPatternError(f"in {listed}, {MISSING_PROGRAM}"))

    def _subscribe(self, subscription: Subscription, replay: bool) -> None:
        with self._lock:
            self._subscriptions.add(subscription)
            if self.is_closed:
                subscription.end()
            elif replay:
                if event := self._state_event():
                    subscription.put(event)
                for error in self._problems.values():
                    subscription.put(Event(EventKind.ERROR, self.view.revision, error=error))

    def _unsubscribe(self, subscription: Subscription) -> None:
        with self._lock:
            self._subscriptions.discard(subscription)
        subscription.end(discard=True)

    def _state_event(self) -> Event | None:
        kind = {State.LIVE: EventKind.READY, State.STALE: EventKind.STALE}.get(self.view.state)
        return None if kind is None else Event(kind, self.view.revision)

    def _emit(self, event: Event) -> None:
        for subscription in tuple(self._subscriptions):
            subscription.put(event)
        self._wake_all()

    def _wake_all(self) -> None:
        for subscription in tuple(self._subscriptions):
            subscription.wake()
