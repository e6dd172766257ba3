"""Experiments and holdouts from raw events, beside pandas and the replicated sums."""

import random
import time
from concurrent.futures import ThreadPoolExecutor

import pandas as pd
import pytest

from cluster import wait_until
from deployment import PATIENCE
from model import EVENTS, FLAG, METRICS, check_breakdown, units_of
from observations import user

WINDOW = 2000
SIDES = {"off": "holdout", "on": "treatment"}
ORDERS = {"sum(order)": lambda units: units.order_sum.mean()} | {name: METRICS[name] for name in METRICS if "order" in name}


def start(tenant, **plan):
    """Starts an experiment, and returns it."""
    tenant.create_flag(FLAG)
    tenant.operator.change("POST", f"{tenant.flags}/{FLAG}/experiment", plan)
    tenant.catch_up()
    return tenant.get("experiments")["experiments"][0]


def shown(tenant):
    return tenant.cluster.json(f"experiment show {FLAG} -e {tenant.name}/production --timeout 170s")["result"]


def simulate(tenant, began):
    """The rows of 800 users, with orders on both sides of both ends of their windows, and each user's side of the holdout."""
    chance, rows, sides = random.Random(1), [], {}
    client = tenant.cluster.client(tenant.token)
    for key in (f"user-{number}" for number in range(800)):
        # Evaluating all flags exposes nobody.
        flags = client.change("POST", "/ofrep/v1/evaluate/flags", {"context": {"targetingKey": key}})["flags"]
        variants = {flag["key"]: flag["variant"] for flag in flags}
        sides[key], joined, habit = variants["held"], began + chance.randrange(600, 1000), chance.randrange(100_000)
        events = [("evaluation", 0, 0), ("evaluation", 700, 0), ("spent", -500, habit)]
        for delay in chance.sample([-400, -1, 0, 1, 900, WINDOW - 1, WINDOW, WINDOW + 1, WINDOW + 600], chance.randrange(5)):
            events.append(("order", delay, habit + chance.randrange(60_000 if variants[FLAG] == "on" else 30_000)))
        unit = {"user": key, "plan": chance.choice(["free", "pro"]), "variant": variants[FLAG], "count": 1}
        rows += [unit | {"name": name, "time": joined + delay, "sum": total} for name, delay, total in events]
    return pd.DataFrame(rows), sides


def observed(row):
    unit = {"context": {"targetingKey": row.user, "plan": row.plan}}
    if row.name == "evaluation":
        return unit | {"exposures": [{"flag": FLAG, "time": row.time}]}
    return unit | {"events": [{"name": row.name, "value": row.sum / 1000, "time": row.time}]}


def test_an_experiment_and_its_holdout(tenant):
    tenant.cluster.json(f"experiment create-holdout held --share 25 -e {tenant.name}/production")
    goal = {"event": "order", "aggregation": "sum", "covariate": "spent"}
    experiment = start(tenant, goal=goal, holdout="held", window_seconds=WINDOW // 1000)
    rows, sides = simulate(tenant, pd.Timestamp(experiment["phase_started_at"]).value // 10**6)
    # A node takes a future time for the present.
    wait_until(lambda: time.time() * 1000 > rows.time.max(), 60)
    # The rows of a user reach different nodes, in any order.
    shuffled = [observed(row) for row in rows.sample(frac=1, random_state=1).itertuples()]
    for node in range(3):
        tenant.send("observations", {"units": shuffled[node::3]}, node)
    tenant.settle()

    exposures = rows[rows.name == "evaluation"]
    side = exposures.user.map(sides)
    inside = exposures[side == side.mode()[0]]
    for by in ("total", "plan"):
        query = {"by": by, "metrics": ",".join(ORDERS)}
        answer = tenant.get("breakdown", experiment=experiment["id"], **query)
        check_breakdown(answer, units_of(inside, rows, by, window=WINDOW), ORDERS)
        assert answer["comparisons"] == len(answer["results"])
        answer = tenant.get("breakdown", holdout="held", **query)
        check_breakdown(answer, units_of(exposures.assign(variant=side.map(SIDES)), rows, by, window=float("inf")), ORDERS)

    [result] = tenant.get("breakdown", experiment=experiment["id"])["results"]
    assert result["arms"][1]["adjusted"]
    wait_until(lambda: sum(arm["units"] for arm in shown(tenant)["goal"]) == inside.user.nunique(), 60)
    # Both use exact sums, so even the intervals and p-values are equal.
    assert result["arms"] == shown(tenant)["goal"]


def test_each_step_of_a_release_has_only_its_own_outcomes(tenant):
    def run(command):
        return tenant.cluster.json(f"{command} -e {tenant.name}/production")

    run(f"flag create {FLAG} --enabled --status active")
    run(f"release start {FLAG} --steps 50%:1h,100%:1h --guardrail error_rate")
    for count in (300, 200):
        tenant.catch_up()
        tenant.send("observations", {"units": [user(f"u{number}", FLAG, events=[("order", count)]) for number in range(count)]})
        run(f"release skip {FLAG}")
    tenant.settle()
    for step, count in enumerate((300, 200), 1):
        [result] = run(f"events breakdown sum(order) --experiment {FLAG} --step {step}")["results"]
        arms = [arm for arm in result["arms"] if arm["units"]]
        assert sum(arm["units"] for arm in arms) == count and {arm["value"] for arm in arms} == {count}


@pytest.mark.skipif(EVENTS < 1_000_000, reason="BANDERA_ENGINE_EVENTS is below a million")
@pytest.mark.parametrize("cluster", ["postgresql"], indirect=True)
def test_an_experiment_with_more_units_than_nodes_hold(tenant):
    units, batch = 2_100_000, 5000
    start(tenant, goal={"event": "order", "aggregation": "sum"})

    def send(first):
        users = [user(f"u{number}", FLAG, events=[("order", 3)] * (number % 10 == 0)) for number in range(first, first + batch)]
        tenant.send("observations", {"units": users}, first // batch)

    with ThreadPoolExecutor(3) as pool:
        list(pool.map(send, range(0, units, batch)))
    tenant.settle()
    result = wait_until(lambda: (result := shown(tenant)).get("from_engine") and result, PATIENCE)
    assert sum(arm["units"] for arm in result["goal"]) == units
    assert sum(arm["units"] * arm["value"] for arm in result["goal"]) == pytest.approx(units / 10 * 3)
