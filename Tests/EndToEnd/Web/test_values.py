"""Values keep their meaning: long IDs, number types, and the examples of the page about contexts."""

import json
import re
import subprocess
from pathlib import Path

import pytest

from assistant import connect
from cluster import bandera, new_name

PAGE = (Path(__file__).parents[3] / "Sources/Documentation/Clients/Contexts.md").read_text()
EXAMPLES = re.findall(r"^\| `(\S+) (\S+) (.+?)` \| `(.+?)` \| `(\w+)` \| `(.+?)` \|$", PAGE, re.M)
ID = 1234567890123456789


def ofrep(client, key, **context):
    return client.post(f"/ofrep/v1/evaluate/flags/{key}", json={"context": context}).json()


def explain(organization, key, context):
    body = {"context": context, "explain": True}
    answer = organization.operator.change("POST", f"{organization.flags}/{key}/evaluation", body)
    inputs = [item for step in answer["explanation"]["steps"] for item in step.get("inputs", [])]
    return answer["value"], [item["value"]["code"] for item in inputs if item["name"] == "hint"]


def run(organization, *arguments):
    """Runs a command that must succeed."""
    command = ["bandera", *map(str, arguments), "-e", f"{organization.name}/production", "-o", "table"]
    return subprocess.run(command, capture_output=True, text=True, check=True, timeout=60)


def rule(attribute, operator, value):
    clause = {"attribute": attribute, "operator": operator, "values": [value]}
    return {"rollout_percentage": 0, "rules": [{"id": "r", "clauses": [clause], "serve": {"variation": "on"}}]}


def test_examples_of_the_page(organization):
    assert len(EXAMPLES) > 10
    for attribute, operator, value, wrong, hint, right in EXAMPLES:
        organization.create_flag(key := new_name(), **rule(attribute, operator, json.loads(value)))
        assert explain(organization, key, json.loads(wrong)) == (False, [hint])
        assert explain(organization, key, json.loads(right)) == (True, [])


def test_command_line_prints_hints(organization):
    organization.create_flag("app", **rule("app", "semver_greater", "2.0.0"))
    explained = run(organization, "flag", "explain", "app", "--attribute", 'app="v2.1"')
    assert re.search(r'^hint: app is "v2.1".*"2.1.0"$', explained.stdout, re.M)


def test_command_line_explains_a_missing_value(organization):
    organization.create_flag("half", rollout_percentage=50)
    with pytest.raises(subprocess.CalledProcessError) as failure:
        run(organization, "flag", "explain", "half", "--attribute", "user_id=7")
    assert "hint: the flag reads targetingKey, but the context has user_id" in failure.value.stdout


@pytest.mark.parametrize("shop, expected", [(ID, True), (ID + 1, False)])
def test_long_id_keeps_its_digits(organization, client, shop, expected):
    targets = [{"variation": "on", "attribute": "shop", "values": [str(ID)]}]
    organization.create_flag(key := new_name(), rollout_percentage=0, targets=targets)
    environment = f"{organization.name}/production"
    assert ofrep(client, key, shop=shop)["value"] is expected
    assert explain(organization, key, {"shop": shop})[0] is expected
    assert bandera("evaluate", key, "--attribute", f"shop={shop}", "-e", environment)["value"] is expected
    with connect("http", organization.operator.token) as assistant:
        assert assistant.data("explain_flag", environment=environment, key=key, context={"shop": shop})["value"] is expected


def test_written_floats_stay_floats(organization, client):
    organization.create_flag("by-api", 2.0, 1.0)
    run(organization, "flag", "create", "by-command", "--variation", "a=3.0", "--variation", "b=2.0")
    organization.change_flag("by-command", variations=[{"name": "a", "value": 5}, {"name": "b", "value": 2}])
    for key in ("by-api", "by-command"):
        assert repr(ofrep(client, key)["value"]) == repr(explain(organization, key, {})[0]) == "2.0"


def test_change_of_type_warns_or_is_refused(organization, client, tmp_path):
    organization.create_flag("limit", 30, 10)
    update = ["flag", "update", "limit", "--variation", "on=30", "--dry-run", "--variation"]
    assert "from integers to floats" in run(organization, *update, "off=7.5").stderr
    assert "such as 2 for 2.0" in run(organization, *update, "off=7.0").stderr
    (file := tmp_path / "flags.yaml").write_text("flags: [{key: factor, variations: [{name: a, value: 2.0}]}]")
    assert "such as 2 for 2.0" in run(organization, "apply", "-f", file, "--dry-run").stderr

    organization.change_flag("limit", number_type="integer")
    variations = [{"name": "on", "value": 30}, {"name": "off", "value": 7.5}]
    refused = organization.operator.patch(f"{organization.flags}/limit", json={"variations": variations})
    assert refused.status_code == 400 and "number_type is integer" in refused.text
    assert repr(ofrep(client, "limit")["value"]) == "30"


@pytest.mark.parametrize("options", [["--dry-run"], []])
def test_import_names_the_type_of_each_column(organization, tmp_path, options):
    (file := tmp_path / "companies.csv").write_text("id,app,price\na,2.10,$12.50\nb,2.1,(3.00)\n")
    said = run(organization, "company", "import", file, *options).stderr
    assert "app (text), price (number)" in said and "look like versions" in said
