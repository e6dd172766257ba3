"""The age of flags, on a clock that also runs while the process is frozen or its machine is suspended."""

from __future__ import annotations

import time
from typing import NamedTuple

SILENCE_MAX = 5.0
"""The seconds after which a silent node counts as failed."""


class Instant(NamedTuple):
    """A moment on two clocks: the monotonic one stops during a suspension, and the wall clock can be set back."""

    monotonic: float
    wall: float

    @classmethod
    def now(cls) -> Instant:
        """Reads the clocks."""
        return cls(time.monotonic(), time.time())

    def age(self) -> float:
        """Returns the seconds since this moment."""
        return max(time.monotonic() - self.monotonic, time.time() - self.wall)


class Contact(NamedTuple):
    """The last event of an up-to-date node, or the start of a client that has had none."""

    at: Instant
    stale_after: float
    is_streaming: bool = False

    def is_stale(self) -> bool:
        """Returns whether no time is left. Evaluations call it, so the usual case comes first."""
        at, limit = self.at, self.stale_after
        return (time.monotonic() - at.monotonic >= limit or time.time() - at.wall >= limit) and self.seconds_left() <= 0

    def seconds_left(self) -> float:
        """Returns the time until the flags are stale. The pause between two heartbeats never makes them stale."""
        return (SILENCE_MAX if self.is_streaming and self.stale_after < SILENCE_MAX else self.stale_after) - self.at.age()
