"""Seeded events, and the answers that pandas gives about them."""

import os
import re
import time

import numpy as np
import pandas as pd
import pytest

EVENTS = int(os.environ.get("BANDERA_ENGINE_EVENTS", 1_000_000))
FLAG = "checkout"
FLAGS = [FLAG, "search"]
DIMENSIONS = ["total", "plan", "role", "region", "company"]
# So many rows fit into the megabyte of a report.
BATCH = 3000


def seeded(size, seed=1, users=None, reported=0):
    """Rows as SDKs report them. Some share a millisecond, lack a plan, or contradict their user's other rows.

    Only /reports takes rows without a user or with a count, so only the first `reported` ones can be such.
    """
    random = np.random.default_rng(seed)
    user = random.integers(users or size // 10, size=size)
    is_odd = np.arange(size) < reported

    def mostly(values, stride):
        return np.array(values)[(user // stride + (random.random(size) < 0.02)) % len(values)]

    name = random.choice(["evaluation", "click", "error", "latency", "order"], size, p=[0.5, 0.1, 0.05, 0.2, 0.15])
    flag = np.where(name == "order", "", random.choice(FLAGS, size, p=[0.8, 0.2]))
    amount = random.integers(300_000, size=size)
    columns = {
        "time": int(time.time() - 3600) * 1000 - random.integers(size // 4, size=size) * 1000,
        "name": name,
        "flag": flag,
        "variant": np.where(flag == "", "", mostly(["off", "on"], 1)),
        "user": np.where(is_odd & (random.random(size) < 0.05), "", np.char.add("user-", user.astype(str))),
        "company": mostly([f"company-{number}" for number in range(120)], 3),
        "plan": mostly(["free", "pro", "enterprise", ""], 2),
        "role": mostly(["admin", "member", "guest"], 8),
        "region": mostly(["MX", "BR", "CO", "CL", "AR"], 24),
        "count": np.where(is_odd, random.choice([1, 2, 5], size), 1),
        "sum": np.select([name == "latency", name == "order"], [amount, amount - 5_000]),
    }
    return pd.DataFrame(columns)


def orders(users):
    """An order of each user."""
    return seeded(max(len(users), 10))[: len(users)].assign(user=users, name="order", flag="", variant="", sum=0)


def report(rows):
    """The body for /reports. The metadata has the number of each row."""
    return {"events": [row | {"metadata": {"n": number}} for number, row in zip(rows.index, rows.to_dict("records"))]}


def observations(rows):
    """The same for /observations."""
    units = []
    for number, row in zip(rows.index, rows.to_dict("records")):
        context = {"targetingKey": row["user"]} | {key: row[key] for key in DIMENSIONS[1:] if row[key]}
        event = {key: row[key] for key in ("time", "flag", "variant") if row[key]} | {"metadata": {"n": number}}
        if row["name"] == "evaluation":
            units.append({"context": context, "exposures": [event]})
        else:
            value = {"value": row["sum"] / 1000} if row["name"] in ("latency", "order") else {}
            units.append({"context": context, "events": [event | {"name": row["name"]} | value]})
    return {"units": units}


def as_rows(events):
    """Listed or exported events, as they were reported."""
    rows = pd.DataFrame(events).rename(columns={"variation": "variant"})
    rows["time"] = pd.to_datetime(rows.time, format="ISO8601").dt.as_unit("ms").astype("int64")
    rows["sum"] = (rows.value * 1000).round().astype("int64")
    return rows.set_axis([metadata["n"] for metadata in rows.metadata])


def check_rows(found, expected):
    assert found.id.is_unique and len(found) == len(expected)
    pd.testing.assert_frame_equal(found.sort_index()[expected.columns], expected, check_index_type=False)


def percentile(values, level):
    """NaN if there are too few values for a confidence interval."""
    values = values.dropna()
    return values.quantile(level) if len(values) > 1.959964**2 * level / (1 - level) else np.nan


def ratio(above, below):
    return above.sum() / below.sum() if below.sum() else np.nan


# Each takes the totals of units: the count of an event under its name, and the sum of its values under name_sum.
METRICS = {
    "share(click)": lambda units: (units.click > 0).mean(),
    "count(order)": lambda units: units.order.mean(),
    "sum(order) cap=250": lambda units: units.order_sum.clip(upper=250).mean(),
    "mean(latency)": lambda units: ratio(units.latency_sum, units.latency),
    "rate(error/evaluation)": lambda units: ratio(units.error, units.evaluation),
    "p90(latency)": lambda units: percentile(units.latency_sum / units.latency, 0.9),
}


def units_of(members, outcomes, by="total", has_arms=True, window=None):
    """A function that gives the segment, arm and totals of each user among `members`, for a metric.

    With a `window` in milliseconds, users are randomized, and stay in their first segment.
    Without one, a user is a unit in each segment where the metric reads an event of theirs.
    """
    members = members[members.user != ""].assign(total="").sort_values(["time", by])
    outcomes = outcomes[outcomes.user.isin(members.user)].assign(total="")
    users = members.groupby("user")
    arms = users.variant.first().where(users.variant.nunique() == 1, "(mixed)")
    if window is not None:
        outcomes = outcomes[(outcomes.time - outcomes.user.map(users.time.first())).between(0, window)]

    def units_for(metric):
        names = re.search(r"\((.*)\)", metric)[1].split("/")
        counted = outcomes[outcomes.name.isin(names)].sort_values(by)
        events = pd.concat([members.drop_duplicates(["user", by]).assign(name=""), counted], ignore_index=True)
        if window is None:
            named = events[by].where(events[by] != "")
            events["segment"] = named.fillna(named.groupby(events.user).transform("first")).fillna("")
        else:
            events["segment"] = events.groupby("user")[by].transform("first")
        totals = events[["user", "segment"]].copy()
        for name in names:
            totals[name], totals[f"{name}_sum"] = (events[column] * (events.name == name) for column in ("count", "sum"))
        units = totals.groupby(["user", "segment"], as_index=False).sum()
        units[[f"{name}_sum" for name in names]] /= 1000
        units["arm"] = units.user.map(arms) if has_arms else ""
        largest = units.segment.value_counts().sort_index().sort_values(ascending=False, kind="stable").index[:100]
        return units.assign(segment=units.segment.where(units.segment.isin(largest), "(others)"))

    return units_for


def units_of_query(rows, by, flag=""):
    """The same for the breakdown of a flag, or of all users."""
    if not flag:
        return units_of(rows, rows, by, has_arms=False)
    return units_of(rows[rows.flag == flag], rows[rows.flag.isin([flag, ""])], by)


def check_breakdown(answer, units_for, metrics):
    assert not any(answer["gaps"].values())
    check_results(answer["results"], units_for, metrics)


def check_results(rest, units_for, metrics):
    """Compares the units and the value of every metric, segment and arm."""
    for metric, value in metrics.items():
        units = units_for(metric)
        count = units.segment.nunique()
        results, rest = rest[:count], rest[count:]
        assert len(results) == count > 0
        groups = dict(list(units.groupby(["segment", "arm"])))
        arms = {(result.get("segment", ""), arm["variation"]): arm for result in results for arm in result["arms"]}
        assert {key: arm["units"] for key, arm in arms.items()} == {key: len(group) for key, group in groups.items()}, metric
        expected = {key: value(group) for key, group in groups.items()}
        found = {key: arm.get("value", np.nan) for key, arm in arms.items()}
        assert found == pytest.approx(expected, rel=1e-9, nan_ok=True), metric
    assert not rest
