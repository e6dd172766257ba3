"""Experiments and guardrails on the command line, with the examples of Experiments.md."""

import json
import os
import re
import shlex
import subprocess
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

import pytest

from cluster import Organization, wait_until
from observations import send, user

PAGES = Path(__file__).parents[3] / "Sources/Documentation"
START = "experiment start shop --goal conversion"


class Shop(Organization):
    """An organization with the flag shop, and a folder for its files."""

    def __init__(self, folder):
        super().__init__()
        self.folder = folder
        self.create_flag("shop", rollout_percentage=20)

    def run(self, command, status=0):
        variables = os.environ | {"BANDERA_ENVIRONMENT": f"{self.name}/production", "BANDERA_OUTPUT": "table"}
        arguments = ["bandera", *shlex.split(command)]
        result = subprocess.run(arguments, env=variables, cwd=self.folder, capture_output=True, text=True, timeout=60)
        print(f"$ bandera {command}\n{result.stderr}{result.stdout}")
        assert result.returncode == status
        return result

    def text(self, command):
        return " ".join(self.run(command).stdout.split())

    def json(self, command):
        return json.loads(self.run(f"{command} -o json").stdout)

    def observe(self, event, **arms):
        """Reports (units, units with the event) for each variation, and waits until they count."""
        units = [
            user(f"{name}-{index}", "shop", name, [event] * (index < hits))
            for name, (count, hits) in arms.items()
            for index in range(count)
        ]
        send(self.client(), self.environment, units)

        def counted():
            return sum(arm["units"] for arm in self.json("experiment show shop")["result"]["quality"]["arms"])

        wait_until(lambda: counted() == len(units), 60)


@pytest.fixture
def shop(tmp_path):
    shop = Shop(tmp_path)
    yield shop
    shop.remove()


def examples(page):
    """The commands of a page, without redirections, each with the output that the page shows."""
    return re.findall(r"^\$ bandera (.*?)(?: > \S+)?\n([^$`]*)", (PAGES / page).read_text(), re.M)


@pytest.mark.parametrize("page", ["Guides/Experiments.md", "es/Guides/Experiments.md"])
def test_examples(shop, page):
    text = (PAGES / page).read_text()
    (shop.folder / "plan.yaml").write_text(re.search(r"```yaml\n(.*?)```", text, re.S)[1])
    shop.run("events keep --days 30")
    for command, output in examples(page):
        assert output in shop.run(command).stdout
    assert len(shop.json("experiment list --finished")["experiments"]) == 3


@pytest.mark.parametrize("page", ["Guides/Events.md", "es/Guides/Events.md"])
def test_examples_of_raw_events(shop, page):
    shop.create_flag("new_search", variations=[{"name": name, "value": name} for name in ("semantic", "words")])
    server = shop.client()

    def report(units):
        server.change("POST", f"{shop.environment}/observations", {"units": units, "wait_for_commit": True})

    (keep, _), *others = examples(page)
    shop.run(keep)
    shop.catch_up()
    groups = [("PREMIUM", "words", 200, 2), ("PREMIUM", "semantic", 200, 12), ("FREE", "words", 100, 1), ("FREE", "semantic", 100, 1)]
    for plan, variant, count, errors in groups:
        report([user(f"{plan}-{variant}-{n}", "new_search", variant, ["error"] * (n < errors), plan=plan) for n in range(count)])
    with ThreadPoolExecutor(1) as pool:
        for command, output in others:
            running = pool.submit(shop.run, command)
            while "tail" in command and not wait([running], 0.2).done:
                report([user("ana", events=["signup"], company="globex")])
            assert output in running.result().stdout


def test_a_winner_from_plan_to_history(shop):
    sized = f"{START} --baseline 10% --effect 5pp --units-per-day 300 --window 1s"
    assert re.search("higher is better.*from 10 % to 15 %.*POWER.*dry run", shop.text(f"{sized} --dry-run"))
    assert "is a decrease" in shop.run(f"{START} --baseline 10% --effect=-5pp", status=2).stderr
    shop.run("experiment show shop", status=1)
    started = shop.json(sized)
    assert started["plan"]["planned_units"] == started["sizing"]["units"]
    shop.observe("conversion", off=(500, 50), on=(500, 150))
    wait_until(lambda: '"on" is better. You can decide now.' in shop.text("experiment show shop --statistics"), 60)
    assert '"on" es mejor' in shop.text("experiment show shop --language es")
    assert "do not support" in shop.run("experiment stop shop --winner off --dry-run").stderr
    shop.run("experiment stop shop --winner ''", status=2)
    assert shop.run("experiment stop shop --winner on").stderr == ""
    shop.run(START)
    assert shop.json(f"experiment show shop --id {started['revision']}")["winner"] == "on"
    assert re.search("flag shop: goal conversion.*flag shop: winner on", shop.text("audit"))
    assert f"experiment - -> {started['revision']}" in shop.text("flag history shop")


