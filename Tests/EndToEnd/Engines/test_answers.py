"""Every store gives the answers of pandas, after the engine and a node were killed while the events arrived."""

import io
import json
import signal
from concurrent.futures import ThreadPoolExecutor

import pandas as pd
import pytest

from cluster import wait_until
from deployment import PATIENCE, Tenant
from model import BATCH, DIMENSIONS, EVENTS, FLAG, FLAGS, METRICS
from model import as_rows, check_breakdown, check_rows, observations, report, seeded, units_of_query

# The rows that go to /reports before the faults. That route does not promise to survive a kill.
REPORTED = EVENTS // 10


@pytest.fixture(scope="session")
def rows():
    return seeded(EVENTS, reported=REPORTED)


@pytest.fixture(scope="module")
def loaded(cluster, rows):
    """A tenant that has sent all rows, through the faults."""
    tenant, engine, victim = Tenant(cluster, FLAGS), cluster.engine, cluster.nodes[1]
    has_engine = engine.storage != "embedded"
    size = min(BATCH, EVENTS // 60)
    starts = range(REPORTED, EVENTS, size)
    for start in range(0, REPORTED, size):
        tenant.send("reports", report(rows[:REPORTED][start : start + size]), start // size)

    def send(start, shift=0):
        body = observations(rows[start : start + size]) | {"id": f"batch-{start}"}
        tenant.send("observations", body, start // size + shift)

    def write_flag(name):
        tenant.change_flag(FLAG, name=name)
        assert tenant.get(f"flags/{FLAG}")["name"] == name

    with ThreadPoolExecutor(6) as pool:
        list(pool.map(send, starts[0::5]))
        engine.signal(signal.SIGSTOP)
        list(pool.map(send, starts[1::5]))
        if has_engine:
            wait_until(lambda: all(cluster.metric("backlog")) and min(cluster.metric("lag_seconds")) > 2, PATIENCE)
        write_flag("while the engine is frozen")

        # The node dies with reports under way, and with a delivery that the engine can finish but not confirm.
        sending = pool.map(send, starts[2::5])
        next(sending)
        victim.kill()
        engine.signal(signal.SIGCONT)
        list(sending)
        if not has_engine:
            assert [silent["node"] for silent in tenant.get("usage-events")["gaps"]["silent_nodes"]] == [victim.number]
            assert not tenant.operator.get(f"{tenant.environment}/usage-events/export").ok

        sending = pool.map(send, starts[3::5])
        next(sending)
        engine.kill()
        list(sending)
        cluster.revive(victim)
        list(pool.map(send, starts[4::5]))
        if has_engine:
            wait_until(lambda: all(cluster.metric("engine_failing")) and all(cluster.metric("lag_seconds")), PATIENCE)
            assert not tenant.operator.get(f"{tenant.environment}/breakdown").ok
        write_flag("while the engine is down")
        engine.start()

        # A sender that has missed the answer repeats its report at another node.
        list(pool.map(lambda start: send(start, 1), starts[:15]))
    tenant.settle()
    return tenant


def test_the_metrics_show_no_loss_and_the_recovery(cluster, loaded):
    assert loaded.get("event-settings")["storage"] == cluster.engine.storage
    wait_until(lambda: not any(sum(cluster.metric(name)) for name in ("engine_failing", "backlog", "lag_seconds")), PATIENCE)
    assert cluster.metric("lost_total") == [0, 0, 0]


def test_the_export_has_each_event_once_and_in_order(loaded, rows):
    found = as_rows(map(json.loads, loaded.export().splitlines()))
    assert found.time.is_monotonic_increasing
    check_rows(found, rows)


def test_the_export_as_csv(loaded, rows):
    table = pd.read_csv(io.StringIO(loaded.export(format="csv", name="order")), keep_default_na=False)
    check_rows(as_rows(table.assign(metadata=table.metadata.map(json.loads))), rows[rows.name == "order"])


@pytest.mark.parametrize("query", [{"user": "user-7"}, {"company": "company-3"}, {"name": "error", "flag": FLAG}], ids="+".join)
def test_lists(loaded, rows, query):
    expected = rows[(rows[list(query)] == pd.Series(query)).all(axis=1)]
    found = as_rows(loaded.events(limit=min(len(expected) // 7 + 1, 10_000), **query))
    assert found.time.is_monotonic_decreasing
    check_rows(found, expected)


def test_a_period_includes_only_its_start(loaded, rows):
    start, end = rows.time.sort_values().iloc[[1000, 3000]]
    period = {name: pd.Timestamp(time, unit="ms", tz="UTC").isoformat() for name, time in (("from", start), ("to", end))}
    inside = rows[rows.time.between(start, end, inclusive="left")]
    check_rows(as_rows(loaded.events(**period)), inside)
    check_breakdown(loaded.get("breakdown", metrics=",".join(METRICS), **period), units_of_query(inside, "total"), METRICS)


@pytest.mark.parametrize("by", DIMENSIONS)
def test_breakdowns_of_all_users(loaded, rows, by):
    answer = loaded.get("breakdown", node=1, metrics=",".join(METRICS), by=by)
    check_breakdown(answer, units_of_query(rows, by), METRICS)


@pytest.mark.parametrize("by", DIMENSIONS)
def test_breakdowns_of_a_flag(loaded, rows, by):
    answer = loaded.get("breakdown", node=2, metrics=",".join(METRICS), by=by, flag=FLAG)
    check_breakdown(answer, units_of_query(rows, by, FLAG), METRICS)


def test_each_server_holds_a_share_and_whole_users(cluster, loaded):
    if cluster.engine.storage == "embedded":
        assert all(cluster.metric("bytes"))
        return
    own = f"organization = '{loaded.name}'"
    assert min(cluster.engine.counts(own)) > EVENTS / 3
    assert sum(map(bool, cluster.engine.counts(f"{own} AND user_id = 'user-7'"))) == cluster.engine.copies
