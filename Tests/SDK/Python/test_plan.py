"""The choice of a node, in a simulated network."""

import heapq
import itertools
import math
from random import Random

import pytest

from bandera._stream.candidates import parse_topology
from bandera._stream.plan import Dial, Plan, Wait

REGIONS = {f"http://node{number}": region for number, region in enumerate(["MX", "CO", "AR", "AR", "BR", "BR"])}
URLS = list(REGIONS)
NODES = [{"id": number, "web_url": url, "region": REGIONS[url]} for number, url in enumerate(URLS)]


class Simulation:
    """Nodes with a round trip each. Those in `down` refuse at once, and those in `frozen` time out."""

    def __init__(self, urls, region="", seed=0, discover=True, round_trips=(), region_map=()):
        self.plan = Plan(urls, region, discover=discover, home_stable_for=5, random=Random(seed))
        self.region, self.region_map = region, list(region_map)
        self.round_trips = dict(itertools.zip_longest(URLS, round_trips, fillvalue=0.001))
        self.down, self.frozen = set(), set()
        self.now, self.current, self.pending, self.actions = 0, None, [], []

    def run(self, seconds):
        end = self.now + seconds
        while self.now < end:
            if self.current in self.down | self.frozen:
                self.current = None
                self.plan.disconnected(self.now)
            while not isinstance(action := self.plan.next(self.now), Wait):
                self.actions.append(action)
                delay = 5 if action.url in self.frozen else self.round_trips[action.url]
                heapq.heappush(self.pending, (self.now + delay, len(self.actions), action))
            assert action.until > self.now and len(self.pending) <= 5
            self.now = min(end, action.until, self.pending[0][0] if self.pending else math.inf)
            while self.pending and self.pending[0][0] <= self.now:
                self.finish(heapq.heappop(self.pending)[2])
        return self.current

    def finish(self, action):
        url, plan = action.url, self.plan
        is_up = url not in self.down | self.frozen
        if not isinstance(action, Dial):
            plan.probed(url, self.round_trips[url] if is_up else None, self.now)
            if is_up:
                document = {"nodes": NODES, "answered_by": URLS.index(url), "region_map": self.region_map}
                plan.learned(parse_topology(document, self.region, url))
        elif not is_up:
            plan.failed(url, self.now)
        elif plan.connected(url, self.now):
            self.current = url


def test_dials_race():
    simulation = Simulation(URLS[:2])
    simulation.frozen = {URLS[0]}
    assert (simulation.run(0.24), simulation.run(0.02)) == (None, URLS[1])


def test_goes_home_when_it_is_stable_and_stays():
    simulation = Simulation(URLS[:1], "co")
    assert (simulation.run(5), simulation.run(4)) == (URLS[0], URLS[1])
    simulation.down = {URLS[1]}
    assert simulation.run(0.1) not in (None, URLS[1])
    simulation.down = set()
    assert simulation.run(10) == URLS[1]
    simulation.actions.clear()
    assert simulation.run(600) == URLS[1] and len(simulation.actions) <= 21


def test_probes_of_a_dead_home_back_off():
    simulation = Simulation(URLS[:1], "MX")
    simulation.run(1)
    simulation.down, simulation.actions = {URLS[0]}, []
    simulation.run(60)
    assert 10 <= sum(action.url == URLS[0] for action in simulation.actions) <= 16
    simulation.down = set()
    assert simulation.run(13) == URLS[0]


def test_a_standby_has_a_lead_until_it_fails_and_its_dial_begins_the_quiet_time():
    plan = Simulation(URLS[:3]).plan
    assert (plan.next(0, URLS[2]), plan.next(0)) == (Dial(URLS[2]), Wait(3))
    quiet_until = plan.quiet_until
    assert 5 <= quiet_until <= 20
    plan.failed(URLS[2], 1)
    assert plan.next(1) == Dial(URLS[0])
    plan.connected(URLS[0], 2)
    assert plan.next(2) == Wait(quiet_until)


def test_follows_the_map_of_regions():
    assert Simulation(URLS[:1], "PE", region_map=[{"region": "pe", "served_by": "CO"}]).run(10) == URLS[1]


@pytest.mark.parametrize(("nearest", "expected"), [(0.02, 4), (0.09, 0)])
def test_moves_once_and_only_to_a_clearly_nearer_node(nearest, expected):
    simulation = Simulation(URLS[:1], round_trips=[0.1, 0.2, nearest + 0.005, 0.1, nearest, 0.3])
    assert simulation.run(20) == URLS[expected]
    assert sum(isinstance(action, Dial) for action in simulation.actions) == 1 + bool(expected)


def test_without_discovery_it_uses_only_its_urls():
    simulation = Simulation([URLS[0], URLS[3]], "AR", discover=False)
    assert simulation.run(20) == URLS[3]
    assert {action.url for action in simulation.actions} == {URLS[0], URLS[3]}


def test_backs_off():
    simulation = Simulation(URLS[:1])
    simulation.down = set(URLS)
    simulation.run(60)
    assert 15 < len(simulation.actions) < 32


def test_never_follows_http_from_https():
    nodes = [{"id": 1, "web_url": "http://a"}, {"id": 2, "web_url": "https://b/"}, {"id": 3, "web_url": "ftp://c"}, {"id": 4}]
    assert [each.node.url for each in parse_topology({"nodes": nodes}, "", "https://a").neighbors] == ["https://b"]


@pytest.mark.parametrize("seed", range(20))
def test_finds_the_last_healthy_node_and_comes_home(seed):
    random = Random(seed)
    simulation = Simulation(URLS[:1], "AR", seed, round_trips=[random.uniform(0.001, 0.2) for _ in URLS])
    simulation.run(1)
    for _ in range(5):
        survivor, *others = random.sample(URLS, len(URLS))
        count = random.randrange(len(URLS))
        simulation.frozen, simulation.down = set(others[:count]), set(others[count:])
        assert simulation.run(20) == survivor
    simulation.frozen = simulation.down = set()
    assert REGIONS[simulation.run(20)] == "AR"
