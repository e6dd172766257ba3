"""The choice of a variation: a single one, a split by weights, or a rollout."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable
from itertools import accumulate
from typing import Any

from .._types import JSON, ErrorCode, Reason
from .documents import Document, buckets, elements, member, optional, required
from .hashing import BUCKETS, Hashing, compile_hashing
from .outcomes import Outcome, failure
from .scope import Scope, compile_reference
from .values import unit_of

Serve = Callable[[Scope], Outcome]

_BOOLEAN_VARIATIONS = [{"name": "on", "value": True}, {"name": "off", "value": False}]


class Variations:
    """The variations of a flag."""

    def __init__(self, flag: Document) -> None:
        variations = _BOOLEAN_VARIATIONS if flag.get("variations") is None else elements(flag, "variations", dict)
        names = [required(variation, "name", str) for variation in variations]
        self._values: dict[str, Any] = {}
        for name, variation in zip(names, variations, strict=True):
            self._values.setdefault(name, variation.get("value"))
        self.on = member(flag, "on_variation", names[0] if names else "")
        self.off = member(flag, "off_variation", names[-1] if names else "")
        self.is_complete = self.on in self._values and self.off in self._values
        self._outcomes: dict[tuple[str, Reason, bool], Outcome] = {}

    def outcome(self, name: str, reason: Reason, *, is_fallthrough: bool = False) -> Outcome:
        """Returns the outcome that serves a variation, which thousands of overrides can share."""
        if name not in self._values:
            return failure(ErrorCode.GENERAL, f"the flag has no variation '{name}'")
        value: JSON = self._values[name]
        outcome = Outcome(value, name, reason, is_fallthrough=is_fallthrough)
        return self._outcomes.setdefault((name, reason, is_fallthrough), outcome)


class Bucketing:
    """Finds the unit and the bucket of a context."""

    __slots__ = ("_hashing", "_read", "no_bucket")

    def __init__(self, attribute: str, hashing: Hashing | None) -> None:
        self._read = compile_reference(attribute)
        self._hashing = hashing
        self.no_bucket = failure(
            ErrorCode.TARGETING_KEY_MISSING,
            f"the context needs '{attribute or 'targetingKey'}' as a string or a whole number"
            if hashing
            else "the flag's hashing algorithm is unknown",
        )

    def unit(self, scope: Scope) -> str | None:
        """Returns the unit, if the context has one."""
        return unit_of(self._read(scope))

    def bucket(self, scope: Scope) -> int | None:
        """Returns the bucket, if the context has a unit."""
        unit = unit_of(self._read(scope))
        return None if unit is None or self._hashing is None else self._hashing(unit)


def _bucketing(flag: Document, attribute: str | None, hashing: Document | None, separator: str = ".") -> Bucketing:
    salt = member(flag, "salt", required(flag, "key", str))
    return Bucketing(
        member(flag, "bucket_by", "") if attribute is None else attribute, compile_hashing(hashing, salt + separator)
    )


def weights_of(document: Document) -> list[tuple[str, int]]:
    """Returns the variation and the number of buckets of each weight."""
    return [(member(weight, "variation", ""), buckets(weight, "weight")) for weight in elements(document, "weights", dict)]


def _constant(outcome: Outcome) -> Serve:
    return lambda scope: outcome


def _split(weights: list[tuple[str, int]], bucketing: Bucketing, variations: Variations, *, is_fallthrough: bool) -> Serve:
    outcomes = [variations.outcome(name, Reason.SPLIT, is_fallthrough=is_fallthrough) for name, _ in weights]
    ends = list(accumulate(weight for _, weight in weights[:-1]))

    def serve(scope: Scope) -> Outcome:
        bucket = bucketing.bucket(scope)
        return bucketing.no_bucket if bucket is None else outcomes[bisect_right(ends, bucket)]

    return serve


def compile_serve(serve: Document, flag: Document, variations: Variations) -> Serve:
    """Compiles the `serve` of a rule."""
    weights = weights_of(serve)
    positive = [(name, weight) for name, weight in weights if weight > 0]
    if len(positive) > 1:
        bucketing = _bucketing(flag, optional(serve, "bucket_by", str), optional(serve, "hashing", dict))
        return _split(positive, bucketing, variations, is_fallthrough=False)
    name = (positive or weights)[-1][0] if weights else member(serve, "variation", "")
    return _constant(variations.outcome(name, Reason.TARGETING_MATCH))


class Rollout:
    """The share of a flag's audience that gets its on variation or its weights."""

    __slots__ = ("bucketing", "end")

    def __init__(self, flag: Document) -> None:
        self.bucketing = _bucketing(flag, None, optional(flag, "hashing", dict))
        self.end = buckets(flag, "rollout_percentage")

    def includes(self, scope: Scope) -> bool:
        """Returns whether the context is inside."""
        if self.end >= BUCKETS:
            return True
        bucket = self.bucketing.bucket(scope)
        return bucket is not None and bucket < self.end


def compile_fallthrough(flag: Document, rollout: Rollout, variations: Variations) -> Serve:
    """Compiles the choice for the contexts that no override, target or rule matches."""
    weights = [(name, weight) for name, weight in weights_of(flag) if weight > 0] or [(variations.on, BUCKETS)]
    bucketing, end = rollout.bucketing, rollout.end
    if end <= 0 or [name for name, _ in weights] == [variations.off]:
        return _constant(variations.outcome(variations.off, Reason.STATIC, is_fallthrough=True))
    if len(weights) > 1:
        weights_bucketing = _bucketing(flag, None, optional(flag, "weights_hashing", dict), ".weights.")
        inside = _split(weights, weights_bucketing, variations, is_fallthrough=True)
    else:
        reason = Reason.STATIC if end >= BUCKETS else Reason.SPLIT
        inside = _constant(variations.outcome(weights[0][0], reason, is_fallthrough=True))
    if end >= BUCKETS:
        return inside
    outside = variations.outcome(variations.off, Reason.SPLIT, is_fallthrough=True)

    def serve(scope: Scope) -> Outcome:
        bucket = bucketing.bucket(scope)
        return bucketing.no_bucket if bucket is None else inside(scope) if bucket < end else outside

    return serve
