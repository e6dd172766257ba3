"""Recovery from quorum loss, with the commands of Recovery.md."""

import itertools
import json
import re
import shutil
import signal
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

import pytest

from cluster import wait_until
from events import Stream
from operated import Cluster

PAGES = Path(__file__).parents[3] / "Sources/Documentation"
PLACE = "--environment acme/production"
POISON = "CREATE UNIQUE INDEX poison ON release_history (subject) WHERE subject = 'poison' AND action IN ('create', 'enable')"


def commands(node, page="Operations/Recovery.md"):
    """The page's dry run, recovery and audit commands for a node."""
    text = (PAGES / page).read_text().replace("/etc/bandera/node.json", str(node.config))
    return re.findall(r"\$ bandera (.*)", text)


def start(*nodes):
    for node in nodes:
        node.start()
    wait_until(lambda: all(node.logged("node serves") for node in nodes), 60)


def kill(*nodes):
    for node in nodes:
        node.process.kill()
        node.process.wait()


def add(cluster, node):
    start(node)
    cluster.json(f"cluster add --id {node.number} --region MX --peer-address {node.peer} --client-address {node.client} --wait 50s")


def flags(cluster, node, revision):
    """The keys of a node's flags, once it has applied the revision."""
    cluster.json(f"evaluate kept {PLACE} --endpoints {node.client} --at-least {revision}")
    answer = cluster.http.get(f"http://{node.web}/api/v1/environments/acme/production/flags").json()
    return [flag["key"] for flag in answer["flags"]]


def create(cluster, key):
    return cluster.json(f"flag create {key} {PLACE}")["revision"]


@pytest.fixture
def cluster(tmp_path):
    """Three running voters, and two nodes that can join."""
    with Cluster(tmp_path, 5) as cluster:
        cluster.variables["BANDERA_TIMEOUT"] = "50s"
        for node in cluster.nodes:
            settings = json.loads(node.config.read_text())
            change = {"join": True} if node.number > 3 else {"members": settings["members"][:3]}
            node.config.write_text(json.dumps(settings | change))
        start(*cluster.nodes[:3])
        cluster.wait_until_healthy()
        for path in ("organizations/acme", "environments/acme/production"):
            wait_until(lambda: cluster.http.put(f"{cluster.api}/{path}", json={}).ok, 60)
        # Time zones need format level 2, which also gives the cluster its id.
        wait_until(lambda: cluster.http.put(f"{cluster.api}/organizations/acme", json={"time_zone": "UTC"}).ok, 60)
        yield cluster


def test_the_last_voter_continues_and_old_nodes_stop(cluster):
    *old, survivor = cluster.nodes[:3]
    dry_run, recover, audit = commands(survivor)
    assert commands(survivor, "es/Operations/Recovery.md") == commands(survivor)
    assert flags(cluster, survivor, create(cluster, "kept")) == ["kept"]
    assert "stop the node first" in cluster.run(recover).stderr
    survivor.process.terminate()
    survivor.process.wait(60)
    lost = create(cluster, "lost")
    assert flags(cluster, old[0], lost) == ["kept", "lost"]
    events = "/api/v1/environments/acme/production/events"
    with Stream(f"http://{old[0].web}{events}", client=cluster.http) as stream:
        last_id = wait_until(lambda: stream.next_event().get("id"), 30)
    for command, status in (dry_run, 0), (recover, 1):
        result = cluster.run(command)
        assert (result.returncode, "may still be running" in result.stderr) == (status, True)
    kill(*old)

    plan = cluster.json(dry_run)
    assert (plan["removed_nodes"], plan["needed"], plan["recovered"]) == ([1, 2], True, False)
    assert plan["last_index"] < lost <= cluster.json(commands(old[0])[0])["last_index"]
    for unconfirmed in (dry_run.replace("--dry-run", ""), recover.replace("acme-flags", "other")):
        assert "nothing was changed" in cluster.run(unconfirmed).stderr
    assert cluster.json(dry_run) == plan
    resumed = cluster.json(recover)["revision"]
    assert not cluster.json(recover)["needed"]

    start(survivor)
    assert survivor.logged("starting a recovered cluster: writes after the kept revision are lost")
    assert create(cluster, "new") > resumed > lost
    row = cluster.json(audit)
    assert (row["subject"], row["reason"], row["after"]["kept"]) == ("recovery", "INC-42", plan["last_index"])
    assert "lost in a recovery" in cluster.run(f"flag enable kept {PLACE} --if-revision {lost}").stderr
    for command in "flag rollback kept --to", "flag diff kept", "evaluate kept --as-of":
        assert "lost in a recovery" in cluster.run(f"{command} {lost} {PLACE}").stderr
        for revision in plan["last_index"], resumed:
            cluster.json(f"{command} {revision} {PLACE}")
    assert f"kept revision {plan['last_index']}," in cluster.run(f"{audit} -o table").stdout
    with Stream(f"http://{survivor.web}{events}", last_id, cluster.http) as stream:
        assert '"kept"' in stream.next_event()["data"]

    for node in old:
        node.start()
    for node in old:
        assert node.process.wait(60) == 0
        assert "recovered without this node" in (node.folder / "log").read_text()
    assert len(survivor.logged("the cluster has a leader")) == 1

    for node in cluster.nodes[3:]:
        add(cluster, node)
        cluster.json(f"cluster promote {node.number} --wait 50s")
    cluster.json("cluster verify")
    cluster.json("history verify --platform")
    kill(survivor)
    assert flags(cluster, cluster.nodes[4], create(cluster, "newer")) == ["kept", "new", "newer"]


