"""Closes the clients when uvicorn ends at SIGTERM.

After its graceful shutdown, uvicorn restores the previous handler and raises the signal again. The default handler then ends
the process without `atexit`. Only that default is replaced here, and only in a program that has imported uvicorn.
"""

from __future__ import annotations

import signal
import sys
import weakref
from contextlib import suppress
from types import MethodType

from ._process import close_all
from ._threads import Signal, spawn

_CLOSE_TIMEOUT = 3.0
_watched_handlers: weakref.WeakSet[MethodType] = weakref.WeakSet()


def close_with_uvicorn() -> None:
    """Installs the handler now, or as soon as uvicorn removes its own. Repeating the call does no harm."""
    if "uvicorn" not in sys.modules:
        return
    handler = signal.getsignal(signal.SIGTERM)
    if handler is signal.SIG_DFL:
        # Only the main thread can install a handler.
        with suppress(ValueError):
            signal.signal(signal.SIGTERM, _terminate)
    elif isinstance(handler, MethodType) and handler not in _watched_handlers:
        # Nothing else refers to this bound method, so it is finalized on the main thread when it is replaced.
        _watched_handlers.add(handler)
        weakref.finalize(handler, close_with_uvicorn).atexit = False


def _terminate(number: int, frame: object) -> None:
    if signal.getsignal(number) is not _terminate:
        # The application has installed its own handler, which calls the previous one.
        return
    closed = Signal()

    def close() -> None:
        close_all()
        closed.set()

    signal.signal(number, signal.SIG_DFL)
    try:
        # The interrupted code can hold a lock that closing needs.
        spawn("close", close)
        closed.wait(_CLOSE_TIMEOUT)
    finally:
        signal.raise_signal(number)
