"""The buffer that all threads count in."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping

from .._evaluation.phases import Observation
from .._evaluation.scope import Fields
from .._threads import new_lock
from .._types import ErrorCode
from .buffer import Buffer
from .raw_events import RawEvents, Subject


class Recorder:
    """Counts exactly, from any thread. Its lock is held for one event or for an exchange of buffers, never for a report."""

    def __init__(self) -> None:
        # Reentrant, because a signal handler or a finalizer can evaluate a flag in the middle of an evaluation.
        self._lock = new_lock()
        self._buffer = Buffer()
        self._dropped_earlier = 0
        self.raw: RawEvents | None = RawEvents()
        """The raw events, unless the last response said that the environment does not keep them."""
        self.keeps_events = False
        """Whether the last response asked for raw events."""
        self.timeout_checks: set[Callable[[], None]] = set()
        """A function for each request in progress. The reporter calls them, so that no request needs a timer."""

    @property
    def dropped(self) -> int:
        """The number of all events and user keys that were dropped."""
        with self._lock:
            return self._dropped_earlier + self._buffer.dropped

    @property
    def is_dropping(self) -> bool:
        """Whether something was dropped since the last report."""
        return self._buffer.dropped > 0

    @property
    def is_urgent(self) -> bool:
        """Whether the buffer should be reported before the regular time."""
        return self._buffer.is_urgent

    def count_evaluation(
        self, flag: str, revision: int, variant: str | None, fields: Fields, observation: Observation | None, now: int
    ) -> None:
        """Counts an evaluation, and its exposure or bypass."""
        with self._lock:
            counts = self._buffer.counts(flag, variant, fields, now)
            if counts is not None:
                counts["evaluations"] = counts.get("evaluations", 0) + 1
            phase = None
            if observation is not None and observation.kind == "arm":
                phase = observation.phase.id
                _, company, plan, _, region = fields
                self._buffer.observe(observation, 0, now, (variant, company, plan, region))
            elif observation is not None:
                self._buffer.observe(observation, 0, now)
            if self.raw is not None:
                self.raw.add(("evaluation", flag, variant, revision, phase), fields, now)

    def count_failure(self, flag: str, code: ErrorCode, now: int) -> None:
        """Counts an evaluation that returned the caller's default."""
        with self._lock:
            self._buffer.add_failure(flag, code, now)

    def count_event(self, flag: str, variant: str | None, fields: Fields, amounts: Mapping[str, int], now: int) -> None:
        """Counts a built-in event."""
        with self._lock:
            counts = self._buffer.counts(flag, variant, fields, now)
            if counts is not None:
                for name, amount in amounts.items():
                    counts[name] = counts.get(name, 0) + amount

    def observe(self, outcomes: Iterable[Observation], thousandths: int, now: int) -> None:
        """Records the outcomes of an event."""
        with self._lock:
            for outcome in outcomes:
                self._buffer.observe(outcome, thousandths, now)

    def add_raw(self, subject: Subject, fields: Fields, now: int, thousandths: int, metadata: bytes) -> None:
        """Records a tracked event as a raw one."""
        with self._lock:
            if self.raw is not None:
                self.raw.add(subject, fields, now, thousandths, metadata)

    def ask_about_events(self, now: int) -> None:
        """Causes a report, even an empty one, since only its response says whether the environment keeps events."""
        with self._lock:
            if not self.keeps_events and self._buffer.start is None:
                self._buffer.start = now

    def set_keeps_events(self, keeps_events: bool) -> None:
        """Takes in the member `keep_events` of a response."""
        with self._lock:
            self.keeps_events = keeps_events
            self.raw = (self.raw or RawEvents()) if keeps_events else None

    def drain_raw(self) -> RawEvents:
        """Returns the raw events. They count toward the limits until `release_raw`."""
        empty = RawEvents()
        with self._lock:
            if self.raw is None:
                return empty
            events, self.raw = self.raw, empty
            empty.reserve(events)
        return events

    def release_raw(self) -> None:
        """Frees the room of the raw events that were sent."""
        with self._lock:
            if self.raw is not None:
                self.raw.reserve(None)

    def drop(self) -> None:
        """Counts an event that is invalid."""
        with self._lock:
            self._buffer.dropped += 1

    def lose(self, count: int) -> None:
        """Counts events that a node did not accept. The next report does not mention them."""
        with self._lock:
            self._dropped_earlier += count

    def drain(self) -> Buffer:
        """Returns everything that was counted, and starts anew."""
        empty = Buffer()
        with self._lock:
            buffer, self._buffer = self._buffer, empty
            self._dropped_earlier += buffer.dropped
        return buffer
