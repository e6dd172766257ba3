"""The file from which a client starts while no node answers. The SDK specification has its format."""

from __future__ import annotations

import hashlib
import json
import os
import re
import stat
from collections.abc import Iterable
from contextlib import suppress
from typing import NamedTuple

from .._errors import CacheError
from .._evaluation.documents import elements, optional, required
from .._evaluation.ruleset import Ruleset, Update
from .._network.addresses import parse_url
from .._process import spawn_worker, unforkable
from .._settings import ClusterSettings
from .._store import Store
from .._threads import Signal, new_lock
from .._types import State
from .text import read_bytes

_FORMAT = 1
_SAVE_DELAY = 1.0
_BYTES_MAX = 512 << 20
_HEAD_BYTES = 1024
_NODES_MAX = 256
_MARK = b'{"bandera_last_known_good":'
_FIRST_LINE = re.compile(rb'[^:]*:([0-9]{1,9}),(?:"environment":"([^"]*)")?')
_LAST_LINE_BYTES = len('"sha256":""}\n') + 64


class Content(NamedTuple):
    """The flags of a file, the URLs that its writer was given, and those that it discovered."""

    update: Update
    urls: list[str]
    nodes: list[str]


def encode(ruleset: Ruleset, environment: str, urls: Iterable[str] = (), nodes: Iterable[str] = ()) -> bytes:
    """Returns the bytes of a file."""
    flags = ",".join(flag.text for flag in ruleset.flags.values())
    segments = ",".join(segment.text for segment in ruleset.segments.values())
    lines = [
        f'{_FORMAT},"environment":"{environment}",\n',
        f'"urls":{json.dumps(list(urls))},"nodes":{json.dumps(list(nodes))},\n',
        f'"revision":{ruleset.revision},"event_id":{json.dumps(ruleset.event_id)},\n',
        f'"flags":[{flags}],\n"segments":[{segments}],\n',
    ]
    body = _MARK + "".join(lines).encode()
    return body + _last_line(body)


def decode(data: bytes) -> Content:
    """Returns the content of a file. Raises `ValueError` if it is damaged."""
    if data[-_LAST_LINE_BYTES:] != _last_line(data[:-_LAST_LINE_BYTES]):
        raise ValueError("its checksum does not match")
    document = json.loads(data)
    event_id = optional(document, "event_id", str) or None
    update = Update(is_snapshot=True, revision=required(document, "revision", int), event_id=event_id)
    update.add_all(document)
    return Content(update, list(elements(document, "urls", str)), list(elements(document, "nodes", str)))


def _last_line(body: bytes) -> bytes:
    with unforkable():
        return f'"sha256":"{hashlib.sha256(body).hexdigest()}"}}\n'.encode()


def foreign_cause(head: bytes, environment: str) -> str | None:
    """Returns why the file that starts with `head` belongs to somebody else. A crash can leave a short file, or zeros."""
    if not _MARK.startswith(head.rstrip(b"\0")[: len(_MARK)]):
        return "another program wrote it"
    line = _FIRST_LINE.match(head)
    if line and int(line[1]) > _FORMAT:
        return "a later version of the SDK wrote it"
    if line and line[2] is not None and line[2] != environment.encode():
        return f"it has the flags of another environment, {line[2].decode(errors='replace')}"
    return None


