"""Change sets over the JSON API of a real cluster. Tests/Server/ChangesTests covers their logic."""

from datetime import datetime, timedelta, timezone

import pytest

from cluster import Organization, wait_until


class Team(Organization):
    """An organization with the flags a and b in production."""

    def __init__(self):
        super().__init__()
        self.sets = f"{self.path}/change-sets"
        for key in "ab":
            self.create_flag(key, enabled=False)

    def enabling(self, *keys):
        return [
            {"operation": "updateFlag", "environment": f"{self.name}/production", "key": key, "enabled": True} for key in keys
        ]

    def send(self, changes, **terms):
        return self.operator.post(self.sets, json={"changes": changes}, params=terms, timeout=60)

    def make(self, changes, **terms):
        return ok(self.send(changes, **terms))

    def enabled(self):
        flags = ok(self.operator.get(self.flags, params={"linearizable": True}))["flags"]
        return [flag["key"] for flag in flags if flag["enabled"]]

    def show(self, id):
        return ok(self.operator.get(f"{self.sets}/{id}"))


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


def test_a_schedule_runs(team):
    for seconds in (2, 8, 30):
        at = (datetime.now(timezone.utc) + timedelta(seconds=seconds)).strftime("%Y-%m-%dT%H:%M:%SZ")
        response = team.operator.patch(f"{team.flags}/a", json={"enabled": True}, params={"at": at})
        if "has passed" not in response.text:
            break
    id = ok(response)["id"]
    wait_until(lambda: team.show(id)["change_set"]["state"] == "applied", 90)
    assert team.enabled() == ["a"]