def test_a_restore_does_not_stop_a_healthy_majority(cluster):
    *healthy, dead = cluster.nodes[:3]
    create(cluster, "kept")
    cluster.json("cluster backup saved")
    kill(dead)
    shutil.rmtree(dead.folder / "data")
    restore = f"cluster restore saved --config {dead.config}"
    assert "may still be running" in cluster.run(restore).stderr
    assert not (dead.folder / "data").exists()
    cluster.json(f"{restore} --ignore-running-nodes")
    start(dead)
    wait_until(lambda: any("logs of two clusters" in (node.folder / "log").read_text() for node in healthy), 60)
    cluster.variables["BANDERA_ENDPOINTS"] = ",".join(node.client for node in healthy)
    revision = create(cluster, "new")
    assert all(flags(cluster, node, revision) == ["kept", "new"] for node in healthy)


def test_a_learner_keeps_its_whole_log_through_interrupted_recoveries(cluster):
    learner = cluster.nodes[3]
    dry_run, recover, _ = commands(learner)
    add(cluster, learner)
    revision = create(cluster, "kept")
    assert flags(cluster, learner, revision) == ["kept"]
    kill(*cluster.nodes[:3])
    learner.process.terminate()
    learner.process.wait(60)
    data, original = learner.folder / "data", learner.folder / "original"
    # Without the record store, all data must come from the log.
    for path in data.glob("ledger.*"):
        path.unlink()
    last = cluster.json(dry_run)["last_index"]
    data.rename(original)

    # Kills the command before each of its renames; the last one follows the log's marker.
    for number in itertools.count(1):
        shutil.rmtree(data, ignore_errors=True)
        shutil.copytree(original, data)
        crash = ["strace", "-f", "-e", "trace=/^rename", "-e", f"inject=/^rename:signal=KILL:when={number}"]
        result = subprocess.run([*crash, "bandera", *recover.split()], capture_output=True, timeout=60)
        assert result.returncode in (0, -signal.SIGKILL), result.stderr
        cluster.json(recover)
        with closing(sqlite3.connect(data / "ledger.sqlite")) as records:
            [(state,)] = records.execute("SELECT document FROM cluster_state")
            assert [recovery["kept"] for recovery in json.loads(state)["recoveries"]] == [last]
        if result.returncode == 0:
            break
    assert number > 3

    start(learner)
    add(cluster, cluster.nodes[4])
    assert flags(cluster, cluster.nodes[4], create(cluster, "new")) == ["kept", "new"]


def test_an_entry_that_stops_all_nodes_is_named_and_set_aside(cluster):
    voters = cluster.nodes[:3]
    for key in ("kept", "poison"):
        create(cluster, key)

    def execute(sql):
        for node in voters:
            with closing(sqlite3.connect(node.folder / "data/ledger.sqlite", timeout=60)) as store:
                store.execute(sql)

    # The record stores refuse the row of the schedule's change, as they would one that is too large.
    execute(POISON)
    schedule = cluster.json(f"flag on poison --at 5s {PLACE}")["id"]
    wait_until(lambda: sum(node.process.poll() is not None for node in voters) >= 2, 60)
    [survivor, *_] = (node for node in voters if node.process.poll() is not None)
    kill(*voters)
    # A record store with a foreign index does not open.
    execute("DROP INDEX poison")
    named = re.search(r"cannot record revision (\d+) \((.*?)\)", (survivor.folder / "log").read_text())
    assert f"{schedule}, organization acme" in named[2]

    page, option = "Operations/StoppingEntry.md", f"--set-aside {named[1]}"
    dry_run, recover = (line.replace("--set-aside 4711", option) for line in commands(survivor, page))
    assert named[2] in cluster.json(dry_run)["set_aside"]
    for wrong in (1, int(named[1]) + 10_000):
        assert "check the number" in cluster.run(recover.replace(option, f"--set-aside {wrong}")).stderr
    assert cluster.json(recover)["recovered"]

    start(survivor)
    assert flags(cluster, survivor, create(cluster, "later")) == ["kept", "later", "poison"]
    assert cluster.json(f"schedule show {schedule} {PLACE}")["change_sets"][0]["state"] == "cancelled"
    assert not cluster.json(f"flag get poison {PLACE}")["enabled"]
