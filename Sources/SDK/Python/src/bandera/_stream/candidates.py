"""The nodes that a client knows, and its experience with each. Times are in seconds."""

from __future__ import annotations

import math
from collections import deque
from dataclasses import dataclass, field
from typing import NamedTuple

from .._evaluation.documents import Document, elements, member, optional
from .._network.addresses import parse_url
from .._types import Node

_SAMPLES_MAX = 8
_CONFIRMATIONS = 3
_NEARER_MIN = 0.010


class Distance:
    """The latest round trips to a node. Jitter only adds to a round trip, so the shortest is the distance."""

    def __init__(self) -> None:
        self._samples: deque[float] = deque(maxlen=_SAMPLES_MAX)
        self._streak = 0

    @property
    def shortest(self) -> float | None:
        """The distance, once it was measured."""
        return min(self._samples, default=None)

    @property
    def is_confirmed(self) -> bool:
        """Whether enough measurements in a row succeeded to base a move on them."""
        return self._streak >= _CONFIRMATIONS

    @property
    def is_being_confirmed(self) -> bool:
        """Whether the latest measurements succeeded, but are too few."""
        return 0 < self._streak < _CONFIRMATIONS

    def add(self, round_trip: float | None) -> None:
        """Adds a measurement, which is `None` if it failed."""
        if round_trip is None:
            self._streak = 0
        else:
            self._samples.append(round_trip)
            self._streak += 1

    def exceeds(self, round_trip: float | None) -> bool:
        """Returns whether this distance is clearly longer than a round trip: by 10 ms, and by an eighth."""
        shortest = self.shortest
        return round_trip is not None and shortest is not None and shortest - round_trip > max(_NEARER_MIN, shortest / 8)

    def is_nearer(self, other: Distance) -> bool:
        """Returns whether even the worst of the latest round trips is clearly shorter than another distance."""
        return self.is_confirmed and other.is_confirmed and other.exceeds(max(list(self._samples)[-_CONFIRMATIONS:]))


@dataclass(eq=False)
class Candidate:
    """A node that the client can connect to."""

    node: Node
    is_configured: bool = False
    is_relay: bool = False
    health: str = "healthy"
    """The cluster's opinion, which only affects the order."""
    round_trip_from_home: float = math.inf
    """As the nodes of the home region measured it."""
    distance: Distance = field(default_factory=Distance)
    failures: int = 0
    not_before: float = -math.inf
    retry_at: float = -math.inf
    """Replaces a later `not_before` when the program waits. It respects `Retry-After`."""
    healthy_since: float | None = None
    last_probe: float = -math.inf
    probe_backoff: int = 1
    """The factor of the probe interval. It doubles with each failed probe."""
    jitter: float = 1
    """The factor of the pause until the next probe, so that clients do not come in crowds."""


class Neighbor(NamedTuple):
    """A node as the topology describes it."""

    node: Node
    health: str
    round_trip_from_home: float = math.inf
    is_relay: bool = False


class Topology(NamedTuple):
    """The nodes of a cluster, and the region that serves the client's."""

    neighbors: list[Neighbor]
    home: str
    source: str
    """The URL that answered."""
    answered_by: Node | None = None


def parse_topology(document: Document, region: str, source: str) -> Topology:
    """Reads the topology that the node at the URL `source` sent. Raises `ValueError` if it is malformed."""
    mappings = {
        member(each, "region", "").lower(): member(each, "served_by", "") for each in elements(document, "region_map", dict)
    }
    home = mappings.get(region.lower(), region).lower()
    nodes = elements(document, "nodes", dict)
    regions = {optional(node, "id", int): member(node, "region", "") for node in nodes}
    round_trips: dict[int | None, float] = {}
    for trip in elements(document, "round_trips", dict):
        if home and regions.get(optional(trip, "from", int), "").lower() == home:
            target = optional(trip, "to", int)
            round_trips[target] = min(round_trips.get(target, math.inf), member(trip, "microseconds", 0) / 1e6)
    neighbors = []
    for node in nodes:
        try:
            address = parse_url(member(node, "web_url", ""))
        except ValueError:
            continue
        # A token that was sent over TLS must never be sent without it.
        if address.is_secure or not source.startswith("https:"):
            known = Node(address.url, optional(node, "id", int), member(node, "region", ""))
            health, round_trip = member(node, "health", "healthy"), round_trips.get(known.id, math.inf)
            neighbors.append(Neighbor(known, health, round_trip, node.get("relay") is True))
    author = optional(document, "answered_by", int)
    return Topology(neighbors, home, source, None if author is None else Node(source, author, regions.get(author, "")))
