"""Counting, and the encoding of reports."""

import itertools
import json
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from random import Random

import pytest

from bandera._evaluation.evaluator import evaluate
from bandera._evaluation.phases import Observation
from bandera._usage.buffer import Buffer
from bandera._usage.recorder import Recorder
from bandera._usage.reports import encode_reports
from bandera._usage.tracking import track
from driver import ruleset_of
from fakes import flag

WEIGHTS = [{"variation": "on", "weight": 50}, {"variation": "off", "weight": 50}]
RELEASE = {"id": 3, "experiment": 2, "events": ["error", "$eligible_error", "latency"]}
EXPERIMENT = {"id": 5, "experiment": 5, "events": ["order"], "window_seconds": 60}
RULESET = ruleset_of(
    {
        "flags": [
            flag("plain"),
            flag("released", release=2, phase=RELEASE, target_plans=["PRO"]),
            flag("timed", release=2, phase=RELEASE | {"events": ["latency", "gain"], "percentile_events": ["latency", "gain"]}),
            flag("tested", weights=WEIGHTS, phase=EXPERIMENT),
        ]
    }
)
ANA = {"targetingKey": "ana", "plan": "PRO"}


def reports_of(buffer):
    return [json.loads(report.body) for report in encode_reports(buffer, map(str, itertools.count()), 0)]


def tracked(*events):
    recorder = Recorder()
    for now, (event, context, key, value) in enumerate(events):
        track(recorder, RULESET, event, context, now, key, value, None)
    [report] = reports_of(recorder.drain())
    return report


def test_a_report_has_usage_users_and_exposures():
    recorder = Recorder()
    for now, key in enumerate(["released", "released", "missing"], 7):
        evaluate(RULESET, key, ANA, now, recorder)
    evaluate(RULESET, "tested", {"role": "x" * 1025}, 9, recorder)
    assert reports_of(recorder.drain()) == [
        {
            "id": "0",
            "start": 7,
            "dropped": 0,
            "observations": [
                {"flag": "released", "phase": 3, "unit": "ana", "arm": 1, "variant": "on", "plan": "PRO", "time": 7, "count": 2}
            ],
            "usage": [
                {"flag": "released", "variant": "on", "plan": "PRO", "counts": {"evaluations": 2}},
                {"flag": "tested", "role": "(others)", "counts": {"evaluations": 1}},
            ],
            "users": [{"flag": "released", "variant": "on", "keys": ["ana"]}],
        }
    ]
    assert reports_of(recorder.drain()) == []


def test_invalid_unicode_is_an_error_only_where_a_flag_reads_it():
    recorder, key = Recorder(), {"targetingKey": "\ud800", "plan": "PRO"}
    cases = [("plain", {"plan": "\udc00"}), ("released", key), ("released", {"plan": "\udc00"}), ("tested", key)]
    outcomes = [evaluate(RULESET, name, context, 0, recorder) for name, context in cases]
    assert [outcome.variant or outcome.error_code for outcome in outcomes] == ["on", "on", *["INVALID_CONTEXT"] * 2]
    [report] = reports_of(recorder.drain())
    assert [row["plan"] for row in report["usage"]] == ["(others)", "PRO", "(others)", "PRO"]
    assert report.keys().isdisjoint({"users", "observations"})


def test_a_custom_event_with_a_flag_counts_only_for_that_flag():
    report = tracked(("order", ANA, "plain", 1), ("order", ANA, "tested", 2), ("$eligible_error", ANA, None, None))
    assert [(row["flag"], row["sum"]) for row in report["observations"]] == [("tested", 2000)]


def test_a_sum_that_would_lose_digits_goes_on_in_another_row():
    buffer, phase = Buffer(), RULESET.flags["released"].compiled().phase
    for _ in range(10):
        buffer.observe(Observation(phase, "ana", "event", "order"), 10**15, 0)
    assert sorted(row["sum"] for row in reports_of(buffer)[0]["observations"]) == [10**15, 9 * 10**15]


def test_latencies_add_up():
    report = tracked(("latency", ANA, "released", 1.5), ("latency", ANA, "released", timedelta(seconds=1)))
    assert report["usage"][0]["counts"] == {"latencies": 2, "latency_microseconds": 1_001_500}
    assert [(row["event"], row["count"], row["sum"]) for row in report["observations"]] == [("latency", 2, 1_001_500)]


@pytest.mark.parametrize(
    ("event", "groups"),
    [
        ("latency", [[0], [0.099], [0.1], [0.101, 0.11], [0.111], [0.991, 1], [1.001, 1.1], [10.001, 11], [99.001, 100]]),
        ("gain", [[-0.11, -0.101], [-0.1], [0.1], [0.101]]),
    ],
)
def test_values_of_a_percentile_add_up_only_if_two_digits_are_equal(event, groups):
    report = tracked(*[(event, ANA, "timed", value) for group in groups for value in group])
    rows = [(row["count"], row.get("sum", 0)) for row in report["observations"]]
    assert rows == [(len(group), round(sum(group) * 1000)) for group in groups]


