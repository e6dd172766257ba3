"""In a terminal, a command asks before users lose a flag."""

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
    shop.create_flag("pay")
    yield shop
    shop.remove()


def run(*arguments):
    return subprocess.run(["bandera", *arguments], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60)


def value(shop):
    return bandera("evaluate", "pay", "--user", "ana", "--linearizable", *shop.place)["value"]


@pytest.mark.parametrize(("answer", "status"), [(b"n\n", 2), (b"y\n", 0)])
def test_a_terminal_asks(shop, answer, status):
    assert value(shop)
    with Terminal("flag", "complete", "pay", *shop.place) as terminal:
        terminal.shows("Continue? [y/N]")
        assert "all users lose flag pay" in terminal.text()
        terminal.press(answer)
        assert terminal.process.wait(60) == status
    assert value(shop) == (status != 0)


@pytest.mark.parametrize(
    "command",
    [
        "disable pay",
        "emergency-rollback pay --reason test",
        "pause pay --yes",
        "emergency-rollback pay --yes --wait 20s --wait 30s",
    ],
)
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


def test_a_terminal_asks_before_steps_that_wait_for_nothing(shop):
    bandera("flag", "rollout", "pay", "0", *shop.place)
    assert not value(shop)
    with Terminal("release", "start", "pay", "--steps", "5%,100%", *shop.place) as terminal:
        terminal.shows("Continue? [y/N]")
        assert b"5%:manual" in terminal.output
        terminal.press(b"n\n")
        assert terminal.process.wait(60) == 2
    assert not value(shop)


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
        assert terminal.process.wait(60) == 0
        terminal.text()
        assert b"updated flag pay" in terminal.output
        assert terminal.output.count(b"did you mean") == terminal.output.count(b"lose flag pay") == 1


def test_a_file_is_refused_before_the_question(shop, tmp_path):
    assert value(shop)
    (file := tmp_path / "flags.json").write_text(json.dumps({"flags": [{"key": "pay"}]}))
    with Terminal("apply", "-f", str(file), *shop.place) as terminal:
        assert terminal.process.wait(60) == 1
        terminal.text()
        assert b"cannot become draft" in terminal.output and b"[y/N]" not in terminal.output
