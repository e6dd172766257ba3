"""A rollback reaches every subscriber or names it, while nodes, relays and services are killed, stopped and frozen."""

import itertools
import json
import os
import signal
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import ExitStack, contextmanager
from random import Random
from typing import NamedTuple

from deployment import Deployment
from drivers import freeze
from programs import PATIENCE

ROLLBACKS = int(os.environ.get("BANDERA_ROLLBACKS", 9))
SEED = int(os.environ.get("BANDERA_FUZZ_SEED", 1))
AT_ONCE = min(max(ROLLBACKS // 25, 3), 20)


class Fault(NamedTuple):
    group: str
    index: int
    action: str
    # The seconds until the repair. With `None`, the fault outlasts the rollbacks.
    seconds: float | None


def plan(site, random):
    """Three faults that every run has, and then all kinds in random order."""
    yield Fault("relays", 0, "kill", None)
    yield Fault("services", random.randrange(len(site.services)), "freeze", None)
    yield Fault("nodes", random.randrange(len(site.nodes)), "kill", 0.5)
    kinds = list(itertools.product(["nodes", "relays", "services"], ["kill", "stop", "freeze"], [False, True]))
    while True:
        for group, action, lasts in random.sample(kinds, len(kinds)):
            # The durations lie on both sides of the silence limit and of the age at which flags are stale.
            yield Fault(group, random.randrange(len(getattr(site, group))), action, None if lasts else random.choice([1, 7, 17]))


class Round:
    """One fault, and rollbacks of several flags during it."""

    def __init__(self, site, fault):
        self.site, self.fault = site, fault
        self.victim = getattr(site, fault.group)[fault.index]
        self.others = [service for service in site.services if service is not self.victim]
        self.has_frozen_service = (fault.group, fault.action) == ("services", "freeze")
        # The subscribers of a relay that shuts down on their host are only named: a sidecar ends with its application.
        has_lost_relay = self.victim is site.relays[0] and fault.action != "stop"
        self.must_fail = fault.seconds is None and (self.has_frozen_service or has_lost_relay)
        # A success can take the lease of a dead node, and acknowledgements that a balancer sends to a frozen server.
        self.wait_seconds = 1 if self.must_fail else PATIENCE

    @contextmanager
    def broken(self):
        if self.fault.action == "freeze":
            freeze(self.victim.process)
            try:
                yield
            finally:
                self.victim.process.send_signal(signal.SIGCONT)
        else:
            getattr(self.victim, self.fault.action)()
            yield
            self.victim.start()

    def play(self, keys, random):
        """Returns the outcome of each rollback. They begin at random times until just after the repair."""
        with ThreadPoolExecutor(2 * len(keys)) as threads:
            with self.broken():
                commands = [threads.submit(self.roll_back, key, random.uniform(0, 1 + (self.fault.seconds or 0))) for key in keys]
                outcomes = [threads.submit(self.judge, key, command) for key, command in zip(keys, commands)]
                if self.fault.seconds is None:
                    wait(commands if self.has_frozen_service else outcomes)
                else:
                    time.sleep(self.fault.seconds)
            return [outcome.result() for outcome in outcomes]

    def roll_back(self, key, delay):
        time.sleep(delay)
        endpoints = ",".join(node.client for node in self.site.nodes if node is not self.victim)
        options = f"--wait {self.wait_seconds}s --timeout {PATIENCE}s -e {self.site.environment} --endpoints {endpoints}"
        return self.site.cluster.run(f"flag emergency-rollback {key} --reason test {options} -o json", 2 * PATIENCE)

    def judge(self, key, command):
        result = command.result()
        live = {service.name for service in self.others if service.feature(key) == "live"}
        story = f"{self.fault}, {key}: exit {result.returncode}, live in {live}\n{result.stdout}{result.stderr}"
        assert result.returncode in (0, 5) and result.stdout, story
        answer = json.loads(result.stdout)
        named = {each["application"] for each in answer["missed"]}
        awaited = [each for each in answer["missed"] if each["state"] in ("connected", "lost")]
        if result.returncode == 0:
            if self.fault.group == "services" and self.victim.feature(key) == "live":
                live.add(self.victim.name)
            assert live <= named and not awaited and not self.must_fail, story
            return "success"

        assert self.must_fail and (awaited or answer["missing"]), story
        cut_off = [self.victim] if self.has_frozen_service else [each for each in self.others if each.route == "relay"]
        # On a busy machine, a node can be too late for this short wait. Then it is named in place of its subscribers.
        assert {service.name for service in cut_off} <= named or answer["missing"], story
        return "failure: a service lacked it"


def test_a_rollback_reaches_every_subscriber_or_names_it(tmp_path):
    random, total = Random(SEED), Counter()
    with ExitStack() as stack:
        site = Deployment(tmp_path, stack)
        for first, fault in zip(range(0, ROLLBACKS, AT_ONCE), plan(site, random)):
            keys = [f"feature-{number}" for number in range(first, min(first + AT_ONCE, ROLLBACKS))]
            site.release(keys)
            outcomes = Counter(Round(site, fault).play(keys, random))
            print(fault, dict(outcomes))
            total += outcomes
    print(f"{total.total()} rollbacks with seed {SEED}: {dict(total)}")
