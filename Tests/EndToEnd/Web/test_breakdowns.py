"""Metrics from raw events, saved metrics, and what experiments do with them."""

import random
from statistics import mean

import pytest

from cluster import wait_until
from keeping import Keeper, ago, unit
from observations import user

PLANS = ["FREE", "PREMIUM"]


@pytest.fixture
def shop():
    shop = Keeper()
    yield shop
    shop.remove()


def figures(results):
    """Units and value, by event, segment and variation."""
    return {
        (result["metric"]["event"], result.get("segment", ""), arm["variation"]): (arm["units"], pytest.approx(arm["value"]))
        for result in results
        for arm in result["arms"]
    }


def change(shop, command):
    answer = shop.json(command)
    shop.catch_up()
    return answer


def evaluate(shop, flag, keys):
    """The variations of users, as the node assigns them to exposures that name none."""
    since = ago(milliseconds=0)
    shop.commit(units=[user(key, flag) for key in keys])
    return {event["user"]: event for event in shop.events(name="evaluation", flag=flag, **{"from": since})}


def test_a_breakdown_equals_the_figures_of_its_events(shop):
    """The exposure of a user and the outcomes are on different nodes."""
    chance = random.Random(1)
    people = [
        {
            "key": f"u{n}",
            "variation": chance.choice(["on", "off"]),
            "context": {
                "plan": chance.choice(PLANS),
                "region": chance.choice(["MX", "CO"]),
                "role": "USER",
                "company": f"c{n % 3}",
            },
            "errors": chance.choice([0, 0, 1, 2]),
            "orders": [chance.randrange(10_000) / 100 for _ in range(chance.randrange(3))],
        }
        for n in range(150)
    ]
    shop.spread([user(one["key"], "shop", one["variation"], ["error"] * one["errors"], **one["context"]) for one in people])
    shop.spread(
        [unit(one["key"], context=one["context"], value=value) for one in people for value in one["orders"]] + [unit("stranger")]
    )
    metrics = {
        "error_rate": lambda group: mean(one["errors"] for one in group),
        "share(order)": lambda group: mean(bool(one["orders"]) for one in group),
        "count(order)": lambda group: mean(len(one["orders"]) for one in group),
        "sum(order)": lambda group: mean(sum(one["orders"]) for one in group),
        "sum(order) cap=50": lambda group: mean(min(50, sum(one["orders"])) for one in group),
    }
    for by in ("plan", "region", "role", "company"):
        groups = {}
        for one in people:
            groups.setdefault((one["context"][by], one["variation"]), []).append(one)
        answer = shop.read("breakdown", flag="shop", by=by, metrics=",".join(metrics))
        size = len(answer["results"]) // len(metrics)
        for index, (text, compute) in enumerate(metrics.items()):
            found = {key[1:]: value for key, value in figures(answer["results"][index * size :][:size]).items()}
            assert found == {key: (len(group), compute(group)) for key, group in groups.items()}, (by, text)
        assert (answer["comparisons"], answer["warnings"]) == (0, [])
    assert shop.json("events breakdown error_rate --flag shop --by company")["results"] == answer["results"][:size]
    assert "ordr" in shop.read("breakdown", metrics="sum(ordr)")["warnings"][0]
    for query, status in (
        ({"metrics": "sum("}, 400),
        ({"flag": "shop", "holdout": "shop"}, 400),
        ({"flag": "x"}, 404),
        ({"experiment": 1}, 404),
    ):
        assert shop.get("breakdown", **query).status_code == status, query


def test_saved_metrics_serve_goals_guardrails_and_releases(shop):
    shop.create_flag("menu", rollout_percentage=0)
    shop.run("metric save revenue 'sum(order) cap=500' --description 'Per user'")
    change(shop, "metric save crashes 'share(crash) lower'")
    assert [metric["name"] for metric in shop.json("metric list")["metrics"]] == ["crashes", "revenue"]
    for name, definition in (("Bad Name", "conversion"), ("broken", "sum("), ("circle", "@circle")):
        assert shop.operator.put(f"{shop.path}/saved-metrics/{name}", json={"definition": definition}).status_code == 400, name
    assert "revenu" in shop.run("experiment start shop --goal @revenu", status=2).stderr

    shop.run("experiment start shop --goal @revenue --guardrail '@crashes max=2%' --secondary-goal @crashes")
    shop.run("release start menu --steps 10%:1h,100% --guardrail '@crashes max=2%'")
    shop.run("metric remove crashes")
    change(shop, "metric save revenue 'count(order)'")
    plan, (release,) = shop.json("experiment show shop")["plan"], shop.read("releases")["releases"]
    assert plan["goal"].items() >= {"event": "order", "aggregation": "sum", "cap": 500}.items()
    for metric in (plan["guardrails"][0]["metric"], plan["secondary_goals"][0], release["plan"]["guardrails"][0]["metric"]):
        assert (metric["event"], metric["lower_is_better"]) == ("crash", True)
    shop.commit(units=[unit("ana", value=30)] * 2)
    assert list(figures(shop.read("breakdown", metrics="@revenue")["results"]).values()) == [(1, 2)]
    assert shop.get("breakdown", metrics="@crashes").status_code == 400


