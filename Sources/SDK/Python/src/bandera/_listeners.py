"""Lets a listener be an `async` function."""

from __future__ import annotations

import os
import sys
from collections.abc import Awaitable, Callable
from contextlib import suppress

from ._types import Event


def awaiting(listener: Callable[[Event], object]) -> Callable[[Event], None]:
    """Returns a function that calls a listener, and awaits its result on the event loop that is running now, if any."""
    loop, process_id = None, os.getpid()
    if asyncio := sys.modules.get("asyncio"):
        with suppress(RuntimeError):
            loop = asyncio.get_running_loop()

    def call(event: Event) -> None:
        if isinstance(result := listener(event), Awaitable):
            from ._asyncio import finish

            finish(result, loop if process_id == os.getpid() else None)

    return call
