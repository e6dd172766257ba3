"""Raw events: their rows, their limits and their delivery."""

import itertools
import json
from datetime import date
from decimal import Decimal

import pytest

from bandera._evaluation.evaluator import evaluate
from bandera._usage.recorder import Recorder
from bandera._usage.reports import encode_raw_reports
from bandera._usage.tracking import track
from driver import ruleset_of
from fakes import PATIENCE, flag

RELEASED = flag("released", revision=3, release=2, target_plans=["PRO"], phase={"id": 3, "experiment": 2})
RULESET = ruleset_of({"flags": [flag("a", revision=7), RELEASED]})
ANA = {"targetingKey": "ana", "plan": "PRO"}


def bodies_of(recorder):
    return [report.body for report in encode_raw_reports(recorder.drain_raw(), map(str, itertools.count()))]


def rows_of(recorder):
    return json.loads(bodies_of(recorder)[0])["events"]


def nested(depth):
    return {"a": nested(depth - 1)} if depth else 1


def test_evaluations_add_up_and_other_events_have_a_row_each():
    recorder = Recorder()
    for now, key in enumerate(["a", "a", "unknown", "released"], 1):
        evaluate(RULESET, key, ANA, now, recorder)
    for _ in range(2):
        evaluate(RULESET, "released", {"targetingKey": "x" * 1025, "role": "\ud800"}, 5, recorder)
    track(recorder, RULESET, "latency", ANA, 6, "a", 1.5, "off")
    for key in None, None, "a", "unknown":
        track(recorder, RULESET, "order", {}, 7, key, None, None)
    for name in "evaluation", "$eligible_error", "click", "", 5:
        track(recorder, RULESET, name, ANA, 8, None, None, None)
    ana, order = {"user": "ana", "plan": "PRO", "count": 1}, {"name": "order", "time": 7, "count": 1}
    assert rows_of(recorder) == [
        {"name": "evaluation", "flag": "a", "variant": "on", "revision": 7, **ana, "time": 1, "count": 2},
        {"name": "evaluation", "flag": "released", "variant": "on", "revision": 3, "phase": 3, **ana, "time": 4},
        {"name": "evaluation", "flag": "released", "variant": "off", "revision": 3, "role": "(others)", "time": 5, "count": 2},
        {"name": "latency", "flag": "a", "variant": "off", "revision": 7, **ana, "sum": 1500, "time": 6},
        order,
        order,
        order | {"flag": "a", "variant": "on", "revision": 7},
        order | {"flag": "unknown"},
    ]


def test_metadata_is_copied_and_an_event_is_kept_without_invalid_metadata():
    recorder, cycle, largest = Recorder(), {}, {"a": "é" * 2044}
    cycle["self"] = cycle
    native = {"on": date(2026, 1, 1), "list": [Decimal("1.5"), None], 1: {}}
    invalid = [cycle, nested(9), {"a": largest["a"] + "x"}, {"a": "\ud800"}, {"a": object()}, {"a": float("nan")}, [], "a"]
    for metadata in native, largest, nested(8), *invalid:
        track(recorder, RULESET, "click", ANA, 0, "a", None, None, metadata)
    native["list"].clear()
    copies = [{"on": "2026-01-01", "list": [1.5, None], "1": {}}, largest, nested(8)]
    assert [row.get("metadata") for row in rows_of(recorder)] == copies + [None] * len(invalid)


@pytest.mark.parametrize(("count", "size", "kept_min"), [(50_010, 0, 50_000), (4300, 4000, 4000)])
def test_rows_and_bytes_are_limited_also_while_they_are_in_flight(count, size, kept_min):
    recorder, metadata = Recorder(), b'{"a":"%b"}' % (b"x" * size)

    def add():
        recorder.add_raw(("order", None, None, None, None), (None,) * 5, 0, 0, metadata)

    for _ in range(count):
        add()
    bodies = bodies_of(recorder)
    reports = list(map(json.loads, bodies))
    kept = [len(report["events"]) for report in reports]
    assert max(map(len, bodies)) <= 1 << 20 and max(kept) <= 10_000 and kept_min <= sum(kept) < count
    assert sum(kept) + sum(report["events_dropped"] for report in reports) == count
    add()
    recorder.release_raw()
    add()
    assert (recorder.raw.dropped, len(recorder.raw.rows)) == (1, 1)


def test_events_are_collected_only_while_responses_ask_for_them(node, connect):
    client = connect(node)
    for name, keep in ("discarded", False), ("ignored", True), ("kept", True):
        node.receipt = {"keep_events": keep}
        client.track(name, ANA, metadata={"items": 2})
        assert client.flush(PATIENCE)
    client.wait_until_ready(PATIENCE)
    node.receipt = {}
    client.is_enabled("menu")
    assert client.flush(PATIENCE)
    assert [(row["name"], row["metadata"]) for row in node.raw_events()] == [("kept", {"items": 2})]


def test_events_are_sent_without_a_flush(node, connect):
    node.receipt = {"keep_events": True}
    connect(node, report_interval=0.01).track("order")
    node.wait(node.raw_events)


def test_observations_pass_raw_events_that_are_repeated(node, connect):
    node.receipt, node.raw_status, node.flags["released"] = {"keep_events": True}, 503, RELEASED
    client, reports = connect(node), node.posts["reports"]
    client.wait_until_ready(PATIENCE)
    client.is_enabled("menu", ANA)
    assert not client.flush(0)
    node.wait(lambda: len(node.raw_events()) > 1)
    client.is_enabled("released", ANA)
    node.wait(lambda: any("observations" in report for report in reports))
    node.raw_status = 200
    assert client.flush(PATIENCE)
    *attempts, last = (report for report in reports if "events" in report)
    assert attempts == attempts[:1] * len(attempts) and [row["flag"] for row in last["events"]] == ["released"]
    assert (node.count(), client.dropped) == (2, 0)
