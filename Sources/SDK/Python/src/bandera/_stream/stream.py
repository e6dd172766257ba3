"""One response of a node's event stream."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterator
from itertools import chain

from .._age import SILENCE_MAX, Instant
from .._errors import ProtocolError, UnavailableError
from .._network.channel import Channel, Network, Response
from .._process import spawn_worker
from .._types import Node
from .acknowledgements import Acknowledger
from .parser import ServerSentEvent, decompress, parse_events
from .receiver import Heartbeat, heartbeat_of

_COMMENT = re.compile(rb":[^\n]{0,64}\n+")


class Stream:
    """An attempt to follow a node. One thread opens, reads and closes it; any thread can interrupt it."""

    def __init__(self, network: Network, url: str, last_event_id: str | None, standby: Channel | None) -> None:
        self.node = Node(url)
        self.id: str | None = None
        """The name in the `hello`. Older nodes send none, and no heartbeats either."""
        self.last_event_id = last_event_id
        self.dialed_at = time.monotonic()
        self.retry_after = 0.0
        self.is_stale = False
        self.has_answered = False
        self.has_published = False
        self.heard_at = Instant.now()
        """The time at which the last bytes of an event arrived."""
        self._network = network
        self._channel = standby or Channel(network, url)
        self.acknowledger: Acknowledger | None = None

    def open(self) -> tuple[Heartbeat, Iterator[ServerSentEvent]]:
        """Waits for the first event. Returns the `hello`, which older nodes do not send, and the other events."""
        headers = {"Accept": "text/event-stream", "Accept-Encoding": "gzip", "Bandera-Edits": "1"} | self._network.subscriber
        if self.last_event_id is not None:
            headers["Last-Event-ID"] = self.last_event_id
        self._channel.renew_token()
        response = self._channel.open_stream(self._network.settings.path("events"), headers)
        if isinstance(response, Response):
            self.retry_after = response.retry_after
            raise response.error()
        if not response.headers.get("content-type", "").lower().startswith("text/event-stream"):
            raise ProtocolError("the response is not an event stream")
        chunks = self._channel.chunks(response)
        if response.headers.get("content-encoding", "").lower() == "gzip":
            chunks = decompress(chunks)
        events = parse_events(self._timely(chunks))
        first = next(events, None)
        if first is None:
            raise UnavailableError("the stream ended before its first event")
        self._channel.lift_deadline()
        hello = heartbeat_of(first)
        if hello is None:
            hello, events = Heartbeat(is_stale=response.headers.get("bandera-stale") == "true"), chain([first], events)
        self.node, self.is_stale, self.id = Node(self.node.url, hello.node, hello.region), hello.is_stale, hello.stream
        return hello, events

    def start_acknowledger(self, wanted: Callable[[], int | None]) -> None:
        """Starts the thread for acknowledgements, if the node takes them. `wanted` returns the revision to ask for."""
        if self.id is not None:
            # The node accepts only the token that opened the stream.
            channel = Channel(self._network, self.node.url, self._channel.token)
            self.acknowledger = Acknowledger(channel, self._network.settings.path("acknowledgements"), self.id, wanted)
            spawn_worker("acknowledgements", self.acknowledger.run)

    def interrupt(self) -> None:
        """Makes the events end."""
        self._channel.interrupt()

    def close(self) -> None:
        """Closes the connections."""
        self._channel.close()
        if self.acknowledger is not None:
            self.acknowledger.stop()

    def _timely(self, chunks: Iterator[bytes]) -> Iterator[bytes]:
        """Ends the stream after a silence: bytes that have waited for a frozen process prove nothing about the present."""
        self.heard_at = self._channel.sent_at
        for chunk in filter(None, chunks):
            now = Instant.now()
            if self.heard_at.age() >= SILENCE_MAX:
                raise UnavailableError("the stream was silent, or this process was paused")
            # A part of an event counts, since a large one can take long. A comment can be a proxy's.
            if not _COMMENT.fullmatch(chunk):
                self.heard_at = now
            yield chunk
