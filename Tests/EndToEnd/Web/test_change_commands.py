"""Commands that promote, clone, compare, schedule, propose and undo changes."""

import json
import os
import subprocess
from datetime import date, datetime, timedelta, timezone

import pytest
from dateutil.parser import isoparse

from cluster import Organization, wait_until
from terminal import Terminal

DAY = (date.today() + timedelta(days=30)).isoformat()
LATER = f"{DAY} 09:00"
PROMOTE = ("--from", "staging", "--to", "production")


class Shop(Organization):
    """An organization with production and staging, and commands that see all earlier changes."""

    def __init__(self):
        super().__init__()
        self.operator.change("PUT", f"/api/v1/environments/{self.name}/staging", {})

    def run(self, *arguments, place="production", output="json", **variables):
        self.catch_up()
        command = ["bandera", *map(str, arguments), "-e", f"{self.name}/{place}", "-o", output]
        return subprocess.run(command, env=os.environ | variables, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120)

    def do(self, *arguments, **options):
        result = self.run(*arguments, **options)
        assert result.returncode == 0, result.stderr
        return json.loads(result.stdout)

    def refusal(self, *arguments, **options):
        result = self.run(*arguments, **options)
        assert result.returncode != 0, result.stdout
        return result.stderr

    def flag(self, key, place="production"):
        return self.do("flag", "get", key, place=place)

    def stage(self, key, **fields):
        flag = {"key": key, "enabled": True, "status": "active", "rollout_percentage": 100}
        self.operator.change("POST", f"/api/v1/environments/{self.name}/staging/flags", flag | fields)

    def member(self, name, role="release_manager", **fields):
        self.do("member", "put", name, "--role", role)
        return {"BANDERA_TOKEN": self.create_token({"id": name, "role": role, "member": name} | fields)}


@pytest.fixture
def shop():
    shop = Shop()
    yield shop
    shop.remove()


def in_segment(key):
    return [{"id": key, "clauses": [{"operator": "segment", "values": [key]}], "serve": {"variation": "on"}}]


def changed(answer):
    return [(change["action"], change["subject"]) for change in answer["changes"]]


def test_promotion_leaves_to_the_target_what_belongs_to_it(shop):
    shop.stage("pay", description="new")
    shop.create_flag("pay", enabled=False, rollout_percentage=20)
    shop.do("flag", "override", "set", "pay", "off", "--for", "company=bigbank")
    assert shop.do("flag", "promote", "pay", *PROMOTE)["state"] == "applied"
    flag = shop.flag("pay")
    assert (flag["description"], flag["enabled"], flag["rollout_percentage"], len(flag["overrides"])) == ("new", False, 20, 1)
    assert shop.do("flag", "promote", "pay", *PROMOTE)["state"] == "unchanged"
    shop.do("flag", "promote", "pay", *PROMOTE, "--include", "rollout,enabled")
    flag = shop.flag("pay")
    assert (flag["enabled"], flag["rollout_percentage"]) == (True, 100)


def test_promotion_brings_dependencies_and_is_undone_as_one(shop):
    shop.do("segment", "put", "beta", "--include", "ana", place="staging")
    shop.stage("base")
    shop.stage("pay", rules=in_segment("beta"), prerequisites=[{"flag": "base", "variations": ["on"]}])
    answer = shop.do("flag", "promote", "pay", *PROMOTE)
    assert changed(answer) == [("create", "beta"), ("create", "base"), ("create", "pay")]
    flag = shop.flag("pay")
    assert (flag["enabled"], flag["status"], flag["rollout_percentage"]) == (False, "draft", 0)
    undone = shop.do("undo", answer["id"])
    assert changed(undone) == [("archive", "pay"), ("archive", "base"), ("remove", "beta")]
    assert "unarchive it first" in shop.refusal("flag", "promote", "pay", *PROMOTE)
    shop.do("undo", undone["id"])
    assert not shop.flag("pay")["archived"]


def test_promotion_replaces_a_segment_only_when_asked(shop):
    shop.do("segment", "put", "beta", "--include", "ana", place="staging")
    shop.do("segment", "put", "beta", "--include", "eva")
    shop.stage("pay", rules=in_segment("beta"))
    assert "segment beta differs" in shop.run("flag", "promote", "pay", *PROMOTE).stderr
    assert changed(shop.do("flag", "promote", "pay", *PROMOTE, "--replace-segments")) == [("update", "beta")]


