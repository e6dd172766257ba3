"""`apply`, `diff`, `export` and `validate`: change sets, ignored fields, folders and limited tokens."""

import json
import os
import re
import subprocess
from datetime import datetime, timedelta, timezone
from pathlib import Path

import jsonschema
import pytest
import yaml

from cluster import Organization, new_name

PAGE = Path(__file__).parents[3] / "Sources/Documentation/Guides/Files.md"
LIVE = {"enabled": True, "status": "active", "rollout_percentage": 100}


class Shop(Organization):
    """An organization, and commands that see all of its earlier changes."""

    def run(self, *arguments, status=0, text="", token=None, place="production"):
        self.catch_up()
        environment = os.environ | {"BANDERA_ENVIRONMENT": f"{self.name}/{place}", "BANDERA_OUTPUT": "json"}
        if token:
            environment["BANDERA_TOKEN"] = token
            del environment["BANDERA_CERTIFICATE"], environment["BANDERA_KEY"]
        command = ["bandera", *map(str, arguments)]
        result = subprocess.run(command, input=text, env=environment, capture_output=True, text=True, timeout=120)
        assert result.returncode == status, result.stderr
        return result

    def apply(self, document, *options, **settings):
        return self.run("apply", "-f", "-", *options, text=json.dumps(document), **settings)

    def flag(self, key):
        return self.operator.get(f"{self.flags}/{key}?linearizable=true")

    def token(self, **fields):
        return self.create_token({"id": new_name(), "environment": "production"} | fields)


@pytest.fixture
def shop():
    shop = Shop()
    yield shop
    shop.remove()


def in_segment(key):
    return [{"id": "r", "clauses": [{"operator": "segment", "values": [key]}], "serve": {"variation": "on"}}]


def test_a_file_is_one_change_set_with_a_revision_for_each_object(shop):
    flags = [{"key": "a", "status": "paused"}, {"key": "b", "rules": in_segment("s")}, {"key": "c", "status": "paused"}]
    document = {"segments": [{"key": "s"}], "flags": flags}
    answer = json.loads(shop.apply(document).stdout)
    assert answer["state"] == "applied" and answer["change_set"]
    for step in answer["applied"][1:]:
        assert step["revision"] == json.loads(shop.run("flag", "get", step["subject"]).stdout)["revision"]
    again = json.loads(shop.apply(document).stdout)
    assert (again["state"], again["change_set"], again["applied"]) == ("unchanged", None, [])


@pytest.mark.parametrize("options", [[], ["--dry-run"]])
def test_a_refused_change_leaves_all_organizations_as_they_are(shop, options):
    other = Shop()
    bad = {"key": "bad", "rules": in_segment("ghost")}
    for place in shop, other:
        flags = [{"key": "good"}, bad | {"environment": f"{place.name}/production"}]
        assert "ghost" in shop.apply({"flags": flags}, *options, status=1).stderr
        assert shop.flag("good").status_code == 404
    other.remove()


def test_an_import_over_the_quota_changes_nothing(shop, tmp_path):
    shop.operator.change("PUT", shop.path, {"quotas": {"companies": 2}})
    (file := tmp_path / "companies.csv").write_text("id\na\nb\nc\n")
    assert "company c" in shop.run("company", "import", file, status=1).stderr
    assert "companies" not in json.loads(shop.run("export", "--all").stdout)


def test_a_dry_run_fails_if_approvals_are_needed(shop):
    shop.operator.change("PUT", shop.environment, {"approvals": 1})
    document = {"flags": [{"key": "a"} | LIVE, {"key": "b"}]}
    for options in [], ["--dry-run"]:
        assert "--propose" in shop.apply(document, *options, status=1).stderr
    assert json.loads(shop.apply(document, "--dry-run", "--propose").stdout)["state"] == "planned"
    assert shop.flag("b").status_code == 404


