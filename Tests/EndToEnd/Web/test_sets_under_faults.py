"""Change sets when nodes die, fall behind, are restored or cannot raise the format level."""

import itertools
import json
import os
import re
import shutil
import sqlite3
import subprocess
from contextlib import closing
from datetime import datetime, timedelta, timezone

import pytest

from cluster import Client, wait_until
from operated import Cluster
from proxy import FatalRelay

OLD_BINARY = os.environ.get("BANDERA_OLD_BINARY")
MIB = 1 << 20
# Three such values make a flag that is staged by itself.
VALUE = "x" * 65_000
# As many of those flags as exceed one frame of 16 MiB.
KEYS = [f"flag-{number:02}" for number in range(92)]
PROMOTE = f"flag promote {' '.join(KEYS)} --from acme/staging --to acme/production"


class Site(Cluster):
    """Three nodes with short logs."""

    def __init__(self, folder):
        super().__init__(folder, 3)
        self.variables |= {"BANDERA_TIMEOUT": "150s", "BANDERA_ENVIRONMENT": "acme/production"}
        for node in self.nodes:
            settings = json.loads(node.config.read_text()) | {"compaction": {"tail_entries": 20, "step_entries": 20}}
            node.config.write_text(json.dumps(settings))

    def open(self, *nodes):
        for node in nodes:
            node.start()
        wait_until(lambda: all(node.logged("node serves") for node in nodes), 60)

    def found(self):
        self.json("organization put acme")
        for environment in "production", "staging":
            self.json(f"environment put acme/{environment}")

    def write_file(self, name, flags, environment="production"):
        (self.folder / name).write_text(json.dumps({"environment": f"acme/{environment}", "flags": flags}))

    def read(self, path, node=0):
        address = f"http://{self.nodes[node].web}/api/v1/{path}"
        responses = []
        wait_until(lambda: responses.append(self.http.get(address, timeout=60)) or responses[-1].status_code < 500, 60)
        assert responses[-1].ok, responses[-1].text
        return responses[-1].json()

    def applied_sets(self, node=0):
        """The applied sets, oldest first."""
        self.read("environments/acme/production/flags?linearizable=true", node)
        sets = self.read("organizations/acme/change-sets?include_finished=true", node)["change_sets"]
        return [one for one in reversed(sets) if one["state"] == "applied"]


@pytest.fixture
def site(tmp_path):
    with Site(tmp_path) as site:
        site.start()
        site.found()
        wait_until(lambda: site.run("flag create first --all-environments").returncode == 0, 60)
        yield site


def large(keys):
    variations = [{"name": name, "value": name + VALUE} for name in ("on", "off", "other")]
    return [{"key": key, "variations": variations} for key in keys]


def through(site, relay, command):
    """Runs a command whose first node dies, and returns its answer."""
    leaders = len(site.nodes[0].logged("the cluster has a leader"))
    with relay:
        answer = site.json(f"{command} --endpoints {relay.address},{site.nodes[0].client},{site.nodes[1].client}")
    if relay.node.process.poll() is None:
        assert len(site.nodes[0].logged("the cluster has a leader")) > leaders, "the node did not die"
        pytest.skip("an election sent the client to another node first")
    return answer


def test_large_requests_and_answers_outlive_their_node(site):
    victim = site.nodes[2]
    site.write_file("large.json", large(KEYS), "staging")
    created = through(site, FatalRelay(victim, sent=3 * MIB), "apply -f large.json -e acme/staging")
    assert (created["state"], len(created["applied"])) == ("applied", len(KEYS))

    site.open(victim)
    site.wait_until_healthy()
    plan = site.json(f"{PROMOTE} --dry-run")
    assert len(json.dumps(plan)) > 17 * MIB
    assert [(change["subject"], change["after"]["variations"]) for change in plan["changes"]] == [
        (flag["key"], flag["variations"]) for flag in large(KEYS)
    ]
    address, body = f"{site.api}/organizations/acme/promotions?dry_run=true", {"from": "staging", "to": "production", "flags": KEYS}
    assert len(wait_until(lambda: site.http.post(address, json=body, timeout=60), 60).json()["changes"]) == len(KEYS)

    # The set is applied, and the node dies in the second piece of the answer.
    promoted = through(site, FatalRelay(victim, received=16.5 * MIB), PROMOTE)
    assert promoted["state"] == "applied"
    assert [one["id"] for one in site.applied_sets()[1:]] == [created["change_set"], promoted["id"]]


