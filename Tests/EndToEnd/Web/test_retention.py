"""The procedures in Retention.md."""

import hashlib
import json
import re
import signal
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

import pytest

from cluster import wait_until
from operated import Cluster

PAGES = Path(__file__).parents[3] / "Sources/Documentation"
PAGE = (PAGES / "Operations/Retention.md").read_text()
COMPATIBILITY = (PAGES / "Reference/Compatibility.md").read_text()
PRUNE = "history prune --older-than 0s --yes"


def start(cluster):
    """Starts the nodes, and returns the revisions of three changes of a flag."""
    cluster.start()
    cluster.variables["BANDERA_ENVIRONMENT"] = "acme/dev"
    # Another node may not have applied the previous command yet.
    cluster.variables["BANDERA_ENDPOINTS"] = cluster.nodes[0].client
    cluster.json("organization put acme --name Acme")
    cluster.json("environment put acme/dev --name Dev")
    return [cluster.json(f"flag {verb} search --name v{n}")["revision"] for n, verb in enumerate(["create", "update", "update"])]


def refused(cluster, command, words):
    result = cluster.run(command)
    assert result.returncode != 0 and words in result.stderr, result


def run_page(cluster):
    script = "".join(re.findall(r"```sh\n(.*?)```", PAGE, re.S)).replace("400d", "0s --yes")
    subprocess.run(["sh", "-ec", script], cwd=cluster.folder, env=cluster.variables, check=True, timeout=120)


def edit(cluster, sql):
    node = cluster.nodes[0]
    node.process.terminate()
    node.process.wait()
    with closing(sqlite3.connect(node.folder / "data/ledger.sqlite")) as database:
        database.executescript(sql)
    cluster.start()


@pytest.fixture
def cluster(tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        yield cluster


def test_archives_and_the_rest_form_one_chain(tmp_path):
    with Cluster(tmp_path, 3) as cluster:
        start(cluster)
        for name in "abc":
            cluster.json(f"flag update search --name {name}")
            run_page(cluster)
        cluster.json("cluster verify")
        stored = cluster.json("history verify")["histories"][0]
        first, second, third = sorted(tmp_path.glob("archive/acme.history.*"))
        for files in (f"{first} {second} {second} {third}", third, ""):
            [found] = cluster.json(f"history verify --file {files} live.jsonl")["histories"]
            assert (found["rows"], found["head"]) == (stored["rows"], stored["head"])
        refused(cluster, f"history verify --file {first} {third} live.jsonl", "rows are missing")
        refused(cluster, f"history verify --file live.jsonl {third}", "oldest first")
        refused(cluster, "history prune --older-than 1s --all --archive no/folder --dry-run", "No such file")
        third.write_text(third.read_text().split("\n", 1)[1])
        refused(cluster, f"history verify --file {third} live.jsonl", "rows are missing")
        first.write_text(first.read_text().replace("operator/ana", "operator/eva"))
        refused(cluster, f"history verify --file {first}", "compare the file with another copy")
        disks = wait_until(lambda: (found := cluster.json("cluster status")["disks"])[2:] and found, 60)
        assert all(all(disk.values()) for disk in disks)


def test_reads_are_answered_or_refused(cluster):
    first, _, last = start(cluster)
    cluster.json(PRUNE)
    edit(cluster, re.search(r"sqlite3 ledger.sqlite '(.*)'", COMPATIBILITY)[1])
    cluster.json("flag update search --name later")
    refused(cluster, f"flag rollback search --to {first}", "was pruned")
    refused(cluster, f"history export --follow --after {first << 3}", "was pruned")
    cluster.json(f"flag rollback search --to {last}")
    history = cluster.json("flag history search")
    assert history["pruned"] and [row["after"]["name"] for row in history["history"]] == ["v2", "later"]


def test_usage_is_archived_in_steps(cluster):
    start(cluster)
    # Nodes do not accept reports about earlier days.
    rows = """
        WITH n(i) AS (VALUES (0) UNION ALL SELECT i + 1 FROM n WHERE i < 2009)
        INSERT INTO feature_usage SELECT 'day', (unixepoch() / 86400 - iif(i < 2000, 500, 9)) * 86400000,
            'acme', 'dev', 'total', 'f' || i, 'on', '', i, 0, 0, 0, 0, 0, 0, 0, 0 FROM n"""
    edit(cluster, rows)
    [result] = cluster.json("history prune --older-than 400d --archive archive")["organizations"]
    files = [(cluster.folder / name).read_bytes() for name in result["files"]]
    assert sorted(json.loads(line)["evaluations"] for file in files for line in file.splitlines()) == list(range(2000))
    steps = [json.loads(json.loads(line)["after"]) for line in cluster.run("history export --kind usage").stdout.splitlines()]
    assert [step["sha256"] for step in steps] == [hashlib.sha256(file).hexdigest() for file in files] and len(steps) == 2
    assert cluster.json(f"{PRUNE} --dry-run")["organizations"][0]["usage_rows"] == 10
    refused(cluster, "metrics --from 600d --to 450d", "was pruned")
    cluster.json("metrics --from 600d --to 300d")


def test_nothing_is_deleted_by_mistake(cluster):
    first, *_ = start(cluster)
    before = cluster.run("history export").stdout
    assert cluster.json(f"{PRUNE} --dry-run")["organizations"][0]["history_rows"] == before.count("\n") > 0
    cluster.json("history prune --older-than 400d --all")
    refused(cluster, "history prune --older-than 6m", "less than one day")
    refused(cluster, "history prune --older-than 2999-01-01", "in the future")
    refused(cluster, f"{PRUNE} --organization acne", "acne")
    refused(cluster, f"{PRUNE} --archive unmounted/archive", "cannot write an archive")
    assert cluster.run("history export").stdout == before
    edit(cluster, f"UPDATE release_history SET actor = 'eve' WHERE revision = {first}")
    refused(cluster, PRUNE, "was altered")


def test_a_frozen_node_does_not_spoil_the_verification_of_the_others(tmp_path):
    with Cluster(tmp_path, 3) as cluster:
        start(cluster)
        leader = cluster.wait_for_leader()
        cluster.variables["BANDERA_ENDPOINTS"] = cluster.nodes[leader - 1].client
        frozen = 2 if leader == 1 else 1
        cluster.nodes[frozen - 1].process.send_signal(signal.SIGSTOP)
        try:
            result = cluster.run("history verify --timeout 4s -o json")
        finally:
            cluster.nodes[frozen - 1].process.send_signal(signal.SIGCONT)
    assert result.returncode == 5 and f"node {frozen} did not verify" in result.stderr, result
    assert [one["node"] for one in json.loads(result.stdout)["histories"] if not one["intact"]] == [frozen]
