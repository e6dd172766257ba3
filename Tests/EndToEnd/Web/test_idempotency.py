"""Retries with the header Idempotency-Key."""

import os
import subprocess
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import requests

from cluster import NODES, WEB, Client, wait_until
from operated import Cluster

MANUAL = Path(__file__).parents[3] / "Sources/Documentation/Clients/HTTP.md"


def send(client, node, method, path, key, body=None, **options):
    """Sends a request until a node gives a final answer, as a client with a key may."""
    responses = []

    def is_answered():
        headers = {"Idempotency-Key": key}
        responses.append(client.request(method, f"http://{node}{path}", json=body, headers=headers, timeout=60, **options))
        return responses[-1].status_code < 500

    wait_until(is_answered, 120)
    return responses[-1]


def twice(client, method, path, body=None, **options):
    """The answer of one node, and that of another to the same request."""
    key = str(uuid.uuid4())
    first, second = (send(client, node, method, path, key, body, **options) for node in NODES[:2])
    assert first.ok, first.text
    assert (second.status_code, second.headers.get("Idempotent-Replayed")) == (first.status_code, "true"), second.text
    assert second.headers.get("Location") == first.headers.get("Location")
    assert second.headers.get("ETag") == first.headers.get("ETag") or second.text != first.text
    if "Idempotent-Replayed" in first.headers:
        pytest.skip("an election made the first attempt a retry")
    return first.json(), second.json()


def same(client, method, path, body=None, **options):
    first, second = twice(client, method, path, body, **options)
    assert first == second
    return first


def test_the_example_of_the_manual(organization):
    example = MANUAL.read_text().partition("## Retries")[2].split("```")[1].removeprefix("console").replace("\n$ ", "\n")
    helpers = f"""
        uuidgen() {{ echo {uuid.uuid4()}; }}
        api() {{ curl -fsS --retry 10 -H "Authorization: Bearer $BANDERA_WEB_TOKEN" "$@" && echo; }}
    """
    variables = os.environ | {"flags": WEB + organization.flags}
    first, second = subprocess.check_output(
        ["bash", "-ec", helpers + example], env=variables, text=True, timeout=180
    ).splitlines()
    assert first == second and "new_footer" in first


def test_every_kind_of_write_gets_its_first_answer(organization):
    client, flags, path = organization.operator, organization.flags, organization.path
    same(client, "PUT", organization.environment.replace("production", "staging"), {})
    same(client, "POST", flags, {"key": "menu", "enabled": True, "status": "active"})
    assert same(client, "PATCH", f"{flags}/menu", {"rollout_percentage": 50})["effects"]
    place = f"{organization.name}/production"
    changes = [{"operation": "createFlag", "environment": place, "key": key} for key in ("one", "two")]
    made = same(client, "POST", f"{path}/change-sets", {"changes": changes})
    assert [change["revision"] for change in made["changes"]] == [made["revision"] - 1, made["revision"]]
    same(client, "POST", f"{path}/change-sets/{made['id']}/undo", {})
    same(client, "POST", f"{flags}/menu/clone", {"new_key": "copy"})
    same(client, "POST", f"{path}/promotions", {"from": "production", "to": "staging", "flags": ["menu"]})
    same(client, "POST", f"{organization.environment}/apply", {"flags": [{"key": "filed"}]})
    same(client, "PATCH", f"{flags}/menu?proposal", {"name": "Menu"})
    assert same(client, "PATCH", f"{flags}/copy?at=2h", {"name": "Copy"})["state"] == "scheduled"
    same(client, "PUT", f"{path}/release-plans/slow", {"plan": {"steps": [{"rollout_percentage": 100}]}})
    same(client, "DELETE", f"{path}/release-plans/slow")
    same(client, "PUT", f"{path}/saved-metrics/revenue", {"definition": "sum(order)"})
    same(client, "DELETE", f"{path}/saved-metrics/revenue")
    same(client, "PUT", f"{organization.environment}/event-settings", {"days": 7})
    same(client, "POST", f"{path}/event-erasures", {"users": ["ana"]})
    organization.catch_up()
    assert len(client.get(f"{organization.environment}/proposals").json()["proposals"]) == 1


def test_keys_outlive_the_leader_and_a_restart(tmp_path):
    with Cluster(tmp_path, 3) as cluster:
        first, second, third = cluster.nodes
        client, place = cluster.http, "/api/v1/environments/acme/production"
        for node in first, second:
            node.start()
        wait_until(lambda: first.logged("node serves") and second.logged("node serves"), 60)
        # The format level stays low until every member has said what it knows.
        refused = send(client, first.web, "PUT", "/api/v1/organizations/acme", "early", {})
        assert refused.status_code == 409 and "without a key" in refused.json()["detail"]
        third.start()
        wait_until(lambda: send(client, first.web, "PUT", "/api/v1/organizations/acme", "early", {}).ok, 60)
        assert send(client, first.web, "PUT", place, "place", {}).ok
        cluster.wait_until_healthy()
        leader = cluster.nodes[wait_until(lambda: client.get(f"{cluster.api}/cluster").json()["leader"], 60) - 1]
        others = [node for node in cluster.nodes if node is not leader]

        def create(node, key):
            return send(Client(client.token), node.web, "POST", f"{place}/flags", key, {"key": key})

        def create_until_killed(writer):
            for number in range(100_000):
                key = f"flag-{writer}-{number}"
                answers[key] = None
                try:
                    answers[key] = create(leader, key).json()["revision"]
                except requests.RequestException:
                    return

        answers = {}
        with ThreadPoolExecutor(4) as pool:
            writers = [pool.submit(create_until_killed, writer) for writer in range(4)]
            try:
                wait_until(lambda: len(answers) >= 20, 60)
            finally:
                leader.kill()
        for writer in writers:
            writer.result()
        for key, revision in answers.items():
            retry = create(others[0], key)
            assert retry.ok and revision in (None, retry.json()["revision"]), retry.text
            answers[key] = retry.json()["revision"]

        for node in others:
            node.kill()
        for node in cluster.nodes:
            node.start()
        wait_until(lambda: all(node.logged("node serves") for node in cluster.nodes), 60)
        for key, revision in answers.items():
            retry = create(leader, key)
            assert (retry.json()["revision"], retry.headers["Idempotent-Replayed"]) == (revision, "true")
        flags = send(client, leader.web, "GET", f"{place}/flags?linearizable=true&limit=1000", "ignored").json()["flags"]
        assert {flag["key"]: flag["revision"] for flag in flags} == answers
        cluster.wait_until_healthy()
        assert cluster.json("cluster verify")["intact"]