def unfinished_sets(node):
    """The IDs of the sets that have parts in the record store of a stopped node."""
    with closing(sqlite3.connect(f"file:{node.folder}/data/ledger.sqlite?mode=ro", uri=True)) as records:
        return {id for (id,) in records.execute("SELECT change_set FROM change_set_portions")}


def abandon_staging(site, node):
    """Kills a node while it stages the file `staged.json`. Returns the set's ID. Tries other flags if the kill comes early or late."""

    def revision():
        return site.read("environments/acme/production/flags")["revision"]

    for attempt in range(20):
        site.write_file("staged.json", large(f"{key}-{attempt}" for key in KEYS[:30]), "staging")
        count, before = len(site.applied_sets()), revision()
        command = ["bandera", "apply", "-f", "staged.json", "-e", "acme/staging", "--endpoints", node.client]
        with subprocess.Popen(command, cwd=site.folder, env=site.variables, stdout=subprocess.DEVNULL) as client:
            while revision() < before + 8:
                assert client.poll() in (None, 0)
            node.kill()
            client.kill()
        staged = unfinished_sets(node)
        site.open(node)
        site.json(f"flag update first --description {attempt}")
        if staged and len(site.applied_sets()) == count:
            return max(staged)
    pytest.fail("no kill came during the staging")


def drop_log_through(site, revision, *nodes):
    """Writes until the nodes have compacted their logs, and restarts them: they keep entries in memory too."""
    numbers = itertools.count()

    def is_compacted():
        site.http.patch(f"{site.api}/environments/acme/production/flags/first", json={"name": f"Flag {next(numbers)}"}, timeout=60)
        return all(any(int(event["base"].partition("/i")[2]) >= revision for event in node.logged("log compacted")) for node in nodes)

    wait_until(is_compacted, 120)
    for node in nodes:
        node.kill()
    site.open(*nodes)


def schedule(site):
    site.write_file("scheduled.json", [{"key": "scheduled-1"}, {"key": "scheduled-2"}])
    for seconds in 5, 20, 60:
        result = site.run(f"apply -f scheduled.json -o json --at {datetime.now(timezone.utc) + timedelta(seconds=seconds):%Y-%m-%dT%H:%M:%SZ}")
        if "has passed" not in result.stderr:
            break
    return json.loads(result.stdout)["change_set"]


def finish(site, node, earlier, proposed, scheduled, is_overdue=False):
    """Checks that the waiting sets run once, and that the abandoned one runs only when it is sent again.

    A set whose time passed before a restore raises an alert instead.
    """
    decision = f"http://{site.nodes[node].web}/api/v1/environments/acme/production/proposals/{proposed}/decision"
    wait_until(lambda: site.http.post(decision, json={"approve": True}, timeout=60).status_code in (200, 409), 60)
    if is_overdue:
        wait_until(lambda: site.json("alert list")["alerts"], 120)
    else:
        wait_until(lambda: scheduled in [one["id"] for one in site.applied_sets(node)], 120)
    staged = site.json("apply -f staged.json -e acme/staging")
    assert len(staged["applied"]) == 30
    waited = [proposed] if is_overdue else [proposed, scheduled]
    assert [one["id"] for one in site.applied_sets(node)] == [*earlier, *waited, staged["change_set"]]
    for key in ["proposed-1", "proposed-2", "scheduled-1", "scheduled-2"][: 2 * len(waited)]:
        assert len(site.json(f"flag history {key} --endpoints {site.nodes[node].client}")["history"]) == 1
    assert [f"set {scheduled}" in alert["message"] for alert in site.json("alert list")["alerts"]] == [True] * is_overdue
    assert site.json("cluster verify")["intact"]


def test_unfinished_sets_outlive_a_snapshot_and_a_restore(site):
    first, second, third = site.nodes
    third.kill()
    abandoned = abandon_staging(site, second)
    earlier = [one["id"] for one in site.applied_sets()]
    site.write_file("proposed.json", [{"key": "proposed-1"}, {"key": "proposed-2"}])
    proposed = site.json("apply -f proposed.json --propose")["change_set"]
    drop_log_through(site, proposed, first, second)
    scheduled = schedule(site)
    site.json("cluster backup saved")

    site.open(third)
    wait_until(lambda: third.logged("a snapshot took the place of log and records"), 60)
    site.wait_until_healthy()
    wait_until(lambda: site.run("cluster transfer --to 3").returncode == 0, 60)
    finish(site, 2, earlier, proposed, scheduled)

    for node in site.nodes:
        node.kill()
    assert abandoned in unfinished_sets(third)
    shutil.rmtree(first.folder / "data")
    site.json(f"cluster restore saved --config {first.config}")
    assert {abandoned, proposed} <= unfinished_sets(first)
    site.open(first)
    finish(site, 0, earlier, proposed, scheduled, is_overdue=True)


