"""Compares the allocations of each operation with budget.json, or rewrites that with --update."""

import json
import math
import sys
from pathlib import Path

from nodes import Cluster, running
from operations import NAMES, Load, load
from processes import allocations_at_rest

BUDGET = Path(__file__).with_name("budget.json")
STEPS_MIN, STEPS_MAX = 30, 200
ATTEMPTS = 5


def limit(budget: float) -> float:
    """Leaves room for the order in which threads meet."""
    return budget * 1.03 + 0.5


def least(work: Load, enough: float) -> int:
    """The allocations of a step without those of timers and batches: the third lowest count of each node.

    A busy machine has fewer undisturbed steps, so this continues while the result is more than `enough`.
    """
    steps = []
    before = allocations_at_rest(work.servers)
    while True:
        work.step()
        after = allocations_at_rest(work.servers)
        steps.append([new - old for old, new in zip(before, after)])
        before = after
        if len(steps) >= STEPS_MIN:
            count = sum(sorted(counts)[2] for counts in zip(*steps))
            if count <= enough or len(steps) == STEPS_MAX:
                return count


def measure(cluster: Cluster, name: str, enough: float = 0) -> float:
    with load(cluster, name) as work:
        base = 0
        if work.subscribe:
            base = least(work, math.inf if enough else 0)
            work.subscribe()
        return max(0, least(work, base + enough * work.operations_per_step) - base) / work.operations_per_step


def keeps(cluster: Cluster, name: str, budget: float) -> bool:
    """A regression shows in every attempt; a stall of the machine does not."""
    for _ in range(ATTEMPTS):
        count = measure(cluster, name, limit(budget))
        print(f"{name:20} {count:6g} allocations, budget {budget:g}")
        if count <= limit(budget):
            return True
    print(f"FAILED {name}: {count:g} allocations exceed the budget of {budget:g}")
    return False


def main() -> None:
    with running() as cluster:
        # A start takes far more. Without this check, an allocator inside the program would keep any budget.
        assert all(server.allocations() > 10_000 for server in cluster.servers.values()), "counter.c sees no allocations"
        if "--update" in sys.argv:
            counts = {name: measure(cluster, name) for name in NAMES}
            BUDGET.write_text(json.dumps(counts, indent=2) + "\n")
            print(BUDGET.read_text(), end="")
            return
        budgets = json.loads(BUDGET.read_text())
        print(f"TESTS: {len(NAMES)}")
        if not all([keeps(cluster, name, budgets[name]) for name in NAMES]):
            sys.exit("Remove the new allocations, or accept them: Tests/EndToEnd/Allocations/run --update")


if __name__ == "__main__":
    main()
