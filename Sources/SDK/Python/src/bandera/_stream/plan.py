"""Decides which node to be connected to. Performs no I/O and reads no clock. Times are in seconds."""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import dataclass
from random import Random

from .._network.backoff import BACKOFF_MAX, backoff
from .._types import Node
from .candidates import Candidate, Topology

_CANDIDATES_MAX = 256
_DIALS_MAX = 4
_RACE_DELAY = 0.25
# A node that takes over thousands of clients answers late, and a race would add their handshakes.
_STANDBY_RACE_DELAY = 3.0
# After a failover on the standby, the handshakes of all clients are spread over these seconds.
_QUIET = (5.0, 20.0)
# A program can wait for flags in each of its requests.
_HURRIED_PAUSE = 0.25
_HOME_PROBE_INTERVAL = 1.0
_PROBE_BACKOFF_MAX = 4
_TOPOLOGY_INTERVAL = 30.0
_REMEASURE_INTERVAL = 300.0


@dataclass(frozen=True)
class Dial:
    """Open a stream, and then call `connected`, `abandoned` or `failed`."""

    url: str


@dataclass(frozen=True)
class Probe:
    """Time a request for the topology, and then call `probed`."""

    url: str


@dataclass(frozen=True)
class Wait:
    """Ask again at this time, or after the next input."""

    until: float


