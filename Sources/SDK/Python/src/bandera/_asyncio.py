"""Waiting on an event loop. Only programs that use asyncio pay for importing it."""

from __future__ import annotations

import asyncio
import concurrent.futures
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import suppress
from typing import TypeVar

from ._store import Store
from ._types import Event

_T = TypeVar("_T")
_LOOP_CHECK_INTERVAL = 1.0


def _waker(signal: asyncio.Event) -> Callable[[], None]:
    loop = asyncio.get_running_loop()

    def wake() -> None:
        # The loop can be closed before an abandoned generator is.
        with suppress(RuntimeError):
            if not signal.is_set():
                loop.call_soon_threadsafe(signal.set)

    return wake


async def wait(store: Store, check: Callable[[bool], _T | None], timeout: float | None, revision: int = 0) -> _T:
    """Does the same as `Store.wait`, without blocking the loop."""
    signal = asyncio.Event()
    is_late = False

    def expire() -> None:
        nonlocal is_late
        is_late = True
        signal.set()

    timer = None if timeout is None else asyncio.get_running_loop().call_later(timeout, expire)
    try:
        with store.waiting(_waker(signal), revision):
            while (result := check(is_late)) is None:
                await signal.wait()
                signal.clear()
        return result
    finally:
        if timer:
            timer.cancel()


def finish(awaitable: Awaitable[object], loop: asyncio.AbstractEventLoop | None) -> None:
    """Blocks until an awaitable has ended on another thread's loop. Without an open loop, it runs on a new one."""

    async def run() -> None:
        await awaitable

    # A loop cancels its tasks at its end.
    with suppress(asyncio.CancelledError, concurrent.futures.CancelledError):
        if loop is None or loop.is_closed():
            asyncio.run(run())
            return
        future = asyncio.run_coroutine_threadsafe(run(), loop)
        while not future.done():
            if loop.is_closed():
                return
            concurrent.futures.wait([future], _LOOP_CHECK_INTERVAL)
        future.result()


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