def test_promotion_keeps_a_running_release(shop):
    shop.stage("pay", description="new")
    shop.create_flag("pay")
    shop.do("release", "start", "pay", "--steps", "5%:1d, 100%")
    shop.do("flag", "promote", "pay", *PROMOTE, "--include", "rollout")
    assert shop.flag("pay")["rollout_percentage"] == 5


def test_bad_promotions_are_refused(shop):
    shop.stage("pay")
    assert "did you mean 'enabled'" in shop.refusal("flag", "promote", "pay", *PROMOTE, "--include", "enabld")
    assert "missing" in shop.refusal("flag", "promote", "pay", "missing", *PROMOTE)
    assert "different organizations" in shop.refusal("flag", "promote", "pay", "--from", "acme/production", "--to", f"{shop.name}/production")
    assert shop.do("flag", "list")["flags"] == []


def test_environments_are_compared_and_flags_cloned(shop):
    shop.do("flag", "create", "pay", "--all-environments", "--enabled", "--status", "active", "--rollout", "30")
    assert shop.do("environment", "diff", "staging", "production") == {"changes": []}
    shop.change_flag("pay", description="new")
    result = shop.run("environment", "diff", "staging", "production")
    assert (result.returncode, json.loads(result.stdout)["changes"][0]["differences"][0]["path"]) == (1, "description")
    assert shop.run("environment", "diff", "staging", "nowhere").returncode == 3
    limited = shop.create_token({"id": "ci", "role": "developer", "environment": "staging"})
    assert shop.run("environment", "diff", "staging", "production", place="staging", BANDERA_TOKEN=limited).returncode == 4
    assert len(shop.do("flag", "clone", "pay", "refund", "--all-environments")["changes"]) == 2
    flag = shop.flag("refund")
    assert (flag["description"], flag["status"], flag["salt"]) == ("new", "draft", "refund")


def test_undo_keeps_other_fields_and_refuses_conflicts(shop):
    shop.create_flag("pay")
    first = shop.change_flag("pay", rollout_percentage=50)
    shop.change_flag("pay", description="later")
    second = shop.change_flag("pay", rollout_percentage=60)
    assert "rollout_percentage of flag pay" in shop.refusal("undo", first)
    shop.do("undo", second)
    shop.do("undo", first)
    flag = shop.flag("pay")
    assert (flag["rollout_percentage"], flag["description"]) == (100, "later")
    assert shop.do("undo", first)["state"] == "unchanged"


def test_undo_never_takes_back_a_rollback(shop):
    shop.create_flag("pay", enabled=False)
    revision = shop.change_flag("pay", description="new")
    rollback = shop.do("flag", "emergency-rollback", "pay")["revision"]
    assert "rolled back" in shop.refusal("undo", revision)
    assert "rolled back" in shop.refusal("undo", rollback)


def test_undo_of_overrides_segments_and_companies(shop):
    shop.create_flag("pay")
    revision = shop.do("flag", "override", "set", "pay", "off", "--for", "company=one")["revision"]
    shop.do("flag", "override", "set", "pay", "off", "--for", "company=two")
    shop.do("undo", revision)
    assert [override["subject"] for override in shop.flag("pay")["overrides"]] == ["two"]
    shop.do("segment", "put", "beta", "--include", "ana")
    assert changed(shop.do("undo", shop.do("segment", "remove", "beta")["revision"])) == [("create", "beta")]
    shop.do("company", "put", "one", "--name", "One")
    revision = shop.do("company", "put", "one", "--name", "Uno")["revision"]
    shop.do("company", "put", "one", "--company-region", "MX")
    company = shop.do("undo", revision)["changes"][0]["after"]
    assert (company["name"], company["region"]) == ("One", "MX")


def test_a_change_is_scheduled_shown_and_cancelled(shop):
    shop.do("organization", "put", shop.name, "--time-zone", "America/Mexico_City")
    shop.create_flag("pay")
    text = shop.run("flag", "rollout", "pay", "50", "--at", LATER, output="table").stdout
    (waiting,) = shop.do("schedule", "list")["change_sets"]
    assert f"{DAY}T09:00:00" in text and f"bandera schedule cancel {waiting['id']}" in text
    assert shop.flag("pay")["rollout_percentage"] == 100
    assert "rollout_percentage: 100 -> 50" in shop.run("schedule", "show", waiting["id"], output="table").stdout
    assert "cancel it instead" in shop.refusal("undo", waiting["id"])
    shop.do("schedule", "cancel", waiting["id"])
    assert shop.do("schedule", "list")["change_sets"] == []


