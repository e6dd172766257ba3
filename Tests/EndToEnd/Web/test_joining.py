"""Three machines in three commands, with the commands of Operating.md, and the demo."""

import json
import os
import re
import socket
import subprocess
from pathlib import Path

import pytest
import requests

from cluster import HOST, PORT_BASE, wait_until

PAGES = Path(__file__).parents[3] / "Sources/Documentation"
VARIABLES = {name: value for name, value in os.environ.items() if not name.startswith("BANDERA_")}
PATIENCE = 90


def commands(page="Operations/Operating.md"):
    """The page's commands for machines 1 to 3."""
    return re.findall(r"flags-\d\$ bandera (cluster (?:create|join) .*)", (PAGES / page).read_text())


class Program:
    """A command that keeps running."""

    def __init__(self, folder, arguments, token="", program="bandera", settings=None):
        self.output, self.log = folder.with_suffix(".out"), folder.with_suffix(".log")
        with open(self.output, "w") as output, open(self.log, "w") as log:
            variables = VARIABLES | (settings or {}) | {"BANDERA_JOIN_TOKEN": token}
            self.process = subprocess.Popen([program, *arguments], env=variables, stdin=subprocess.DEVNULL, stdout=output, stderr=log)

    def printed(self, pattern):
        def matches():
            assert self.process.poll() is None, self.log.read_text()
            return re.findall(pattern, self.output.read_text())

        return wait_until(matches, PATIENCE)

    def tokens(self):
        self.printed("keep it secret")
        return self.printed(r"bandera_join_\S+")

    def fails(self, status, text):
        assert self.process.wait(PATIENCE) == status, self.log.read_text()
        assert text in self.log.read_text()

    def kill(self):
        self.process.kill()
        self.process.wait()


class Machines:
    def __init__(self, folder):
        self.folder = folder
        self.programs = []
        self.program, self.settings = "bandera", {}

    def run(self, name, arguments, token=""):
        self.programs.append(Program(self.folder / f"{name}-{len(self.programs)}", arguments, token, self.program, self.settings))
        return self.programs[-1]

    def start(self, number, *options, token="", name=None):
        name = name or str(number)
        command = re.sub(r"flags-\d\.example\.com", HOST, commands()[number - 1]).split()
        place = ["--port", str(PORT_BASE + 60 + number), "--directory", str(self.folder / name)]
        return self.run(name, [*command, *place, *options], token)

    def invite(self, *options, name="1"):
        return self.run("invite", ["cluster", "invite", "--directory", str(self.folder / name), *options])

    def voters(self):
        """The ids of all members if all are healthy voters."""
        command = ["bandera", "cluster", "status", "--profile", self.folder / "1/profile.json"]
        result = subprocess.run(command, env=VARIABLES, capture_output=True, text=True, timeout=PATIENCE)
        nodes = json.loads(result.stdout or "{}").get("nodes", [])
        if all(node["health"] == "healthy" and node["role"] != "learner" for node in nodes):
            return sorted(node["id"] for node in nodes)
        return None


@pytest.fixture
def machines(tmp_path):
    machines = Machines(tmp_path)
    yield machines
    for program in machines.programs:
        program.kill()


def test_three_commands_make_three_voters_and_survive_a_restart(machines):
    assert commands() == commands("es/Operations/Operating.md")
    first = machines.start(1)
    tokens = first.tokens()
    others = [machines.start(number, token=token) for number, token in zip((2, 3), tokens, strict=True)]
    for other in others:
        other.printed("is a voter")
    wait_until(lambda: machines.voters() == [1, 2, 3], PATIENCE)
    assert requests.get(first.printed(r"http://\S+/panel/\S+")[0], timeout=PATIENCE).ok

    key = (machines.folder / "2/node-key.pem").read_text()
    assert all(key != path.read_text() for path in (machines.folder / "1").rglob("*.pem"))
    assert [path.parent.parent.name for path in machines.folder.rglob("ca-key.pem")] == ["1"]
    assert all("bandera_join_" not in program.log.read_text() for program in machines.programs)

    for program in (first, *others):
        program.kill()
    again = [machines.start(1), machines.start(2, token=tokens[0]), machines.start(3)]
    wait_until(lambda: machines.voters() == [1, 2, 3], PATIENCE)
    assert [program.output.read_text() for program in again] == ["", "", ""]
    machines.start(3, token=tokens[0], name="4").fails(4, "was already used by node")

    again[0].kill()
    (machines.folder / "1/data").rename(machines.folder / "lost")
    assert machines.start(1).process.wait(PATIENCE) == 1


def test_bad_tokens_add_no_member(machines):
    earlier = machines.start(1, name="earlier")
    foreign = earlier.tokens()[0]
    earlier.kill()
    machines.start(2, token=foreign).fails(5, "firewall")

    token = machines.start(1).tokens()[0]
    machines.start(2, token=foreign).fails(4, "no valid certificate from the CA in the join token")
    machines.start(2).fails(2, "no join token was given")
    for mistyped in (token[:-1], token[:40] + "x" + token[40:], "secret"):
        machines.start(2, token=mistyped).fails(2, "incomplete or mistyped")
    invitation = machines.invite("--expires", "1ms")
    invitation.fails(7, "expired unused")
    machines.start(2, token=re.search(r"bandera_join_\S+", invitation.output.read_text())[0]).fails(4, "expired")
    machines.start(2, token=token, name="1").fails(1, "set up differently")
    wait_until(lambda: machines.voters() == [1], PATIENCE)


def test_an_interrupted_join_continues(machines):
    machines.start(1, "--tokens", "0").printed("Created the cluster")
    invitation = machines.invite()
    (token,) = invitation.tokens()
    with socket.create_server((HOST, PORT_BASE + 162)):
        machines.start(2, token=token).fails(1, "use another --port")
    wait_until(lambda: machines.voters() == [1], PATIENCE)

    second = machines.start(2, token=token)
    wait_until((machines.folder / "2/node.json").exists, PATIENCE)
    second.kill()
    assert invitation.process.wait(PATIENCE) == 0
    machines.start(2)
    wait_until(lambda: machines.voters() == [1, 2], PATIENCE)
    machines.invite(name="2").fails(1, "on the machine that created the cluster")


def test_the_demo_serves_the_panel_and_the_shop(machines):
    demo = machines.run("demo", ["demo", "--regions", "MX,CO"])
    demo.printed("Press Ctrl-C")
    assert requests.get(demo.printed(r"http://\S+/panel/\S+")[0], timeout=PATIENCE).ok
    ((origin, other, token),) = demo.printed(r"(http://\S+)/shop/#ports=\d+,(\d+)&token=(\S+)")
    assert requests.get(f"{origin}/shop/", timeout=PATIENCE).ok

    def evaluate():
        url = f"http://127.0.0.1:{other}/ofrep/v1/evaluate/flags"
        headers = {"Authorization": f"Bearer {token}", "Origin": origin}
        return requests.post(url, json={"context": {"targetingKey": "ana"}}, headers=headers, timeout=PATIENCE)

    assert wait_until(evaluate, PATIENCE).headers["Access-Control-Allow-Origin"] == origin
    demo.process.terminate()
    assert demo.process.wait(PATIENCE) == 0
