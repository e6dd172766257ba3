"""Turns the events of one stream into updates of the ruleset. Performs no I/O."""

from __future__ import annotations

import json
from collections import ChainMap
from collections.abc import Mapping
from typing import NamedTuple

from .._errors import ProtocolError
from .._evaluation.definitions import FlagDefinition, SegmentDefinition
from .._evaluation.documents import Document, DocumentError, member, optional, required
from .._evaluation.ruleset import Update
from .._network.addresses import VISIBLE_ASCII
from .edits import apply_edit
from .parser import ServerSentEvent

_HELD_BYTES_MAX = 256 << 20
_ID_BYTES_MAX = 1024
_RULESET_EVENTS = frozenset(["snapshot", "change", "archive", "segment", "segment_edit", "segment_removed", "bookmark", "resync"])


class UnusableEditError(ProtocolError):
    """An edit that the client cannot apply. A resumed stream would repeat it, so the client needs a snapshot."""


class Heartbeat(NamedTuple):
    """The content of a `hello` or a `heartbeat`. Only a `hello` has the members after `is_stale`."""

    time: int | None = None
    is_stale: bool = False
    stream: str | None = None
    node: int | None = None
    region: str = ""
    expires: int | None = None


def heartbeat_of(event: ServerSentEvent) -> Heartbeat | None:
    """Returns the content of a `hello` or a `heartbeat`, and `None` for other events."""
    if event.name not in ("hello", "heartbeat"):
        return None
    try:
        data = _document(event)
        return Heartbeat(
            optional(data, "time_ms", int),
            member(data, "stale", False),
            _header_safe(optional(data, "stream", str)),
            optional(data, "node", int),
            member(data, "region", ""),
            optional(data, "expires_ms", int),
        )
    except (RecursionError, ValueError) as error:
        raise _malformed(event, error) from None


class Receiver:
    """Holds events until they are complete, and until they would not take the client back in time.

    Args:
        environment: The environment that snapshots must be of.
        has_flags: Whether the client has a ruleset that changes can apply to.
        floor: The revision that another stream has reached since this one was requested, or 0.
        segments: The segments at the ID from which the stream resumes.
    """

    def __init__(
        self,
        environment: str,
        *,
        has_flags: bool,
        floor: int = 0,
        segments: Mapping[str, SegmentDefinition] | None = None,
        held_bytes_max: int = _HELD_BYTES_MAX,
    ) -> None:
        self._environment = environment
        self._has_flags = has_flags
        self._floor = floor
        self._held_bytes_max = held_bytes_max
        self._held_bytes = 0
        self._incomplete = Update()
        self._is_inside_snapshot = False
        self._complete: Update | None = None
        self._segments: dict[str, SegmentDefinition | None] = dict(segments or {})
        """The bases of edits: the segments before `_incomplete`. The client's can be older, or newer in a move."""

    def receive(self, event: ServerSentEvent) -> None:
        """Holds an event. Raises `ProtocolError` if it is malformed, after which the stream must end."""
        if event.name not in _RULESET_EVENTS:
            return
        try:
            self._hold(event.name, _document(event), event.id)
        except (RecursionError, ValueError) as error:
            raise _malformed(event, error) from None
        self._held_bytes += len(event.data)
        if self._held_bytes > self._held_bytes_max:
            raise ProtocolError("the ruleset is too large")

    def take(self, *, is_stale: bool) -> Update | None:
        """Returns the update to publish now. Those of a stale node wait, unless the client has no flags."""
        update = self._complete
        if update is None or (is_stale and self._has_flags) or (update.revision < self._floor and not update.is_snapshot):
            return None
        self._complete, self._has_flags, self._floor, self._held_bytes = None, True, 0, 0
        return update

    def _hold(self, name: str, data: Document, event_id: str | None) -> None:
        if name == "resync" or (name == "snapshot" and member(data, "first", False)):
            self._is_inside_snapshot = name == "snapshot"
            self._incomplete = Update(is_snapshot=self._is_inside_snapshot)
            self._segments.clear()
            if self._complete is None:
                self._held_bytes = 0
        update = self._incomplete
        match name:
            case "resync":
                return
            case "snapshot":
                if not self._is_inside_snapshot:
                    raise DocumentError("the first part is missing")
                if member(data, "environment", self._environment) != self._environment:
                    raise DocumentError("it is of another environment")
                update.add_all(data)
                self._is_inside_snapshot = not member(data, "last", False)
            case "change":
                flag = FlagDefinition(required(data, "flag", dict))
                update.flags[flag.key] = flag
            case "archive":
                update.flags[required(data, "key", str)] = None
            case "segment":
                segment = SegmentDefinition(required(data, "segment", dict))
                update.segments[segment.key] = segment
            case "segment_edit":
                if edited := apply_edit(data, ChainMap(update.segments, self._segments)):
                    update.segments[edited.key] = edited
            case "segment_removed":
                update.segments[required(data, "key", str)] = None
        update.revision = required(data, "revision", int)
        update.is_urgent |= member(data, "urgent", False)
        if event_id is not None:
            self._finish(event_id)

    def _finish(self, event_id: str) -> None:
        update, self._incomplete = self._incomplete, Update()
        if self._is_inside_snapshot or not (update.is_snapshot or self._has_flags or self._complete):
            raise DocumentError("no complete snapshot came before it")
        for key, segment in update.segments.items():
            if segment is None:
                self._segments.pop(key, None)
            else:
                self._segments[key] = segment
        if self._complete is None or update.is_snapshot:
            self._complete = update
        else:
            self._complete.flags.update(update.flags)
            self._complete.segments.update(update.segments)
            self._complete.is_urgent |= update.is_urgent
            self._complete.revision = update.revision
        self._complete.event_id = _header_safe(event_id)


def _header_safe(identifier: str | None) -> str | None:
    """Returns an ID that goes back to a node in a header."""
    if identifier is not None and (len(identifier) > _ID_BYTES_MAX or not VISIBLE_ASCII.fullmatch(identifier)):
        raise DocumentError("its ID is not valid")
    return identifier


def _document(event: ServerSentEvent) -> Document:
    document = json.loads(event.data.decode())
    if not isinstance(document, dict):
        raise DocumentError("its data is not an object")
    return document


def _malformed(event: ServerSentEvent, error: Exception) -> ProtocolError:
    cause = error if isinstance(error, DocumentError) else "its data is not JSON"
    if event.name == "segment_edit":
        return UnusableEditError(f"cannot apply an edit: {cause}")
    return ProtocolError(f"the event '{event.name}' is malformed: {cause}")
