"""An idle connection to a second node, so that the clients of a failed node need no handshake to resume."""

from __future__ import annotations

import math
import time
from collections.abc import Callable
from contextlib import suppress
from random import Random

from .._errors import Error
from .._network.channel import Channel, Network
from .._threads import Condition

_FIRST_DELAY = (5.0, 10.0)
_REPLACEMENT_DELAY = (30.0, 60.0)
_CHECK_INTERVAL = 5.0


class Standby:
    """The thread that opens and renews the connection. `choices` returns the URLs for it, the best first."""

    def __init__(self, network: Network, choices: Callable[[], list[str]]) -> None:
        self._network = network
        self._choices = choices
        self._random = Random()
        self._condition = Condition()
        self._channel: Channel | None = None
        self._due = math.inf
        self._failed_url: str | None = None
        self._is_stopped = False

    @property
    def url(self) -> str | None:
        """The node of the connection, while it is idle."""
        channel = self._channel
        return None if channel is None else channel.url

    def schedule(self, pause: float) -> None:
        """The client has become live, and avoids handshakes for `pause` seconds."""
        with self._condition:
            if self._channel is None:
                self._postpone(_FIRST_DELAY)
                self._due += pause
                self._condition.notify()

    def take(self, url: str) -> Channel | None:
        """Hands over the connection, if it leads to this node."""
        with self._condition:
            if self.url != url:
                return None
            channel, self._channel = self._channel, None
            self._postpone(_REPLACEMENT_DELAY)
            return channel

    def stop(self) -> None:
        """Makes `run` return."""
        with self._condition:
            self._is_stopped = True
            self._condition.notify()

    def run(self) -> None:
        """Keeps a connection until the client is closed."""
        while True:
            with self._condition:
                self._wait()
                channel, self._channel = self._channel, None
                self._postpone(_REPLACEMENT_DELAY)
            choices = [] if self._is_stopped else self._choices()
            if channel and channel.url not in choices:
                channel.close()
                channel = None
            if choices:
                self._request(channel or Channel(self._network, min(choices, key=lambda url: url == self._failed_url)))
            elif self._is_stopped:
                return

    def _wait(self) -> None:
        while not self._is_stopped:
            if self._channel and not self._channel.is_idle():
                self._channel.close()
                self._channel = None
                self._postpone(_REPLACEMENT_DELAY)
            if (remaining := self._due - time.monotonic()) <= 0:
                return
            self._condition.wait(min(remaining, _CHECK_INTERVAL) if self._channel else remaining)

    def _request(self, channel: Channel) -> None:
        seconds = 0
        with suppress(Error):
            channel.renew_token()
            response = channel.request("GET", self._network.settings.topology_path, headers={"Bandera-Standby": "1"})
            seconds = response.number("bandera-standby")
        with self._condition:
            if seconds:
                self._channel, self._failed_url = channel, None
                self._postpone((0.4 * seconds, 0.5 * seconds))
            else:
                channel.close()
                self._failed_url = channel.url

    def _postpone(self, seconds: tuple[float, float]) -> None:
        self._due = time.monotonic() + self._random.uniform(*seconds)