class LastKnownGood:
    """Reads the file at the start, and replaces it atomically. Several processes can share one path."""

    def __init__(self, path: str, settings: ClusterSettings, store: Store) -> None:
        self._path = path
        self._settings = settings
        self._environment = settings.environment
        self.nodes: list[str] = []
        """The sorted URLs of the discovered nodes."""
        self._saved_nodes = self.nodes
        self._store = store
        self._saved = store.view.ruleset
        self._save_lock = new_lock()
        self._changed = Signal()
        self._closing = Signal()

    def load(self) -> None:
        """Publishes the flags of the file, if it has any."""
        if not os.path.exists(self._path):
            return
        try:
            if self._is_ours():
                content = decode(read_bytes(self._path, _BYTES_MAX))
                self._store.publish(content.update, State.CACHED)
                self.nodes = self._saved_nodes = self._usable_nodes(content)
                self._saved = self._store.view.ruleset
        except OSError as error:
            self._report(f"cannot be read: {error.strerror}")
        except (RecursionError, ValueError) as error:
            self._report(f"is damaged, and will be replaced: {error}")

    def inherit(self, parent: LastKnownGood) -> None:
        """Continues with the nodes of the parent process."""
        self.nodes = self._saved_nodes = parent.nodes

    def remember(self, urls: Iterable[str]) -> None:
        """Takes all URLs that the client knows, and saves them if they have changed."""
        nodes = sorted(set(urls) - set(self._settings.urls))
        if nodes != self.nodes:
            self.nodes = nodes
            self.schedule_save()

    def start(self) -> None:
        """Starts the thread that saves."""
        spawn_worker("cache", self._run)

    def schedule_save(self) -> None:
        """Saves the flags in a second."""
        self._changed.set()

    def close(self) -> None:
        """Saves the flags now, and ends the thread."""
        self._closing.set()
        self._changed.set()
        self._save()

    def _run(self) -> None:
        while self._changed.wait() and not self._closing.wait(_SAVE_DELAY) and not self._store.is_closed:
            self._save()

    def _save(self) -> None:
        with self._save_lock:
            ruleset, saved, nodes = self._store.view.ruleset, self._saved, self.nodes
            if ruleset is None:
                return
            is_same = saved and ruleset.flags is saved.flags and ruleset.segments is saved.segments
            if saved and is_same and ruleset.event_id == saved.event_id and nodes == self._saved_nodes:
                return
            try:
                if self._is_ours():
                    _replace(os.path.realpath(self._path), encode(ruleset, self._environment, self._settings.urls, nodes))
                    self._saved, self._saved_nodes = ruleset, nodes
                    self._store.resolve("cache")
            except OSError as error:
                self._report(f"cannot be written: {error.strerror}")

    def _usable_nodes(self, content: Content) -> list[str]:
        """These nodes get the token, so the file must be private, and of a client with the same URLs."""
        urls = _parse_all(self._settings.urls)
        is_private = os.name == "nt" or not os.stat(self._path).st_mode & 0o077
        if not (self._settings.discover and is_private and _parse_all(content.urls) == urls):
            return []
        needs_tls = any(url.startswith("https:") for url in urls)
        return [url for url in _parse_all(content.nodes[:_NODES_MAX]) if url.startswith("https:") or not needs_tls]

    def _is_ours(self) -> bool:
        cause: str | None = "it is not a regular file"
        try:
            if stat.S_ISREG(os.stat(self._path).st_mode):
                with open(self._path, "rb") as file:
                    cause = foreign_cause(file.read(_HEAD_BYTES), self._environment)
        except FileNotFoundError:
            return True
        if cause is not None:
            self._report(f"is neither used nor replaced: {cause}")
        return cause is None

    def _report(self, problem: str) -> None:
        self._store.report("cache", CacheError(f"the last-known-good file {self._path} {problem}"))


def _parse_all(urls: Iterable[str]) -> list[str]:
    """Returns the valid URLs, sorted and each once."""
    parsed = set()
    for url in urls:
        with suppress(ValueError):
            parsed.add(parse_url(url).url)
    return sorted(parsed)


def _replace(path: str, data: bytes) -> None:
    temporary = f"{path}.{os.urandom(6).hex()}.tmp"
    try:
        # Without a buffer, which a child would write a second time.
        with open(temporary, "xb", buffering=0, opener=lambda name, flags: os.open(name, flags, 0o600)) as file:
            rest = memoryview(data)
            while rest:
                rest = rest[file.write(rest) :]
            os.fsync(file.fileno())
        os.replace(temporary, path)
    except BaseException:
        with suppress(OSError):
            os.unlink(temporary)
        raise
