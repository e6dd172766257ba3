"""Prints the mean cost of each operation, with the batches that follow it, and without that of idle nodes.

A write counts on all three nodes, other operations on the leader. Instructions are those of user mode.
Needs root, valgrind and perf.
"""

import argparse
import contextlib
import re
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from nodes import running
from operations import NAMES, Load, load
from processes import Server

Counts = dict[str, float]
Meter = Callable[[list[Server]], contextlib.AbstractContextManager[Counts]]
# Longer than the delay of the batches of history and of raw events.
SETTLE_SECONDS = 1.5
SUBSCRIBERS = 100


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


def mean(work: Load, meter: Meter, steps: int) -> Counts:
    def run(count: int) -> tuple[Counts, float]:
        with meter(work.servers) as counts:
            start = time.monotonic()
            for _ in range(count):
                work.step()
            time.sleep(SETTLE_SECONDS)
            seconds = time.monotonic() - start
        return counts, seconds

    run(1 + steps // 10)
    # The lesser of two, because a usage report of the warm-up can fall into one.
    idle = [run(0)[0], run(0)[0]]
    busy, seconds = run(steps)
    return {
        name: (count - min(counts[name] for counts in idle) * seconds / SETTLE_SECONDS) / steps / work.operations_per_step
        for name, count in busy.items()
    }


def cost(work: Load, meter: Meter, steps: int) -> Counts:
    counts = mean(work, meter, steps)
    if not work.subscribe:
        return counts
    work.subscribe()
    return {name: count - counts[name] for name, count in mean(work, meter, steps).items()}


def main() -> None:
    parser = argparse.ArgumentParser(prog="run --count", description=__doc__)
    parser.add_argument("names", nargs="*", default=[""], metavar="NAME", help=f"a part of one of these: {', '.join(NAMES)}")
    parser.add_argument("--clients", type=int, default=1, help="requests in flight, each on its own connection (1)")
    parser.add_argument("--profiles", type=Path, metavar="FOLDER", help="keep the profiles for callgrind_annotate")
    options = parser.parse_args()
    rows: dict[str, Counts] = {name: {} for name in NAMES if any(part in name for part in options.names)}
    if not rows or options.clients < 1:
        parser.error("name an operation of --help, and at least one client")
    if not (shutil.which("valgrind") and shutil.which("perf")):
        parser.error("valgrind or perf is missing: apt install valgrind linux-perf")
    columns = ["instructions", "allocations", "wake-ups", "system calls"]
    print(f"| operation | {' | '.join(columns)} |\n|---|---|---|---|---|")
    for callgrind in False, True:
        with running(callgrind) as cluster:
            for server in cluster.servers.values() if callgrind else ():
                server.tell_callgrind("instrumentation", "on")
            for name, counts in rows.items():
                meter = with_callgrind(options.profiles and options.profiles / name) if callgrind else natively
                with load(cluster, name, options.clients, SUBSCRIBERS) as work:
                    operations = 300 if name.startswith("write") else 3000
                    counts |= cost(work, meter, max(10, operations // work.operations_per_step))
                if callgrind:
                    cells = (f"{counts[column]:,.{0 if counts[column] >= 100 else 1}f}" for column in columns)
                    print(f"| {name} | {' | '.join(cells)} |")


if __name__ == "__main__":
    main()
