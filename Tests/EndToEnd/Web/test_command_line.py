"""Live views, waiting for nodes, and the built-in manual."""

import json
import os
import signal
import subprocess

import pytest

from cluster import HOME, HOST, PORT_BASE, bandera, wait_until
from terminal import Terminal


def run(*arguments):
    return subprocess.run(["bandera", *arguments], capture_output=True, text=True, timeout=120)


def member(number):
    port = PORT_BASE + 70 + number
    return {"id": number, "region": "MX", "peer": f"{HOST}:{port + 100}", "client": f"{HOST}:{port}"}


def add(number, wait):
    node = member(number)
    addresses = ["--peer-address", node["peer"], "--client-address", node["client"]]
    return run("cluster", "add", "--id", str(number), "--region", "MX", *addresses, "--wait", wait)


def roles(*options):
    return {node["id"]: node["role"] for node in bandera("cluster", "status", *options)["nodes"]}


@pytest.fixture
def start(tmp_path, monkeypatch):
    """Starts nodes of a separate cluster. Commands know only the address of node 1."""
    monkeypatch.setenv("BANDERA_ENDPOINTS", member(1)["client"])
    processes = []

    def start_node(number, *options):
        shared = json.loads((HOME / f"node-{number}.json").read_text())
        configuration = {
            "cluster": shared["cluster"],
            "node": number,
            "data": f"data-{number}",
            "join": number > 1,
            "members": [member(known) for known in range(1, number + 1)],
            "tls": {name: str(HOME / path) for name, path in shared["tls"].items()},
        }
        path = tmp_path / f"{number}.json"
        path.write_text(json.dumps(configuration))
        processes.append(subprocess.Popen(["bandera", "node", "--config", path, *options]))
        wait_until(lambda: number > 1 or run("cluster", "status").returncode == 0, 60)
        return processes[-1]

    yield start_node
    for process in processes:
        process.kill()
        process.wait()


@pytest.mark.parametrize("ending, status", [(b"q", 0), (b"\x03", 2), (signal.SIGTERM, 2), (signal.SIGHUP, 2)])
def test_top_restores_the_terminal(ending, status):
    with Terminal("cluster", "top") as top:
        top.shows("3 of 3 voters reachable, failure tolerance 1")
        assert not top.is_restored()
        (top.press if isinstance(ending, bytes) else top.process.send_signal)(ending)
        assert top.process.wait(60) == status
        assert top.is_restored()


def test_top_can_be_suspended_and_resized():
    with Terminal("cluster", "top") as top:
        top.shows("ENTRIES/S")
        top.press(b"\x1a")
        wait_until(lambda: os.waitpid(top.process.pid, os.WUNTRACED | os.WNOHANG)[0], 60)
        assert top.is_restored()
        top.resize(5, 30)
        top.process.send_signal(signal.SIGCONT)
        top.shows("more lines)")


def test_top_survives_the_loss_of_its_node_and_of_all_nodes(start):
    first, second = start(1, "--initialize"), start(2)
    assert add(2, "1m").returncode == 0
    with Terminal("cluster", "top", "--interval", "100ms", "--timeout", "3s") as top:
        top.shows("as seen by node 1")
        first.kill()
        top.shows("as seen by node 2")
        top.shows("LOST, 0 of 1 voters")
        second.kill()
        top.shows("STALE")
        start(1)
        top.shows("1 of 1 voters reachable")


def test_membership_changes_wait_for_their_nodes(start):
    start(1, "--initialize")
    start(2)
    added = add(2, "1m")
    assert added.returncode == 0, added.stderr
    bandera("cluster", "promote", "2", "--wait", "1m")
    assert bandera("cluster", "transfer", "--to", "2", "--wait", "1m")["leader"] == 2

    late = add(3, "1s")
    assert late.returncode == 7 and "the change is committed, but" in late.stderr
    early = run("cluster", "promote", "3", "--wait", "100ms")
    assert early.returncode == 7 and "cannot promote node 3" in early.stderr
    assert roles()[3] == "learner"
    assert run("cluster", "promote", "9", "--wait", "5m").returncode == 1

    command = ["bandera", "cluster", "replace", "1", "3", "--wait", "1m"]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as replace:
        assert replace.stderr.readline().startswith("waiting: ")
        start(3)
        assert replace.wait(120) == 0, replace.stderr.read()
    third = member(3)["client"]
    assert set(roles("--endpoint", third)) == {2, 3}
    bandera("cluster", "remove", "2", "--wait", "1m", "--endpoints", third)
    assert roles("--endpoints", third) == {3: "leader"}


def test_a_transfer_outlasts_a_slow_disk(start):
    start(1, "--initialize")
    heir = start(2)
    assert add(2, "1m").returncode == 0
    bandera("cluster", "promote", "2", "--wait", "1m")
    # The next fsync of each thread takes longer than an election.
    delay = ["strace", "-f", "-o", os.devnull, "-e", "trace=fdatasync", "-e", "inject=fdatasync:delay_enter=1000000:when=1"]
    with subprocess.Popen([*delay, "-p", str(heir.pid)], stderr=subprocess.PIPE, text=True) as tracer:
        try:
            assert "attached" in tracer.stderr.readline()
            assert bandera("cluster", "transfer", "--to", "2", "--wait", "1m")["leader"] == 2
        finally:
            tracer.terminate()


def test_watch_prints_a_line_of_json_for_a_change(organization):
    with Terminal("overview", "--watch", "--organization", organization.name, "-o", "json") as watch:
        watch.shows('"active_features":0')
        organization.create_flag("watched")
        watch.shows('"active_features":1')
        assert json.loads(watch.output.splitlines()[0])["active_features"] == 0


def test_watch_ends_when_its_token_is_revoked(organization, monkeypatch):
    viewer = organization.client("viewer")
    monkeypatch.setenv("BANDERA_TOKEN", viewer.token)
    with Terminal("release", "list", "-w", "-e", f"{organization.name}/production") as watch:
        watch.shows("q: quit")
        organization.revoke(viewer)
        assert watch.process.wait(60) == 4
        assert watch.is_restored()


@pytest.mark.parametrize(
    "command, message",
    [
        ("cluster top", "requires a terminal"),
        ("cluster status --interval 2s", "requires --watch"),
        ("cluster status --watch --interval 1ms", "at least 100ms"),
        ("cluster promote 9 --wait soon", "not a duration"),
        ("explain nothing", "quorum"),
    ],
)
def test_invalid_usage(command, message):
    result = run(*command.split())
    assert result.returncode == 2 and message in result.stderr


def test_every_listed_topic_fits_a_terminal():
    topics = [line.split()[0] for line in run("explain").stdout.splitlines()[1:]]
    assert "quorum" in topics
    for topic in topics:
        assert 0 < max(map(len, run("explain", topic).stdout.splitlines())) < 80


def test_man_pages_have_no_warnings(tmp_path):
    assert run("man-pages", tmp_path / "man1").returncode == 0
    pages = "".join(page.read_text() for page in sorted(tmp_path.glob("man1/*.1")))
    shown = subprocess.run(["groff", "-man", "-ww", "-Tutf8", "-P-cbou"], input=pages, capture_output=True, text=True)
    assert (shown.returncode, shown.stderr) == (0, "")
    for text in ("bandera-flag-override-set - ", "--peer-address host:port", "bandera cluster promote 4 --wait 5m"):
        assert text in shown.stdout