def test_labels_beyond_the_limits_add_up_as_others():
    recorder = Recorder()
    for company in ["x" * 1025, "\ud800", "x" * 1024, ""]:
        evaluate(RULESET, "released", ANA | {"company": company}, 0, recorder)
    [report] = reports_of(recorder.drain())
    assert [(row.get("company"), row["count"]) for row in report["observations"]] == [("(others)", 2), ("x" * 1024, 1), (None, 1)]


def test_only_the_error_of_an_exposed_context_is_eligible():
    report = tracked(("error", ANA, "released", None), ("error", {"targetingKey": "luis"}, "released", None))
    rows = [(row["unit"], row["event"]) for row in report["observations"]]
    assert rows == [("ana", "error"), ("ana", "$eligible_error"), ("luis", "error")]


def test_outcomes_in_a_window_keep_their_times():
    report = tracked(("order", ANA, None, -0.0025), ("order", ANA, None, 2), ("other", ANA, None, 1))
    assert [(row["flag"], row["time"], row["sum"]) for row in report["observations"]] == [("tested", 0, -3), ("tested", 1, 2000)]


@pytest.mark.parametrize(
    "event",
    [
        ("click", ANA, None, None),
        ("latency", ANA, "plain", None),
        ("latency", ANA, "plain", -1),
        ("feedback", ANA, "plain", 6),
        ("order", ANA, None, float("nan")),
        ("order", ANA, None, 10**400),
        ("order", ANA, None, "much"),
        ([], ANA, None, 1),
    ],
    ids=range(8),
)
def test_an_invalid_event_counts_as_dropped(event):
    assert tracked(event) == {"id": "0", "start": 0, "dropped": 1}


def test_a_full_buffer_counts_or_drops_every_event():
    buffer, random, phase = Buffer(scale=0.001), Random(1), RULESET.flags["tested"].compiled().phase
    for number in range(4000):
        if (counts := buffer.counts(f"f{random.randrange(50)}", "on", (None, str(number), None, None, None), 0)) is not None:
            counts["evaluations"] = counts.get("evaluations", 0) + 1
        buffer.observe(Observation(phase, str(number), "arm", number % 2), 0, 0)
    [report] = reports_of(buffer)
    assert len(report["usage"]) == 40 and report["usage"][-1]["company"] == "(others)"
    assert Counter(row.get("arm") for row in report["observations"]) == {0: 100, 1: 100, None: 1}
    assert report["observations"][-1] == {"flag": "tested", "phase": 5, "dropped": 3800}
    assert sum(row["counts"]["evaluations"] for row in report["usage"]) + 200 + report["dropped"] == 8000


def test_long_keys_fill_a_buffer_sooner():
    buffer = Buffer(scale=0.001)
    for number in range(100):
        buffer.counts("f", "on", (f"{number:1000}", None, None, None, None), 0)
    assert buffer.is_urgent and buffer.dropped > 80


def test_reports_fit_the_limits_of_a_node():
    buffer = Buffer()
    buffer.usage = {("f", "on", str(number), None, None, None): {"views": 1} for number in range(10_500)}
    buffer.users = {("f", "on"): set(map(str, range(60_000))), ("g", None): {f"{n:\1>1024}" for n in range(300)}}
    assert all(len(report.body) <= 1 << 20 for report in encode_reports(buffer, itertools.repeat("x" * 128), 0))
    reports = reports_of(buffer)
    keys = [sum(len(row["keys"]) for row in report.get("users", [])) for report in reports]
    assert max(keys) <= 50_000 and sum(keys) == 60_300
    assert all(len(report.get("usage", [])) + len(report.get("users", [])) <= 10_000 for report in reports)


def test_counts_are_exact_while_threads_evaluate_and_drain():
    recorder, buffers, interval = Recorder(), [], sys.getswitchinterval()

    def work(thread):
        for number in range(3000):
            evaluate(RULESET, "released", {"targetingKey": str(number % 7), "plan": "PRO"}, 0, recorder)
            if number % 100 == thread:
                buffers.extend(reports_of(recorder.drain()))

    sys.setswitchinterval(1e-5)
    try:
        with ThreadPoolExecutor(6) as pool:
            list(pool.map(work, range(6)))
    finally:
        sys.setswitchinterval(interval)
    reports = buffers + reports_of(recorder.drain())
    assert sum(row["counts"]["evaluations"] for report in reports for row in report["usage"]) == 18_000
    assert sum(row["count"] for report in reports for row in report["observations"]) == 18_000