@pytest.mark.parametrize(("options", "command"), [(["--propose"], "proposal reject"), (["--at", "2d"], "schedule cancel")])
def test_a_reverted_file_names_the_set_that_still_waits(shop, options, command):
    first, second = ({"flags": [{"key": "a"} | LIVE | {"rollout_percentage": share}]} for share in (10, 50))
    shop.apply(first)
    shop.operator.change("PUT", shop.environment, {"approvals": int("--propose" in options)})
    id = json.loads(shop.apply(second, *options).stdout)["change_set"]
    assert f"bandera {command} {id}" in shop.apply(first, *options).stderr
    assert "still waits" not in shop.apply(second, *options).stderr + shop.apply({"flags": [{"key": "b"}]}).stderr


def test_a_reverted_new_flag_names_the_set_that_still_waits(shop):
    shop.apply({"flags": [{"key": "a"}]})
    id = json.loads(shop.apply({"flags": [{"key": "a"}, {"key": "b"}]}, "--at", "2d").stdout)["change_set"]
    assert f"bandera schedule cancel {id}" in shop.apply({"flags": [{"key": "a"}]}).stderr


def test_a_later_schedule_names_the_earlier_one(shop):
    shop.create_flag("pay")
    assert "first, at" not in shop.run("flag", "rollout", "pay", "60", "--at", "2d").stderr
    assert "changes pay first, at" in shop.run("flag", "rollout", "pay", "30", "--at", "3d").stderr


def test_a_schedule_starts_from_the_result_of_an_earlier_one(shop):
    shop.run("flag", "create", "pay")
    shop.run("flag", "pause", "pay", "--at", "3d", status=1)
    shop.run("flag", "activate", "pay", "--at", "2d")
    shop.run("flag", "pause", "pay", "--at", "1d", status=1)
    first, again = (json.loads(shop.run("flag", "pause", "pay", "--at", "3d").stdout) for _ in range(2))
    assert (first["state"], again["id"]) == ("scheduled", first["id"])
    assert first["changes"][0]["before"]["status"] == "active"
    assert "this changes nothing" in shop.run("flag", "pause", "pay", "--at", "4d").stderr


def test_a_waiting_edit_is_shown_as_it_will_run(shop):
    shop.apply({"flags": [{"key": "a"} | LIVE]})
    # The second is within the time in which a repetition is the same set.
    for tag, time in ("x", "24h"), ("y", "24h3m"):
        planned = json.loads(shop.run("flag", "update", "a", "--add-tag", tag, "--at", time).stdout)
    (shown,) = json.loads(shop.run("schedule", "show", planned["id"]).stdout)["plans"]
    for plan in planned, shown:
        assert sorted(plan["changes"][0]["after"]["tags"]) == ["x", "y"]


def test_a_scheduled_file_is_compared_with_the_state_of_its_time(shop):
    off = {"flags": [{"key": "a"} | LIVE | {"enabled": False}]}
    shop.apply(off)
    shop.run("flag", "enable", "a", "--at", "2d")
    shop.run("segment", "put", "s", "--at", "2d")
    assert json.loads(shop.apply(off, "--at", "3d").stdout)["state"] == "scheduled"
    off["flags"][0]["rules"] = in_segment("s")
    shop.apply(off, "--at", "1d", status=1)
    assert json.loads(shop.apply(off, "--at", "4d").stdout)["state"] == "scheduled"


def test_a_reviewed_activation_does_not_run_without_the_reduction_before_it(shop):
    shop.run("flag", "create", "pay", "--rollout", "100")
    shop.operator.change("PUT", shop.environment, {"approvals": 1})
    small = json.loads(shop.run("flag", "rollout", "pay", "1", "--at", "1d").stdout)["id"]
    launch = json.loads(shop.run("flag", "activate", "pay", "--at", "2d", "--propose").stdout)["id"]
    end = json.loads(shop.run("flag", "disable", "pay", "--at", "3d", "--propose").stdout)["id"]
    assert f"this stops change set {launch}" in shop.run("schedule", "cancel", small).stderr
    states = {item["id"]: item["state"] for item in json.loads(shop.run("proposal", "list").stdout)["proposals"]}
    assert states == {launch: "outdated", end: "open"}


