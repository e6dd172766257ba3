"""Patterns without programs, late heartbeats, and nodes that ask for patience."""

import time
from contextlib import ExitStack
from datetime import datetime, timedelta, timezone

import pytest

from programs import eventually
from scripted import ScriptedNode, change, event, flag


@pytest.fixture
def pairs(sdks):
    """Each driver with a node of its own, so that all wait at once."""
    with ExitStack() as stack:
        yield [(sdk, stack.enter_context(ScriptedNode())) for sdk in sdks]
        for sdk in sdks:
            sdk.reset()


def test_a_pattern_without_a_program_is_told_once(sdk, node):
    clause = {"operator": "matches", "values": ["(?=a)"], "programs": [None]}
    rules = [{"clauses": [clause], "serve": {"variation": "on"}}]
    stream = node.serve(sdk, flag("first", rules=rules))
    assert [sdk.details("first")["error"] for _ in range(2)] == ["GENERAL"] * 2
    stream.send(change(2, flag("first", "changed", rules=rules)) + change(3, flag("second", rules=rules)))
    stream.send(change(4, flag("later")))
    first, second = (error["message"] for error in sdk.errors_before("later"))
    assert "'first'" in first and "--compiled" in first and "'second'" in second and "'first'" not in second


def test_only_heartbeats_that_agree_set_the_clock_back(pairs):
    def heartbeat(seconds_ago):
        return event("heartbeat", time_ms=int((time.time() - seconds_ago) * 1000), stale=False)

    started = flag("a", start_date=(datetime.now(timezone.utc) - timedelta(seconds=30)).isoformat())
    streams = {sdk: node.serve(sdk, started) for sdk, node in pairs}
    for sdk, stream in streams.items():
        stream.send(heartbeat(63) + heartbeat(60) + heartbeat(60) + change(2, flag("later")))
        sdk.reach(2)
        assert sdk.value("a") == "kept", sdk
        stream.lag_ms = 60_000
    for sdk in streams:
        eventually(lambda: sdk.value("a") == "off")


def test_retry_after_is_respected(sdk, node):
    sdk.start(**node.settings)
    stream = node.accept()
    refused_at = time.monotonic()
    stream.refuse(503, "Retry-After: 1\r\n")
    node.accept()
    assert time.monotonic() - refused_at >= 1
