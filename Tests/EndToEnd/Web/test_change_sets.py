"""Change sets over the JSON API: made, proposed and scheduled as one."""

from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta, timezone

import pytest

from cluster import NODES, Client, Organization, bandera, kill_node, leader, start_dead_nodes, wait_until

NEXT_YEAR = datetime.now(timezone.utc).year + 1
LATER = f"{NEXT_YEAR}-03-01 09:00"


class Team(Organization):
    """An organization with a staging environment, and the flags a and b in production."""

    def __init__(self):
        super().__init__()
        self.sets = f"{self.path}/change-sets"
        self.staging = f"/api/v1/environments/{self.name}/staging"
        self.operator.change("PUT", self.staging, {})
        for key in "ab":
            self.create_flag(key, enabled=False)

    def part(self, operation, environment="production", **members):
        return {"operation": operation, "environment": f"{self.name}/{environment}", **members}

    def enabling(self, *keys):
        return [self.part("updateFlag", key=key, enabled=True) for key in keys]

    def send(self, changes, client=None, **terms):
        return (client or self.operator).post(self.sets, json={"changes": changes}, params=terms, timeout=60)

    def make(self, changes, client=None, **terms):
        return ok(self.send(changes, client, **terms))

    def enabled(self):
        flags = ok(self.operator.get(self.flags, params={"linearizable": True}))["flags"]
        return [flag["key"] for flag in flags if flag["enabled"]]

    def show(self, id, client=None):
        return ok((client or self.operator).get(f"{self.sets}/{id}"))

    def member(self, name, role="release_manager"):
        self.operator.change("PUT", f"{self.path}/members/{name}", {"role": role})
        return Client(self.create_token({"id": name, "role": role, "member": name}))

    def approve(self, id, client, node=NODES[0], **terms):
        address = f"http://{node}{self.environment}/proposals/{id}/decision"
        return client.post(address, json={"approve": True}, params=terms, timeout=60)


@pytest.fixture
def team():
    team = Team()
    yield team
    team.remove()


def ok(response):
    assert response.status_code == 200, response.text
    return response.json()


def refusal(response, status):
    assert response.status_code == status, response.text
    return response.json()["detail"]


def test_a_set_is_planned_made_and_undone(team):
    changes = team.enabling("a", "b") + [{"operation": "putCompany", "id": "initech", "name": "Initech"}]
    plan = team.make(changes, dry_run=True)
    assert plan["state"] == "planned" and team.enabled() == []
    assert plan["changes"][0]["differences"] == [{"path": "enabled", "before": False, "after": True}]
    assert "review" in refusal(team.send(changes[:1], digest=plan["digest"]), 412)
    made = team.operator.change("POST", team.sets, {"changes": changes, "reason": "launch", "digest": plan["digest"]})
    assert made["state"] == "applied" and team.enabled() == ["a", "b"]
    assert team.show(made["id"])["change_set"]["reason"] == "launch"
    assert team.make(changes)["state"] == "unchanged"
    assert team.operator.change("POST", f"{team.sets}/{made['id']}/undo")["state"] == "applied"
    assert team.enabled() == []


def test_parts_are_read_like_single_writes(team):
    variations = [{"name": "on", "value": 2.0}, {"name": "off", "value": 1.0}]
    team.operator.change("POST", team.flags, {"key": "single", "variations": variations})
    team.make(
        [
            team.part("createFlag", key="part", variations=variations),
            team.part("putSegment", key="testers", included=["ana"]),
            team.part("setOverride", flag="a", level="user", subject="ana", variation="on"),
            team.part("archiveFlag", key="b"),
        ]
    )
    single, part = (ok(team.operator.get(f"{team.flags}/{key}")) for key in ("single", "part"))
    assert all(single[name] == part[name] for name in single if not name.startswith(("key", "name", "salt", "cr", "up", "rev")))
    team.make([team.part("removeOverride", flag="a", level="user", subject="ana"), team.part("removeSegment", key="testers")])


