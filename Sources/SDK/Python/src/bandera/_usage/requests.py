"""The flags that a request has read, and its latency and error for each of them."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress
from contextvars import ContextVar
from typing import NamedTuple

from .._evaluation.evaluator import evaluate
from .._evaluation.outcomes import Outcome
from .._evaluation.phases import Observation
from .._evaluation.ruleset import Ruleset
from .._evaluation.scope import Attributes, Fields, Scope
from .._threads import new_lock
from .buffer import reportable
from .recorder import Recorder
from .tracking import BUILT_IN_EVENTS, amount_of

_READS_MAX = 1000

current_request: ContextVar[Request | None] = ContextVar("bandera.request", default=None)


class Read(NamedTuple):
    """Everything that reports tell evaluations apart by."""

    flag: str
    variant: str | None
    fields: Fields
    unit: str | None

    def repeats(self, other: Read) -> bool:
        """Returns whether two reads are one evaluation. A missing unit equals any other, since a phase can begin or end."""
        return self[:-1] == other[:-1] and (self.unit is None or other.unit in (None, self.unit))


class _Evaluation:
    """Holds back the count of one evaluation."""

    arguments: tuple[str, int, str | None, Fields, Observation | None, int] | None = None

    def count_evaluation(
        self, flag: str, revision: int, variant: str | None, fields: Fields, observation: Observation | None, now: int
    ) -> None:
        self.arguments = flag, revision, variant, fields, observation, now


class Request:
    """A request in progress. Any thread can use it, and it is reported once: at its end or at its timeout."""

    def __init__(self, recorder: Recorder, now: Callable[[], int], timeout: float) -> None:
        self.recorder = recorder
        self.variants: dict[tuple[str, Fields], str | None] = {}
        """The variant that each flag has served to each context."""
        self._now = now
        self._start = time.perf_counter()
        self._timeout: float | None = timeout
        # Reentrant for the same reason as the recorder's.
        self._lock = new_lock()
        self._reads: dict[Read, tuple[int, dict[str, list[Observation]]]] = {}
        """The revision of each read, and the outcomes that its events will be."""
        self._failures: list[Read] = []
        self._is_reported = False
        self._has_ended = False

    def evaluate(self, ruleset: Ruleset | None, key: str, context: Attributes, now: int) -> tuple[Outcome, Read | None]:
        """Evaluates a flag, and counts that unless the request has made the same evaluation before."""
        evaluation = _Evaluation()
        outcome = evaluate(ruleset, key, context, now, evaluation)
        if ruleset is None or evaluation.arguments is None:
            return outcome, None
        flag, revision, variant, fields, observation, _ = evaluation.arguments
        read = Read(flag, variant, fields, observation.unit if observation else None)
        if not self._has_ended and self._repeats(read):
            return outcome, read
        if self._has_ended or self._note(read, revision, _outcomes(ruleset, flag, context, now, outcome)):
            self.recorder.count_evaluation(*evaluation.arguments)
        return outcome, read

    def note_failure(self, read: Read) -> bool:
        """Returns whether a failed read must be counted. An earlier one of the same value can have had the right type."""
        with self._lock:
            if not self._has_ended and any(map(read.repeats, self._failures)):
                return False
            if len(self._failures) < _READS_MAX:
                self._failures.append(read)
            return True

    def check_timeout(self) -> None:
        """Reports an error if the request has reached its timeout."""
        timeout = self._timeout
        if timeout is not None and time.perf_counter() - self._start >= timeout:
            self._report(timeout, is_error=True)

    def begin_response(self) -> None:
        """Cancels the timeout, since a stream can rightly last any time."""
        self.check_timeout()
        with self._lock:
            self._timeout = None
            self.recorder.timeout_checks.discard(self.check_timeout)

    def end(self, *, is_error: bool) -> None:
        """Reports the request. Later evaluations, such as those of a background task, count as usual."""
        self.check_timeout()
        self._has_ended = True
        self._report(time.perf_counter() - self._start, is_error=is_error)
        self.variants.clear()

    def _repeats(self, read: Read) -> bool:
        # `Read.repeats` as lookups, since every evaluation runs this and a scan grows with the number of reads.
        if read.unit is None and self.variants.get((read.flag, read.fields), "") == read.variant:
            return True
        return read in self._reads or (read.flag, read.variant, read.fields, None) in self._reads

    def _note(self, read: Read, revision: int, outcomes: dict[str, list[Observation]]) -> bool:
        """Returns false if another thread of the request has just made the same read."""
        self.check_timeout()
        with self._lock:
            if self._has_ended or len(self._reads) == _READS_MAX:
                return True
            if self._repeats(read):
                return False
            self._reads[read] = revision, outcomes
            self.variants[read.flag, read.fields] = read.variant
            if self._timeout is not None and not self._is_reported:
                self.recorder.timeout_checks.add(self.check_timeout)
            return True

    def _report(self, seconds: float, *, is_error: bool) -> None:
        with self._lock:
            if self._is_reported:
                return
            self._is_reported = True
            self.recorder.timeout_checks.discard(self.check_timeout)
            reads = list(self._reads.items())
        now, latency = self._now(), BUILT_IN_EVENTS["latency"]
        amounts = {"latency": amount_of(min(seconds * 1000, latency.value_max), latency) or 0}
        if is_error:
            amounts["error"] = 0
        for (flag, variant, fields, _), (revision, outcomes) in reads:
            for event, amount in amounts.items():
                self.recorder.count_event(flag, reportable(variant), fields, BUILT_IN_EVENTS[event].counts(amount), now)
                self.recorder.observe(outcomes.get(event, ()), amount, now)
                self.recorder.add_raw((event, flag, variant, revision, None), fields, now, amount, b"")


def _outcomes(ruleset: Ruleset, key: str, context: Attributes, now: int, outcome: Outcome) -> dict[str, list[Observation]]:
    """Prepares the outcomes at the read: by the end of the request, the flag and the context can have changed."""
    if key in ruleset.measured:
        # The evaluation has failed in the same way, and its caller knows.
        with suppress(Exception):
            if phase := ruleset.flags[key].compiled().phase:
                scope = Scope(ruleset, context, now)
                return {event: phase.observe_event(event, scope, outcome) for event in ("latency", "error")}
    return {}
