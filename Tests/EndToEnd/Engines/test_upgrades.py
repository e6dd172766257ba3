"""The events that version 0.3 has stored stay whole."""

import lzma
import os
from pathlib import Path

import pytest

from deployment import Tenant, eventually
from model import FLAG, FLAGS, METRICS, as_rows, check_breakdown, check_rows, seeded, units_of_query

RELEASED = os.environ.get("BANDERA_RELEASED")
pytestmark = pytest.mark.skipif(not RELEASED, reason="BANDERA_RELEASED does not name the folder of the released programs")


@pytest.fixture(scope="module")
def old(tmp_path_factory):
    program = tmp_path_factory.mktemp("released") / "bandera"
    program.write_bytes(lzma.decompress((Path(RELEASED) / "aa2d5af/bandera.xz").read_bytes()))
    program.chmod(0o755)
    return program


@pytest.fixture
def rows():
    """In three months, which are partitions in ClickHouse."""
    rows = seeded(3000)
    return rows.assign(time=rows.time - rows.index % 80 * 86_400_000)


def load(cluster, old, rows):
    cluster.revive(*cluster.nodes, program=old)
    tenant = Tenant(cluster, FLAGS, days=90)
    for part in range(3):
        tenant.spread(rows[part::3])
        tenant.settle()
    return tenant


@pytest.mark.parametrize("store", ["embedded", "pgbouncer", "shards", "replicas", "chdb"])
def test_a_rolling_upgrade(site, store, old, rows):
    cluster = site(store)
    tenant = load(cluster, old, rows[:2000])
    cluster.revive(cluster.nodes[0])
    tenant.spread(rows[2000:])
    tenant.erase(users=["user-7"])
    rows = rows[rows.user != "user-7"]
    tenant.settle()
    tenant.check(rows)
    # An old node asks the new one too.
    check_rows(as_rows(tenant.events(node=1)), rows)
    check_breakdown(tenant.get("breakdown", 1, metrics=",".join(METRICS), flag=FLAG), units_of_query(rows, "total", FLAG), METRICS)

    for node in cluster.nodes[1:]:
        cluster.revive(node)
    eventually(lambda: cluster.run("cluster finalize-upgrade").returncode == 0)
    tenant.erase(companies=["company-5"])
    tenant.settle()
    tenant.check(rows[rows.company != "company-5"], node=2)
    eventually(lambda: store == "embedded" or not tenant.stored("(user_id = 'user-7' OR company = 'company-5')"))
    if store == "pgbouncer":
        assert cluster.engine.sql("SELECT schemaname FROM pg_tables WHERE tablename = 'feature_usage'") == ["public"]


@pytest.mark.parametrize("internal_replication", ["true", "false"])
def test_all_nodes_migrate_the_replicas_at_once(site, old, rows, internal_replication):
    cluster = site("replicas", internal_replication=internal_replication)
    tenant = load(cluster, old, rows)
    for node in cluster.nodes:
        node.stop()
        # Otherwise the nodes could deliver what the migration loses.
        for path in (node.folder / "data").glob("events.sqlite*"):
            path.unlink()
    cluster.revive(*cluster.nodes)
    tenant.settle()
    tenant.check(rows)

    def are_copied():
        """Queries pass over a replica that is behind, so it can still lack rows."""
        first, second, third, fourth = map(int, cluster.engine.sql("SELECT count() FROM events.feature_usage_local FINAL"))
        return (first, third, first + third) == (second, fourth, len(rows))

    eventually(are_copied)
    tables = "SELECT name FROM system.tables WHERE database = 'events' AND engine LIKE '%MergeTree'"
    eventually(lambda: set(cluster.engine.sql(tables)) == {"feature_usage_local\n"})
    eventually(lambda: not cluster.health())
