"""Replicas that lack rows, limits of inserts, and slow mutations."""

import pytest

from deployment import Tenant, eventually
from model import FLAGS, as_rows, check_rows, observations, orders, seeded

LOCAL = "events.feature_usage_local"


def started(cluster, **settings):
    cluster.start()
    tenant = Tenant(cluster, FLAGS, **settings)
    tenant.settle()
    return tenant, cluster.engine


def test_replicas_that_lack_rows_are_not_read(site):
    tenant, engine = started(site("replicas"))
    rows = seeded(1000)
    # The entry keeps the rows of its own shard.
    engine.sql(f"SYSTEM STOP FETCHES {LOCAL}", 1)
    tenant.spread(rows)
    tenant.settle()
    assert engine.counts("1")[1] == 0
    tenant.check(rows)
    eventually(lambda: "replica" in tenant.cluster.health())

    engine.kill(0)
    for path in ("usage-events", "usage-events/export", "breakdown"):
        assert tenant.ask(path).json()["code"] == "engine_failed"
    engine.start()
    engine.sql(f"SYSTEM START FETCHES {LOCAL}", 1)
    eventually(lambda: not tenant.cluster.health())
    tenant.settle()
    tenant.check(rows)


def test_replicas_that_still_copy_migrated_rows_are_not_read(site):
    tenant, engine = started(site("replicas"))
    tenant.spread(seeded(100))
    tenant.settle()
    engine.sql(f"SYSTEM STOP REPLICATION QUEUES {LOCAL}", 0)
    keys = "PARTITION BY toYYYYMM(toDateTime(intDiv(time_ms, 1000), 'UTC')) ORDER BY (stream, time_ms, origin, seq)"
    engine.sql(f"CREATE TABLE events.plain AS {LOCAL} ENGINE = ReplacingMergeTree() {keys}", 1)
    engine.sql(f"INSERT INTO events.plain (stream, time_ms) SELECT stream, time_ms FROM {LOCAL} LIMIT 1", 1)
    [month] = engine.sql("SELECT partition_id FROM system.parts WHERE table = 'plain'", 1)
    engine.sql(f"ALTER TABLE {LOCAL} ATTACH PARTITION ID '{month.strip()}' FROM events.plain", 1)
    response = tenant.ask("usage-events", limit=1000)
    assert not response.ok or len(response.json()["events"]) == 101
    engine.sql(f"SYSTEM START REPLICATION QUEUES {LOCAL}", 0)
    tenant.settle()
    assert len(tenant.events()) == 101


def test_one_of_each_shards_replicas_is_enough(site):
    tenant, engine = started(site("replicas"))
    rows = seeded(1000)
    tenant.spread(rows[:500])
    tenant.settle()
    engine.kill(0, 3)
    tenant.cluster.revive(tenant.cluster.nodes[0])
    tenant.spread(rows[500:])
    tenant.erase(users=["user-7"])
    tenant.settle()
    tenant.check(rows[rows.user != "user-7"])
    eventually(lambda: "replica" in tenant.cluster.health())
    engine.start()
    eventually(lambda: not tenant.stored("user_id = 'user-7'") and not tenant.cluster.health())


def test_replicas_without_zookeeper_work_if_each_gets_the_inserts(site):
    tenant, _ = started(site("replicas", zookeeper="", internal_replication="false"))
    tenant.spread(rows := seeded(1000))
    tenant.settle()
    tenant.check(rows)


def test_replicas_that_nothing_copies_to_are_rejected(site):
    cluster = site("replicas", zookeeper="")
    cluster.start()
    tenant = Tenant(cluster)
    cluster.await_failure("ZooKeeper")
    assert not tenant.ask("usage-events").ok


@pytest.mark.parametrize("store", ["chdb", "replicas"])
def test_a_report_with_105_months(site, store):
    tenant, _ = started(site(store), days=3660)
    neighbor, rows = Tenant(tenant.cluster), orders(["ana"] * 105)
    monthly = rows.assign(time=rows.time - rows.index * 31 * 86_400_000)
    tenant.send("observations", observations(monthly))
    neighbor.send("observations", observations(rows))
    for each, expected in ((neighbor, rows), (tenant, monthly)):
        each.settle()
        check_rows(as_rows(each.events()), expected)


@pytest.mark.parametrize("store", ["shards", "replicas"])
def test_35_erasures_stay_hidden_while_mutations_wait(site, store):
    tenant, engine = started(site(store))
    rows = orders([f"user-{number}" for number in range(100)])
    tenant.spread(rows)
    tenant.settle()
    engine.sql("SYSTEM STOP MERGES")
    for user in rows.user[:35]:
        tenant.erase(users=[user])
    tenant.cluster.revive(tenant.cluster.nodes[1])
    tenant.settle()
    for node in range(3):
        check_rows(as_rows(tenant.events(node=node)), rows[35:])
        assert tenant.get("breakdown", node)["results"][0]["arms"][0]["units"] == 65
    assert len(tenant.export().splitlines()) == 65 and tenant.stored() == 100
    engine.sql("SYSTEM START MERGES")
    eventually(lambda: tenant.stored() == 65)
