"""Threads and locks of the operating system, also in a program that gevent or eventlet has patched.

A greenlet runs only while its thread yields to the event loop, and gunicorn's master never does. So the SDK's work runs on
real threads, with real locks and sockets. A greenlet that waits for that work polls, so that other greenlets keep running.
"""

from __future__ import annotations

import _thread
import math
import sys
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from importlib import import_module
from typing import Any

_POLL_MIN = 0.001
_POLL_MAX = 0.05


def unpatched(module: str, name: str) -> Any:
    """Returns a member of a standard module as it is without monkey patches."""
    if (gevent := sys.modules.get("gevent.monkey")) and gevent.is_module_patched(module):
        return gevent.get_original(module, name)
    eventlet = sys.modules.get("eventlet.patcher")
    return getattr(eventlet.original(module) if eventlet else import_module(module), name)


new_lock: Callable[[], threading.RLock] = unpatched("_thread", "RLock")
"""Creates a reentrant lock. A greenlet must not yield while it holds one."""

_allocate_lock: Callable[[], threading.Lock] = unpatched("_thread", "allocate_lock")
_start_thread = unpatched("_thread", "start_new_thread")
_thread_id = unpatched("_thread", "get_ident")
_this_thread = unpatched("_thread", "_local")()


def is_patched() -> bool:
    """Returns whether the program's threads are greenlets."""
    return _thread.start_new_thread is not _start_thread


def spawn(name: str, target: Callable[[], None], *, may_be_green: bool = False) -> None:
    """Runs a function on a thread that does not keep the process alive. Code of the application may need a greenlet."""

    def run() -> None:
        _this_thread.may_block = True
        target()

    if may_be_green and is_patched():
        # `Thread.start` waits, and in a fork's hook that would run the event loop while the parent still shares it.
        _thread.start_new_thread(target, ())
    elif "gevent.monkey" in sys.modules or "eventlet.patcher" in sys.modules:
        # The patch can also come later, and a `Thread` then raises at its end.
        _start_thread(run, ())
    else:
        threading.Thread(target=run, name=f"bandera-{name}", daemon=True).start()


class NativeThread:
    """The calling thread as the system sees it. It outlives Python's, while it runs the destructors of C libraries."""

    def __init__(self) -> None:
        self._clock = time.pthread_getcpuclockid(_thread_id()) if hasattr(time, "pthread_getcpuclockid") else None

    def exists(self) -> bool:
        """Returns whether the thread still has its CPU clock, and false on a system without such clocks."""
        with suppress(OSError):
            if self._clock is not None:
                time.clock_gettime(self._clock)
                return True
        return False


class Signal:
    """Wakes one waiting thread. Setting it never blocks, not even after a fork."""

    def __init__(self) -> None:
        self._lock = _allocate_lock()
        self._lock.acquire()

    def set(self) -> None:
        """Ends the current wait, or else the next one."""
        with suppress(RuntimeError):
            self._lock.release()

    def wait(self, timeout: float = math.inf) -> bool:
        """Returns whether the signal was set in time, and clears it."""
        if not is_patched() or hasattr(_this_thread, "may_block"):
            return self._lock.acquire(timeout=max(0, timeout) if timeout < threading.TIMEOUT_MAX else -1)
        deadline, pause = time.monotonic() + timeout, _POLL_MIN
        while not self._lock.acquire(blocking=False):
            if (remaining := deadline - time.monotonic()) <= 0:
                return False
            time.sleep(min(pause, remaining))
            pause = min(2 * pause, _POLL_MAX)
        return True


class Condition:
    """Like `threading.Condition`. A thread that waits must hold the lock exactly once."""

    def __init__(self) -> None:
        self.lock = new_lock()
        self._waiters: set[Signal] = set()

    def __enter__(self) -> None:
        self.lock.acquire()

    def __exit__(self, *exception: object) -> None:
        self.lock.release()

    def notify(self) -> None:
        """Wakes all waiting threads."""
        for waiter in tuple(self._waiters):
            waiter.set()

    def wait(self, timeout: float) -> None:
        """Releases the lock until a notification or the timeout."""
        self._waiters.add(signal := Signal())
        self.lock.release()
        try:
            signal.wait(timeout)
        finally:
            self.lock.acquire()
            self._waiters.discard(signal)

    def wait_for(self, predicate: Callable[[], object], timeout: float) -> None:
        """Waits until a predicate is true, or until the timeout."""
        deadline = time.monotonic() + timeout
        while not predicate() and (remaining := deadline - time.monotonic()) > 0:
            self.wait(remaining)
