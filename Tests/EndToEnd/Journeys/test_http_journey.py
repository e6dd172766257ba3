"""An operator changes a flag through one node, and an application follows it at another."""

import json

from cluster import NODES, NodeClient, wait_until
from events import Stream


def test_a_change_reaches_an_application_until_its_token_is_revoked(organization, client):
    organization.create_flag("theme", "blue", "green", rollout_percentage=0)
    organization.catch_up()
    application = NodeClient(client.token, NODES[1])

    def evaluate():
        return application.post("/ofrep/v1/evaluate/flags/theme", json={"context": {"targetingKey": "ana"}})

    assert evaluate().json()["value"] == "green"
    with Stream(f"{organization.environment}/events", client=application) as stream:
        assert [flag["key"] for flag in json.loads(stream.next_event()["data"])["flags"]] == ["theme"]
        revision = organization.change_flag("theme", rollout_percentage=100)
        change = wait_until(lambda: (event := stream.next_event())["event"] == "change" and event, 60)
    assert json.loads(change["data"])["revision"] == revision
    assert evaluate().json()["value"] == "blue"

    assert application.patch(f"{organization.flags}/theme", json={"enabled": False}).status_code == 403
    organization.revoke(client)
    wait_until(lambda: evaluate().status_code == 401, 60)
