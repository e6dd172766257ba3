"""Bad streams and contexts: a client keeps its flags, is told once, and its memory stays bounded."""

import contextlib
import re

import pytest

from drivers import ANA, encoded
from programs import eventually
from scripted import TOKEN, ScriptedNode, change, event, flag, hello

MIB = 1 << 20
# The largest event has 64 MiB, and a buffer that grows is copied.
GROWTH_MIB_MAX = 512


def recover(sdk, stream):
    """Checks that the client has kept its flag and its place, resumes the stream, and returns the errors until then."""
    assert sdk.value("a") == "kept"
    assert stream.headers["Last-Event-ID"] == "1-01"
    stream.open().send(hello() + change(2, flag("later")))
    errors = sdk.errors_before("later")
    assert (sdk.status()["state"], sdk.value("a")) == ("live", "kept")
    return errors


def test_the_request_names_the_sdk(sdk, node):
    headers = node.serve(sdk).headers
    assert (headers["Authorization"], headers["Bandera-Level"]) == (f"Bearer {TOKEN}", "2")
    assert re.fullmatch(rf"{sdk.language}/\d+\.\d+\.\d+", headers["Bandera-SDK"])


def test_malformed_events(sdk, node):
    start = '{"revision": 2, "key": "a", "flag": '
    for number, data in enumerate([start, start + "7}", "[]", "[" * 100_000]):
        stream = node.accept().open() if number else node.serve(sdk, flag("a"))
        stream.send((hello() if number else "") + f"id: 2-01\nevent: change\ndata: {data}\n\n")
        stream.wait_until_left()
    assert len(recover(sdk, node.accept())) == 1


def test_half_an_event_and_then_silence(sdks):
    with contextlib.ExitStack() as stack:
        nodes = [stack.enter_context(ScriptedNode()) for _ in sdks]
        for sdk, node in zip(sdks, nodes):
            node.serve(sdk, flag("a")).send(change(2, flag("a", "half"))[:-1])
        for sdk, node in zip(sdks, nodes):
            assert len(recover(sdk, node.accept())) == 1, sdk


@pytest.mark.parametrize("gzip", [False, True], ids=["plain", "gzip"])
def test_an_endless_event(fresh_sdk, node, gzip):
    node.serve(fresh_sdk, flag("a")).close()
    before = fresh_sdk.memory("VmRSS")
    stream = node.accept().open(gzip)
    stream.send(hello() + 'event: change\ndata: {"key": "')
    # With gzip, each chunk has 1 MiB and expands to 1 GiB.
    chunk = stream.encode(b"x" * MIB) * (1024 if gzip else 1)
    for _ in range(1024):
        if not stream.ended.is_set():
            stream.send_chunk(chunk)
    stream.wait_until_left()
    # The end of the first stream may be an error of its own.
    assert len(recover(fresh_sdk, node.accept())) in (1, 2)
    assert fresh_sdk.memory("VmHWM") - before < GROWTH_MIB_MAX


def test_a_later_level(sdk, node):
    stream = node.serve(sdk, flag("a", future={"unknown": []}))
    rules = [{"id": "r", "clauses": [{"operator": "future", "values": [{}]}], "serve": {"future": 1}}]
    stream.send(event("future", news=[1]))
    for revision in (2, 3):
        stream.send(change(revision, flag("new", level=3, rules=rules)))
        sdk.reach(revision)
        details = sdk.details("new", default="mine")
        assert (details["value"], details["reason"], details["error"]) == ("mine", "ERROR", "GENERAL")
    stream.send(change(4, flag("later")))
    assert len(sdk.errors_before("later")) == 1
    assert sdk.value("a") == "kept"


def test_a_rejected_token_is_read_again(sdk, node, tmp_path):
    path = tmp_path / "token"
    path.write_text(f"{TOKEN}\n")
    node.serve(sdk, flag("a"), token=None, token_file=str(path)).close()
    for _ in range(3):
        node.accept().refuse(401)
    (tmp_path / "draft").write_text("renewed\n")
    (tmp_path / "draft").replace(path)
    while (stream := node.accept()).headers["Authorization"] != "Bearer renewed":
        stream.refuse(401)
    errors = recover(sdk, stream)
    assert [error["code"].lower() for error in errors].count("unauthorized") == 1
    assert TOKEN not in str(errors)


def test_a_redirect_is_not_followed(sdk, node):
    with ScriptedNode() as other:
        node.serve(sdk, flag("a")).close()
        stream = node.accept()
        stream.write(f"HTTP/1.1 307 Moved\r\nLocation: {other.url}/events\r\nContent-Length: 0\r\n\r\n".encode())
        stream.shut_down()
        recover(sdk, node.accept())
        assert other.streams.empty()


def by_email(key):
    clause = {"attribute": "email", "operator": "ends_with", "values": ["@acme.example"]}
    return flag(key, rollout_percentage=50, rules=[{"id": "staff", "clauses": [clause], "serve": {"variation": "on"}}])


def test_half_surrogates(sdk, node):
    node.serve(sdk, by_email("a"))
    for context in ({"targetingKey": "ana\ud800"}, ANA | {"email": "\udc00@acme.example"}):
        details = sdk.details("a", context, default="mine")
        assert (details["value"], details["error"]) == ("mine", "INVALID_CONTEXT")
        sdk.call("track", event="click", flag="a", context=context | {"plan": "\ud83d"})
    assert sdk.value("a", ANA | {"email": "😀@acme.example", "unread": "\ud800"}) == "kept"
    sdk.call("flush")
    # A node would reject the whole report.
    assert not re.search(r"\\ud[89a-f]", repr(eventually(node.accepted_reports)))


def test_a_huge_context(fresh_sdk, node):
    context = dict.fromkeys(map(str, range(1_000_000)), 0)
    context |= {"targetingKey": "k" * 100_000, "company": "c" * 100_000, "email": "e" * MIB + "@acme.example"}
    # Encoding holds Python's lock, which the node needs for its heartbeats.
    line = encoded("details", flag="a", context=context)
    node.serve(fresh_sdk, by_email("a"))
    assert fresh_sdk.call_many([line])[0]["reason"] == "TARGETING_MATCH"
    fresh_sdk.call("flush")
    (report,) = eventually(node.accepted_reports)
    assert [row["company"] for row in report["usage"]] == ["(others)"]
    assert len(str(report)) < 1000
