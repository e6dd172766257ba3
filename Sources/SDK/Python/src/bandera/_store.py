"""The flags and the state that evaluations see, and the news about them."""

from __future__ import annotations

import logging
import math
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import NamedTuple, TypeVar

from ._age import SILENCE_MAX, Contact
from ._errors import ClosedError, Error, TimedOutError, UnsupportedLevelError, UnsupportedPatternError
from ._evaluation.definitions import Name
from ._evaluation.outcomes import MISSING_PROGRAM
from ._evaluation.ruleset import Ruleset, Update
from ._mistakes import Mistakes
from ._process import log_under_lock
from ._subscriptions import Listener, Subscription
from ._threads import Signal, new_lock
from ._types import Event, EventKind, State
from ._usage.recorder import Recorder

_T = TypeVar("_T")
_NAMES_TOLD_MAX = 10
_REVISION_MAX = 2**53 - 1


class View(NamedTuple):
    """The ruleset, its state and its age, which are replaced together."""

    ruleset: Ruleset | None = None
    announced: State = State.NOT_READY
    """The state that listeners know."""
    contact: Contact | None = None
    """Absent for flags that do not age, such as those of a file."""

    @property
    def state(self) -> State:
        """The state at this moment. No background thread has to run for it to become stale."""
        contact = self.contact
        return State.STALE if contact is not None and contact.is_stale() and self.ruleset is not None else self.announced

    @property
    def is_current(self) -> bool:
        """Whether the flags are live, and a change would arrive now."""
        contact = self.contact
        return self.announced is State.LIVE and (contact is None or (contact.is_streaming and contact.at.age() < SILENCE_MAX))

    @property
    def revision(self) -> int:
        """The revision of the ruleset, or 0."""
        return 0 if self.ruleset is None else self.ruleset.revision


class Absence(NamedTuple):
    """The reasons why no node sends current flags."""

    causes: str = ""
    refusal: Error | None = None
    """Set if every node has failed, and one of them refuses the client."""
    is_hopeless: bool = False
    """Whether every node has failed, and one of them is stale or refuses the client."""
    tried_at: float = -math.inf
    """The monotonic time since which every node was tried."""