def test_earlier_outcomes_are_excluded_and_an_open_window_decides_nothing(shop):
    assert "from 1 second to 366 days" in shop.run(f"{START} --window 0s", status=2).stderr
    assert "counts for 7d" in shop.text(START)
    earlier = [
        user(f"{name}-{index}", "shop", events=["conversion"]) | {"exposures": []}
        for name in ("off", "on")
        for index in range(100)
    ]
    send(shop.client(), shop.environment, earlier)
    wait_until(lambda: shop.json("experiment show shop")["result"]["quality"]["unexposed_units"] == 200, 60)
    shop.observe("conversion", off=(500, 50), on=(500, 150))
    result = shop.json("experiment show shop")["result"]
    assert [arm["value"] for arm in result["goal"]] == [0.1, 0.3] and result["recommendation"] == "promising"
    assert re.search(r"complete\? \[not yet\].*before the exposure: 200", shop.text("experiment show shop"))


def test_units_that_an_override_moves_are_told(shop):
    shop.run(START)
    shop.observe("conversion", off=(100, 10), on=(100, 10))
    shop.run("flag override set shop on --for plan=PREMIUM")
    assert re.search(r"separate\? \[unknown\].*flag shop \(overrides\)", shop.text("experiment show shop"))
    again = [user(f"{name}-{index}", "shop", "on", plan="PREMIUM") for name in ("off", "on") for index in range(100)]
    send(shop.client(), shop.environment, again)
    wait_until(lambda: shop.json("experiment show shop")["result"]["quality"].get("moved_units") == 100, 60)
    assert re.search(r"Do not trust.*separate\? \[no\]", shop.text("experiment show shop"))


def test_a_broken_split_has_no_winner(shop):
    shop.run(START)
    shop.observe("conversion", off=(700, 70), on=(300, 150))
    report = shop.text("experiment show shop --statistics")
    assert "The split is broken" in report and "FINDING" not in report and '"on"' not in report
    wait_until(lambda: f"{shop.name}/production shop warning" in shop.text("alert list"), 60)
    assert "do not support" in shop.run("experiment stop shop --winner on").stderr


def test_an_export_applies_during_and_after_an_experiment(shop):
    shop.run("experiment create-holdout held --unit company")
    before = shop.json("export")["flags"]
    shop.run(f"{START} --unit company --holdout held --share 50")
    exported = shop.json("export")
    assert exported["flags"] == before
    file = shop.folder / "flags.json"
    exported["flags"][1]["description"] = "edited"
    file.write_text(json.dumps(exported))
    assert shop.run("apply -f flags.json").stderr == ""
    shop.run("diff -f flags.json")
    shop.run("experiment stop shop")
    shop.run("diff -f flags.json")
    shop.run(START)
    exported["flags"][1]["rollout_percentage"] = 30
    file.write_text(json.dumps(exported))
    assert "an experiment decides rollout_percentage of" in shop.run("apply -f flags.json --dry-run").stderr


def test_a_guarded_release_shows_its_evidence(shop):
    plan = "steps: [{rollout_percentage: 50}, {rollout_percentage: 100}]\nguardrails:\n  - error_rate max=2"
    (shop.folder / "plan.yaml").write_text(plan)
    assert re.search("3.*write it like 2%", shop.run("release start shop -f plan.yaml", status=2).stderr)
    (shop.folder / "plan.yaml").write_text(plan + "%")
    assert "at most 10 % (relative) above" in shop.text("release start shop -f plan.yaml --guardrail 'latency margin=10%'")
    assert re.search("waiting for the guardrails.*No exposure has arrived", shop.text("release show shop"))
    shop.observe("error", off=(300, 3), on=(300, 90))
    wait_until(lambda: re.search("rolled back.*Measured 30 %", shop.text("experiment show shop")), 60)


def test_a_release_says_where_its_protection_ends(shop):
    start = "release start shop --steps 20%:1h,50%:1h,100% --guardrail error_rate"
    assert "requests that hang" in shop.text(f"{start} --dry-run")
    started = shop.run(f"{start} -o json")
    assert "step 3" not in started.stderr
    assert re.search("although a check holds it.*error rate.*No exposure has arrived", shop.run("release skip shop").stderr)
    assert "stays at 50 % without them" in shop.run("release abort shop --dry-run").stderr
    shop.run("flag emergency-rollback shop")
    refusal = shop.run("release resume shop", status=1).stderr
    assert "was rolled back" in refusal and "check the name" not in refusal
    assert "without the guardrails" in shop.run(f"flag rollback shop --to {json.loads(started.stdout)['revision']}").stderr


def test_proposals_show_what_is_measured(shop):
    def proposed(command):
        return shop.text(f"proposal show {shop.json(command + ' --propose')['proposal']}")

    assert "error rate: at most 2 %" in proposed("release start shop --steps 5%:1h,100% --guardrail 'error_rate max=2%'")
    assert re.search("Goal: conversion.*rollout_percentage: 20 -> 100", proposed(START))
    shop.run(START)
    assert 'with the winner "off"' in proposed("experiment stop shop --winner off")
