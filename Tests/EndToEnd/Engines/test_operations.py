"""Removed nodes, a restored cluster, and a change of the engine."""

import shutil
import signal
from concurrent.futures import ThreadPoolExecutor

import pytest

from deployment import Tenant, eventually, loaded
from engines import Chdb, Embedded
from model import FLAGS, as_rows, check_rows, orders, seeded


@pytest.mark.parametrize("is_leader", [False, True])
def test_a_removed_node_hands_its_embedded_events_over(site, is_leader):
    cluster = site("embedded")
    tenant, rows = loaded(cluster, 9000)
    leader = int(tenant.operator.get("/api/v1/cluster").json()["leader"])
    leaving = next(node for node in cluster.nodes if (node.number == leader) == is_leader)
    tenant.erase(users=["user-7"])
    cluster.json(f"cluster remove {leaving.number} --wait 2m")
    leaving.kill()
    tenant.erase(users=["user-8"])
    tenant.settle()
    for node in cluster.running():
        tenant.check(rows[~rows.user.isin(["user-7", "user-8"])], node.number - 1)


def test_a_removal_waits_for_the_delivery(site):
    cluster = site("postgresql")
    loaded(cluster)
    tenant, rows = Tenant(cluster, FLAGS), seeded(300)
    cluster.engine.kill()
    tenant.spread(rows)
    assert cluster.run("cluster remove 3 --wait 5s").returncode != 0
    with ThreadPoolExecutor() as pool:
        removal = pool.submit(cluster.json, "cluster remove 3 --wait 2m")
        cluster.engine.start()
        removal.result()
    cluster.nodes[2].kill()
    tenant.settle()
    tenant.check(rows)


def test_a_dry_run_warns_only_while_embedded_events_are_kept(site):
    cluster = site("embedded")
    cluster.start()
    tenant = Tenant(cluster)
    cluster.nodes[2].stop()
    eventually(lambda: "would be lost" in cluster.run("cluster remove 3 --dry-run").stderr)
    tenant.keep(days=0, discard=True)
    tenant.catch_up()
    trial = cluster.run("cluster remove 3 --dry-run")
    assert trial.returncode == 0 and "would be lost" not in trial.stderr


@pytest.mark.parametrize("loss", ["removed", "file deleted"])
def test_the_embedded_events_of_a_stopped_node_are_declared_lost(site, loss):
    cluster = site("embedded")
    tenant, rows = loaded(cluster)
    node = cluster.nodes[2]
    node.stop()
    if loss == "removed":
        eventually(lambda: "would be lost" in cluster.run("cluster remove 3 --dry-run").stderr)
        cluster.json("cluster remove 3 --wait 2m")
    else:
        for path in (node.folder / "data").glob("events.sqlite*"):
            path.unlink()
        cluster.revive(node)
    assert any(tenant.get("breakdown")["gaps"].values())
    tenant.settle("incidents")
    assert tenant.incidents() == ["node_lost"]
    assert "node_lost" in tenant.ask("usage-events/export").headers["Bandera-Gaps"]
    check_rows(as_rows(tenant.events()), rows[rows.index % 3 != 2])
    eventually(lambda: not Tenant(cluster).incidents())


@pytest.mark.parametrize("store", ["pgbouncer", "replicas", "chdb"])
def test_a_restored_cluster_erases_the_events_that_its_backup_does_not_know(site, store):
    cluster = site(store)
    neighbor, rows = loaded(cluster)
    tenant, first = Tenant(cluster), cluster.nodes[0]
    cluster.json("cluster backup flags.backup")
    tenant.keep(hash_users=True, discard=True)
    tenant.catch_up()
    tenant.spread(orders(["zoe"] * 3))
    tenant.settle()
    for node in cluster.nodes:
        node.kill()
    shutil.rmtree(first.folder / "data")
    cluster.json(f"cluster restore flags.backup --config {first.config}")
    cluster.revive(first)
    eventually(lambda: "restored cluster" in cluster.health())
    assert tenant.stored() == 3
    tenant.erase(users=["zoe"])
    eventually(lambda: not tenant.stored() and not cluster.health())
    check_rows(as_rows(neighbor.events()), rows)


@pytest.mark.parametrize("kind", [Embedded, Chdb])
def test_an_erasure_survives_a_change_of_the_engine_and_back(site, kind):
    cluster = site("postgresql")
    tenant, rows = loaded(cluster)
    ended, postgres = Tenant(cluster), cluster.engine
    ended.spread(orders(["ana"] * 3))
    ended.settle()
    with kind() as other:
        other.start()
        cluster.use(other)
        cluster.revive(*cluster.nodes)
        tenant.settle("incidents")
        assert "engine_changed" in tenant.incidents()
        assert "engine" in str(tenant.erase(users=["user-7"], companies=["company-5"])["warnings"])
        ended.keep(days=0, discard=True)
        tenant.settle("incidents")
        cluster.use(postgres)
        cluster.revive(*cluster.nodes)
    rows = rows[(rows.user != "user-7") & (rows.company != "company-5")]
    check_rows(as_rows(tenant.events()), rows)
    eventually(lambda: tenant.stored() == len(rows) and not ended.stored())


def test_embedded_events_move_into_a_new_engine(site):
    cluster = site("pgbouncer")
    engine = cluster.engine
    with Embedded() as embedded:
        cluster.use(embedded)
        tenant, rows = loaded(cluster)
    cluster.use(engine)
    cluster.revive(*cluster.nodes)
    tenant.settle()
    tenant.check(rows)


@pytest.mark.parametrize("store", ["pgbouncer", "shards", "chdb"])
def test_a_quick_restore_of_the_disks_repeats_the_erasures(site, store):
    cluster = site(store)
    tenant, rows = loaded(cluster)
    kept = len(rows[rows.user != "user-7"])
    cluster.engine.back_up()
    tenant.erase(users=["user-7"])
    eventually(lambda: tenant.stored() == kept)
    # Frozen nodes see no outage, and they have no new events to miss.
    for node in cluster.nodes:
        node.process.send_signal(signal.SIGSTOP)
    cluster.engine.restore()
    restored = tenant.stored()
    for node in cluster.nodes:
        node.process.send_signal(signal.SIGCONT)
    assert restored == len(rows)
    eventually(lambda: tenant.stored() == kept)


def test_rows_from_before_a_constraint_are_not_lost_when_they_are_delivered_again(site):
    cluster = site("postgresql")
    tenant, rows = loaded(cluster, 300)
    cluster.engine.sql("ALTER TABLE feature_usage ADD CHECK (plan <> 'free') NOT VALID")
    cluster.engine.back_up()
    later = Tenant(cluster)
    later.spread(orders(["ana"] * 3).assign(plan="pro"))
    later.settle()
    cluster.engine.restore()
    eventually(lambda: later.stored() == 3)
    tenant.settle("incidents")
    check_rows(as_rows(tenant.events()), rows)