@pytest.mark.parametrize("time", ["", "2020-01-01 09:00", "soon"])
def test_a_bad_time_changes_nothing(shop, time):
    shop.create_flag("pay")
    shop.refusal("flag", "disable", "pay", "--at", time)
    assert shop.flag("pay")["enabled"]


def test_a_start_date_on_a_live_flag_warns(shop):
    shop.create_flag("pay")
    assert "--at" in shop.run("flag", "update", "pay", "--start", f"{DAY}T09:00:00Z").stderr


def test_turning_on_and_starting_a_release_is_one_proposal(shop):
    ana, eva = shop.member("ana"), shop.member("eva")
    shop.do("flag", "create", "pay")
    shop.do("environment", "put", f"{shop.name}/production", "--approvals", "1")
    start = ("release", "start", "pay", "--steps", "5%:1d, 100%", "--turn-on")
    assert "add --propose" in shop.refusal(*start, **ana)
    proposal = shop.do(*start, "--propose", **ana)["id"]
    again = shop.do(*start, "--propose", **ana)
    assert (again["id"], again["repeated"]) == (proposal, True)
    assert [found["id"] for found in shop.do("proposal", "list", "--inbox", place="staging", **eva)["proposals"]] == [proposal]
    shop.do("proposal", "comment", proposal, "Does support know?", **eva)
    text = shop.run("proposal", "show", proposal, place="staging", output="table", **eva).stdout
    assert "~ flag pay" in text and "Does support know?" in text
    shop.do("proposal", "approve", proposal, **eva)
    flag = shop.flag("pay")
    assert (flag["enabled"], flag["status"], flag["rollout_percentage"]) == (True, "active", 5)
    assert "abort it first" in shop.refusal("undo", proposal)


def test_an_approved_set_is_not_applied_before_its_time(shop):
    shop.create_flag("pay")
    proposal = shop.do("flag", "rollout", "pay", "50", "--propose", "--at", LATER, **shop.member("ana"))["id"]
    shop.do("proposal", "approve", proposal, "--yes", **shop.member("eva"))
    for state in "scheduled", "cancelled":
        assert [found["state"] for found in shop.do("proposal", "list", "--finished")["proposals"]] == [state]
        assert shop.do("proposal", "show", proposal)["proposal"]["state"] == state
        for command in ("list", "--finished"), ("show", proposal):
            text = shop.run("proposal", *command, output="table").stdout
            assert state in text and "applied" not in text
        shop.do("schedule", "cancel", proposal)


def test_a_repeated_proposal_says_so(shop):
    shop.create_flag("pay")
    proposal = shop.do("flag", "rollout", "pay", "50", "--propose")["proposal"]
    assert f"the same proposal, {proposal}" in shop.run("flag", "rollout", "pay", "50", "--propose").stderr


@pytest.mark.parametrize(("answer", "status", "rollout"), [(b"n\n", 2, 100), (b"y\n", 0, 10)])
def test_a_terminal_asks_before_a_promotion_takes_a_feature_away(shop, answer, status, rollout):
    shop.stage("pay", rollout_percentage=10)
    shop.create_flag("pay")
    with Terminal("flag", "promote", "pay", *PROMOTE, "--include", "rollout", "-e", f"{shop.name}/production") as terminal:
        terminal.shows("Continue? [y/N]")
        terminal.press(answer)
        assert terminal.process.wait(60) == status
    assert shop.flag("pay")["rollout_percentage"] == rollout


def test_a_duration_is_a_time_and_its_repetition_is_the_same_set(shop):
    shop.create_flag("pay")
    first = shop.do("flag", "rollout", "pay", "50", "--at", "2d12h")
    ahead = isoparse(first["at"]) - datetime.now(timezone.utc)
    assert first["state"] == "scheduled" and abs(ahead - timedelta(hours=60)) < timedelta(hours=1)
    address = f"/api/v1/environments/{shop.name}/production/flags/pay?at=2d12h"
    again = shop.operator.change("PATCH", address, {"rollout_percentage": 50})
    assert (again["id"], again["at"], again["repeated"]) == (first["id"], first["at"], True)
    assert shop.do("flag", "rollout", "pay", "50", "--at", "3d")["id"] != first["id"]
    for time, words in {"0s": "has passed", "2x": "not a duration", "731d": "days ahead", "99999999999d": "days ahead"}.items():
        assert words in shop.refusal("flag", "disable", "pay", "--at", time)


