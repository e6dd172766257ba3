"""Signing in, completion and questions, in a real terminal."""

import json
import os
import re
import subprocess

import pytest

from cluster import WEB, Client, bandera
from terminal import Terminal


@pytest.fixture
def newcomer(monkeypatch, tmp_path):
    """Removes all settings of the command line."""

    def forget():
        for name in [name for name in os.environ if name.startswith("BANDERA_") or name.endswith("DISPLAY")]:
            monkeypatch.delenv(name)
        monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))

    return forget


def member(organization, name):
    organization.operator.change("PUT", f"{organization.path}/members/{name}", {"role": "release_manager"})
    return organization.create_token({"id": name, "role": "release_manager", "member": name})


def test_login_saves_a_profile_and_logout_ends_its_session(organization, newcomer, tmp_path):
    browser = Client()
    browser.post("/panel/sign-in", data={"token": member(organization, "ana")})
    newcomer()
    with Terminal("login", f"{WEB}/panel/acme/production/flags") as login:
        login.shows("enter the code")
        link, code = re.search(r"Open (\S+)\s+and enter the code (\S+)", login.output.decode()).groups()
        assert "is signed in" in browser.post(link, data={"code": code}).text
        login.shows(f"signed in as member/{organization.name}/ana")
        assert login.process.wait(60) == 0
    organization.catch_up()
    bandera("flag", "create", "mine")
    organization.catch_up()
    assert bandera("flag", "get", "mine")["created_by"] == f"member/{organization.name}/ana"
    (profile,) = tmp_path.rglob("default.json")
    assert profile.stat().st_mode & 0o077 == 0
    session = Client(json.loads(profile.read_text())["token"])
    assert session.get(organization.flags).ok
    bandera("logout")
    organization.catch_up()
    assert session.get(organization.flags).status_code == 401


def test_completion_knows_keys_and_environments(organization, tmp_path):
    for key in ("dark_mode", "dark_charts", "pay"):
        organization.create_flag(key)
    organization.catch_up()
    (tmp_path / "completion").write_bytes(subprocess.check_output(["bandera", "--generate-completion-script", "bash"]))

    def complete(line):
        script = f"""
            source completion; compopt() {{ :; }}
            COMP_WORDS=({line}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1)); COMP_LINE='{line}'; COMP_POINT=${{#COMP_LINE}}
            _bandera bandera "${{COMP_WORDS[-1]}}" "${{COMP_WORDS[-2]}}"; echo "${{COMPREPLY[@]}}"
        """
        variables = os.environ | {"BANDERA_ENVIRONMENT": f"{organization.name}/production"}
        return subprocess.run(["bash", "-c", script], cwd=tmp_path, env=variables, capture_output=True, text=True, timeout=60).stdout.split()

    assert complete("bandera flag on dar") == ["dark_charts", "dark_mode"]
    assert complete("bandera flag list -e pro") == ["production"]


def test_a_terminal_offers_to_propose(organization):
    place = f"{organization.name}/guarded"
    path = f"/api/v1/environments/{place}"
    organization.operator.change("PUT", path, {"approvals": 1})
    organization.operator.change("POST", f"{path}/flags", {"key": "pay"})
    with Terminal("flag", "on", "pay", "-e", place) as terminal:
        terminal.shows("Propose it?")
        terminal.press(b"y\n")
        assert terminal.process.wait(60) == 0
        organization.catch_up()
        (proposal,) = bandera("proposal", "list", "-e", place)["proposals"]
        terminal.text()
        assert f"/panel/{place}/approvals#proposal-{proposal['id']}" in terminal.output.decode()
