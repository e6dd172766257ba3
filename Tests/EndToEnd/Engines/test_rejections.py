"""A bad row costs one row, and a table that takes none costs nothing."""

import contextlib
import json

import pytest

from deployment import Tenant, eventually
from model import as_rows, check_rows, orders

# ClickHouse 18.16 has no constraints.
pytestmark = pytest.mark.parametrize("cluster", ["pgbouncer", "chdb"], indirect=True)
USERS = [f"user-{number}" for number in range(90)]


@contextlib.contextmanager
def rejecting(engine, condition):
    """Makes inserts of such rows fail."""
    table, suffix = ("feature_usage", "NOT VALID") if engine.storage == "postgresql" else ("events.feature_usage", "")
    engine.sql(f"ALTER TABLE {table} ADD CONSTRAINT picky CHECK (NOT ({condition})) {suffix}")
    try:
        yield
    finally:
        engine.sql(f"ALTER TABLE {table} DROP CONSTRAINT picky")


def test_a_bad_row_is_counted_and_named(cluster, tenant):
    neighbor, rows = Tenant(cluster), orders([*USERS[:40], "unwelcome", *USERS[40:]])
    good = rows[rows.user != "unwelcome"]
    tenant.settle()
    with rejecting(cluster.engine, "user_id = 'unwelcome'"):
        tenant.spread(rows)
        neighbor.spread(good)
        tenant.settle("lost")
        neighbor.settle()
    for each in (tenant, neighbor):
        check_rows(as_rows(each.events()), good)
    assert tenant.get("breakdown")["gaps"]["lost"] == 1
    assert json.loads(tenant.ask("usage-events/export").headers["Bandera-Gaps"])["lost"] == 1
    eventually(lambda: sum(cluster.metric("lost_total")) == 1)
    [event] = cluster.logged("the event engine has rejected events, which are lost")
    assert tenant.name in event["first"] and "unwelcome" not in str(event)
    eventually(lambda: not any(cluster.engine.counts("stream = 0")))


def test_events_wait_and_erasures_proceed_while_the_table_rejects_everything(cluster, tenant):
    rows = orders(USERS * 2)
    tenant.spread(rows[:90])
    tenant.settle()
    with rejecting(cluster.engine, "time_ms > 0"):
        tenant.spread(rows[90:])
        cluster.await_failure("picky")
        assert tenant.get("usage-events")["gaps"]["undelivered"] == 90
        tenant.erase(users=["user-7"])
        eventually(lambda: tenant.stored() == 89)
    tenant.settle()
    check_rows(as_rows(tenant.events()), rows[rows.user != "user-7"])
    assert tenant.stored() == 178
