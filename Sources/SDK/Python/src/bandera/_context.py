"""The context of the current request, and the combination of contexts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from typing import Any

from ._evaluation.scope import FIELD_NAMES, Attributes
from ._types import Context

_EMPTY: Context = {}
current_context: ContextVar[Attributes | None] = ContextVar("bandera.context", default=None)


@contextmanager
def use_context(context: Context) -> Iterator[None]:
    """Adds a context to all evaluations and events inside a `with` block.

    It applies to this thread or asyncio task, and to the tasks that it creates. Blocks can nest. The context of a call
    has the highest priority, then that of the client, then that of the innermost block.
    """
    outer = current_context.get()
    token = current_context.set(context if outer is None else _Layers(context, outer))
    try:
        yield
    finally:
        # FastAPI runs each half of a synchronous dependency in its own copy of the context, and discards the copies.
        with suppress(ValueError):
            current_context.reset(token)


def combine(call: Context | None, client: Context | None) -> Attributes:
    """Returns the context of an evaluation, without copying its parts."""
    combined = current_context.get()
    if client is not None:
        combined = client if combined is None else _Layers(client, combined)
    if call is not None:
        return call if combined is None else _Layers(call, combined)
    return _EMPTY if combined is None else combined


def flatten(context: Attributes) -> dict[str, object]:
    """Returns a copy of a combined context."""
    if isinstance(context, _Layers):
        names = flatten(context.lower) | flatten(context.upper)
        return {name: value for name in names if (value := context.get(name)) is not None}
    return dict(context) if isinstance(context, Mapping) else {}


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
