"""Background threads in a process that can fork or exit at any time.

A child inherits memory and sockets, but no threads, so a lock that another thread held stays locked forever. The child
therefore replaces every object that has a lock or a socket. The locks inside OpenSSL, the resolver and the standard streams
cannot be replaced: a fork waits until no thread of the SDK is inside them.

OpenSSL also takes a lock when a thread ends, and at exit it frees memory that running threads use. So a fork waits for the
workers that are ending, and an exit for all of them.
"""

from __future__ import annotations

import atexit
import logging
import os
import sys
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import Protocol

from ._threads import Condition, NativeThread, is_patched, spawn

_logger = logging.getLogger("bandera")
# A name server can take longer. The fork then goes ahead.
_FORK_DELAY_MAX = 1.0
_EXIT_DELAY_MAX = 1.0
_ENDING_POLL = 0.001
_BACKLOG_MAX = 1024
_FLUSH_TIMEOUT = 1.0
_UWSGI_FORK_OPTIONS = {"py-call-uwsgi-fork-hooks", "py-call-fork-hooks", "py-call-osafterfork"}


class Participant(Protocol):
    """An object with background threads."""

    def restart_after_fork(self) -> None:
        """Replaces the threads, locks and sockets of the parent."""

    def close(self) -> None:
        """Ends the threads."""


class _Process:
    def __init__(self) -> None:
        self.condition = Condition()
        self.unforkable_threads = 0
        self.workers = 0
        self.ending: list[NativeThread] = []
        self.has_finalizer = False
        self.backlog: deque[tuple[int, str, tuple[object, ...]]] = deque()

    def settle(self, is_busy: Callable[[], object], timeout: float) -> None:
        """Waits until `is_busy` is false and no worker is ending. The caller holds the lock."""
        deadline = time.monotonic() + timeout
        while (is_busy() or any(thread.exists() for thread in self.ending)) and time.monotonic() < deadline:
            self.condition.wait(deadline - time.monotonic() if is_busy() else _ENDING_POLL)
        # The system reuses the IDs of threads.
        self.ending.clear()


_participants: set[Participant] = set()
# By process ID, because a server in C can fork without running Python's hooks.
_processes: dict[int, _Process] = {}


def _this_process() -> _Process:
    return _processes.get(os.getpid()) or _processes.setdefault(os.getpid(), _Process())


@contextmanager
def unforkable() -> Iterator[None]:
    """Delays forks until the end of a short block."""
    process = _this_process()
    with process.condition:
        process.unforkable_threads += 1
    try:
        yield
    finally:
        with process.condition:
            process.unforkable_threads -= 1
            process.condition.notify()


def spawn_worker(name: str, target: Callable[[], None]) -> None:
    """Like `spawn`, for a function that may use OpenSSL. It must return soon after its participant is closed."""
    process = _this_process()

    def run() -> None:
        try:
            target()
        finally:
            with process.condition:
                process.workers -= 1
                process.ending = [*filter(NativeThread.exists, process.ending), NativeThread()]
                process.condition.notify()

    with process.condition:
        process.workers += 1
    try:
        spawn(name, run)
    except RuntimeError:
        with process.condition:
            process.workers -= 1
            process.condition.notify()
        raise


def restart_lock() -> Condition:
    """Returns a reentrant lock that no thread of a parent can have held."""
    return _this_process().condition


def log(level: int, message: str, *arguments: object, exc_info: bool = False) -> None:
    """Writes to the logger `bandera`."""
    if _logger.isEnabledFor(level):
        with unforkable():
            _logger.log(level, message, *arguments, exc_info=exc_info)


def log_under_lock(level: int, message: str, *arguments: object) -> None:
    """Like `log`, for code that holds a lock. A patched handler can wait for a greenlet that needs the lock."""
    (log_later if is_patched() else log)(level, message, *arguments)


def log_later(level: int, message: str, *arguments: object) -> None:
    """Like `log`, but on another thread, so that the caller neither waits for a handler nor fails with it."""
    process = _this_process()
    # No thread can start while the process exits.
    with process.condition, suppress(RuntimeError):
        if not process.backlog:
            spawn_worker("log", _write_backlog)
        if len(process.backlog) < _BACKLOG_MAX:
            process.backlog.append((level, message, arguments))


def flush_log() -> None:
    """Waits briefly for the messages of `log_later`, which an exit would lose."""
    process = _this_process()
    with process.condition:
        process.condition.wait_for(lambda: not process.backlog, _FLUSH_TIMEOUT)


def _write_backlog() -> None:
    process = _this_process()
    while True:
        with process.condition:
            level, message, arguments = process.backlog[0]
        # There is no other place to report a handler that fails.
        with suppress(Exception):
            log(level, message, *arguments)
        with process.condition:
            process.backlog.popleft()
            if not process.backlog:
                process.condition.notify()
                return


def register(participant: Participant) -> None:
    """Restarts a participant in each child, and closes it at exit."""
    _participants.add(participant)
    _close_with_multiprocessing()
    _check_uwsgi()


def unregister(participant: Participant) -> None:
    """Forgets a participant that was closed."""
    _participants.discard(participant)


def close_all() -> None:
    """Closes the participants, because the process ends."""
    for participant in list(_participants):
        participant.close()
    flush_log()


def _close_with_multiprocessing() -> None:
    """Closes the participants at the end of a worker of `multiprocessing`, which does not run `atexit`."""
    process = _this_process()
    if process.has_finalizer or "multiprocessing.util" not in sys.modules:
        return
    process.has_finalizer = True
    from multiprocessing import parent_process, util

    def add_finalizer(close: Callable[[], None]) -> None:
        util.Finalize(None, close, exitpriority=0)

    # A worker that is starting discards its finalizers, and then runs these callbacks.
    util.register_after_fork(close_all, add_finalizer)
    if parent_process() is not None:
        add_finalizer(close_all)


def _check_uwsgi() -> None:
    """Warns in uWSGI's master if its workers will inherit the interpreter's own lock in whatever state it is."""
    uwsgi = sys.modules.get("uwsgi")
    if uwsgi and hasattr(uwsgi, "opt") and uwsgi.worker_id() == 0 and not uwsgi.opt.keys() & _UWSGI_FORK_OPTIONS:
        log(logging.WARNING, "Feature flags: set py-call-uwsgi-fork-hooks or lazy-apps, or uWSGI's workers can hang")


def _before_exit() -> None:
    close_all()
    process = _this_process()
    with process.condition:
        process.settle(lambda: process.workers, _EXIT_DELAY_MAX)


def _before_fork() -> None:
    process = _this_process()
    process.condition.lock.acquire()
    process.settle(lambda: process.unforkable_threads, _FORK_DELAY_MAX)


def _after_fork_in_parent() -> None:
    _this_process().condition.lock.release()


def _after_fork_in_child() -> None:
    _processes.clear()
    for participant in list(_participants):
        participant.restart_after_fork()
    if _participants:
        _close_with_multiprocessing()


atexit.register(_before_exit)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before_fork, after_in_parent=_after_fork_in_parent, after_in_child=_after_fork_in_child)
