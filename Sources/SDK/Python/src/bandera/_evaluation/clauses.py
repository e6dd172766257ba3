"""Clauses, and the segments that they can name."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from .documents import Document, elements, member
from .operators import FAILS, HOLDS, UNDECIDED, UNKNOWN, Comparison, compile_comparison
from .scope import Scope, compile_reference
from .values import is_listed, plain, plain_time

# Returns `HOLDS` if the clause is met, and otherwise `FAILS` or `UNKNOWN`.
Clause = Callable[[Scope], int]

_SEGMENT_DEPTH_MAX = 8
# The result of a clause for each verdict of its comparison.
_RESULTS = {UNDECIDED: FAILS, FAILS: FAILS, UNKNOWN: UNKNOWN, HOLDS: HOLDS}
_NEGATED_RESULTS = {UNDECIDED: FAILS, FAILS: HOLDS, UNKNOWN: UNKNOWN, HOLDS: FAILS}


def compile_clauses(rule: Document) -> tuple[Clause, ...]:
    """Compiles the clauses of a rule."""
    return tuple(_compile_clause(clause) for clause in elements(rule, "clauses", dict))


def segment_keys(clause: Document) -> list[str]:
    """Returns the keys of the segments that a clause names."""
    if clause.get("operator") != "segment":
        return []
    return [key for key in member(clause, "values", list[Any]()) if type(key) is str]


def lacks_program(clause: Document) -> bool:
    """Returns whether a clause has a pattern without a program."""
    if clause.get("operator") != "matches":
        return False
    values, programs = clause.get("values"), clause.get("programs")
    compiled = {index for index, program in enumerate(programs) if program} if isinstance(programs, list) else set()
    return isinstance(values, list) and any(type(value) is str and index not in compiled for index, value in enumerate(values))


def _compile_clause(clause: Document) -> Clause:
    results = _NEGATED_RESULTS if member(clause, "negate", False) else _RESULTS
    if keys := segment_keys(clause):
        return lambda scope: results[_any_segment(keys, scope)]
    convert = plain_time if clause.get("operator") in ("before", "after") else plain
    read = compile_reference(member(clause, "attribute", ""), convert)
    if clause.get("operator") == "exists":
        return lambda scope: results[FAILS if read(scope) is None else HOLDS]
    compare = compile_comparison(clause)
    if compare is None:
        return lambda scope: UNKNOWN

    def check(scope: Scope) -> int:
        value = read(scope)
        if value is None:
            return FAILS
        return results[_any_element(value, convert, compare, scope) if type(value) is list else compare(value, scope)]

    return check


def _any_element(values: list[Any], convert: Callable[[Any, Scope], Any], compare: Comparison, scope: Scope) -> int:
    verdict = UNDECIDED if values else FAILS
    for value in values:
        verdict = max(verdict, compare(convert(value, scope), scope))
        if verdict == HOLDS:
            break
    return verdict


def _any_segment(keys: list[str], scope: Scope) -> int:
    if scope.segment_depth >= _SEGMENT_DEPTH_MAX:
        return UNKNOWN
    verdict = UNDECIDED
    scope.segment_depth += 1
    for key in keys:
        if not scope.pay(1):
            verdict = UNKNOWN
            break
        definition = scope.ruleset.segments.get(key)
        verdict = max(verdict, UNKNOWN if definition is None else definition.compiled().verdict(scope))
        if verdict == HOLDS:
            break
    scope.segment_depth -= 1
    return verdict


class CompiledSegment:
    """A segment that is ready for evaluations."""

    __slots__ = ("_excluded", "_included", "_read", "_rules")

    def __init__(self, document: Document) -> None:
        self._read = compile_reference(member(document, "attribute", ""))
        self._included = frozenset(elements(document, "included", str))
        self._excluded = frozenset(elements(document, "excluded", str))
        self._rules = [compile_clauses(rule) for rule in elements(document, "rules", dict)]

    def verdict(self, scope: Scope) -> int:
        """Returns whether the context is in the segment."""
        if self._excluded or self._included:
            unit = self._read(scope)
            if is_listed(unit, self._excluded):
                return FAILS
            if is_listed(unit, self._included):
                return HOLDS
        verdict: int = FAILS
        for clauses in self._rules:
            rule: int = HOLDS
            for clause in clauses:
                rule = min(rule, clause(scope))
                if rule == FAILS:
                    break
            if rule == HOLDS:
                return HOLDS
            verdict = max(verdict, rule)
        return verdict
