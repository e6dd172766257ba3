"""`bandera import` and its HTTP operation: files, reports, repeated imports and bad input."""

import json
import re
import shlex
from pathlib import Path

import pytest

from test_files import Shop

ROOT = Path(__file__).parents[3]
SAMPLES = ROOT / "Tests/Programs/FuzzTests/Corpus/import"
OPTIONS = {"launchdarkly": [], "unleash": [], "growthbook": [], "flagd": ["--flagd-hash", 2]}
REPEATING = {
    "$evaluators": {"long": {"if": [{"in": [{"var": "a"}, list(range(4000))]}, "on"]}},
    "flags": {
        f"f{number}": {"state": "ENABLED", "variants": {"on": 1}, "defaultVariant": "on", "targeting": {"$ref": "long"}}
        for number in range(2000)
    },
}


@pytest.fixture
def shop():
    shop = Shop()
    yield shop
    shop.remove()


def samples(system):
    return sorted(SAMPLES.glob(f"{system}-*"))


def run(shop, system, document, *options, **settings):
    text = document if isinstance(document, str) else json.dumps(document)
    return shop.run("import", system, "-", *options, text=text, **settings)


def unleash(**percentages):
    def feature(name, percent):
        strategy = {"name": "flexibleRollout", "parameters": {"rollout": str(percent), "groupId": name}}
        return {"name": name, "enabled": True, "strategies": [strategy]}

    return {"version": 2, "features": [feature(name, percent) for name, percent in percentages.items()]}


def launchdarkly(**flags):
    plain = {"on": True, "variations": [True, False], "offVariation": 1, "fallthrough": {"variation": 0}}
    return {"flags": {key: plain | own for key, own in flags.items()}, "segments": {}}


def included(shop):
    shop.catch_up()
    path = f"{shop.environment}/evaluation"
    answers = [shop.operator.post(path, json={"context": {"targetingKey": f"u{number}"}}).json() for number in range(60)]
    return {number for number, answer in enumerate(answers) if {"key": "new-search", "value": True}.items() <= answer["flags"][-1].items()}


@pytest.mark.parametrize("system", OPTIONS)
def test_a_release_continues_from_the_imported_users(shop, system):
    arguments = ["import", system, *samples(system), *OPTIONS[system]]
    assert json.loads(shop.run(*arguments, "--dry-run").stdout)["state"] == "planned"
    assert shop.flag("new-search").status_code == 404
    shop.run(*arguments)
    flag = shop.flag("new-search").json()
    assert flag["rollout_percentage"] == 30 and flag["description"].startswith("Search by words.") and system in flag["tags"]
    # The printed file has the same flags.
    printed = shop.run(*arguments, "--print", "-o", "table").stdout
    assert json.loads(shop.run("apply", "-f", "-", text=printed).stdout)["state"] == "unchanged"
    before = included(shop)
    shop.run("release", "start", "new-search", "--steps", "60%:1h, 100%")
    assert set() < before < included(shop)
    shop.run("experiment", "start", "layout", "--goal", "conversion")
    assert json.loads(shop.run(*arguments).stdout)["state"] == "unchanged"


def changed(result):
    return {step["subject"] for step in json.loads(result.stdout)["applied"]}


def test_importing_again_keeps_what_was_edited_here(shop):
    shop.create_flag("own", rollout_percentage=1)
    run(shop, "unleash", unleash(there=10, here=10, both=10, gone=10, archived=10))
    shop.change_flag("there", tags=["critical"])
    for key in "here", "both":
        shop.change_flag(key, rollout_percentage=50)
    shop.run("flag", "archive", "archived", "--yes")
    later = unleash(there=20, here=10, both=20, own=20, archived=20)
    refusal = run(shop, "unleash", later, status=1).stderr
    assert all(words in refusal for words in ("both has changed both here and", "own differs", "archived is archived here"))
    result = run(shop, "unleash", later, "--partial")
    assert changed(result) == {"there"} and shop.flag("there").json()["tags"] == ["critical"]
    assert f"source: flag {shop.name}/production/here" in result.stderr and "archive them: gone" in result.stderr
    assert changed(run(shop, "unleash", later, "--partial", "--overwrite")) == {"here", "both", "own"}
    assert not changed(run(shop, "unleash", later, "--partial", "--overwrite"))