def test_a_reviewer_hears_of_an_earlier_schedule_that_the_plan_cannot_show(shop):
    shop.apply({"segments": [{"key": "s"}], "flags": [{"key": "pay"}]})
    shop.apply({"flags": [{"key": "pay", "rules": in_segment("s")}]}, "--at", "1d")
    shop.apply({"segments": []}, "--prune")
    launch = json.loads(shop.run("flag", "activate", "pay", "--at", "2d", "--propose").stdout)["id"]
    assert "but would fail now" in shop.run("proposal", "show", launch, "-o", "table").stdout


def test_a_schedule_needs_the_approvals_of_its_time(shop):
    shop.run("flag", "create", "pay")
    shop.operator.change("PUT", shop.environment, {"approvals": 1})
    launch = json.loads(shop.run("flag", "activate", "pay", "--at", "2d", "--propose").stdout)["id"]
    assert "--propose" in shop.run("flag", "rollout", "pay", "50", "--at", "3d", status=1).stderr
    assert f"this stops change set {launch}" in shop.run("flag", "rollout", "pay", "50", "--at", "1d").stderr


def test_an_activation_names_the_later_schedule_that_will_lack_an_approval(shop):
    shop.run("flag", "create", "pay")
    shop.operator.change("PUT", shop.environment, {"approvals": 1})
    shop.run("flag", "rollout", "pay", "50", "--at", "3d")
    assert "has no approval" in shop.run("flag", "activate", "pay", "--at", "2d", "--propose").stderr


def test_a_comparison_and_an_answer_name_the_schedule_that_a_file_stops(shop):
    shop.apply({"flags": [{"key": "a"} | LIVE]})
    id = json.loads(shop.run("flag", "rollout", "a", "60", "--at", "2d").stdout)["id"]
    document = {"flags": [{"key": "a"} | LIVE | {"rollout_percentage": 5}]}
    assert f"change set {id}" in shop.run("diff", "-f", "-", text=json.dumps(document), status=1).stderr
    assert f"change set {id}" in " ".join(json.loads(shop.apply(document).stdout)["warnings"])


def test_a_list_without_a_value_prunes_nothing(shop):
    shop.apply({"flags": [{"key": "a"}]})
    assert "flags: []" in shop.run("apply", "-f", "-", "--prune", text="flags:\n", status=2).stderr
    shop.run("apply", "-f", "-", "--prune", text="flags: []\n")
    assert json.loads(shop.run("flag", "list").stdout)["flags"] == []


def test_an_approved_proposal_is_undone_by_its_id(shop):
    shop.apply({"flags": [{"key": "a"} | LIVE]})
    for name in "ana", "eva":
        shop.operator.change("PUT", f"{shop.path}/members/{name}", {"role": "release_manager"})
    ana, eva = (shop.token(role="release_manager", member=name) for name in ("ana", "eva"))
    shop.operator.change("PUT", shop.environment, {"approvals": 1})
    id = json.loads(shop.run("flag", "rollout", "a", "60", "--propose", token=ana).stdout)["revision"]
    shop.run("proposal", "approve", id, "--yes", token=eva)
    (change,) = json.loads(shop.run("undo", id, "--propose").stdout)["changes"]
    assert change["after"]["rollout_percentage"] == 100


def test_tables_show_the_time_of_the_organization(shop):
    shop.operator.change("PUT", shop.path, {"time_zone": "America/Bogota"})
    shop.apply({"flags": [{"key": "a"} | LIVE]})
    shop.apply({"flags": [{"key": "b"} | LIVE]}, "--propose")
    for command in ["audit"], ["flag", "history", "a"], ["proposal", "list"]:
        assert "-05:00" in (table := shop.run(*command, "-o", "table").stdout)
    assert "1 flag: b" in table


