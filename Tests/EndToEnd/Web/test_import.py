"""`bandera import` and its HTTP operation: the guide and large files. The logic is in Tests/Server/ImportingTests."""

import json
import re
import shlex
from pathlib import Path

import pytest

from test_files import Shop

ROOT = Path(__file__).parents[3]
SAMPLES = ROOT / "Tests/Programs/FuzzTests/Corpus/import"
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


def unleash(**percentages):
    def feature(name, percent):
        strategy = {"name": "flexibleRollout", "parameters": {"rollout": str(percent), "groupId": name}}
        return {"name": name, "enabled": True, "strategies": [strategy]}

    return {"version": 2, "features": [feature(name, percent) for name, percent in percentages.items()]}


@pytest.mark.parametrize(
    ("system", "text", "words"),
    [
        pytest.param("flagd", json.dumps(REPEATING), "repeat shared definitions too often", id="repetition"),
        pytest.param("unleash", " " * 100_000_000, "MiB", id="100 MB"),
    ],
)
def test_a_file_over_a_limit_is_rejected(shop, system, text, words):
    assert words in shop.run("import", system, "-", text=text, status=2).stderr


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