def test_a_switch_arrives_despite_edited_rules_and_a_rollback_stays(shop):
    run(shop, "launchdarkly", launchdarkly(a={}, b={}))
    shop.change_flag("a", rollout_percentage=50)
    shop.run("flag", "emergency-rollback", "b", "--reason", "errors")
    run(shop, "launchdarkly", launchdarkly(a={"on": False}, b={}))
    assert {"enabled": False, "rollout_percentage": 50}.items() <= shop.flag("a").json().items()
    run(shop, "launchdarkly", launchdarkly(a={"on": False}, b={}), "--overwrite")
    assert shop.flag("b").json()["status"] == "rolled_back"


def test_a_change_during_an_experiment_arrives_after_it(shop):
    def split(first):
        shares = [{"variation": 0, "weight": first}, {"variation": 1, "weight": 100_000 - first}]
        return launchdarkly(a={"offVariation": 0, "fallthrough": {"rollout": {"variations": shares}}})

    run(shop, "launchdarkly", split(80_000))
    shop.run("experiment", "start", "a", "--goal", "conversion")
    assert "running release or experiment" in run(shop, "launchdarkly", split(10_000), "--overwrite", status=1).stderr
    assert not changed(run(shop, "launchdarkly", split(10_000), "--overwrite", "--partial"))
    shop.run("experiment", "stop", "a", "--yes")
    run(shop, "launchdarkly", split(10_000))
    assert shop.flag("a").json()["weights"][0]["weight"] == 10


def test_a_required_variation_can_change_its_name(shop):
    for value in "green", "emerald":
        run(shop, "launchdarkly", launchdarkly(theme={"variations": [value, "red"]}, banner={"prerequisites": [{"key": "theme", "variation": 0}]}))
        assert shop.flag("banner").json()["prerequisites"] == [{"flag": "theme", "variations": [value]}]


def test_a_proposal_that_the_source_has_taken_back_is_named(shop):
    run(shop, "unleash", unleash(a=10))
    proposal = json.loads(run(shop, "unleash", unleash(a=20), "--propose").stdout)["change_set"]
    assert f"proposal reject {proposal}" in run(shop, "unleash", unleash(a=10), "--propose").stderr


def test_all_environments_keep_their_settings(shop):
    shop.operator.change("PUT", shop.environment, {"name": "Live"})
    answer = json.loads(shop.run("import", "launchdarkly", *samples("launchdarkly"), "--all-environments", "--overwrite").stdout)
    assert [step["subject"] for step in answer["applied"] if step["kind"] == "environment"] == [f"{shop.name}/test"]
    assert json.loads(shop.run("flag", "get", "new-search", place="test").stdout)["rollout_percentage"] == 100
    assert "name one of production, test" in shop.run("import", "launchdarkly", *samples("launchdarkly"), place="qa", status=2).stderr


@pytest.mark.parametrize(
    ("flags", "words"),
    [
        ({"a b": {}}, "a b"),
        ({key: {"prerequisites": [{"key": other, "variation": 0}]} for key, other in ("ab", "ba")}, "cycle: a → b → a"),
        ({"a": {"rules": [{"variation": 0, "clauses": [{"attribute": "x", "op": "near", "values": []}]}]}}, 'operator "near"'),
        ({"a": {"fallthrough": {"variation": 7}}}, "names no variation"),
        ({"a": {"rules": 3}}, '"rules" does not have the expected form'),
    ],
)
def test_a_flag_that_cannot_be_imported_stops_the_others(shop, flags, words):
    document = launchdarkly(good={}, **flags)
    report = json.loads(run(shop, "launchdarkly", document, status=2).stdout)["report"]
    assert re.match(r"standard input:1: .*" + re.escape(words), report[0]["notes"][0])
    assert shop.flag("good").status_code == 404
    run(shop, "launchdarkly", document, "--partial")
    assert shop.flag("good").ok


@pytest.mark.parametrize(
    ("system", "text", "words"),
    [
        ("unleash", json.dumps(unleash(a=1))[:-9], "standard input:1"),
        ("unleash", json.dumps(launchdarkly(a={})), "looks like a file of LaunchDarkly"),
        ("growthbook", '{"features": {}, "encryptedFeatures": "x"}', "encrypted"),
        ("flagd", '{"message": "Unauthorized"}', "is no export"),
        ("flagd", samples("flagd")[0].read_text(), "use --flagd-hash"),
        ("unleash", '{"features": []}', "no flags"),
        pytest.param("flagd", json.dumps(REPEATING), "repeat shared definitions too often", id="repetition"),
        ("split", "{}", "the systems are"),
        pytest.param("unleash", " " * 100_000_000, "MiB", id="100 MB"),
    ],
)
def test_a_bad_file_names_its_cause(shop, system, text, words):
    assert words in run(shop, system, text, status=2).stderr


