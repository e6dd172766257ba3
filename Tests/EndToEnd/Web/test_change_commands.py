"""Proposals and promotions with the real command line. Tests/Server/ChangesTests covers their logic."""

import json
import os
import subprocess

import pytest

from cluster import Organization
from terminal import Terminal

PROMOTE = ("--from", "staging", "--to", "production")


class Shop(Organization):
    """An organization with production and staging, and commands that see all earlier changes."""

    def __init__(self):
        super().__init__()
        self.operator.change("PUT", f"/api/v1/environments/{self.name}/staging", {})

    def run(self, *arguments, place="production", output="json", **variables):
        self.catch_up()
        command = ["bandera", *map(str, arguments), "-e", f"{self.name}/{place}", "-o", output]
        return subprocess.run(
            command, env=os.environ | variables, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120
        )

    def do(self, *arguments, **options):
        result = self.run(*arguments, **options)
        assert result.returncode == 0, result.stderr
        return json.loads(result.stdout)

    def refusal(self, *arguments, **options):
        result = self.run(*arguments, **options)
        assert result.returncode != 0, result.stdout
        return result.stderr

    def flag(self, key):
        return self.do("flag", "get", key)

    def stage(self, key, **fields):
        flag = {"key": key, "enabled": True, "status": "active", "rollout_percentage": 100}
        self.operator.change("POST", f"/api/v1/environments/{self.name}/staging/flags", flag | fields)

    def member(self, name):
        role = "release_manager"
        self.do("member", "put", name, "--role", role)
        return {"BANDERA_TOKEN": self.create_token({"id": name, "role": role, "member": name})}


@pytest.fixture
def shop():
    shop = Shop()
    yield shop
    shop.remove()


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


@pytest.mark.parametrize(("answer", "status", "rollout"), [(b"n\n", 2, 100), (b"y\n", 0, 10)])
def test_a_terminal_asks_before_a_promotion_takes_a_feature_away(shop, answer, status, rollout):
    shop.stage("pay", rollout_percentage=10)
    shop.create_flag("pay")
    with Terminal("flag", "promote", "pay", *PROMOTE, "--include", "rollout", "-e", f"{shop.name}/production") as terminal:
        terminal.shows(f"This changes {shop.name}/production. Continue? [y/N]")
        terminal.press(answer)
        assert terminal.process.wait(60) == status
    assert shop.flag("pay")["rollout_percentage"] == rollout


def test_a_terminal_asks_before_it_undoes_a_flag_in_another_environment_than_the_last(shop, monkeypatch):
    shop.stage("pay")
    shop.create_flag("pay")
    shop.do("flag", "off", "pay")
    shop.do("flag", "rollout", "pay", 7, place="staging")
    shop.catch_up()
    monkeypatch.setenv("BANDERA_ENVIRONMENT", f"{shop.name}/production")
    with Terminal("undo", "pay") as terminal:
        terminal.shows(f"You last changed pay in {shop.name}/staging.")
        terminal.press(b"n\n")
        assert terminal.process.wait(60) == 2
    assert not shop.flag("pay")["enabled"]