@pytest.fixture(scope="module")
def upgrading(tmp_path_factory):
    """A cluster below the newest format level: its third member runs the old release, or never starts."""
    with Site(tmp_path_factory.mktemp("upgrading")) as site:
        site.open(*site.nodes[:2])
        site.variables["BANDERA_ENDPOINTS"] = site.nodes[0].client
        site.found()
        if OLD_BINARY:
            site.nodes[2].start(program=OLD_BINARY)
            # Time zones need format level 2.
            wait_until(lambda: site.run("organization put acme --time-zone UTC").returncode == 0, 60)
        yield site


def flags(site):
    return {flag["key"]: flag for flag in site.read("environments/acme/production/flags?linearizable=true")["flags"]}


def test_files_and_imports_work_during_an_upgrade(upgrading):
    upgrading.write_file("two.json", [{"key": "a"}, {"key": "b", "prerequisites": [{"flag": "a", "variations": ["on"]}]}])
    assert len(upgrading.json("apply -f two.json --dry-run")["applied"]) == 2 and "a" not in flags(upgrading)
    answer = upgrading.json("apply -f two.json")
    assert (answer["state"], answer["change_set"]) == ("applied", None)
    assert [step["revision"] for step in answer["applied"]] == [flags(upgrading)[key]["revision"] for key in "ab"]
    (upgrading.folder / "companies.csv").write_text("id,name\none,One\ntwo,Two\n")
    upgrading.json("company import companies.csv")
    flags(upgrading)
    assert [company["id"] for company in upgrading.read("organizations/acme/companies")["companies"]] == ["one", "two"]


@pytest.mark.skipif(not OLD_BINARY, reason="signing in needs format level 2, which only an old release holds")
def test_bulk_actions_work_during_an_upgrade(upgrading):
    for key in "cd":
        upgrading.json(f"flag create {key}")
    token = upgrading.json("token create panel --role release_manager")["secret"]
    flags(upgrading)
    browser, panel = Client(), f"http://{upgrading.nodes[0].web}/panel"
    browser.post(f"{panel}/sign-in", data={"token": token})
    form = {"key": ["c", "d"], "tag": "bulk"}
    review = browser.post(f"{panel}/acme/production/do/flag-bulk", data=form).text
    seen = re.search('name="_seen" value="([^"]+)', review)
    assert seen, review
    result = browser.post(f"{panel}/acme/production/do/flag-bulk", data=form | {"_seen": seen[1]})
    assert [flags(upgrading)[key]["tags"] for key in "cd"] == [["bulk"]] * 2, result.text


def test_other_sets_are_refused_during_an_upgrade(upgrading):
    upgrading.json("flag create e -e acme/staging")
    revision = upgrading.json("flag create f")["revision"]
    upgrading.write_file("later.json", [{"key": "g"}, {"key": "h"}])
    at = f"--at {datetime.now(timezone.utc) + timedelta(days=30):%Y-%m-%dT%H:%M:%SZ}"
    before = flags(upgrading)
    for command in (
        f"flag enable f {at}",
        f"apply -f later.json {at}",
        "apply -f later.json --propose",
        "flag promote e --from staging --to production",
        "flag clone f copy",
        f"undo {revision}",
    ):
        result = upgrading.run(command)
        assert (result.returncode, "upgrade" in result.stderr) == (1, True), f"{command}: {result.stderr}"
    assert flags(upgrading) == before


@pytest.mark.skipif(not OLD_BINARY, reason="needs an old release")
def test_an_old_node_takes_files_and_asks_for_an_upgrade(upgrading):
    old = f"--endpoints {upgrading.nodes[2].client}"
    upgrading.write_file("old.json", [{"key": "i"}, {"key": "j"}])
    assert len(upgrading.json(f"apply -f old.json {old}")["applied"]) == 2
    for command in "flag clone i copy", "schedule list", "environment diff staging production":
        assert "upgrade all nodes first" in upgrading.run(f"{command} {old}").stderr