def growthbook(condition=None, **others):
    definition = {"defaultValue": False, "rules": [{"condition": condition or {}, "force": True}]}
    return {"id": "a", "environments": {"production": {"enabled": True, "definition": json.dumps(definition)}}} | others


@pytest.mark.parametrize(
    ("system", "document", "words"),
    [
        ("unleash", {"name": "a", "environments": [{"name": "production", "enabled": True, "strategies": []}]}, "release plan"),
        ("growthbook", {"feature": growthbook(holdout={"id": "h"})}, '"holdout"'),
        ("growthbook", {"feature": growthbook(defaultValue="{{ @const:host }}")}, '"@const:"'),
        (
            "launchdarkly",
            launchdarkly(a={"rules": [{"variation": 0, "clauses": [{"op": "segmentMatch", "values": ["s"]}]}]})
            | {"segments": {"s": {"rules": [{"clauses": [], "weight": 500}]}}},
            '"salt"',
        ),
    ],
)
def test_what_an_api_omits_is_not_guessed(shop, system, document, words):
    report = json.loads(run(shop, system, document, "--report", status=2).stdout)["report"]
    assert words in report[0]["notes"][0]


def test_a_listed_group_of_growthbook_has_numbers_as_strings(shop):
    group = {"id": "g", "type": "list", "condition": "", "attributeKey": "id", "values": ["7"]}
    result = run(shop, "growthbook", [{"feature": growthbook({"id": {"$inGroup": "g"}})}, {"savedGroups": [group]}])
    assert "does not equal" not in result.stderr
    shop.catch_up()
    for unit, value in (7, True), (8, False):
        assert shop.operator.post(f"{shop.environment}/evaluation", json={"context": {"id": unit}}).json()["flags"][0]["value"] is value


def test_a_flag_that_the_source_switches_off_is_disabled_with_its_dependants(shop):
    gate = {"parentConditions": [{"id": "a", "condition": {"value": True}, "gate": True}]}
    child = growthbook(id="b", description="Ours.")
    child["environments"]["production"]["definition"] = json.dumps({"defaultValue": True, "rules": [gate]})
    for enabled in True, False, True:
        parent = growthbook()
        parent["environments"]["production"]["enabled"] = enabled
        run(shop, "growthbook", {"features": [parent, child]})
        assert [shop.flag(key).json()["enabled"] for key in "ab"] == [enabled, enabled]
    # A payload has no descriptions to replace.
    payload = {feature["id"]: json.loads(feature["environments"]["production"]["definition"]) for feature in (parent, child)}
    assert not changed(run(shop, "growthbook", {"features": payload}))


def test_growthbook_can_include_the_boundary(shop):
    document = {"features": {"a": {"defaultValue": False, "rules": [{"force": True, "coverage": 0.3}]}}}
    for options, percentage in ([], 30), (["--inclusive-coverage"], 30.1):
        run(shop, "growthbook", document, *options)
        assert shop.flag("a").json()["rollout_percentage"] == percentage


def test_the_guide_verifies_and_imports(shop, tmp_path, monkeypatch):
    page = (ROOT / "Sources/Documentation/Guides/Importing.md").read_text()
    answers = re.search(r"```json\n(.*?)```", page, re.S)[1]
    monkeypatch.chdir(tmp_path)
    Path("features.json").write_text(json.dumps(unleash(**{"new-search": 30})))
    Path("answers.jsonl").write_text(answers)
    for command in re.findall(r"^ +bandera (import .*)$", page, re.M):
        shop.run(*shlex.split(command))
    assert shop.flag("new-search").ok
    Path("answers.jsonl").write_text(answers.replace("false", "true"))
    result = json.loads(shop.run("import", "unleash", "features.json", "--verify", "answers.jsonl", status=1).stdout)
    [difference] = result["differences"]
    assert (difference["place"], difference["context"]["targetingKey"]) == ("answers.jsonl:2", "dora")
    assert difference["actual"]["value"] is False and "rollout" in difference["step"]


def test_a_node_translates_files_too(shop):
    files, path = [json.loads(file.read_text()) for file in samples("unleash")], f"{shop.environment}/apply?from=unleash"
    refused = shop.operator.post(path, json=files[0])
    assert refused.status_code == 400 and "do not define the segment" in refused.text
    assert shop.client().post(path, json=files).status_code == 403
    answer = shop.operator.post(path, json=files).json()
    assert answer["state"] == "applied" and any("new-search is exact except" in line for line in answer["warnings"])
    assert json.loads(shop.run("import", "unleash", *samples("unleash")).stdout)["state"] == "unchanged"
