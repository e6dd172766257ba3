"""The file from which a client starts while no node answers."""

from __future__ import annotations

import hashlib
import json
import os
import re
import stat
import threading
from contextlib import suppress

from .._errors import CacheError
from .._evaluation.documents import optional, required
from .._evaluation.ruleset import Ruleset, Update
from .._process import spawn, unforkable
from .._store import Store
from .._types import State
from .text import read_bytes

_FORMAT = 1
_SAVE_DELAY = 1.0
_BYTES_MAX = 512 << 20
_HEAD_BYTES = 1024
_MARK = b'{"bandera_python_flags":'
_RULESET_MARK = b',"ruleset":'
_FORMAT_MEMBER = re.compile(rb'\s*\{\s*"bandera_python_flags"\s*:\s*([0-9]{0,9})')
_ENVIRONMENT_MEMBER = re.compile(rb'"environment"\s*:\s*"([\w.-]+/[\w.-]+)"')


def encode(ruleset: Ruleset, environment: str) -> bytes:
    """Returns the content of a file. The checksum covers the text of the member `ruleset`."""
    flags = ",".join(flag.text for flag in ruleset.flags.values())
    segments = ",".join(segment.text for segment in ruleset.segments.values())
    place = f'"revision":{ruleset.revision},"event_id":{json.dumps(ruleset.event_id)}'
    body = f'{{{place},"flags":[{flags}],"segments":[{segments}]}}'.encode()
    return b"".join([_head(environment, body), _RULESET_MARK, body, b"}"])


def decode(data: bytes, environment: str) -> Update:
    """Returns the flags of a file. Raises `ValueError` if it is damaged."""
    head, _, rest = data.partition(_RULESET_MARK)
    body = rest.rstrip().removesuffix(b"}")
    if head != _head(environment, body):
        raise ValueError("its checksum does not match")
    document = json.loads(body)
    update = Update(is_snapshot=True, revision=required(document, "revision", int), event_id=optional(document, "event_id", str))
    update.add_all(document)
    return update


def _head(environment: str, body: bytes) -> bytes:
    with unforkable():
        checksum = hashlib.sha256(body).hexdigest()
    return _MARK + f'{_FORMAT},"environment":"{environment}","checksum":"{checksum}"'.encode()


def foreign_cause(head: bytes, environment: str) -> str | None:
    """Returns why the file that starts with `head` belongs to somebody else. A crash can leave a short file, or zeros."""
    if _MARK.startswith(head.rstrip(b"\0")):
        return None
    format_member, environment_member = _FORMAT_MEMBER.match(head), _ENVIRONMENT_MEMBER.search(head)
    if format_member is None:
        return "the Python SDK did not write it"
    if format_member[1] and int(format_member[1]) > _FORMAT:
        return "a later version of the SDK wrote it"
    if environment_member and environment_member[1].decode() != environment:
        return f"it has the flags of another environment, {environment_member[1].decode()}"
    return None


class LastKnownGood:
    """Reads the file at the start, and replaces it atomically. Several processes can share one path."""

    def __init__(self, path: str, environment: str, store: Store) -> None:
        self._path = path
        self._environment = environment
        self._store = store
        self._saved = store.view.ruleset
        self._save_lock = threading.Lock()
        self._changed = threading.Event()
        self._closing = threading.Event()

    def load(self) -> None:
        """Publishes the flags of the file, if it has any."""
        if not os.path.exists(self._path):
            return
        try:
            if self._is_ours():
                self._store.publish(decode(read_bytes(self._path, _BYTES_MAX), self._environment), State.CACHED)
                self._saved = self._store.view.ruleset
        except OSError as error:
            self._report(f"cannot be read: {error.strerror}")
        except (RecursionError, ValueError) as error:
            self._report(f"is damaged, and will be replaced: {error}")

    def start(self) -> None:
        """Starts the thread that saves."""
        spawn("cache", self._run)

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
            self._changed.clear()
            self._save()

    def _save(self) -> None:
        with self._save_lock:
            ruleset, saved = self._store.view.ruleset, self._saved
            if ruleset is None or (saved and ruleset.flags is saved.flags and ruleset.event_id == saved.event_id):
                return
            try:
                if self._is_ours():
                    _replace(os.path.realpath(self._path), encode(ruleset, self._environment))
                    self._saved = ruleset
                    self._store.resolve("cache")
            except OSError as error:
                self._report(f"cannot be written: {error.strerror}")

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
