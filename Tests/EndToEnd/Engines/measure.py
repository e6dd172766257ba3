"""What an event costs in each store: measure.py [STORE...]."""

import json
import os
import sqlite3
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import duckdb
import numpy as np
import pandas as pd
import psutil

from deployment import Tenant, deployed
from engines import ENGINES
from model import BATCH, FLAGS, observations, report, seeded

SIZES = sorted(map(int, os.environ.get("BANDERA_ENGINE_SIZES", "1000000 10000000").split()))
# After so many users, their companies, plans, roles and regions repeat.
KINDS = 360
# The error rate by plan, from the fewest columns. Unlike a breakdown, it leaves events without a plan on their own.
BY_HAND = """SELECT plan, count(*), sum(errors), sum(evaluations) FROM (
    SELECT plan, sum(CASE WHEN name = 'error' THEN occurrences ELSE 0 END) AS errors,
        sum(CASE WHEN name = 'evaluation' THEN occurrences ELSE 0 END) AS evaluations
    FROM {} WHERE stream > 0 AND time_ms > 0 AND user_hash <> 0 GROUP BY user_hash, plan) AS users GROUP BY plan"""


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


def template(body, seed):
    """A request with a gap for each time and user, and its users. Encoding each request anew would take longer than storing it."""
    rows = seeded(BATCH, seed=seed, users=KINDS)
    text = json.dumps(body(rows.assign(time=-1, user="@")) | {"wait_for_commit": True}, separators=(",", ":"))
    gaps = ["time", "user"] if text.index('"time"') < text.index("@") else ["user", "time"]
    return text.replace('"time":-1', '"time":%d').replace("@", "user-%d"), gaps, rows.user.str[5:].astype(int).to_numpy()


def load(tenant, path, body, first, last):
    """Sends the rows from `first` to `last`, and prints what they cost until they are in the store."""
    groups = [node.process for node in tenant.cluster.nodes], tenant.cluster.engine.processes.values()
    templates = [template(body, seed) for seed in range(20)]
    before, began = [cpu_seconds(group) for group in groups], time.monotonic()

    def send(start):
        # Events arrive in about the order of their times, and a user has ten of them.
        text, gaps, kinds = templates[start // BATCH % len(templates)]
        users = kinds + KINDS * np.random.default_rng(start).integers(last // 10 // KINDS, size=BATCH)
        values = {"time": int(time.time() * 1000) - 1000 + np.arange(BATCH) // 20, "user": users}
        data = text % tuple(np.column_stack([values[gap] for gap in gaps]).ravel().tolist())
        with tenant.cluster.client(tenant.token, start // BATCH % 3) as client:
            response = client.post(f"{tenant.environment}/{path}", data=data.encode(), headers={"Content-Type": "application/json"})
        assert response.ok, response.text

    with ThreadPoolExecutor(6) as pool:
        list(pool.map(send, range(first, last, BATCH)))
    tenant.settle()
    nodes, engine = (cpu_seconds(group) - earlier for group, earlier in zip(groups, before))
    count = len(range(first, last, BATCH)) * BATCH
    print(f"  /{path}: {count:,} events in {time.monotonic() - began:.1f} s; {count / nodes:,.0f} per CPU second of the nodes", end="")
    print(f", {count / engine:,.0f} of the engine" if engine else "", flush=True)


def reference(cluster):
    """A function that runs the handwritten query: in the engine, or in DuckDB on the rows of the nodes."""
    engine = cluster.engine
    if engine.storage == "postgresql":
        return lambda: engine.sql("SET jit = off; " + BY_HAND.format("feature_usage"))
    if engine.storage == "clickhouse":
        return lambda: engine.sql(BY_HAND.format("events.feature_usage FINAL"), 0)
    duck = duckdb.connect(engine.folder / "rows.duckdb")
    columns = {"stream": "int8", "time_ms": "int8", "user_hash": "int8", "occurrences": "int8"}
    columns |= dict.fromkeys(["name", "plan"], "text")
    duck.sql(f"CREATE OR REPLACE TABLE events ({', '.join(map(' '.join, columns.items()))})")
    for node in cluster.nodes:
        file = sqlite3.connect(f"file:{node.folder}/data/events.sqlite?mode=ro", uri=True)
        for rows in pd.read_sql(f"SELECT {', '.join(columns)} FROM feature_usage", file, chunksize=500_000):
            duck.append("events", rows)
        file.close()
    duck.sql("CHECKPOINT")
    return lambda: duck.sql(BY_HAND.format("events")).fetchall()


def seconds(work):
    began = time.monotonic()
    work()
    return time.monotonic() - began


def measure(cluster):
    tenant, engine = Tenant(cluster), cluster.engine
    for flag in FLAGS:
        tenant.create_flag(flag)
    tenant.catch_up()
    for first, last in zip([0, *SIZES], SIZES):
        load(tenant, "reports", report, first, last)
        files = [path for node in cluster.nodes for path in (node.folder / "data").glob("events.sqlite*")]
        size = sum(path.stat().st_size for path in files) if engine.storage == "embedded" else engine.size()
        queries = [lambda: tenant.get("breakdown", by="plan", metrics="error_rate"), reference(cluster)]
        own, other = map(statistics.median, zip(*(list(map(seconds, queries)) for _ in range(3))))
        print(f"  {last:,} rows: {size / last:.0f} bytes per event; breakdown by plan in {own:.2f} s", end="")
        print(f", {own / other:.2f} times the handwritten query ({other:.2f} s)", flush=True)
    load(tenant, "observations", observations, 0, SIZES[0] // 5)


for name in sys.argv[1:] or ["embedded", "postgresql", "shards"]:
    print(name, flush=True)
    with deployed(ENGINES[name]) as cluster:
        measure(cluster)
