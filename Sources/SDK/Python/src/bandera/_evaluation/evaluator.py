"""The entry to the evaluator, which turns every problem into an outcome."""

from __future__ import annotations

from dataclasses import replace
from typing import Protocol

from .._types import ErrorCode
from .flags import NOT_FOUND
from .outcomes import ContextError, Outcome, UnsupportedError, failure
from .phases import Observation
from .ruleset import Ruleset
from .scope import Attributes, Fields, Scope

_NOT_READY = failure(ErrorCode.PROVIDER_NOT_READY, "the client has no flags yet")
_NO_FIELDS: Fields = (None, None, None, None, None)


class Counter(Protocol):
    """Receives the evaluations of flags that exist."""

    def count_evaluation(
        self, flag: str, revision: int, variant: str | None, fields: Fields, observation: Observation | None, now: int
    ) -> None:
        """Counts one evaluation."""


def evaluate(ruleset: Ruleset | None, key: str, context: Attributes, now: int, counter: Counter | None = None) -> Outcome:
    """Evaluates a flag. Never raises."""
    if ruleset is None:
        return _NOT_READY
    definition = ruleset.flags.get(key) if isinstance(key, str) else None
    if definition is None:
        return NOT_FOUND
    fields, observation = _NO_FIELDS, None
    try:
        scope = Scope(ruleset, context, now)
        fields = scope.fields
        flag = definition.compiled()
        outcome = flag.evaluate(scope)
        if counter is not None and flag.phase is not None:
            observation = flag.phase.observe_evaluation(outcome, scope)
        if scope.unreadable is not None and outcome.error_code is None:
            outcome = replace(outcome, error_message=scope.unreadable)
    except ContextError as error:
        outcome = failure(ErrorCode.INVALID_CONTEXT, str(error))
    except UnsupportedError as error:
        outcome = failure(ErrorCode.GENERAL, str(error))
    except UnicodeEncodeError:
        outcome = failure(ErrorCode.INVALID_CONTEXT, "a string of the context is not valid Unicode")
    except Exception as error:
        # Mappings and proxies run the caller's code. Its message could contain the context, so only the type is named.
        outcome = failure(ErrorCode.INVALID_CONTEXT, f"reading the context raised {type(error).__name__}")
    if counter is not None and outcome is not NOT_FOUND:
        counter.count_evaluation(definition.key, definition.revision, outcome.variant, fields, observation, now)
    return outcome