@pytest.mark.parametrize(
    "second, status, words",
    [
        ({"key": "missing"}, 404, "change 2 of 2 (flag missing"),
        ({"enabled": False}, 400, "changes 1 and 2 set enabled"),
        ({"environment": "acme/production"}, 400, "another organization"),
        ({"key": "b", "based_on": 1}, 412, "change 2 of 2 (flag b"),
        ({"colour": "red"}, 400, "change 2 of 2"),
        ({"operation": "emergencyRollback"}, 400, "change 2 of 2: operation must be one of"),
    ],
)
def test_a_refusal_names_the_part_and_changes_nothing(team, second, status, words):
    (first,) = team.enabling("a")
    assert words in refusal(team.send([first, first | second]), status)
    assert team.enabled() == []


def test_a_quota_counts_the_sum(team):
    team.operator.change("PUT", team.path, {"quotas": {"flags": 3}})
    changes = [team.part("createFlag", key=key, enabled=True) for key in "cd"]
    assert "change 2 of 2 (flag d" in refusal(team.send(changes), 409)
    assert team.enabled() == []


def test_each_part_needs_its_right(team, organization):
    assert "release_manager" in refusal(team.send(team.enabling("a"), team.member("dev", "developer")), 403)
    refusal(team.send(team.enabling("a"), organization.client("release_manager")), 403)
    assert team.enabled() == []


def test_unclear_times_are_refused(team):
    team.operator.change("PUT", team.path, {"time_zone": "Europe/Madrid"})

    def last_sunday(month):
        last = datetime(NEXT_YEAR, month, 31)
        return f"{last - timedelta(days=last.isoweekday() % 7):%Y-%m-%d} 02:30"

    times = {"2020-01-01 09:00": "has passed", last_sunday(3): "does not exist", last_sunday(10): "twice", "": "at must"}
    for at, words in times.items():
        assert words in refusal(team.send(team.enabling("a"), at=at), 400)
        assert words in refusal(team.operator.patch(f"{team.flags}/a", json={"enabled": True}, params={"at": at}), 400)
    rollback = team.operator.post(f"{team.flags}/a/emergency-rollback", params={"at": LATER})
    assert "cannot be scheduled" in refusal(rollback, 400)
    assert team.enabled() == [] and ok(team.operator.get(team.sets))["change_sets"] == []
    assert team.make(team.enabling("a"), at=LATER)["at"].startswith(f"{NEXT_YEAR}-03-01T08:00")


def test_a_proposal_that_is_approved_twice_at_once_is_made_once(team):
    ana, ben, eva = (team.member(name) for name in ("ana", "ben", "eva"))
    changes = team.enabling("a", "b") + [team.part("startRelease", flag="c", steps=[{"rollout_percentage": 100}])]
    team.create_flag("c", rollout_percentage=0)
    team.operator.change("PUT", team.environment, {"approvals": 1})
    assert "approval" in refusal(team.send(changes, ana), 409)
    id = team.make(changes, ana, proposal=True)["id"]
    assert team.make(changes, ana, proposal=True)["id"] == id
    inboxes = [[one["id"] for one in ok(client.get(f"{team.path}/inbox"))["proposals"]] for client in (ana, ben)]
    assert inboxes == [[], [id]]
    plan = team.show(id, ben)["plan"]
    assert [change["subject"] for change in plan["changes"]][:2] == ["a", "b"] and "outdates" not in str(plan)
    assert ok(ben.get(f"{team.environment}/proposals", params={"effects_of": id}))["effects"]
    assert ok(team.approve(id, ben, dry_run=True))["effects"]
    with ThreadPoolExecutor() as pool:
        answers = list(pool.map(lambda client, node: team.approve(id, client, node), (ben, eva), NODES))
    assert sorted(answer.status_code for answer in answers) == [200, 409]
    assert team.enabled() == ["a", "b", "c"]
    assert ok(ben.get(f"{team.path}/inbox"))["proposals"] == []
    waited = ben.get(f"{team.flags}/c/release/wait", params={"release": id, "timeout": "50s"}, timeout=60)
    assert ok(waited)["release"]["flag"] == "c"


def test_a_schedule_runs(team):
    for seconds in (2, 8, 30):
        at = (datetime.now(timezone.utc) + timedelta(seconds=seconds)).strftime("%Y-%m-%dT%H:%M:%SZ")
        response = team.operator.patch(f"{team.flags}/a", json={"enabled": True}, params={"at": at})
        if "has passed" not in response.text:
            break
    id = ok(response)["id"]
    wait_until(lambda: team.show(id)["change_set"]["state"] == "applied", 90)
    assert team.enabled() == ["a"]


