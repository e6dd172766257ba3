"""Writes say what users lose and gain, and a terminal asks first."""

import json
import subprocess

import pytest

from cluster import Organization, bandera
from terminal import Terminal


@pytest.fixture
def shop():
    """An organization in which everybody has the flag pay."""
    shop = Organization()
    shop.place = ("-e", f"{shop.name}/production")
    shop.revision = shop.create_flag("pay")
    yield shop
    shop.remove()


def run(*arguments):
    return subprocess.run(["bandera", *arguments], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60)


def messages(answer):
    return [effect["message"] for effect in answer["effects"]]


def value(shop):
    return bandera("evaluate", "pay", "--user", "ana", "--linearizable", *shop.place)["value"]


def test_answers_and_dry_runs_name_dependent_flags(shop):
    shop.create_flag("wallet", prerequisites=[{"flag": "pay", "variations": ["on"]}])
    for query in ("?dry_run=true", ""):
        answer = shop.operator.change("PATCH", f"{shop.flags}/pay{query}", {"rollout_percentage": 75})
        assert answer["effects"][0] == {"kind": "loss", "flag": "pay", "message": "25 % of users lose flag pay"}
        assert messages(answer)[1:] == ["25 % of users lose flag wallet, because it depends on flag pay"]
    proposal = shop.operator.change("PATCH", f"{shop.flags}/pay?proposal=true", {"enabled": False})
    assert messages(proposal)[0] == "once approved, 75 % of users lose flag pay"


def test_a_proposal_shows_its_effects_while_it_can_be_approved(shop):
    proposal = str(bandera("flag", "rollout", "pay", "75", "--propose", *shop.place)["proposal"])
    loss = "once approved, 25 % of users lose flag pay"
    assert messages(bandera("proposal", "show", proposal, *shop.place)) == [loss]
    assert f"effect: {loss}" in run("proposal", "show", proposal, "-o", "table", *shop.place).stdout
    assert messages(shop.operator.get(f"{shop.environment}/proposals", params={"effects_of": proposal}).json()) == [loss]
    revision = shop.operator.change("PATCH", f"{shop.flags}/pay", {"rollout_percentage": 90})["revision"]
    assert "effects" not in shop.operator.get(f"{shop.environment}/proposals", params={"effects_of": proposal, "at_least": revision}).json()


def test_a_script_is_warned_and_can_undo_a_completion(shop):
    assert value(shop)
    completed = run("flag", "complete", "pay", *shop.place)
    assert (completed.returncode, completed.stderr) == (0, "warning: all users lose flag pay\n")
    assert not value(shop)
    assert messages(bandera("flag", "rollback", "pay", "--to", str(shop.revision), *shop.place)) == ["all users get flag pay"]
    assert value(shop)


@pytest.mark.parametrize(("answer", "status"), [(b"n\n", 2), (b"y\n", 0)])
def test_a_terminal_asks(shop, answer, status):
    assert value(shop)
    with Terminal("flag", "complete", "pay", *shop.place) as terminal:
        terminal.shows("Continue? [y/N]")
        assert "all users lose flag pay" in terminal.text()
        terminal.press(answer)
        assert terminal.process.wait(60) == status
    assert value(shop) == (status != 0)


@pytest.mark.parametrize("command", ["disable pay", "emergency-rollback pay --reason test", "pause pay --yes", "emergency-rollback pay --yes --wait 20s --wait 30s"])
def test_kill_switches_do_not_ask(shop, command):
    with Terminal("flag", *command.split(), *shop.place) as terminal:
        terminal.shows("effect: all users lose flag pay")
    assert not value(shop)


def test_files_are_merged_and_their_effects_told(shop, tmp_path):
    assert value(shop)
    files = []
    for key in ("pay", "new"):
        (tmp_path / f"{key}.json").write_text(json.dumps({"flags": [{"key": key, "status": "active"}]}))
        files += ["-f", str(tmp_path / f"{key}.json")]
    assert len(json.loads(run("diff", *files, *shop.place).stdout)["changes"]) == 2
    with Terminal("apply", *files, *shop.place) as terminal:
        terminal.shows("all users lose flag pay")
        terminal.press(b"n\n")
        assert terminal.process.wait(60) == 2
    for options in (["--dry-run"], []):
        assert [effect["kind"] for effect in bandera("apply", *files, *options, *shop.place)["effects"]] == ["loss", "pending"]


def test_a_terminal_asks_without_standard_error(shop):
    assert value(shop)
    with Terminal("flag", "complete", "pay", *shop.place, stderr=subprocess.DEVNULL) as terminal:
        terminal.shows("Continue? [y/N]")
        assert "all users lose flag pay" in terminal.text()


def test_warnings_come_once_and_before_the_question(shop):
    bandera("plan", "put", "PREMIUM", *shop.place)
    assert value(shop)
    with Terminal("flag", "update", "pay", "--target-plans", "premium", *shop.place) as terminal:
        terminal.shows("Continue? [y/N]")
        assert b"did you mean" in terminal.output
        terminal.press(b"y\n")
        terminal.shows("effect:")
        assert terminal.output.count(b"did you mean") == 1


def test_a_file_is_refused_before_the_question(shop, tmp_path):
    assert value(shop)
    (file := tmp_path / "flags.json").write_text(json.dumps({"flags": [{"key": "pay"}]}))
    with Terminal("apply", "-f", str(file), *shop.place) as terminal:
        assert terminal.process.wait(60) == 1
        terminal.text()
        assert b"cannot become draft" in terminal.output and b"[y/N]" not in terminal.output


def test_nobody_loses_a_flag_between_the_changes_of_a_file(shop, tmp_path):
    def losses(members, **flag):
        segments = [{"key": key, "included": [user]} for key, user in zip("ab", members)]
        flags = [{"key": "beta", "status": "active", "enabled": True, **flag}]
        (file := tmp_path / "flags.json").write_text(json.dumps({"segments": segments, "flags": flags}))
        answer = bandera("apply", "-f", str(file), *shop.place)
        bandera("flag", "get", "beta", "--linearizable", *shop.place)
        return [effect for effect in answer.get("effects", []) if effect["kind"] == "loss"]

    def rules(segment):
        return [{"id": "r", "clauses": [{"operator": "segment", "values": [segment]}], "serve": {"variation": "on"}}]

    losses(["ana", "luis"], rules=rules("a"))
    assert losses(["luis", "ana"], rules=rules("b")) == []
    override = {"level": "user", "subject": "ana", "variation": "on"}
    assert losses(["luis", "ana"], overrides=[override]) == []
    assert losses(["luis", "ana"], rules=rules("b")) == []


def test_a_repeated_option_is_named(shop):
    result = run("experiment", "start", "pay", "--goal", "latency", "--goal", "conversion", "--dry-run", *shop.place)
    assert result.returncode == 0 and "--goal is given more than once" in result.stderr


def test_every_door_warns_of_an_inverted_flag(shop, tmp_path):
    variations = [{"name": "off", "value": False}, {"name": "on", "value": True}]
    answer = shop.operator.change("POST", shop.flags, {"key": "web", "variations": variations})
    assert "--on-variation on --off-variation off" in answer["warnings"][0]
    created = run("flag", "create", "cli", "--variation", "false=false", "--variation", "true=true", *shop.place)
    assert created.returncode == 0 and "flag cli is inverted" in created.stderr
    (tmp_path / "flags.json").write_text(json.dumps({"flags": [{"key": "file", "variations": variations}]}))
    for options in (["--dry-run"], []):
        assert run("apply", "-f", str(tmp_path / "flags.json"), *options, *shop.place).stderr.count("flag file is inverted") == 1
