"""The methods that evaluate flags."""

from __future__ import annotations

from abc import ABC, abstractmethod
from typing import Any, TypeVar, overload

from ._context import combine
from ._evaluation.evaluator import evaluate
from ._evaluation.outcomes import Outcome, failure
from ._evaluation.scope import Attributes
from ._names import shortened
from ._store import Store, View
from ._types import JSON, ContextLike, Details, ErrorCode, Flag, Reason, State
from ._usage.requests import Read, current_request
from ._values import Conversion, Values, as_boolean, as_integer, as_number, as_object, as_string, conversion_for

_T = TypeVar("_T")

_TYPE_MISMATCH = failure(ErrorCode.TYPE_MISMATCH, "the value of the flag does not have the type that was asked for")
_REASONS_OF_STATES = {State.CACHED: Reason.CACHED, State.STALE: Reason.STALE}


class Getters(ABC):
    """Evaluations. They read only memory, never raise, and can run on any thread or event loop."""

    _context: Attributes | None

    @abstractmethod
    def _current_store(self) -> Store: ...

    def is_enabled(self, flag: str | Flag[bool], context: ContextLike | None = None) -> bool:
        """Returns whether a Boolean flag is on. Without a value, returns false, or the default of a `Flag`."""
        if isinstance(flag, Flag):
            return self._value(flag.key, context, flag.default, as_boolean)
        outcome, _, read = self._evaluate(flag, context)
        if type(outcome.value) is not bool or outcome.error_message is not None:
            self._note_problem(flag, outcome, as_boolean(outcome.value), read)
        return outcome.value is True

    @overload
    def value(self, flag: Flag[_T], context: ContextLike | None = None) -> _T: ...
    @overload
    def value(self, flag: str, context: ContextLike | None = None) -> JSON: ...
    @overload
    def value(self, flag: str, context: ContextLike | None = None, *, default: _T) -> _T: ...
    def value(self, flag: str | Flag[Any], context: ContextLike | None = None, *, default: Any = None) -> Any:
        """Returns the value of a flag, or the default if it has none of the default's type.

        The default can be a Boolean, a string, an integer, a float, a list, a mapping, or a member of an enum of such values.
        Without a default, a value of any type is returned.
        """
        if isinstance(flag, Flag):
            default, flag = flag.default, flag.key
        return self._value(flag, context, default, conversion_for(default))

    @overload
    def details(self, flag: Flag[_T], context: ContextLike | None = None) -> Details[_T]: ...
    @overload
    def details(self, flag: str, context: ContextLike | None = None) -> Details[JSON]: ...
    @overload
    def details(self, flag: str, context: ContextLike | None = None, *, default: _T) -> Details[_T]: ...
    def details(self, flag: str | Flag[Any], context: ContextLike | None = None, *, default: Any = None) -> Details[Any]:
        """Like `value`, but also returns the variant, the reason and any error."""
        if isinstance(flag, Flag):
            default, flag = flag.default, flag.key
        return self._details(flag, context, default, conversion_for(default))

    def boolean_value(self, key: str, context: ContextLike | None = None, *, default: bool) -> bool:
        """Returns the value of a Boolean flag, or the default."""
        return self._value(key, context, default, as_boolean)

    def string_value(self, key: str, context: ContextLike | None = None, *, default: str) -> str:
        """Returns the value of a string flag, or the default."""
        return self._value(key, context, default, as_string)

    def integer_value(self, key: str, context: ContextLike | None = None, *, default: int) -> int:
        """Returns the value of a number flag if it is whole, or the default."""
        return self._value(key, context, default, as_integer)

    def number_value(self, key: str, context: ContextLike | None = None, *, default: float) -> float:
        """Returns the value of a number flag, or the default."""
        return self._value(key, context, default, as_number)

    def object_value(self, key: str, context: ContextLike | None = None, *, default: JSON) -> JSON:
        """Returns a copy of the object or list of a flag, or the default."""
        return self._value(key, context, default, as_object)

    def boolean_details(self, key: str, context: ContextLike | None = None, *, default: bool) -> Details[bool]:
        """Like `boolean_value`, but returns details."""
        return self._details(key, context, default, as_boolean)

    def string_details(self, key: str, context: ContextLike | None = None, *, default: str) -> Details[str]:
        """Like `string_value`, but returns details."""
        return self._details(key, context, default, as_string)

    def integer_details(self, key: str, context: ContextLike | None = None, *, default: int) -> Details[int]:
        """Like `integer_value`, but returns details."""
        return self._details(key, context, default, as_integer)

    def number_details(self, key: str, context: ContextLike | None = None, *, default: float) -> Details[float]:
        """Like `number_value`, but returns details."""
        return self._details(key, context, default, as_number)

    def object_details(self, key: str, context: ContextLike | None = None, *, default: JSON) -> Details[JSON]:
        """Like `object_value`, but returns details."""
        return self._details(key, context, default, as_object)

    def all_values(self, context: ContextLike | None = None) -> Values:
        """Evaluates all client-side flags except drafts, for example for a web page. These evaluations are not counted."""
        store = self._current_store()
        ruleset, attributes, now = store.view.ruleset, combine(context, self._context), store.now()
        if ruleset is None:
            return Values({}, 0)
        keys = sorted(key for key, flag in ruleset.flags.items() if flag.is_client_side)
        outcomes = {key: evaluate(ruleset, key, attributes, now) for key in keys}
        for key, outcome in outcomes.items():
            if outcome.error_message is not None:
                store.mistakes.log(key, outcome)
        return Values(outcomes, ruleset.revision)

    def _evaluate(self, key: str, context: ContextLike | None) -> tuple[Outcome, View, Read | None]:
        store = self._current_store()
        view, attributes, request = store.view, combine(context, self._context), current_request.get()
        # Another client has another recorder, and so has this one after a fork.
        if request is not None and request.recorder is store.recorder:
            outcome, read = request.evaluate(view.ruleset, key, attributes, store.now())
            return outcome, view, read
        return evaluate(view.ruleset, key, attributes, store.now(), store.recorder), view, None

    def _note_problem(self, key: object, outcome: Outcome, value: object, read: Read | None) -> None:
        """Logs and counts a wrong call. `value` is that of the outcome in the caller's type, if it has one."""
        store = self._current_store()
        # With swapped arguments, the key is a context.
        flag = shortened(key) if isinstance(key, str) else f"({type(key).__name__})"
        if value is None and outcome.error_code is None:
            outcome = _TYPE_MISMATCH
        store.mistakes.log(flag, outcome)
        if outcome.error_code is None or store.recorder is None:
            return
        if read is None or (request := current_request.get()) is None or request.note_failure(read):
            store.recorder.count_failure(flag, outcome.error_code, store.now())

    def _value(self, key: str, context: ContextLike | None, default: _T, convert: Conversion) -> _T:
        outcome, _, read = self._evaluate(key, context)
        value: _T | None = convert(outcome.value)
        if value is None or outcome.error_message is not None:
            self._note_problem(key, outcome, value, read)
        return default if value is None else value

    def _details(self, key: str, context: ContextLike | None, default: _T, convert: Conversion) -> Details[_T]:
        outcome, view, read = self._evaluate(key, context)
        value = convert(outcome.value)
        if value is None or outcome.error_message is not None:
            self._note_problem(key, outcome, value, read)
        metadata = dict(view.ruleset.flags[key].compiled().metadata) if view.ruleset and outcome.variant is not None else {}
        if value is not None:
            reason = _REASONS_OF_STATES.get(view.state, outcome.reason)
            return Details(key, value, outcome.variant, reason, None, None, view.revision, metadata)
        error = outcome if outcome.error_code else _TYPE_MISMATCH
        return Details(key, default, None, Reason.ERROR, error.error_code, error.error_message, view.revision, metadata)
