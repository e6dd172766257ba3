"""Waiting on an event loop. Only programs that use asyncio pay for importing it."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator, Callable
from contextlib import suppress
from typing import TypeVar

from ._store import Store
from ._types import Event

_T = TypeVar("_T")


def _waker(signal: asyncio.Event) -> Callable[[], None]:
    loop = asyncio.get_running_loop()

    def wake() -> None:
        # The loop can be closed before an abandoned generator is.
        with suppress(RuntimeError):
            if not signal.is_set():
                loop.call_soon_threadsafe(signal.set)

    return wake


async def wait(store: Store, check: Callable[[bool], _T | None], timeout: float | None) -> _T:
    """Does the same as `Store.wait`, without blocking the loop."""
    signal = asyncio.Event()
    is_late = False

    def expire() -> None:
        nonlocal is_late
        is_late = True
        signal.set()

    timer = None if timeout is None else asyncio.get_running_loop().call_later(timeout, expire)
    try:
        with store.subscription(_waker(signal)):
            while (result := check(is_late)) is None:
                await signal.wait()
                signal.clear()
        return result
    finally:
        if timer:
            timer.cancel()


async def events(store: Store) -> AsyncGenerator[Event, None]:
    """Yields the events of a store until it is closed."""
    signal = asyncio.Event()
    with store.subscription(_waker(signal)) as subscription:
        while True:
            signal.clear()
            is_last_round = subscription.has_ended
            while event := subscription.take():
                yield event
            if is_last_round:
                return
            await signal.wait()