def test_an_import_creates_plans_and_reads_countries(shop, tmp_path):
    (file := tmp_path / "companies.csv").write_text("id;plan;región\na;Plan Básico;México\n")
    assert "--country-codes" in shop.run("company", "import", file, status=2).stderr
    shop.run("company", "import", file, "--create-plans", "--country-codes")
    (company,) = json.loads(shop.run("export", "--all").stdout)["companies"]
    assert (company["plan"], company["region"]) == ("plan_basico", "MX")


def test_a_file_is_scheduled(shop):
    document = {"flags": [{"key": "a"}]}
    shop.apply(document, "--at", "2001-01-01 09:00", status=1)
    shop.apply(document, "--at", "", status=2)
    time = (datetime.now(timezone.utc) + timedelta(days=2)).strftime("%Y-%m-%dT%H:%M")
    answer = json.loads(shop.apply(document, "--at", time).stdout)
    assert answer["state"] == "scheduled" and answer["at"].startswith(time)
    assert answer["applied"][0]["revision"] is None and shop.flag("a").status_code == 404


def test_ignored_fields_keep_a_kill_switch_and_a_rollback(shop):
    flags = [{"key": key} | LIVE for key in "ab"]
    shop.apply({"ignore": ["state"], "flags": flags})
    shop.run("flag", "disable", "a")
    shop.run("flag", "emergency-rollback", "b")
    refusal = shop.apply({"flags": flags}, status=1).stderr
    assert "ignore: [state]" in refusal and "bandera flag reopen b" in refusal
    comment = shop.run("diff", "-f", "-", "--markdown", text=json.dumps({"flags": flags}), status=1).stdout
    assert "! apply will fail" in comment
    owned = [flags[0] | {"ignore": ["enabled"], "owner": "ana"}, flags[1] | {"ignore": ["state"]}]
    (step,) = json.loads(shop.apply({"flags": owned}).stdout)["applied"]
    assert [entry["path"] for entry in step["differences"]] == ["owner"]
    assert 'cannot ignore "key"' in shop.apply({"ignore": ["key"], "flags": flags}, status=2).stderr


def test_an_export_has_not_seen_another_environment(shop):
    shop.run("environment", "put", f"{shop.name}/staging")
    shop.apply({"flags": [{"key": "pay"} | LIVE]}, place="staging")

    def renamed():
        return json.loads(shop.run("export", place="staging").stdout.replace("/staging", "/production"))

    shop.apply(renamed())
    shop.run("flag", "disable", "pay", token=shop.token(role="release_manager"))
    refusal = shop.apply(renamed(), status=1).stderr
    assert f"flag promote KEY --from {shop.name}/staging --to {shop.name}/production" in refusal
    released = renamed()
    assert released["exported"].keys() == {"cluster", "revision"}
    released["exported"]["cluster"] = released["exported"]["cluster"].partition("#")[0]
    text = shop.operator.get(f"/api/v1/environments/{shop.name}/staging/export?format=yaml").text
    assert yaml.safe_load(text)["exported"]["cluster"] == released["exported"]["cluster"]
    assert "flag promote" in shop.run("apply", "-f", "-", text=text.replace("/staging", "/production"), status=1).stderr
    shop.apply(released)


@pytest.mark.parametrize("limit", [{"scopes": ["release"]}, {"role": "release_manager"}])
def test_limited_tokens_compare_and_apply(shop, limit):
    shop.operator.change("PUT", shop.environment, {"hide_new_flags": True})
    shop.create_flag("pay")
    token = shop.token(**limit)
    exported = json.loads(shop.run("export", token=token).stdout)
    shop.run("diff", "-f", "-", text=json.dumps(exported), token=token)
    exported["flags"].append({"key": "new"})
    exported["segments"] = [{"key": f"s{number}"} for number in range(40)]
    shop.apply(exported, token=token)
    assert json.loads(shop.run("flag", "get", "new").stdout)["client_side"] is False
    shop.change_flag("pay", enabled=False)
    assert "others changed 1 object" in shop.apply(exported, token=token, status=1).stderr
    comment = shop.run("diff", "-f", "-", "--markdown", text=json.dumps(exported), token=token, status=1).stdout
    assert "! apply will fail" in comment
    shop.apply({"plans": [{"id": "PRO"}]}, token=token, status=4)
    dated = {"flags": [{"key": "new", "start_date": "2040-01-01 09:00"}]}
    shop.run("organization", "put", shop.name, "--time-zone", "America/Mexico_City")
    shop.apply(dated, token=token)
    assert shop.flag("new").json()["start_date"].startswith("2040-01-01T15:00")
    later = shop.apply({"flags": [{"key": "later"}]}, "--at", "30d", "-o", "table", token=token)
    assert "-06:00" in later.stdout


