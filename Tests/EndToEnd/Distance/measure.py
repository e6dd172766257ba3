"""Measures Bandera and etcd with regions 40, 50 and 70 ms apart: latency, and the time without writes.

Both have the same network and the same clients, which use HTTP at the node of their region.
"""

import argparse
import collections
import contextlib
import itertools
import math
import random
import signal
import statistics
import sys
import threading
import time

from clusters import FAILURES, REGIONS, Bandera, Etcd, wait_until
from network import Network

SYSTEMS = {"bandera": Bandera, "etcd": Etcd}
FAULTS = ["kill", "pause", "partition"]
# Seconds between the writes of a region. None waits for the one before, so no timeout of a client is measured.
WRITE_INTERVAL = 0.025
# Seconds of load before a fault.
QUIET = 0.4


def background(function, *arguments):
    """Runs a function in a thread, which ends quietly if a request fails."""

    def run():
        with contextlib.suppress(*FAILURES):
            function(*arguments)

    threading.Thread(target=run, daemon=True).start()


def print_table(title, rows):
    widths = [max(len(str(cell)) for cell in column) for column in zip(*rows)]
    lines = ("  ".join(str(cell).rjust(width) for cell, width in zip(row, widths)) for row in rows)
    print("", title, *lines, sep="\n", flush=True)


def measure_latency(cluster, trips, rounds):
    """Yields a row for each region of the leader and of the writer."""
    arrivals = collections.defaultdict(dict)

    def subscribe(region):
        for key in cluster.changes(region):
            arrivals[key][region] = time.monotonic()

    def cell(times, needed):
        median = statistics.median(times)
        return f"{median * 1000:.1f} ms {median / needed:.2f}x"

    for region in REGIONS:
        background(subscribe, region)
    # A stream begins with a message that has no key.
    wait_until(lambda: len(arrivals[None]) == len(REGIONS))
    for leader, writer in itertools.product(REGIONS, repeat=2):
        view = cluster.settle(leader)
        times = collections.defaultdict(list)
        for _ in range(rounds):
            start = time.monotonic()
            key = cluster.write(writer)
            times["write"].append(time.monotonic() - start)
            wait_until(lambda: len(arrivals[key]) == len(REGIONS))
            for region in REGIONS:
                times[region].append(arrivals[key][region] - start)
        assert cluster.agreement() == view, "the leader has changed by itself"
        quorum = min(trips[leader, region] for region in REGIONS if region != leader)
        needed = {region: (trips[writer, leader] + trips[leader, region]) / 2 + quorum for region in REGIONS}
        yield [leader, writer, cell(times["write"], needed[writer]), *(cell(times[each], needed[each]) for each in REGIONS)]


@contextlib.contextmanager
def writers(cluster):
    """Writes in every region. Provides the region, the start and the end of each acknowledged write."""
    acknowledged = []
    done = threading.Event()

    def write(region):
        start = time.monotonic()
        cluster.write(region, timeout=5)
        acknowledged.append((region, start, time.monotonic()))

    def keep_writing():
        for region in itertools.cycle(REGIONS):
            if done.wait(WRITE_INTERVAL / len(REGIONS)):
                return
            background(write, region)

    background(keep_writing)
    try:
        yield acknowledged
    finally:
        done.set()


def lose_leader(cluster, fault, leader):
    """Returns the seconds until the first and the last other region wrote again, and the rise of the term.

    Returns `None` if leadership moved before the fault.
    """
    view = cluster.settle(leader)
    others = [region for region in REGIONS if region != leader]
    process = cluster.processes[leader]
    begin, end = {
        "kill": (process.kill, lambda: (process.wait(), cluster.start(leader))),
        "pause": (lambda: process.send_signal(signal.SIGSTOP), lambda: process.send_signal(signal.SIGCONT)),
        "partition": (lambda: cluster.network.drop(leader), cluster.network.heal),
    }[fault]
    with writers(cluster) as acknowledged:
        wait_until(lambda: len({region for region, _, _ in acknowledged}) == len(REGIONS))
        time.sleep(QUIET + random.uniform(0, 0.1))
        if cluster.agreement() != view:
            return None
        begin()
        lost = time.monotonic()

        def waits():
            ends = [[end for region, start, end in acknowledged if region == other and start >= lost] for other in others]
            return all(ends) and sorted(min(times) - lost for times in ends)

        first, last = wait_until(waits)
    _, term = wait_until(lambda: cluster.agreement(others))
    end()
    return first, last, term - view[1]


def measure_failover(cluster, fault, rounds):
    """Returns the row of a fault. The regions take turns to lead."""
    results = []
    for leader in itertools.islice(itertools.cycle(REGIONS), rounds):
        first, last, terms = wait_until(lambda: lose_leader(cluster, fault, leader))
        print(f"{fault} in {leader}: {first * 1000:.0f} ms, {last * 1000:.0f} ms, term +{terms}", file=sys.stderr)
        results.append((first, last, terms))
    first, last, terms = (sorted(column) for column in zip(*results))

    def cell(times):
        figures = statistics.median(times), times[math.ceil(0.95 * rounds) - 1], times[-1]
        return " / ".join(f"{seconds * 1000:.0f}" for seconds in figures)

    return [fault, cell(first), cell(last), ", ".join(f"+{rise}: {count}" for rise, count in collections.Counter(terms).items())]


def measure(system, parts, rounds):
    with Network() as network:
        trips = {(region, region): 0 for region in REGIONS}
        pairs = list(itertools.combinations(REGIONS, 2))
        for one, other in pairs:
            trips[one, other] = trips[other, one] = network.round_trip(one, other)
        print_table(f"{system}: measured round trips", [["-".join(pair), f"{trips[pair] * 1000:.1f} ms"] for pair in pairs])
        # Each part has a new cluster, so that none inherits subscribers or data.
        if "latency" in parts:
            with SYSTEMS[system](network) as cluster:
                print_table(
                    f"{system}: median of {rounds} writes, and its multiple of the way to the leader, its quorum and onward",
                    [["leader", "writer", "write", *(f"subscriber in {region}" for region in REGIONS)]]
                    + list(measure_latency(cluster, trips, rounds)),
                )
        rows = []
        for fault in (fault for fault in FAULTS if fault in parts):
            with SYSTEMS[system](network) as cluster:
                rows.append(measure_failover(cluster, fault, rounds))
        if rows:
            print_table(
                f"{system}: ms without writes, median / 95th percentile / worst of {rounds} rounds",
                [["fault", "first region", "slowest region", "rounds by rise of the term"], *rows],
            )


def main():
    parser = argparse.ArgumentParser(prog="Tests/EndToEnd/Distance/run measure", description=__doc__)
    parser.add_argument("--systems", nargs="+", choices=SYSTEMS, default=list(SYSTEMS))
    parser.add_argument("--parts", nargs="+", choices=["latency", *FAULTS], default=["latency", *FAULTS])
    parser.add_argument("--rounds", type=int, choices=range(1, 101), default=20, metavar="1..100")
    options = parser.parse_args()
    for system in options.systems:
        measure(system, options.parts, options.rounds)


if __name__ == "__main__":
    main()