def test_a_conflict_stops_a_schedule_and_raises_an_alert(team):
    id = team.make([team.part("updateFlag", key="a", rollout_percentage=50)], at=LATER)["id"]
    assert "warnings" not in team.operator.change("PATCH", f"{team.flags}/a", {"tags": ["new"]})
    answer = team.operator.change("PATCH", f"{team.flags}/a", {"rollout_percentage": 5})
    assert f"stops change set {id}" in str(answer["warnings"])
    (alert,) = wait_until(lambda: ok(team.operator.get(f"{team.path}/alerts"))["alerts"], 60)
    assert f"Change set {id}" in alert["message"] and "rollout_percentage" in alert["message"]
    assert team.show(id)["change_set"]["state"] == "failed"


def test_many_overrides_of_a_flag_are_one_revision(team):
    changes = [team.part("setOverride", flag="a", level="user", subject=f"u{n}", variation="on") for n in range(1000)]
    refused = team.send([*changes, team.part("updateFlag", key="missing", enabled=True)])
    assert "change 1001 of 1001" in refused.text
    made = team.make(changes)
    assert team.show(made["id"])["change_set"]["first_revision"] == made["revision"]
    assert len(ok(team.operator.get(f"{team.flags}/a", params={"linearizable": True}))["overrides"]) == 1000


def test_scheduled_edits_of_a_list_are_all_kept(team):
    def add(user, at):
        return bandera("flag", "update", "a", "--add-target", f"on={user}", "--at", at, "-e", f"{team.name}/production")

    add("u2", LATER)
    add("u1", "2s")
    wait_until(lambda: len(ok(team.operator.get(team.sets))["change_sets"]) == 1, 60)
    (later,) = ok(team.operator.get(team.sets))["change_sets"]
    (change,) = team.show(later["id"])["plan"]["changes"]
    assert sorted(change["after"]["targets"][0]["values"]) == ["u1", "u2"]


def test_a_restart_keeps_a_schedule(team):
    id = team.make(team.enabling("a", "b"), at=LATER)["id"]
    victim = leader()
    kill_node(victim)
    start_dead_nodes()
    team.catch_up()
    shown = ok(team.operator.get(f"http://{NODES[victim - 1]}{team.sets}/{id}"))
    assert shown["change_set"]["state"] == "scheduled" and len(shown["plan"]["changes"]) == 2
    team.operator.change("POST", f"{team.sets}/{id}/cancel")
    assert ok(team.operator.get(team.sets))["change_sets"] == []


def test_a_token_of_one_environment_sees_no_other(team):
    first, second = (team.part("createFlag", "staging", key=key) for key in ("secret", "secret2"))
    other, both = (team.make(changes, at=LATER)["id"] for changes in ([first], [second, *team.enabling("a")]))
    client = team.client("viewer")
    listed = client.get(team.sets)
    assert [one["id"] for one in ok(listed)["change_sets"]] == [both]
    shown = client.get(f"{team.sets}/{both}")
    assert "plan" not in ok(shown)
    assert not any(word in listed.text + shown.text for word in ("secret", "staging"))
    refusal(client.get(f"{team.sets}/{other}"), 404)


def test_flags_are_compared_promoted_and_cloned(team):
    team.operator.change("POST", f"{team.staging}/flags", {"key": "a", "name": "New name", "enabled": True})
    address = f"{team.staging}/differences/production"
    assert [one["subject"] for one in ok(team.operator.get(address))["differences"]] == ["a", "b"]
    team.operator.change("POST", f"{team.path}/promotions", {"from": "staging", "to": "production", "flags": ["a"]})
    (compared,) = ok(team.operator.get(address, params={"flags": "a"}))["differences"]
    paths = [entry["path"] for entry in compared["differences"]]
    assert "enabled" in paths and "name" not in paths
    team.operator.change("POST", f"{team.flags}/a/clone", {"new_key": "copy"})
    assert ok(team.operator.get(f"{team.flags}/copy"))["status"] == "draft"
