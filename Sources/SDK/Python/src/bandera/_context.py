"""The context of the current request, and the combination of contexts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from typing import Any

from ._evaluation.outcomes import ContextError
from ._evaluation.records import fields_of
from ._evaluation.scope import FIELD_NAMES, Attributes
from ._evaluation.values import member_names
from ._types import Context, ContextLike

_EMPTY: Context = {}
current_context: ContextVar[Attributes | None] = ContextVar("bandera.context", default=None)


@contextmanager
def use_context(context: ContextLike) -> Iterator[None]:
    """Adds a context to all evaluations and events inside a `with` block.

    It applies to this thread or asyncio task, and to the tasks that it creates. Blocks can nest. The context of a call
    has the highest priority, then that of the client, then that of the innermost block.
    """
    inner, outer = readable(context), current_context.get()
    token = current_context.set(inner if outer is None else _Layers(inner, outer))
    try:
        yield
    finally:
        # FastAPI runs each half of a synchronous dependency in its own copy of the context, and discards the copies.
        with suppress(ValueError):
            current_context.reset(token)


def is_readable(context: object) -> bool:
    """Returns whether an object is a mapping or a record."""
    return isinstance(context, Mapping) or fields_of(context) is not None


def readable(context: Any) -> Attributes:
    """Returns the access to a context. It runs no code of a lazy proxy, and so never raises."""
    attributes: Attributes = context if issubclass(type(context), Mapping) else _Object(context)
    return attributes


def combine(call: ContextLike | None, client: Attributes | None) -> Attributes:
    """Returns the context of an evaluation, without copying its parts."""
    combined = current_context.get()
    if client is not None:
        combined = client if combined is None else _Layers(client, combined)
    if call is not None:
        upper = call if type(call) is dict else readable(call)
        return upper if combined is None else _Layers(upper, combined)
    return _EMPTY if combined is None else combined


def flatten(context: Attributes) -> dict[str, object]:
    """Returns a copy of a combined context."""
    if isinstance(context, _Layers):
        names = flatten(context.lower) | flatten(context.upper)
        return {name: value for name in names if (value := context.get(name)) is not None}
    if isinstance(context, _Object):
        return {name: context.get(name) for name in context.names()}
    return dict(context) if isinstance(context, Mapping) else {}


class _Object:
    """A context that is a record, a proxy, or a mistake. The field `targeting_key` stands for `targetingKey`."""

    __slots__ = ("_value",)

    def __init__(self, value: Any) -> None:
        self._value = value

    def names(self) -> list[str]:
        names = member_names(self._value)
        return names if isinstance(self._value, Mapping) else ["targetingKey" if n == "targeting_key" else n for n in names]

    def get(self, name: str, /) -> Any:
        value = self._value
        if hasattr(value.__class__, "get"):
            return value.get(name)
        if (fields := fields_of(value)) is None:
            raise ContextError(f"a context of the type {value.__class__.__name__} cannot be read")
        if name == "targetingKey" and name not in fields and hasattr(value, "targeting_key"):
            return value.targeting_key
        # No rule chooses the name of a built-in field, so it can also be a property.
        if name in fields or name in FIELD_NAMES:
            return getattr(value, fields.get(name, name), None)
        if hasattr(value.__class__, name) or name in getattr(value, "__dict__", ()):
            raise ContextError(f"{value.__class__.__name__}.{name} is not a declared field")
        return None


class _Layers:
    """A context over another one. Unlike a `ChainMap`, it raises no `KeyError` inside, which is slow."""

    __slots__ = ("lower", "upper")

    def __init__(self, upper: Attributes, lower: Attributes) -> None:
        self.upper = upper
        self.lower = lower

    def get(self, name: str, /) -> Any:
        value = self.upper.get(name)
        if value is None or (type(value) is str and not value and name in FIELD_NAMES):
            return self.lower.get(name)
        return value
