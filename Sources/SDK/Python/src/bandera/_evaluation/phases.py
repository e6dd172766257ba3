"""The units and arms of experiments and guarded releases."""

from __future__ import annotations

from typing import NamedTuple

from .._types import Reason
from .documents import Document, elements, member, optional
from .outcomes import Outcome
from .scope import Scope
from .serving import Rollout, weights_of


class Observation(NamedTuple):
    """An exposure, a bypass or an outcome of one unit."""

    phase: Phase
    unit: str
    kind: str
    """`arm`, `bypass` or `event`, as in reports."""
    detail: int | str
    """The arm of an exposure, the variant of a bypass, or the name of an event."""


class Phase:
    """The experiment or the step of a guarded release that measures a flag."""

    def __init__(self, phase: Document, flag: Document, rollout: Rollout) -> None:
        self.flag = member(flag, "key", "")
        self.id = member(phase, "id", 0)
        self.has_window = member(phase, "window_seconds", 0) > 0
        self.percentile_events = frozenset(elements(phase, "percentile_events", str))
        self._events = frozenset(elements(phase, "events", str))
        self._is_release = optional(flag, "release", int) == member(phase, "experiment", 0)
        self._has_changed = member(flag, "revision", 0) > self.id
        self._prerequisites = [member(prerequisite, "flag", "") for prerequisite in elements(flag, "prerequisites", dict)]
        self._arms = [name for name, _ in weights_of(flag)]
        self._rollout = rollout

    def observe_evaluation(self, outcome: Outcome, scope: Scope) -> Observation | None:
        """Returns the exposure or the bypass that an evaluation is."""
        if outcome.variant is None:
            return None
        if exposure := self._exposure(outcome, scope):
            return exposure
        return self._observe(scope, "bypass", outcome.variant) if self._is_bypass(outcome, scope) else None

    def observe_event(self, name: str, scope: Scope, evaluation: Outcome | None) -> list[Observation]:
        """Returns the outcomes that an event is. `evaluation` is the result of the flag that a built-in event is about."""
        names = [name]
        if name == "error" and evaluation and self._exposure(evaluation, scope):
            names.append("$eligible_error")
        return [outcome for name in names if name in self._events and (outcome := self._observe(scope, "event", name))]

    def _exposure(self, outcome: Outcome, scope: Scope) -> Observation | None:
        if not outcome.is_fallthrough:
            return None
        if self._is_release:
            unit = self._unit(scope)
            return None if unit is None else Observation(self, unit, "arm", int(self._rollout.includes(scope)))
        return self._observe(scope, "arm", self._arms.index(outcome.variant)) if outcome.variant in self._arms else None

    def _observe(self, scope: Scope, kind: str, detail: int | str) -> Observation | None:
        unit = self._unit(scope)
        return None if unit is None else Observation(self, unit, kind, detail)

    def _unit(self, scope: Scope) -> str | None:
        try:
            unit = self._rollout.bucketing.unit(scope)
        except Exception:
            # Measuring must not change the result of an evaluation that did not need the unit.
            return None
        return unit if unit is not None and (self._is_release or self._rollout.includes(scope)) else None

    def _is_bypass(self, outcome: Outcome, scope: Scope) -> bool:
        if self._is_release or not self.has_window:
            return False
        if self._has_changed or outcome.reason in (Reason.TARGETING_MATCH, Reason.DISABLED):
            return True
        flags = scope.ruleset.flags
        return outcome.reason is Reason.PREREQUISITE_FAILED and any(
            key in flags and flags[key].revision > self.id for key in self._prerequisites
        )
