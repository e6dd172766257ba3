"""The steps of a flag's evaluation."""

from __future__ import annotations

import math

from .._types import ErrorCode, Reason
from .clauses import compile_clauses
from .documents import Document, DocumentError, elements, member, optional
from .operators import HOLDS
from .outcomes import Outcome, failure
from .phases import Phase
from .scope import Scope, compile_reference
from .serving import Rollout, Variations, compile_fallthrough, compile_serve
from .times import time_of
from .values import is_listed

NOT_FOUND = failure(ErrorCode.FLAG_NOT_FOUND, "the flag does not exist or is archived")

_PREREQUISITE_DEPTH_MAX = 16
_UNMET_REASONS = (Reason.DISABLED, Reason.PREREQUISITE_FAILED, Reason.ERROR)
_AUDIENCES = {"target_plans": "plan", "target_roles": "role", "target_companies": "company", "target_regions": "region"}
# The levels of overrides from the highest to the nearest, and the field that their subject must equal.
_OVERRIDE_LEVELS = {"platform": None, "organization": None, "plan": "plan", "company": "company", "user": "targetingKey"}


class CompiledFlag:
    """A flag that is ready for evaluations. It never changes."""

    def __init__(self, flag: Document) -> None:
        variations = Variations(flag)
        self.exists = variations.is_complete and not member(flag, "archived", False)
        self.metadata = _metadata(flag)

        self._is_active = member(flag, "enabled", False) and member(flag, "status", "draft") == "active"
        self._start = _date(flag, "start_date", -math.inf)
        self._end = _date(flag, "end_date", math.inf)
        self._disabled = variations.outcome(variations.off, Reason.DISABLED)

        self._prerequisites = [
            (member(prerequisite, "flag", ""), frozenset(elements(prerequisite, "variations", str)))
            for prerequisite in elements(flag, "prerequisites", dict)
        ]
        self._prerequisite_failed = variations.outcome(variations.off, Reason.PREREQUISITE_FAILED)

        self._overrides = _Overrides(flag, variations) if flag.get("overrides") else None
        self._targets = [
            (
                compile_reference(member(target, "attribute", "")),
                frozenset(elements(target, "values", str)),
                variations.outcome(member(target, "variation", ""), Reason.TARGETING_MATCH),
            )
            for target in elements(flag, "targets", dict)
        ]
        self._audiences = [
            (compile_reference(field), frozenset(elements(flag, name, str)))
            for name, field in _AUDIENCES.items()
            if flag.get(name)
        ]
        self._outside_audience = variations.outcome(variations.off, Reason.DEFAULT)
        self._rules = [
            (compile_clauses(rule), compile_serve(member(rule, "serve", {}), flag, variations))
            for rule in elements(flag, "rules", dict)
        ]

        rollout = Rollout(flag)
        self._fallthrough = compile_fallthrough(flag, rollout, variations)
        phase = optional(flag, "phase", dict)
        self.phase = Phase(phase, flag, rollout) if phase is not None and self.exists else None

    def evaluate(self, scope: Scope, depth: int = 0) -> Outcome:
        """Evaluates the flag, as a prerequisite if `depth` is above 0."""
        if not self.exists:
            return NOT_FOUND
        if not (self._is_active and self._start <= scope.now < self._end):
            return self._disabled
        if self._prerequisites and not self._meets_prerequisites(scope, depth):
            return self._prerequisite_failed
        if self._overrides and (outcome := self._overrides.find(scope)):
            return outcome
        for read, units, outcome in self._targets:
            if is_listed(read(scope), units):
                return outcome
        for read, audience in self._audiences:
            if read(scope) not in audience:
                return self._outside_audience
        for clauses, serve in self._rules:
            for clause in clauses:
                if clause(scope) != HOLDS:
                    break
            else:
                return serve(scope)
        return self._fallthrough(scope)

    def _meets_prerequisites(self, scope: Scope, depth: int) -> bool:
        if depth >= _PREREQUISITE_DEPTH_MAX:
            return False
        for key, variants in self._prerequisites:
            definition = scope.ruleset.flags.get(key)
            if not scope.pay(1) or definition is None:
                return False
            outcome = definition.compiled().evaluate(scope, depth + 1)
            if outcome.variant not in variants or outcome.reason in _UNMET_REASONS:
                return False
        return True


class _Overrides:
    """The overrides of a flag, by level and subject."""

    def __init__(self, flag: Document, variations: Variations) -> None:
        levels: dict[str, dict[str | None, tuple[Outcome, bool]]] = {level: {} for level in _OVERRIDE_LEVELS}
        for override in elements(flag, "overrides", dict):
            level = member(override, "level", "")
            if level in levels:
                subject = member(override, "subject", "") if _OVERRIDE_LEVELS[level] else None
                outcome = variations.outcome(member(override, "variation", ""), Reason.TARGETING_MATCH)
                levels[level].setdefault(subject, (outcome, member(override, "locked", False)))
        self._levels = [
            (compile_reference(field) if field else None, levels[level])
            for level, field in _OVERRIDE_LEVELS.items()
            if levels[level]
        ]

    def find(self, scope: Scope) -> Outcome | None:
        """Returns the outcome of the highest locked override that applies, or else of the nearest."""
        outcome = None
        for read, subjects in self._levels:
            if found := subjects.get(None if read is None else read(scope)):
                outcome, is_locked = found
                if is_locked:
                    break
        return outcome


def _date(flag: Document, name: str, default: float) -> float:
    if flag.get(name) is None:
        return default
    time = time_of(flag[name])
    if time is None:
        raise DocumentError(f"'{name}' must be a time such as 2027-01-31T09:30:00Z")
    return time


def _metadata(flag: Document) -> dict[str, str | int]:
    entries: dict[str, str | int] = {name: member(flag, name, "") for name in ("name", "owner", "temporary_until")}
    entries |= {"tags": ",".join(elements(flag, "tags", str)), "revision": member(flag, "revision", 0)}
    return {name: value for name, value in entries.items() if value}
