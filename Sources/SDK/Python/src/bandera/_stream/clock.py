"""Decides when a node's time corrects the client's. Reads no clock."""

from __future__ import annotations

# A smaller difference can be the delay of the network.
_TOLERANCE_MS = 250
# Heartbeats that have waited for a paused process are read within this many seconds of each other.
_BURST = 1.0


class Corrector:
    """A heartbeat that is read late names a past time. So it sets the clock back only if the one before it agrees."""

    def __init__(self) -> None:
        self._doubt: tuple[int, float] | None = None

    def correction(self, error: int, now: float, *, is_hello: bool) -> int:
        """Returns the milliseconds to add to the clock, when a node is ahead of it by `error`."""
        doubt, self._doubt = self._doubt, None
        if abs(error) <= _TOLERANCE_MS:
            return 0
        if is_hello or error > 0 or (doubt and abs(error - doubt[0]) <= _TOLERANCE_MS and now - doubt[1] >= _BURST):
            return error
        self._doubt = (error, now)
        return 0