class Store:
    """The meeting point of a source of flags, evaluations and listeners, in one process.

    Evaluations read `view` without a lock.
    """

    def __init__(self, view: View, recorder: Recorder | None = None) -> None:
        self.view = view
        self.recorder = recorder
        self.clock_offset = 0
        """The milliseconds by which the cluster's time is ahead of the local clock."""
        self.mistakes = Mistakes()
        self.on_wait: Callable[[], None] = lambda: None
        """Tells the source that the program waits for something that the store lacks."""
        self.listeners: dict[object, Listener] = {}
        self.lock = new_lock()
        """A source holds it across several changes that a new listener must get together."""
        self._subscriptions: set[Subscription] = set()
        self._problems: dict[str, Error] = {}
        self._absence = Absence()
        self._awaited_revisions: list[int] = []
        self.is_closed = False

    def now(self) -> int:
        """Returns the cluster's time in milliseconds."""
        return time.time_ns() // 1_000_000 + self.clock_offset

    def publish(self, update: Update, state: State, contact: Contact | None = None) -> bool:
        """Applies an update, and returns whether the flags or segments changed."""
        with self.lock:
            if self.is_closed:
                return False
            before = self.view
            ruleset, keys = (before.ruleset or Ruleset()).apply(update)
            self.view = View(ruleset, state, contact or before.contact)
            if keys and before.ruleset is not None:
                self._emit(Event(EventKind.CHANGED, ruleset.revision, tuple(keys)))
            if state is not before.announced:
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

    def set_state(self, state: State, contact: Contact | None = None) -> None:
        """Changes the state of the flags, if there are any, and optionally their age."""
        with self.lock:
            before = self.view
            if before.ruleset is not None and not self.is_closed:
                self.view = View(before.ruleset, state, contact or before.contact)
                if state is not before.announced:
                    self.announce_state()
                elif not before.is_current:
                    self._wake_all()

    def lose_stream(self) -> None:
        """No up-to-date node is sending changes."""
        with self.lock:
            if contact := self.view.contact:
                self.view = self.view._replace(contact=contact._replace(is_streaming=False))

    def announce_age(self) -> float:
        """Tells the listeners if the flags have become stale. Returns the seconds until that can happen."""
        with self.lock:
            contact = self.view.contact
            if contact is None or self.view.announced in (State.NOT_READY, State.STALE):
                return math.inf
            if (seconds := contact.seconds_left()) > 0:
                return seconds
            self.set_state(State.STALE)
            return math.inf

    def announce_state(self) -> None:
        """Tells the listeners whether the flags are current or stale."""
        with self.lock:
            if self.view.announced is State.STALE:
                log_under_lock(logging.WARNING, "The flags are stale: no up-to-date node is connected")
            if event := self._state_event():
                self._emit(event)

    def report(self, topic: str, error: Error) -> None:
        """Tells of a problem, unless one of this kind was told and has not been resolved."""
        with self.lock:
            if type(self._problems.get(topic)) is not type(error) and not self.is_closed:
                self._problems[topic] = error
                log_under_lock(logging.WARNING, "Feature flags: %s", str(error))
                self._emit(Event(EventKind.ERROR, self.view.revision, error=error))

    def resolve(self, topic: str) -> bool:
        """Ends a problem, and returns whether there was one."""
        with self.lock:
            return self._problems.pop(topic, None) is not None

    def explain(self, absence: Absence) -> None:
        """Sets the causes that a timeout names, and that can end a wait early."""
        with self.lock:
            self._absence = absence
            self._wake_all()

    def retire(self) -> None:
        """Makes the flags stale without an event, because the client is closing."""
        with self.lock:
            if self.view.ruleset is not None:
                self.view = View(self.view.ruleset, State.STALE)

    def close(self) -> None:
        """Ends all waiting and listening. Evaluations go on with the last flags."""
        with self.lock:
            self.is_closed = True
            self.retire()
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

    @contextmanager
    def waiting(self, wake: Callable[[], object], revision: int) -> Iterator[None]:
        """Subscribes for the duration of a block, and asks the source for current flags, or for a revision."""
        self._awaited_revisions.append(revision := int(min(revision, _REVISION_MAX)))
        try:
            if not self.view.is_current or self.view.revision < revision:
                self.on_wait()
            with self.subscription(wake):
                yield
        finally:
            self._awaited_revisions.remove(revision)

    def wanted_revision(self) -> int | None:
        """Returns the lowest missing revision that the program waits for. A higher one may not exist yet."""
        return min((each for each in self._awaited_revisions.copy() if each > self.view.revision), default=None)

    def wait(self, check: Callable[[bool], _T | None], timeout: float | None, revision: int = 0) -> _T:
        """Returns the first result of `check`, whose argument is whether the timeout has passed."""
        deadline = math.inf if timeout is None else time.monotonic() + timeout
        signal = Signal()
        with self.waiting(signal.set, revision):
            while (result := check(time.monotonic() >= deadline)) is None:
                signal.wait(deadline - time.monotonic())
        return result

    def check_ready(self, began_at: float, is_late: bool) -> State | None:
        """Returns the result of waiting for flags, or `None` to wait longer. Failures before the wait do not end it."""
        absence, view = self._absence, self.view
        is_final = absence.tried_at >= began_at
        if self.is_closed:
            raise ClosedError("the client is closed")
        if view.ruleset is not None:
            state = view.state
            is_hopeless = is_final and absence.is_hopeless and state is not State.LIVE
            return state if view.is_current or is_hopeless or is_late else None
        if absence.refusal and (is_final or is_late):
            # Raising one instance many times would grow its traceback.
            raise type(absence.refusal)(*absence.refusal.args)
        if is_late:
            raise TimedOutError(f"no flags arrived in time: {absence.causes or 'no node has answered'}")
        return None

    def check_revision(self, revision: int, is_late: bool) -> int | None:
        """Returns the result of waiting for a revision, or `None` to wait longer."""
        view = self.view
        if view.ruleset is not None and view.revision >= revision:
            return view.revision
        if self.is_closed:
            raise ClosedError("the client is closed")
        if is_late:
            causes = f": {self._absence.causes}" if self._absence.causes else ""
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
        with self.lock:
            self._subscriptions.add(subscription)
            if self.is_closed:
                subscription.end()
            elif replay:
                if event := self._state_event():
                    subscription.put(event)
                for error in self._problems.values():
                    subscription.put(Event(EventKind.ERROR, self.view.revision, error=error))

    def _unsubscribe(self, subscription: Subscription) -> None:
        with self.lock:
            self._subscriptions.discard(subscription)
        subscription.end(discard=True)

    def _state_event(self) -> Event | None:
        kind = {State.LIVE: EventKind.READY, State.STALE: EventKind.STALE}.get(self.view.announced)
        return None if kind is None else Event(kind, self.view.revision)

    def _emit(self, event: Event) -> None:
        for subscription in tuple(self._subscriptions):
            subscription.put(event)
        self._wake_all()

    def _wake_all(self) -> None:
        for subscription in tuple(self._subscriptions):
            subscription.wake()