def test_times_of_schedules_are_in_the_zone_of_the_organization(shop):
    shop.do("organization", "put", shop.name, "--time-zone", "America/Mexico_City")
    shop.create_flag("pay")
    ana = shop.member("ana", environment="production")
    for day in ("2024-01-01", "2999-01-01"):
        refusal = shop.refusal("flag", "disable", "pay", "--at", f"{day} 01:00", **ana)
        assert f"{day}T01:00:00" in refusal and "-06:00 (America/Mexico_City)" in refusal and "Z" not in refusal
    shop.do("flag", "rollout", "pay", "50", "--at", LATER, **ana)
    assert f"{DAY}T09:00:00" in shop.run("schedule", "list", output="table", **ana).stdout
    assert f"{DAY}T09:00:00" in shop.run("flag", "rollout", "pay", "5", **ana).stderr
    wait_until(lambda: shop.do("alert", "list")["alerts"], 60)
    table = shop.run("alert", "list", output="table", **ana).stdout
    assert f"scheduled for {DAY}T09:00:00" in table and table.count("-06:00") == 2


def test_approving_shows_the_whole_set_and_the_schedule_that_it_stops(shop):
    ana, eva = shop.member("ana"), shop.member("eva")
    for key in ("one", "two"):
        shop.stage(key, description="new")
        shop.create_flag(key)
    waiting = shop.do("flag", "update", "one", "--description", "later", "--at", LATER)["id"]
    proposal = shop.do("flag", "promote", "one", "two", *PROMOTE, "--propose", **ana)["id"]
    own = shop.run("proposal", "approve", proposal, **ana)
    assert own.returncode == 4 and "somebody else must" in own.stderr and "new token" not in own.stderr
    result = shop.run("proposal", "approve", proposal, output="table", **eva)
    assert f"stops change set {waiting}" in result.stderr
    assert all(words in result.stdout for words in ("~ flag one", "~ flag two", f"bandera undo {proposal}"))


def test_an_approved_set_that_waits_is_cancelled_not_rejected(shop):
    ana, eva = shop.member("ana"), shop.member("eva")
    shop.create_flag("pay")
    proposal = shop.do("flag", "rollout", "pay", "50", "--propose", "--at", LATER, **ana)["id"]
    text = shop.run("proposal", "approve", proposal, output="table", **eva).stdout
    assert "rollout_percentage: 100 -> 50" in text and f"scheduled change set {proposal} for {DAY}" in text
    assert f"bandera schedule cancel {proposal}" in shop.refusal("proposal", "reject", proposal, **eva)
    shop.do("schedule", "cancel", proposal, **eva)
    assert "was cancelled" in shop.refusal("proposal", "reject", proposal, **eva)


def test_only_an_explicit_environment_narrows_schedules_and_alerts(shop):
    shop.create_flag("pay")
    shop.stage("pay")
    for place in ("production", "staging"):
        shop.do("flag", "emergency-rollback", "pay", place=place)
        shop.do("flag", "update", "pay", "--description", "later", "--at", LATER, place=place)
    for command, member in (("schedule", "change_sets"), ("alert", "alerts")):
        (found,) = shop.do(command, "list", place="staging")[member]
        assert "staging" in str(found) and "production" not in str(found)
        variables = os.environ | {"BANDERA_ENVIRONMENT": f"{shop.name}/staging"}
        listed = subprocess.check_output(["bandera", command, "list", "--organization", shop.name], env=variables, timeout=120)
        assert len(json.loads(listed)[member]) == 2


def test_targets_and_prerequisites_are_removed_as_they_were_added(shop):
    shop.create_flag("base")
    shop.create_flag("pay")
    shop.do("flag", "update", "pay", "--add-target", "on=u1,u2,u3,on=u3", "--add-prerequisite", "base=on,off")
    assert "on=u1" in shop.refusal("flag", "update", "pay", "--remove-target", "off=u1")
    shop.refusal("flag", "update", "pay", "--remove-prerequisite", "base=off")
    shop.do("flag", "update", "pay", "--remove-target", "on=u1,u2", "--remove-target", "on=u3", "--remove-prerequisite", "base=on,off")
    flag = shop.flag("pay")
    assert [target["values"] for target in flag["targets"]] == [["u3"]] and not flag.get("prerequisites")
