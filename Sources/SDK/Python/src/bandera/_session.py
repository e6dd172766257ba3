"""The threads, sockets and counts that a client has in one process."""

from __future__ import annotations

import os
import time
from collections.abc import Callable

from ._age import Contact, Instant
from ._errors import ConfigurationError
from ._files.flag_file import read_flag_file
from ._files.last_known_good import LastKnownGood
from ._files.text import signature_of
from ._network.channel import Network
from ._settings import ClusterSettings, FileSettings
from ._store import Store, View
from ._stream.connection import Connection
from ._threads import Signal, spawn
from ._types import Event, Node, State
from ._usage.recorder import Recorder
from ._usage.reporter import Reporter

_LAST_REPORT_TIMEOUT = 1.0
_FLAG_FILE_INTERVAL = 0.5


class Session:
    """A store without a source, as a closed client has in a child. Subclasses add a source.

    A child never takes a lock of its parent's session, and inherits no counts.
    """

    def __init__(self, store: Store) -> None:
        self.process_id = os.getpid()
        self.store = store
        self._inherited_listeners: dict[object, Callable[[Event], object]] = {}

    @property
    def node(self) -> Node | None:
        """The connected node."""
        return None

    def start(self) -> None:
        """Starts the threads."""
        for handle, callback in self._inherited_listeners.items():
            self.store.add_listener(handle, callback, replay=False)
        self._inherited_listeners = {}

    def flush(self, timeout: float | None) -> bool:
        """Reports the counts so far."""
        return True

    def close(self) -> None:
        """Ends the threads."""
        self.store.close()

    def for_child(self) -> Session:
        """Abandons this session, which belongs to the parent process, and returns one that continues with its flags."""
        was_closed, self.store.is_closed = self.store.is_closed, True
        self._abandon()
        for listener in self.store.listeners.values():
            listener.wake()
        if was_closed:
            session = Session(Store(self.store.view))
            session.close()
            return session
        session = self._successor()
        session._inherited_listeners = {handle: listener.callback for handle, listener in self.store.listeners.items()}
        return session

    def _abandon(self) -> None:
        """Closes inherited sockets."""

    def _successor(self) -> Session:
        return Session(Store(self.store.view))


class ClusterSession(Session):
    """Receives flags from a cluster, and reports to it."""

    def __init__(self, settings: ClusterSettings, parent: ClusterSession | None = None) -> None:
        recorder = Recorder() if settings.usage else None
        view = parent.store.view if parent else View(contact=Contact(Instant.now(), settings.stale_after))
        super().__init__(Store(view, recorder))
        self._settings = settings
        self._network: Network = Network(settings, parent._network if parent else None)
        self._cache = LastKnownGood(settings.cache_file, settings, self.store) if settings.cache_file else None
        if parent:
            self.store.lose_stream()
            self.store.clock_offset = parent.store.clock_offset
            if self._cache and parent._cache:
                self._cache.inherit(parent._cache)
        elif self._cache:
            self._cache.load()
        self._connection: Connection = Connection(
            settings, self._network, self.store, self._cache, parent._connection if parent else None
        )
        self._reporter = Reporter(settings, self._network, self.store, recorder, self._connection) if recorder else None

    @property
    def node(self) -> Node | None:
        return self._connection.node

    def start(self) -> None:
        super().start()
        for worker in (self._connection, self._reporter, self._cache):
            if worker:
                worker.start()

    def flush(self, timeout: float | None) -> bool:
        return self._reporter is None or self._reporter.flush(timeout)

    def close(self) -> None:
        if self.store.is_closed:
            return
        deadline = time.monotonic() + _LAST_REPORT_TIMEOUT
        with self._connection.leaving(deadline):
            if self._cache:
                self._cache.close()
            if self._reporter:
                self._reporter.close(max(deadline - time.monotonic(), _LAST_REPORT_TIMEOUT / 2))
        super().close()
        self._network.close()

    def _abandon(self) -> None:
        self._network.abandon()

    def _successor(self) -> Session:
        return ClusterSession(self._settings, self)


class FileSession(Session):
    """Reads flags from a file, and again when it changes."""

    def __init__(self, settings: FileSettings, parent: FileSession | None = None) -> None:
        super().__init__(Store(parent.store.view if parent else View()))
        self._settings = settings
        self._closing = Signal()
        self._signature: object = parent._signature if parent else None
        if not parent:
            self._read()

    def start(self) -> None:
        super().start()
        spawn("file", self._watch)

    def close(self) -> None:
        super().close()
        self._closing.set()

    def _successor(self) -> Session:
        return FileSession(self._settings, self)

    def _read(self) -> None:
        signature = signature_of(self._settings.path)
        try:
            update = read_flag_file(self._settings.path, self._settings.environment)
            update.revision = self.store.view.revision + 1
            with self.store.lock:
                self.store.publish(update, State.LIVE)
                if self.store.resolve("file"):
                    self.store.announce_state()
        finally:
            self._signature = signature

    def _watch(self) -> None:
        while not self._closing.wait(_FLAG_FILE_INTERVAL) and not self.store.is_closed:
            if signature_of(self._settings.path) == self._signature:
                continue
            try:
                self._read()
            except ConfigurationError as error:
                self.store.report("file", error)


def open_session(settings: ClusterSettings | FileSettings) -> Session:
    """Returns the first session of a client."""
    return ClusterSession(settings) if isinstance(settings, ClusterSettings) else FileSession(settings)
