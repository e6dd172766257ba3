"""The Swift client's limits, files and choice of node, against scripted nodes."""

import contextlib
import random
import socket
import subprocess

import pytest

from apps import ANA, LUIS


def connected(start, node, **options):
    app = start(urls=[node.url], **options)
    node.accept({"menu": True})
    assert app("ready") == "ready"
    return app


def test_damaged_streams(program):
    subprocess.run([program, "fuzz"], check=True)


def test_nearest_node_is_chosen_again_after_a_pause(start, node, other):
    other.near.set()
    app = start(urls=[node.url, other.url])
    other.accept({"menu": 1})
    app.until("ready", 1)
    app("pause")
    other.near.clear()
    node.near.set()
    app("resume")
    node.accept({"menu": 2})
    app.until("ready", 2)


def test_node_that_never_answers(start, node):
    app = start(urls=[node.url], timeout=200)
    assert (app("ready"), app("error")) == ("stale", "the node does not answer")


def test_start_does_not_wait_for_each_silent_node(start, node, other):
    node.near.set()
    node.answer("evaluation", flags={"menu": True})
    other.answer("evaluation", flags={"menu": False})
    app = start(urls=[other.url, f"{other.url}/", node.url], timeout=3000)
    node.refuse(503)
    assert (app("ready"), app.value()) == ("stale", True)
    assert other.streams.empty()


def test_report_passes_a_silent_node(start, node):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        app = start(urls=[f"http://127.0.0.1:{silent.getsockname()[1]}", node.url], timeout=300)
        app("metric", name="order")
        app("flush", times=2)
    assert node.report_ids() == 1


def test_prefetch_brings_back_no_older_value(start, node):
    app = connected(start, node)
    node.answer("evaluation", flags={"menu": True})
    app("prepare", context=LUIS)
    node.push({"menu": False}, revision=11)
    app.until("ready", False)
    assert app("prefetch", context=LUIS) == {"thrown": "the node is behind"}
    assert (app("switch"), app.value()) == ("loading", None)


def test_events_are_refused_while_the_context_is_rejected(start, node):
    app = connected(start, node)
    node.close()
    node.refuse(403)
    app.until("error", True)
    assert (app("track", name="click", key="menu"), app("metric", name="order")) == (False, False)
    app("identify", context=ANA, signature="ab")
    assert (app("track", name="click", key="menu"), app("metric", name="order")) == (True, True)


def test_outage_is_told_once(start, node):
    app = connected(start, node)
    app("observe", key="menu")
    node.push({"menu": True}, revision=11)
    node.close()
    node.refuse(503, "another message")
    node.hold()
    assert app("seen") == [["ready", True], ["stale", True]]


def test_redirect_is_not_followed(start, node, other):
    app = start(urls=[node.url])
    node.refuse(307, location=f"{other.url}/api/v1/environments/acme/production/events")
    assert app("ready") == "stale"
    assert other.streams.empty()


@pytest.mark.parametrize("endless", ["line", "revision"])
def test_endless_input(start, node, endless):
    app = connected(start, node)
    text = "x" * 2**20
    for index in range(33):
        try:
            node.write(text) if endless == "line" else node.push({f"flag{index}": text}, partial=True)
        except ConnectionError:
            break
    app.until("stale", True)
    assert "more than the client can hold" in app("error")


def test_events_faster_than_the_client_reads(start, node):
    app = connected(start, node)
    # On Linux, a cancelled request may keep its socket until the data pauses.
    with contextlib.suppress(ConnectionError):
        for _ in range(500):
            node.write("event: bookmark\ndata: {}\n\n" * 20_000)
    node.left()
    app.until("stale", True)
    assert "more than the client can hold" in app("error")


@pytest.mark.parametrize("depth", [400, 100000])
def test_deep_value(start, node, depth):
    app = connected(start, node)
    flag = '{"key":"menu","reason":"DEFAULT","value":' + "[" * depth + "]" * depth + "}"
    node.write('event: values\ndata: {"revision":11,"snapshot":true,"partial":false,"flags":[' + flag + "]}\n\n")
    app.until("stale", True)


def test_deep_context(start, node):
    app = connected(start, node)
    app("nest")
    app.until("error", True)
    assert "nested too deeply" in app("error")


def test_unsent_usage_is_bounded(start, node):
    app = connected(start, node)
    node.answer("usage", 503)
    assert app("metric", name="order", metadata={"a": "x" * 4000}, times=1000) is False
    node.answer("usage")
    app("flush", times=2)
    assert node.report_ids() == 100
    assert app("metric", name="order") is True


def test_usage_can_be_off(start, node):
    app = connected(start, node, usage=False)
    app.value()
    app("flush")
    assert node.reports == []


def test_released_client_disconnects(start, node):
    connected(start, node)("release")
    node.left()


def test_secret_token_is_refused(start, node):
    assert "client_sdk" in start(urls=[node.url], token="bandera_server_sdk_test").created["thrown"]


def test_cache_of_another_user_or_with_damage_is_ignored(start, node, other, tmp_path):
    def store():
        app = connected(start, node, cache=str(tmp_path))
        app("flush")
        app.kill()

    def first_status(**options):
        app = start(urls=[other.url], cache=str(tmp_path), **options)
        app.kill()
        return app.created

    store()
    file = tmp_path / "acme/production.flags"
    whole = file.read_bytes()
    assert b"ana" not in whole and b"bandera_client_sdk" not in whole
    assert first_status() == "stale"
    assert first_status(context=LUIS) == "loading"
    assert first_status(token="bandera_client_sdk_other") == "stale"
    flips = [whole[:at] + bytes([whole[at] ^ 1]) + whole[at + 1:] for at in random.Random(1).sample(range(len(whole)), 8)]
    for damaged in [b"", whole[:-1], whole.replace(b"true", b"false"), *flips]:
        file.write_bytes(damaged)
        assert first_status() == "loading"
    store()
    assert first_status() == "stale"


def test_cache_that_cannot_be_written(start, node, tmp_path):
    (tmp_path / "acme").touch()
    assert connected(start, node, cache=str(tmp_path))("flush") == "ready"