class Plan:
    """The choice among nodes.

    The home region comes first, then the shortest round trip, then the configured order. Nodes that lag come last. Without a
    stream, dials race: after 250 ms the next node is dialed too, and the first that answers wins. Away from home, the client
    probes, and moves home or to a clearly nearer node while its stream is still open.
    """

    def __init__(
        self,
        urls: Iterable[str],
        region: str,
        *,
        discover: bool,
        home_stable_for: float,
        random: Random,
        known: Iterable[Node] = (),
    ) -> None:
        self._candidates = {node.url: Candidate(node) for node in known}
        for url in urls:
            self._candidates.setdefault(url, Candidate(Node(url))).is_configured = True
        self._home = region.lower()
        self._discover = discover
        self._home_stable_for = home_stable_for
        self._random = random
        self._current: Candidate | None = None
        self._connected_at = 0.0
        self._dialing: set[str] = set()
        self._move: str | None = None
        self._probing: str | None = None
        self._next_race = self._next_home_probe = self._next_topology = -math.inf
        self.quiet_until = -math.inf
        """The time until which probes, moves and other routine requests wait after a failover."""

    @property
    def nodes(self) -> list[Node]:
        """All known nodes: the connected one, and then the best first."""
        return [each.node for each in sorted(self._candidates.values(), key=lambda c: (c is not self._current, self._rank(c)))]

    def standby_choices(self) -> list[str]:
        """Returns the URLs of the other healthy nodes, the best first, while one node is connected."""
        if (current := self._current) is None:
            return []
        others = (each for each in self._candidates.values() if each is not current and each.health == "healthy")
        return [each.node.url for each in sorted(others, key=self._rank)]

    def hurry(self) -> None:
        """The program waits for a connection, so the pauses after failures are cut short."""
        for candidate in self._candidates.values():
            candidate.not_before = min(candidate.not_before, candidate.retry_at)

    def identified(self, node: Node) -> None:
        """The node at a URL said who it is."""
        if node.url in self._candidates:
            self._candidates[node.url].node = node

    def connected(self, url: str, now: float) -> bool:
        """A node that is up to date answered. Returns whether its stream replaces the current one."""
        candidate = self._candidates.setdefault(url, Candidate(Node(url)))
        is_better = self._is_home(candidate) or self._move == url
        self.abandoned(url)
        if self._current and (self._is_home(self._current) or not is_better):
            return False
        self._current, self._connected_at = candidate, now
        self._next_home_probe, self._next_topology = now + _HOME_PROBE_INTERVAL, now
        return True

    def abandoned(self, url: str) -> None:
        """A dial ended through no fault of its node."""
        self._dialing.discard(url)
        if self._move == url:
            self._move = None

    def failed(self, url: str, now: float, retry_after: float = 0) -> None:
        """A dial failed."""
        self.abandoned(url)
        self._next_race = now
        if candidate := self._candidates.get(url):
            self._punish(candidate, now, retry_after)

    def disconnected(self, now: float) -> None:
        """The current stream ended, or its node was cut off."""
        candidate, self._current = self._current, None
        if candidate:
            # A stream that lasted proves the node good, so this failure counts as its first.
            if now - self._connected_at >= BACKOFF_MAX:
                candidate.failures = 0
            self._punish(candidate, now)

    def probed(self, url: str, round_trip: float | None, now: float) -> None:
        """A probe ended. The round trip is `None` if it failed."""
        self._probing = None
        if candidate := self._candidates.get(url):
            candidate.distance.add(round_trip)
            candidate.probe_backoff = min(2 * candidate.probe_backoff, _PROBE_BACKOFF_MAX) if round_trip is None else 1
            if round_trip is None:
                candidate.healthy_since = None
            elif candidate.healthy_since is None:
                candidate.healthy_since = now

    def learned(self, topology: Topology) -> None:
        """A node sent the topology. A node that is known by a configured URL keeps it, because that URL works from here."""
        source = self._candidates.get(topology.source)
        if source and source.is_relay and source is not self._current:
            # A relay lists an older sample of the relays, which can lack itself. Removing it would restart its probation.
            return
        self._home = topology.home
        if topology.answered_by:
            self.identified(topology.answered_by)
        listed = set()
        for node, health, round_trip, is_relay in topology.neighbors[:_CANDIDATES_MAX]:
            twins = (each for each in self._candidates.values() if each.is_configured and each.node.id == node.id)
            candidate = self._candidates.get(node.url) or next(twins, None)
            if candidate is None and self._discover:
                candidate = self._candidates[node.url] = Candidate(node)
            if candidate:
                candidate.node = Node(candidate.node.url, node.id, node.region)
                candidate.health, candidate.round_trip_from_home, candidate.is_relay = health, round_trip, is_relay
                listed.add(candidate.node.url)
        for url, candidate in list(self._candidates.items()):
            if not (url in listed or candidate.is_configured or candidate is self._current or url in self._dialing):
                del self._candidates[url]

    def next(self, now: float, standby: str | None = None) -> Dial | Probe | Wait:
        """Returns the next action. Ask again until it is `Wait`. The URL `standby` needs no handshake, and comes first."""
        if self._current is None:
            return self._next_dial(now, standby)
        if now < self.quiet_until:
            return Wait(self.quiet_until)
        if self._dialing or self._probing:
            return Wait(math.inf)
        if better := self._better_than(self._current, now):
            self._move = better.node.url
            self._dialing.add(self._move)
            return Dial(self._move)
        due, candidate = min(self._probes(self._current), key=lambda probe: probe[0], default=(math.inf, self._current))
        if due > now:
            return Wait(due)
        candidate.last_probe, candidate.jitter = now, self._random.uniform(1, 1.5)
        if candidate is self._current:
            self._next_topology = now + _TOPOLOGY_INTERVAL * candidate.jitter
        elif self._is_home(candidate):
            self._next_home_probe = now + _HOME_PROBE_INTERVAL * candidate.jitter
        self._probing = candidate.node.url
        return Probe(self._probing)

    def _next_dial(self, now: float, standby: str | None) -> Dial | Wait:
        idle = [candidate for url, candidate in self._candidates.items() if url not in self._dialing]
        if not idle or len(self._dialing) >= _DIALS_MAX:
            return Wait(math.inf)
        start = max(self._next_race if self._dialing else now, min(candidate.not_before for candidate in idle))
        if start > now:
            return Wait(start)
        # A node that never answers takes long to fail. It must not keep the slots from nodes that were tried less often.
        is_crowded = len(self._dialing) == _DIALS_MAX - 1
        due = (candidate for candidate in idle if candidate.not_before <= now)
        url = min(due, key=lambda each: (each.node.url != standby, each.failures if is_crowded else 0, self._rank(each))).node.url
        self._dialing.add(url)
        self._next_race = now + _RACE_DELAY
        if url == standby:
            self._next_race, self.quiet_until = now + _STANDBY_RACE_DELAY, now + self._random.uniform(*_QUIET)
        return Dial(url)

    def _better_than(self, current: Candidate, now: float) -> Candidate | None:
        """Returns a stable node at home, or else the nearest of the nodes that are clearly nearer."""
        if self._is_home(current):
            return None
        if homes := [each for each in self._homes() if self._is_stable(each, now)]:
            return min(homes, key=self._rank)
        others = self._alternatives(current)
        # One move, instead of one for each node that is measured.
        if any(
            each.last_probe == -math.inf
            or (each.distance.is_being_confirmed and current.distance.exceeds(each.distance.shortest))
            for each in others
        ):
            return None
        nearer = [each for each in others if each.distance.is_nearer(current.distance)]
        return min((each for each in nearer if not each.failures or self._is_stable(each, now)), key=self._rank, default=None)

    def _probes(self, current: Candidate) -> Iterable[tuple[float, Candidate]]:
        """Yields the nodes to probe, each with the time for it."""
        if self._discover or len(self._candidates) > 1:
            yield self._next_topology, current
        if self._is_home(current):
            return
        for home in sorted(self._homes(), key=lambda each: each.last_probe):
            due = home.last_probe + _HOME_PROBE_INTERVAL * home.probe_backoff * home.jitter
            yield max(due, self._next_home_probe, home.not_before), home
        others = self._alternatives(current)
        if current.distance.exceeds(0):
            has_rival = any(current.distance.exceeds(each.distance.shortest) for each in others)
            measured = [*others, current] if has_rival and not current.distance.is_confirmed else others
        else:
            # Nothing can be clearly nearer, but a node of an unknown region can be at home.
            measured = [each for each in others if self._home and each.node.id is None and not self._discover]
        for each in measured:
            yield max(each.last_probe + self._pause(each, current) * each.jitter, each.not_before), each

    def _pause(self, candidate: Candidate, current: Candidate) -> float:
        if candidate is current or current.distance.exceeds(candidate.distance.shortest):
            return _HOME_PROBE_INTERVAL * (0.25 if candidate.distance.is_being_confirmed else candidate.probe_backoff)
        return _TOPOLOGY_INTERVAL if candidate.distance.shortest is None else _REMEASURE_INTERVAL

    def _homes(self) -> list[Candidate]:
        return [each for each in self._candidates.values() if self._is_home(each)]

    def _alternatives(self, current: Candidate) -> list[Candidate]:
        """Returns the other nodes away from home. A node that the cluster misses counts only if it was reached before."""
        return [
            each
            for each in self._candidates.values()
            if each is not current
            and not self._is_home(each)
            and each.health != "lagging"
            and (each.health != "unreachable" or each.distance.shortest is not None)
        ]

    def _punish(self, candidate: Candidate, now: float, retry_after: float = 0) -> None:
        candidate.failures += 1
        candidate.retry_at = max(candidate.retry_at, now + max(retry_after, _HURRIED_PAUSE))
        candidate.healthy_since = None
        candidate.distance.add(None)
        candidate.not_before = max(candidate.not_before, now + backoff(candidate.failures, self._random, retry_after))

    def _is_home(self, candidate: Candidate) -> bool:
        return bool(self._home) and candidate.node.region.lower() == self._home

    def _is_stable(self, candidate: Candidate, now: float) -> bool:
        since = candidate.healthy_since
        return since is not None and candidate.not_before <= now and now - since >= self._home_stable_for

    def _rank(self, candidate: Candidate) -> tuple[bool, bool, bool, float]:
        shortest = candidate.distance.shortest
        distance = candidate.round_trip_from_home if shortest is None else shortest
        return candidate.health == "lagging", not self._is_home(candidate), candidate.health == "unreachable", distance
