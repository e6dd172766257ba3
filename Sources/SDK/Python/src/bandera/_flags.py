"""The interface that the client and its double for tests share."""

from __future__ import annotations

import time
from collections.abc import AsyncGenerator, Callable, Mapping
from datetime import timedelta
from functools import partial
from typing import TypeVar

from ._context import combine
from ._evaluation.ruleset import Ruleset
from ._getters import Getters
from ._listeners import awaiting
from ._types import ContextLike, Event, Flag, State
from ._usage.requests import current_request
from ._usage.tracking import track

_Self = TypeVar("_Self", bound="Flags")


class Flags(Getters):
    """Feature flags. Write your code against this type, and pass it a `Client` or a `testing.InMemoryFlags`.

    Timeouts are in seconds; `None` waits without a limit. A `with` or `async with` block closes the flags at its end.
    """

    @property
    def state(self) -> State:
        """The freshness of the flags."""
        return self._current_store().view.state

    @property
    def revision(self) -> int:
        """The revision of the environment that evaluations use, or 0 without flags."""
        return self._current_store().view.revision

    def wait_until_ready(self, timeout: float | None = 10) -> State:
        """Waits for current flags, and returns the state.

        Without an open stream that is up to date, the client connects now. If it has older flags, it returns their state at
        the timeout, or as soon as every node was tried and one is stale or refuses it.

        Raises:
            TimedOutError: No node could be reached. The client keeps trying.
            UnauthorizedError: The cluster rejected the token. Other refusals raise their own subclass of `Error`.
            ClosedError: The client was closed.
        """
        store = self._current_store()
        return store.wait(partial(store.check_ready, time.monotonic()), timeout)

    def wait_for_revision(self, revision: int, timeout: float | None = 10) -> None:
        """Waits until evaluations include a revision, such as the one that a write returned.

        Raises:
            TimedOutError: The revision did not arrive.
            ClosedError: The client was closed.
        """
        store = self._current_store()
        store.wait(partial(store.check_revision, revision), timeout, revision)

    def add_listener(self, listener: Callable[[Event], object]) -> Callable[[], None]:
        """Calls a function with each event, and returns a function that removes it.

        The first events are the current state and problems. Each listener has its own thread, so it can block or raise.
        An `async` function runs on the event loop that adds it, or else on one of its own, for one event at a time.
        """
        handle = object()
        self._current_store().add_listener(handle, awaiting(listener))
        return lambda: self._current_store().remove_listener(handle)

    def track(
        self,
        event: str,
        context: ContextLike | None = None,
        *,
        flag: str | Flag[object] | None = None,
        value: float | timedelta | None = None,
        variant: str | None = None,
        metadata: Mapping[str, object] | None = None,
    ) -> None:
        """Counts an event of a user. Never raises or blocks: an invalid event counts as dropped.

        Args:
            event: `view`, `click`, `error`, `conversion`, `latency` or `feedback`, which need a flag. Another name counts for
                the experiments and guardrails that measure it.
            context: The user.
            flag: The flag that the event is about. A custom event with a flag counts only for that flag.
            value: The milliseconds of a latency, a feedback from 0 to 5, or the value of a custom event.
            variant: The variant that the user received, if not the one that the flag has served in this request or serves now.
            metadata: Details for an environment that keeps events, which the call copies. The event is kept without them if
                they have no JSON form, or exceed 4 KiB or 8 levels.
        """
        store = self._current_store()
        if store.recorder is not None:
            # A custom event needs no flags.
            ruleset = store.view.ruleset or Ruleset()
            key = flag.key if isinstance(flag, Flag) else flag
            attributes, request = combine(context, self._context), current_request.get()
            served = request.variants if request and request.recorder is store.recorder else None
            track(store.recorder, ruleset, event, attributes, store.now(), key, value, variant, metadata, served)

    def flush(self, timeout: float | None = 5) -> bool:
        """Reports the counts so far, and returns whether the cluster has committed them in time. The client keeps trying."""
        return True

    def close(self) -> None:
        """Stops receiving changes, and waits at most a second for the last report. Evaluations keep the last flags."""
        self._current_store().close()

    async def wait_until_ready_async(self, timeout: float | None = 10) -> State:
        """Like `wait_until_ready`, for asyncio."""
        from ._asyncio import wait

        store = self._current_store()
        return await wait(store, partial(store.check_ready, time.monotonic()), timeout)

    async def wait_for_revision_async(self, revision: int, timeout: float | None = 10) -> None:
        """Like `wait_for_revision`, for asyncio."""
        from ._asyncio import wait

        store = self._current_store()
        await wait(store, partial(store.check_revision, revision), timeout, revision)

    def events(self) -> AsyncGenerator[Event, None]:
        """Returns the events of `add_listener` for `async for`. The loop ends when the client is closed."""
        from ._asyncio import events

        return events(self._current_store())

    async def flush_async(self, timeout: float | None = 5) -> bool:
        """Like `flush`, for asyncio."""
        from asyncio import to_thread

        return await to_thread(self.flush, timeout)

    async def close_async(self) -> None:
        """Like `close`, for asyncio."""
        from asyncio import to_thread

        await to_thread(self.close)

    def __enter__(self: _Self) -> _Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    async def __aenter__(self: _Self) -> _Self:
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close_async()
