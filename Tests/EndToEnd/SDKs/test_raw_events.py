"""The evaluations and events of each SDK arrive one by one in an environment that keeps them."""

import pytest

from cluster import NODES
from nodes import settings
from programs import eventually

MEMBERS = ("name", "flag", "variation", "revision", "user", "company", "plan", "role", "region", "count", "value", "metadata")


@pytest.fixture(scope="module")
def revision(organization):
    """The revision of the flag `search`, in an environment that keeps events."""
    organization.operator.change("PUT", f"{organization.environment}/event-settings", {"days": 7})
    revision = organization.create_flag("search")
    organization.catch_up()
    return revision


@pytest.mark.parametrize("end", ["flush", "close"])
def test_a_short_lived_client_delivers_its_events(sdk, organization, client, revision, end):
    user = f"ana-{sdk}-{end}"
    fields = {"company": "acme", "plan": "PREMIUM", "role": "admin", "region": "MX"}
    context, metadata = {"targetingKey": user} | fields, {"items": 2, "cart": {"tags": ["ñ", "<b>"]}}
    sdk.start(**settings(organization, client))
    sdk.reach(revision)
    for key in "search", "unknown":
        sdk.details(key, context)
    sdk.call("track", event="latency", flag="search", context=context, value=40.5, metadata={"page": "/"})
    sdk.call("track", event="order", context=context, value=12.5, metadata=metadata)
    sdk.call("track", event="refund", context=context, metadata={"note": "x" * 4096})
    sdk.call(end)
    # Otherwise the node gathers reports for some seconds.
    for node in NODES:
        client.change("POST", f"http://{node}{organization.environment}/observations", {"wait_for_commit": True})

    common = {"user": user, "count": 1} | fields
    of_flag = common | {"flag": "search", "variation": "on", "revision": revision}
    expected = [
        of_flag | {"name": "evaluation"},
        of_flag | {"name": "latency", "value": 40.5, "metadata": {"page": "/"}},
        common | {"name": "order", "value": 12.5, "metadata": metadata},
        common | {"name": "refund"},
    ]

    def kept():
        response = organization.operator.get(f"{organization.environment}/usage-events", params={"user": user})
        assert response.ok, response.text
        events = response.json().get("events") or []
        return len(events) >= len(expected) and events

    # Events of one millisecond have no order.
    events = sorted(eventually(kept), key=lambda event: event["name"])
    assert [{name: event[name] for name in MEMBERS if event.get(name)} for event in events] == expected
    assert all(event["time"] for event in events) and len({event["id"] for event in events}) == len(events)