def test_secondary_goals_and_later_metrics_are_compared_but_do_not_decide(shop):
    started = change(
        shop, "experiment start shop --goal conversion --secondary-goal 'share(signup)' --secondary-goal 'sum(order)'"
    )
    units = []
    for n in range(200):
        for arm in ("off", "on"):
            events = ["conversion"] * (n < 40) + ["signup"] * (n < (120 if arm == "on" else 20)) + [("order", n % 5)]
            events += ["refund"] * (n < (160 if (arm, n % 2) == ("on", 1) else 20))
            units.append(user(f"{arm}{n}", "shop", arm, events, plan=PLANS[n % 2]))
    shop.spread(units)
    shop.catch_up()

    result = shop.json("experiment show shop")["result"]
    goals = {
        ("signup", "", "off"): (200, 0.1),
        ("signup", "", "on"): (200, 0.6),
        ("order", "", "off"): (200, 2),
        ("order", "", "on"): (200, 2),
    }
    assert figures(result["secondary_goals"]) == goals
    assert [goal["arms"][1]["finding"] for goal in result["secondary_goals"]] == ["better", "undecided"]
    assert result["goal"][1]["finding"] == "undecided" and result["recommendation"] != "promising"
    assert "signup" in shop.run("experiment show shop -o table").stdout
    recomputed = shop.read("breakdown", experiment=started["revision"])
    assert figures(recomputed["results"]) == goals | {("conversion", "", arm): (200, 0.2) for arm in ("off", "on")}

    def refunds(*more):
        answer = shop.json(f"events breakdown 'share(refund) lower' {' '.join(more)} --experiment shop --by plan")
        return answer["comparisons"], {one["segment"]: one["arms"][1] for one in answer["results"][:2]}

    (few, alone), (many, together) = refunds(), refunds("conversion", "'sum(order)'")
    assert {plan: (arm["value"], arm["finding"]) for plan, arm in alone.items()} == {
        "FREE": (0.1, "undecided"),
        "PREMIUM": (0.8, "worse"),
    }
    assert (few, many) == (2, 6) and together["PREMIUM"]["p_value"] == pytest.approx(
        3 * alone["PREMIUM"]["p_value"], rel=0.01, abs=0
    )


def test_a_growing_share_moves_nobody(shop):
    keys = [f"u{n}" for n in range(300)]

    def arms():
        return {key: event["variation"] for key, event in evaluate(shop, "shop", keys).items() if event["phase"]}

    change(shop, "experiment start shop --goal conversion --share 20")
    before = arms()
    change(shop, "flag rollout shop 60")
    after = arms()
    assert 30 < len(before) < 90 and 140 < len(after) < 220 and before.items() <= after.items()
    experiment = shop.json("experiment show shop")
    assert experiment["plan"]["share"] == 60 and sum(arm["units"] for arm in experiment["result"]["quality"]["arms"]) == len(
        after
    )
    assert shop.operator.patch(f"{shop.flags}/shop", json={"rollout_percentage": 40}).status_code == 409


def test_a_holdout_is_compared_with_everybody_else(shop):
    shop.run("experiment create-holdout held --share 30")
    shop.run("experiment start shop --goal conversion --holdout held")
    change(shop, "experiment stop shop --winner on")
    served = {key: event["variation"] for key, event in evaluate(shop, "shop", [f"u{n}" for n in range(400)]).items()}
    orders = {key: n % 7 + (10 if served[key] == "on" else 0) for n, key in enumerate(served)}
    shop.spread([unit(key, value=value) for key, value in orders.items()] + [unit("stranger", value=999)])
    answer = shop.json("events breakdown 'sum(order)' --holdout held")
    ((held, others),) = (result["arms"] for result in answer["results"])
    assert (held["variation"], others["variation"]) == ("holdout", "treatment")
    for arm, variation in ((held, "off"), (others, "on")):
        values = [value for key, value in orders.items() if served[key] == variation]
        assert (arm["units"], arm["value"]) == (len(values), pytest.approx(mean(values)))
    assert (others["finding"], answer["comparisons"]) == ("better", 1)
    assert "behind this holdout" in shop.json("events breakdown --holdout shop")["warnings"][0]
    change(shop, "flag rollout held 100")
    evaluate(shop, "shop", list(served))
    shop.spread([unit(key, value=50) for key in served])
    ended = shop.json("events breakdown 'sum(order)' --holdout held")
    assert ended["results"] == answer["results"] and ["has ended" in warning for warning in ended["warnings"]] == [True]


@pytest.mark.parametrize("slow, status, cause", [(0, "active", "passed"), (30, "rolled_back", "breach")])
def test_a_percentile_guardrail_sees_what_the_mean_hides(shop, slow, status, cause):
    """`slow` percent of the users wait 600 ms, and the others 100 ms."""
    start = "release start shop --steps 50%,100%:1h --guardrail"
    shop.change_flag("shop", rollout_percentage=0)
    change(shop, f"{start} 'p95(latency) max=500ms'")
    latencies = {"off": [100] * 100, "on": [600] * slow + [100] * (100 - slow)}
    shop.spread([user(f"{arm}{n}", "shop", arm, [("latency", latencies[arm][n % 100])]) for n in range(500) for arm in latencies])

    def decisions():
        return shop.read("experiments", flag="shop", include_finished="true")["experiments"][0].get("decisions")

    assert wait_until(decisions, 60)[0]["cause"] == cause
    flag = shop.read("flags/shop")
    assert flag["status"] == status and (slow or flag["rollout_percentage"] == 100)
