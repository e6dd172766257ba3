"""Usage, exposures and events: in the reports of each SDK, and in the cluster's metrics."""

from collections import Counter

import pytest

from cluster import NODES
from drivers import ANA
from nodes import URLS, settings
from programs import eventually
from proxy import Proxy
from scripted import change, flag

HALVES = [{"variation": "on", "weight": 50}, {"variation": "off", "weight": 50}]
EXPERIMENT = {"revision": 1, "weights": HALVES, "phase": {"id": 1, "experiment": 1, "events": ["evaluation", "order"]}}


def rows(reports, member):
    return [row for report in reports for row in report.get(member) or []]


def test_exposures_have_the_labels_of_their_context(sdk, node):
    node.serve(sdk, flag("a", revision=1, release=1, phase={"id": 1, "experiment": 1, "events": ["evaluation"]}))
    full = {"company": "globex", "plan": "PREMIUM", "region": "MX"}
    for labels in [full, full | {"role": "ADMIN"}, full | {"region": "AR"}, {"plan": ""}, {"company": "x" * 1025}]:
        sdk.details("a", {"targetingKey": "ana"} | labels)
    sdk.call("flush")
    counts = Counter()
    for row in rows(node.accepted_reports(), "observations"):
        counts[tuple(map(row.get, ["variant", "company", "plan", "region"]))] += row["count"]
    assert counts == {
        ("on", "globex", "PREMIUM", "MX"): 2,
        ("on", "globex", "PREMIUM", "AR"): 1,
        ("on", None, None, None): 1,
        ("on", "(others)", None, None): 1,
    }


def test_different_values_of_a_percentile_are_not_added_up(sdk, node):
    phase = {"id": 1, "experiment": 1, "events": ["evaluation", "latency"], "percentile_events": ["latency"]}
    node.serve(sdk, flag("a", revision=1, release=1, phase=phase))
    for value in [8, 80, 80.001, 81, 2000]:
        sdk.call("track", event="latency", flag="a", context=ANA, value=value)
    sdk.call("flush")
    found = {(row["count"], row["sum"]) for row in rows(node.accepted_reports(), "observations")}
    # A report can leave between the two values that may be added up.
    assert found - {(1, 8000), (1, 80_000), (1, 2_000_000)} in [{(2, 161_001)}, {(1, 80_001), (1, 81_000)}]
    assert sum(count for count, _ in found) == 5


def test_a_full_buffer(fresh_sdk, node):
    sdk, batch = fresh_sdk, 20_000
    node.report_status = 503
    stream = node.serve(sdk, flag("a", **EXPERIMENT, variations=None))
    before, units = sdk.memory("VmRSS"), 0
    while sdk.status()["dropped"] < 2 * batch:
        assert units < 1_000_000, "the buffer has no limit"
        contexts = [{"targetingKey": f"u{number}", "company": f"c{number}"} for number in range(units, units + batch)]
        sdk.call("time", flag="a", contexts=contexts, seconds=0)
        units += batch
    assert sdk.memory("VmHWM") - before < 512

    node.report_status = 200
    # The number of dropped events can follow in a report of its own.
    for _ in range(2):
        eventually(lambda: "failure" not in sdk.call("flush", may_fail=True))
    reports = node.accepted_reports()
    assert max(len(body) for _, body in node.reports) <= 1 << 20
    for report in reports:
        assert sum(len(rows([report], member)) for member in ("usage", "users", "observations")) <= 10_000
        assert sum(len(row["keys"]) for row in rows([report], "users")) <= 50_000
    assert sum(part.get("dropped", 0) for part in reports + rows(reports, "observations")) >= 2 * batch
    arms = Counter(row["arm"] for row in rows(reports, "observations") if "arm" in row)
    assert arms[0] == pytest.approx(arms[1], rel=0.1) and 1000 < arms.total() < 400_000

    stream.send(change(2, flag("later")))
    # That the node rejects reports can be an error of its own.
    assert set(Counter(error["code"] for error in sdk.errors_before("later")).values()) == {1}


def use(sdk, key):
    """Lets 40 users use the flags `key` and `key-test`. Returns the units and the orders that the experiment must show."""
    units, orders = Counter(), Counter()
    for number in range(40):
        user = {"targetingKey": f"usuário-{number}", "plan": ("FREE", "PREMIUM")[number % 2]}
        for _ in range(3):
            sdk.details(key, user)
        sdk.call("track", event="latency", flag=key, context=user, value=number + 0.5)
        sdk.call("track", event="feedback", flag=key, context=user, value=number % 6)
        if number % 4 == 0:
            sdk.call("track", event="error", flag=key, context=user)
        variant = sdk.details(f"{key}-test", user)["variant"]
        sdk.call("track", event=f"{key}-order", context=user, value=number * 1.25)
        units[variant] += 1
        orders[variant] += number * 1.25
        if number == 20:
            sdk.call("flush")
    sdk.details("unknown", ANA)
    sdk.call("flush")
    return {variant: (units[variant], pytest.approx(orders[variant])) for variant in units}


def test_the_cluster_counts_everything_once(sdks, organization, client, tmp_path):
    operator, environment = organization.operator, organization.environment
    for sdk in sdks:
        organization.create_flag(sdk.language, rollout_percentage=50, salt="same")
        organization.create_flag(f"{sdk}-test")
        plan = {"goal": {"event": f"{sdk}-order", "aggregation": "sum"}}
        revision = operator.change("POST", f"{organization.flags}/{sdk}-test/experiment", plan)["revision"]
    # A second node gets a copy of each report, as after an answer that was lost.
    proxy = Proxy(tmp_path, "", f"""
        location / {{ proxy_pass {URLS[0]}; proxy_http_version 1.1; }}
        location ~ /reports$ {{ proxy_pass {URLS[0]}; mirror /copy; }}
        location = /copy {{ internal; proxy_pass {URLS[1]}$request_uri; }}
    """)
    try:
        sdks.connect(**settings(organization, client, urls=[proxy.address], discover=False))
        sdks.reach(revision)
        expected = {sdk.language: use(sdk, sdk.language) for sdk in sdks}
        for sdk in sdks:
            sdk.call("close")
    finally:
        proxy.stop()

    def read(path, **parameters):
        """Reads after all nodes have committed the reports that they have."""
        receipts = [client.change("POST", f"http://{node}{environment}/observations", {"wait_for_commit": True}) for node in NODES]
        parameters["at_least"] = max(receipt["revision"] for receipt in receipts)
        return operator.get(f"{environment}/{path}", params=parameters).json()[path]

    def goal(key):
        arms = read("experiments", flag=f"{key}-test")[0]["result"]["goal"]
        return {arm["variation"]: (arm["units"], arm["units"] * (arm.get("value") or 0)) for arm in arms}

    metrics = []
    for key, arms in expected.items():
        (usage,) = read("metrics", flag=key)
        assert (usage["usage_count"], usage["error_rate"]) == (120, pytest.approx(10 / 120)), key
        assert usage["users"] == pytest.approx(40, abs=2), key
        assert sum(row["evaluations"] * row["latency_ms"] for row in usage["variations"]) == pytest.approx(120 * 20), key
        metrics.append(usage | {"flag": None, "last_updated": None})
        eventually(lambda: goal(key) == arms)
    assert metrics == metrics[:1] * len(metrics)
