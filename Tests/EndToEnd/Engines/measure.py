"""What an event costs in each store: measure.py [STORE...]."""

import os
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import psutil

from deployment import Tenant, deployed
from engines import ENGINES
from model import BATCH, FLAGS, observations, report, seeded

SIZES = sorted(map(int, os.environ.get("BANDERA_ENGINE_SIZES", "1000000 10000000").split()))


def cpu_seconds(processes):
    """With the children, since PostgreSQL has one for each connection."""
    parents = [psutil.Process(process.pid) for process in processes]
    total = sum(sum(parent.cpu_times()[:4]) for parent in parents)
    for child in (child for parent in parents for child in parent.children()):
        try:
            total += sum(child.cpu_times()[:2])
        except psutil.NoSuchProcess:
            continue
    return total


def load(tenant, path, body, first, last):
    """Sends the rows from `first` to `last`, and prints what they cost until they are in the store."""
    groups = [node.process for node in tenant.cluster.nodes], tenant.cluster.engine.processes
    before, began = [cpu_seconds(group) for group in groups], time.monotonic()

    def send(start):
        # Events arrive in about the order of their times, and a user has ten of them.
        rows = seeded(min(BATCH, last - start), seed=start, users=last // 10)
        rows["time"] = int(time.time() * 1000) - 1000 + rows.index // 20
        tenant.send(path, body(rows.set_axis(rows.index + start)), start // BATCH)

    with ThreadPoolExecutor(6) as pool:
        list(pool.map(send, range(first, last, BATCH)))
    tenant.settle()
    nodes, engine = (cpu_seconds(group) - earlier for group, earlier in zip(groups, before))
    count = last - first
    print(f"  /{path}: {count:,} events in {time.monotonic() - began:.1f} s; {count / nodes:,.0f} per CPU second of the nodes", end="")
    print(f", {count / engine:,.0f} of the engine" if engine else "", flush=True)


def measure(cluster):
    tenant, engine = Tenant(cluster), cluster.engine
    for flag in FLAGS:
        tenant.create_flag(flag)
    tenant.catch_up()
    for first, last in zip([0, *SIZES], SIZES):
        load(tenant, "reports", report, first, last)
        files = [path for node in cluster.nodes for path in (node.folder / "data").glob("events.sqlite*")]
        size = sum(path.stat().st_size for path in files) if engine.storage == "embedded" else engine.size()
        seconds = []
        for _ in range(3):
            began = time.monotonic()
            tenant.get("breakdown", by="plan", metrics="error_rate")
            seconds.append(time.monotonic() - began)
        print(f"  {last:,} rows: {size / last:.0f} bytes per event; breakdown by plan in {statistics.median(seconds):.2f} s", flush=True)
    load(tenant, "observations", observations, 0, SIZES[0])


for name in sys.argv[1:] or ["embedded", "postgresql", "shards"]:
    print(name, flush=True)
    with deployed(ENGINES[name]) as cluster:
        measure(cluster)
