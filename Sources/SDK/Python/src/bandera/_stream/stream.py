"""One response of a node's event stream."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain

from .._errors import ProtocolError, UnavailableError
from .._evaluation.ruleset import Update
from .._network.channel import Channel, Network, Response
from .._process import spawn
from .._types import Node
from .acknowledgements import Acknowledger
from .parser import ServerSentEvent, decompress, parse_events
from .receiver import Heartbeat, heartbeat_of


class Stream:
    """An attempt to follow a node. One thread opens, reads and closes it; any thread can interrupt it."""

    def __init__(self, network: Network, url: str, last_event_id: str | None) -> None:
        self.node = Node(url)
        self.id: str | None = None
        """The name in the `hello`. Older nodes send none, and no heartbeats either."""
        self.last_event_id = last_event_id
        self.retry_after = 0.0
        self.is_stale = False
        self.has_answered = False
        self.has_published = False
        self._network = network
        self._channel = Channel(network, url)
        self._acknowledger: Acknowledger | None = None

    def open(self) -> tuple[Heartbeat, Iterator[ServerSentEvent]]:
        """Waits for the first event. Returns the `hello`, which older nodes do not send, and the other events."""
        headers = {"Accept": "text/event-stream", "Accept-Encoding": "gzip", "Bandera-Edits": "1"}
        if self.last_event_id is not None:
            headers["Last-Event-ID"] = self.last_event_id
        response = self._channel.open_stream(self._network.settings.path("events"), headers)
        if isinstance(response, Response):
            self.retry_after = response.retry_after
            raise response.error()
        if not response.getheader("Content-Type", "").lower().startswith("text/event-stream"):
            raise ProtocolError("the response is not an event stream")
        chunks = self._channel.chunks(response)
        events = parse_events(decompress(chunks) if response.getheader("Content-Encoding", "").lower() == "gzip" else chunks)
        first = next(events, None)
        if first is None:
            raise UnavailableError("the stream ended before its first event")
        self._channel.lift_deadline()
        hello = heartbeat_of(first)
        if hello is None:
            hello, events = Heartbeat(is_stale=response.getheader("Bandera-Stale") == "true"), chain([first], events)
        self.node, self.is_stale, self.id = Node(self.node.url, hello.node, hello.region), hello.is_stale, hello.stream
        return hello, events

    def acknowledge(self, update: Update) -> None:
        """Tells the node, soon, that evaluations include an update."""
        if self._acknowledger is None and self.id is not None:
            # The node accepts only the token that opened the stream.
            channel = Channel(self._network, self.node.url, self._channel.token)
            self._acknowledger = Acknowledger(channel, self._network.settings.path("acknowledgements"), self.id)
            spawn("acknowledgements", self._acknowledger.run)
        if self._acknowledger is not None:
            self._acknowledger.published(update)

    def interrupt(self) -> None:
        """Makes the events end."""
        self._channel.interrupt()

    def close(self) -> None:
        """Closes the connections."""
        self._channel.close()
        if self._acknowledger is not None:
            self._acknowledger.stop()
