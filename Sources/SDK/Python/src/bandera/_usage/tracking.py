"""Turns the events that a program tracks into usage and outcomes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import timedelta
from typing import NamedTuple

from .._evaluation.documents import thousandths
from .._evaluation.evaluator import evaluate
from .._evaluation.flags import NOT_FOUND
from .._evaluation.outcomes import UnsupportedError
from .._evaluation.phases import Phase
from .._evaluation.ruleset import Ruleset
from .._evaluation.scope import Attributes, Fields, Scope
from .._evaluation.values import field_of
from .buffer import reportable
from .raw_events import encode_metadata
from .recorder import Recorder

_VALUE_MAX = 1e12
# Phases list these names too, but only the client records them.
_RESERVED_EVENTS = ("evaluation", "$eligible_error")


class BuiltInEvent(NamedTuple):
    """The names of an event's count and sum in reports, and its largest value if it needs one."""

    count_name: str
    sum_name: str | None = None
    value_max: float = _VALUE_MAX

    def counts(self, amount: int) -> dict[str, int]:
        """Returns the counts of usage that one event adds."""
        return {self.count_name: 1} | ({self.sum_name: amount} if self.sum_name else {})


BUILT_IN_EVENTS = {
    "view": BuiltInEvent("views"),
    "click": BuiltInEvent("clicks"),
    "error": BuiltInEvent("errors"),
    "conversion": BuiltInEvent("conversions"),
    "latency": BuiltInEvent("latencies", "latency_microseconds", 30 * 86_400_000),
    "feedback": BuiltInEvent("feedbacks", "feedback_thousandths", 5),
}


def track(
    recorder: Recorder,
    ruleset: Ruleset,
    event: str,
    context: Attributes,
    now: int,
    key: str | None,
    value: float | timedelta | None,
    variant: str | None,
    metadata: object = None,
    served: Mapping[tuple[str, Fields], str | None] | None = None,
) -> None:
    """Records an event, or counts it as dropped if it is invalid. Never raises. `served` has the variants of its request."""
    try:
        if event in _RESERVED_EVENTS:
            return
        built_in = BUILT_IN_EVENTS.get(event)
        amount = amount_of(value, built_in)
        if amount is None or (built_in and key is None):
            recorder.drop()
            return
        scope, outcome = Scope(ruleset, context, now), None
        if served and isinstance(key, str):
            variant = variant or served.get((key, scope.fields))
        if built_in and key is not None:
            outcome = evaluate(ruleset, key, context, now)
            if outcome is NOT_FOUND:
                return
            recorder.count_event(
                key, reportable(field_of(variant) or outcome.variant), scope.fields, built_in.counts(amount), now
            )
        for phase in _phases(ruleset, key):
            recorder.observe(phase.observe_event(event, scope, outcome), amount, now)
        if not isinstance(event, str) or not event:
            return
        if not built_in:
            recorder.ask_about_events(now)
        if recorder.raw is not None:
            flag = name = revision = None
            if isinstance(key, str) and key:
                flag, name = key, field_of(variant) or (outcome or evaluate(ruleset, key, context, now)).variant
                revision = ruleset.flags[key].revision if key in ruleset.flags else None
            recorder.add_raw((event, flag, name, revision, None), scope.fields, now, amount, encode_metadata(metadata))
    except Exception:
        # Contexts and values can run the caller's code.
        recorder.drop()


def amount_of(value: float | timedelta | None, built_in: BuiltInEvent | None) -> int | None:
    """Returns the value of an event in thousandths, or `None` if it is not valid."""
    if built_in and built_in.sum_name is None:
        return 0
    if value is None:
        return None if built_in else 0
    number = value / timedelta(milliseconds=1) if isinstance(value, timedelta) else float(value)
    is_valid = 0 <= number <= built_in.value_max if built_in else abs(number) <= _VALUE_MAX
    return thousandths(number) if is_valid else None


def _phases(ruleset: Ruleset, key: str | None) -> Iterator[Phase]:
    for measured in ruleset.measured if key is None else ruleset.measured & {key}:
        with suppress(UnsupportedError):
            if phase := ruleset.flags[measured].compiled().phase:
                yield phase
