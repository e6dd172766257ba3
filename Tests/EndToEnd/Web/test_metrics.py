"""Metrics by variation, for a period and by company."""

import subprocess
from datetime import datetime, timedelta, timezone

import pytest

from cluster import Organization, bandera, wait_until


@pytest.fixture
def tenant():
    tenant = Organization()
    tenant.create_flag("menu", rollout_percentage=50)
    yield tenant
    tenant.remove()


def ago(minutes):
    return (datetime.now(timezone.utc) - timedelta(minutes=minutes)).isoformat(timespec="seconds")


def report(client, tenant, minutes, variant, company="globex", **counts):
    flags = [{"key": "menu", "variant": variant, "counts": counts}]
    body = {"context": {"targetingKey": variant, "company": company}, "start": ago(minutes), "flags": flags}
    client.change("POST", f"{tenant.environment}/usage", body)


def test_metrics_name_their_variation_and_period(tenant):
    client, name = tenant.client(), f"{tenant.name}/production"
    report(client, tenant, 40, "on", evaluations=300, errors=30, feedbacks=2, feedback_thousandths=3000)
    report(client, tenant, 1, "off", evaluations=100, errors=1, feedbacks=2, feedback_thousandths=9000)

    def metrics(*options):
        return bandera("metrics", "menu", "-e", name, *options)["metrics"]

    [found] = wait_until(lambda: [one for one in metrics() if one["usage_count"] == 400], 40)
    assert found["user_feedback_score"] == 3
    for variations in (found["variations"], found["period"]["variations"]):
        figures = {one["variation"]: (one["error_rate"], one["user_feedback_score"]) for one in variations}
        assert figures == {"on": (0.1, 1.5), "off": (0.01, 4.5)}
    assert (found["period"]["adoption_rate"], found["period"]["latest_adoption_rate"]) == (0.75, 0)
    assert metrics("--from", "20m")[0]["period"]["adoption_rate"] == 0

    address = f"{tenant.environment}/metrics"
    [earlier] = tenant.operator.get(address, params={"from": ago(60), "to": ago(20)}).json()["metrics"]
    assert earlier["period"]["adoption_rate"] == 1
    assert tenant.operator.get(address, params={"from": ago(20), "to": ago(60)}).status_code == 400


def test_a_large_company_is_counted_by_name_and_a_small_one_is_explained(tenant):
    client, name = tenant.client(), f"{tenant.name}/production"
    start = ago(0)
    for number in range(202):
        flags = [{"key": "menu", "variant": "on", "counts": {"evaluations": 5000 if number == 201 else 1}}]
        body = {"context": {"targetingKey": "ana", "company": f"k{number}"}, "start": start, "flags": flags}
        client.change("POST", f"{tenant.environment}/usage", body)
    query = ["usage", "query", "menu", "-e", name, "--by", "company", "--value"]
    [row] = wait_until(lambda: bandera(*query, "k201")["rows"], 40)
    assert row["counts"]["evaluations"] == 5000
    assert "(others)" in subprocess.check_output(["bandera", *query, "k200", "-o", "table"], text=True)
