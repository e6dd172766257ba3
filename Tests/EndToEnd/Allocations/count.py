"""Prints the mean cost of each operation, with the batches that follow it, and without that of idle nodes.

A write counts on three nodes, other operations on a single one. Instructions are those of user mode.
Needs root, valgrind and perf.
"""

import argparse
import contextlib
import math
import re
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from nodes import Cluster, running
from operations import NAMES, Load, load
from processes import Server, attempts

Counts = dict[str, float]
Meter = Callable[[list[Server]], contextlib.AbstractContextManager[Counts]]
# Longer than the delay of the batches of history and of raw events.
SETTLE_SECONDS = 2
# The period of the usage reports.
IDLE_SECONDS = 5
LOAD_SECONDS, OPERATIONS_MAX = 15, 3000
SUBSCRIBERS = 100
COLUMNS = ["instructions", "allocations", "wake-ups", "system calls"]


@contextlib.contextmanager
def natively(servers: list[Server]) -> Iterator[Counts]:
    def read() -> Counts:
        return {"allocations": sum(map(Server.allocations, servers)), "wake-ups": sum(map(Server.wakeups, servers))}

    ids = ",".join(str(server.process.pid) for server in servers)
    # perf counts from the first line of its command until that command's input ends.
    command = ["perf", "stat", "-x,", "-e", "raw_syscalls:sys_enter", "-p", ids, "--", "sh", "-c", "echo; cat"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as perf:
        assert perf.stdout and perf.stdout.readline(), perf.communicate()[1]
        counts = read()
        yield counts
        counts |= {name: count - counts[name] for name, count in read().items()}
        counts["system calls"] = int(perf.communicate()[1].split(",")[0].replace("<not counted>", "0"))


def with_callgrind(keep: Path | None) -> Meter:
    @contextlib.contextmanager
    def meter(servers: list[Server]) -> Iterator[Counts]:
        for server in servers:
            server.tell_callgrind("zero")
        counts = {"instructions": 0.0}
        yield counts
        for server in servers:
            profile = server.profile()
            counts["instructions"] += sum(map(int, re.findall(rb"\ntotals: (\d+)", profile)))
            if keep:
                keep.mkdir(parents=True, exist_ok=True)
                (keep / server.stem.name).write_bytes(profile)

    return meter


def mean(work: Load, meter: Meter) -> Counts:
    def run(seconds: float, steps_max: int, pause: int) -> tuple[Counts, int, float]:
        with meter(work.servers) as counts:
            start, steps = time.monotonic(), 0
            while steps < steps_max and time.monotonic() - start < seconds:
                work.step()
                steps += 1
            for _ in range(pause):
                time.sleep(1)
                work.keep_alive()
        return counts, steps, time.monotonic() - start

    run(math.inf, 1 + 30 // work.operations_per_step, IDLE_SECONDS)
    idle, _, idle_seconds = run(0, 0, IDLE_SECONDS)
    busy, steps, seconds = run(LOAD_SECONDS, max(100, OPERATIONS_MAX // work.operations_per_step), SETTLE_SECONDS)
    return {name: (busy[name] - idle[name] * seconds / idle_seconds) / steps / work.operations_per_step for name in busy}


def cost(work: Load, meter: Meter) -> Counts:
    counts = mean(work, meter)
    if not work.subscribe:
        return counts
    work.subscribe()
    return {name: count - counts[name] for name, count in mean(work, meter).items()}


def instrument(cluster: Cluster) -> None:
    """Callgrind translates all code again. That stalls the nodes, which can lose their connections to each other."""
    for server in cluster.servers.values():
        server.tell_callgrind("instrumentation", "on")
    for _ in attempts("writes under callgrind", 1):
        with contextlib.suppress(AssertionError, OSError), load(cluster, "write/binary") as work:
            for _step in range(20):
                work.step()
            return


def print_rows(names: list[str], nodes: int, clients: int, profiles: Path | None) -> None:
    rows: dict[str, Counts] = {name: {} for name in names}
    for callgrind in False, True:
        with running(callgrind, nodes) as cluster:
            if callgrind:
                instrument(cluster)
            for name, counts in rows.items():
                with load(cluster, name, clients, SUBSCRIBERS) as work:
                    counts |= cost(work, with_callgrind(profiles and profiles / name) if callgrind else natively)
                if callgrind:
                    cells = (f"{counts[column]:,.{0 if counts[column] >= 100 else 1}f}" for column in COLUMNS)
                    print(f"| {name} | {' | '.join(cells)} |")


def main() -> None:
    parser = argparse.ArgumentParser(prog="run --count", description=__doc__)
    parser.add_argument("names", nargs="*", default=[""], metavar="NAME", help=f"a part of one of these: {', '.join(NAMES)}")
    parser.add_argument("--clients", type=int, default=1, help="requests in flight, each on its own connection (1)")
    parser.add_argument("--nodes", type=int, choices=(1, 3), default=3, help="nodes of a write; 3 need a quiet machine (3)")
    parser.add_argument("--profiles", type=Path, metavar="FOLDER", help="keep the profiles for callgrind_annotate")
    options = parser.parse_args()
    names = [name for name in NAMES if any(part in name for part in options.names)]
    if not names or options.clients < 1:
        parser.error("name an operation of --help, and at least one client")
    if not (shutil.which("valgrind") and shutil.which("perf")):
        parser.error("valgrind or perf is missing: apt install valgrind linux-perf")
    print(f"| operation | {' | '.join(COLUMNS)} |\n|---|---|---|---|---|")
    for nodes in 1, 3:
        if group := [name for name in names if nodes == (options.nodes if name.startswith("write") else 1)]:
            print_rows(group, nodes, options.clients, options.profiles)


if __name__ == "__main__":
    main()