def test_markdown_keeps_text_in_its_block_and_names_a_missing_segment(shop):
    flags = [{"key": "a", "description": "x\n```\n# @all <img>", "rules": in_segment("ghost")}]
    result = shop.run("diff", "-f", "-", "--markdown", text=json.dumps({"flags": flags}), status=1)
    heading, _, first, *block, last = result.stdout.splitlines()
    assert heading == f"### Bandera: create 1 flag in `{shop.name}/production`"
    assert (first, last) == ("````diff", "````") and not any(line.startswith(("`", "#")) for line in block)
    assert block[0] == f"! flag a needs segment {shop.name}/production/ghost, which is missing"


def test_one_flag_is_exported_with_all_that_it_needs(shop):
    needs = [{"flag": "base", "variations": ["on"]}]
    flags = [{"key": "a", "prerequisites": needs}, {"key": "base", "rules": in_segment("s")}, {"key": "other"}]
    shop.apply({"segments": [{"key": "s"}, {"key": "unused"}], "flags": flags})
    exported = json.loads(shop.run("export", "--flag", "a").stdout)
    assert [each["key"] for each in exported["flags"] + exported["segments"]] == ["a", "base", "s"]
    shop.run("export", "--flag", "none", status=1)


def test_a_folder_is_validated_without_a_cluster(tmp_path):
    def validate():
        command = ["bandera", "validate", "-f", tmp_path, "-o", "json"]
        result = subprocess.run(command, env={"PATH": os.environ["PATH"]}, capture_output=True, timeout=60)
        return result.returncode, result.stdout and json.loads(result.stdout)

    assert validate()[0] == 2
    (tmp_path / "team").mkdir()
    (tmp_path / "team/a.yml").write_text("flags: [{key: a, start_date: '2040-01-01 09:00'}]")
    (tmp_path / "b.json").write_text('{"$schema": "bandera.schema.json", "flags": [{"key": "b"}]}')
    for name in ".hidden.yaml", "bandera.schema.json", "README.md":
        (tmp_path / name).write_text("[")
    assert validate() == (0, {"files": [f"{tmp_path}/b.json", f"{tmp_path}/team/a.yml"], "objects": 2, "warnings": []})
    for name in "c.yaml", "d.yaml":
        (tmp_path / name).write_text("flags:\n- {key: c, colour: red}")
    status, answer = validate()
    assert status == 2 and [(Path(each["file"]).stem, each["line"]) for each in answer["errors"]] == [("c", 2), ("d", 2)]


def test_the_schema_accepts_the_manual_and_exports(shop):
    schema = json.loads(shop.run("validate", "--schema").stdout)
    for example in re.findall(r"```yaml\n(.*?)```", PAGE.read_text(), re.S):
        # PyYAML reads `on` as a Boolean, as YAML 1.1 does.
        jsonschema.validate(yaml.safe_load(example.replace(": on}", ": 'on'}")), schema)
        shop.run("apply", "-f", "-", text=example.replace("initrode/", f"{shop.name}/"))
    jsonschema.validate(json.loads(shop.run("export", "--all").stdout), schema)
    for flag in {"key": "a", "colour": "red"}, {"key": "a", "ignore": ["colour"]}:
        with pytest.raises(jsonschema.ValidationError):
            jsonschema.validate({"flags": [flag]}, schema)
