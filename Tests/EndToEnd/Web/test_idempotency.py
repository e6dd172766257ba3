"""Retries with the header Idempotency-Key."""

import os
import subprocess
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import requests

from cluster import HOME, NODES, WEB, Client, new_name, wait_until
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
    first, second = subprocess.check_output(["bash", "-ec", helpers + example], env=variables, text=True, timeout=180).splitlines()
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


def test_a_retry_undoes_no_later_change(organization):
    client, flag, key = organization.operator, f"{organization.flags}/later", new_name()
    organization.create_flag("later")
    first = send(client, NODES[0], "PATCH", flag, key, {"enabled": False})
    organization.change_flag("later", enabled=True)
    assert send(client, NODES[2], "PATCH", flag, f'"{key}"', {"enabled": False}).json() == first.json()
    assert client.get(f"{flag}?linearizable=true").json()["enabled"]


def test_a_large_answer_is_shortened_and_says_so(organization):
    variations = [{"name": name, "value": name * 3_000} for name in ("on", "off")]
    file = {"flags": [{"key": f"large-{number}", "variations": variations} for number in range(40)]}
    first, second = twice(organization.operator, "POST", f"{organization.environment}/apply", file)
    assert 0 < len(second["changes"]) < len(first["changes"]) and "shortened" in second["warnings"][-1]
    assert second["changes"] == first["changes"][: len(second["changes"])]
    assert all(second[name] == first[name] for name in ("id", "revision", "state", "counts"))


def test_secrets_are_shown_once_and_never_stored(organization):
    client, path = organization.operator, organization.path
    token, again = twice(client, "POST", f"{path}/tokens", {"id": "once", "role": "viewer"})
    assert "secret" not in again and "revoke the token" in again["warnings"][-1] and again["revision"] == token["revision"]
    client.change("PUT", f"{path}/members/ana", {"role": "viewer"})
    link, again = twice(client, "POST", f"{path}/members/ana/invitation", {})
    assert again["path"] == "" and "invite the member again" in again["warnings"][0] and again["revision"] == link["revision"]
    same(client, "DELETE", f"{path}/members/ana/invitation")
    organization.catch_up()
    assert Client(token["secret"]).get("/api/v1/identity").ok
    stored = b"".join(file.read_bytes() for file in HOME.rglob("ledger.sqlite*") if file.is_file())
    assert stored and token["secret"].encode() not in stored


def test_a_key_belongs_to_one_request_of_one_caller(organization):
    ana, luis, key = organization.client("developer"), organization.client("developer"), new_name()
    assert send(ana, NODES[0], "POST", f"{organization.flags}?dry_run", key, {"key": "tried"}).ok
    assert send(ana, NODES[0], "POST", organization.flags, key, {"key": "not a key"}).status_code == 400
    assert send(ana, NODES[0], "POST", organization.flags, key, {"key": "anas"}).ok
    for path, body in (organization.flags, {"key": "other"}), (f"{organization.flags}/anas/clone", {"new_key": "other"}):
        reused = send(ana, NODES[1], "POST", path, key, body)
        assert (reused.status_code, reused.json()["code"]) == (422, "idempotency_key_reused")
    assert send(luis, NODES[1], "POST", organization.flags, key, {"key": "anas"}).json()["code"] == "already_exists"
    assert send(luis, NODES[1], "POST", organization.flags, key, {"key": "other"}).ok
    for bad in "", "x" * 256, "año":
        assert "1 to 255" in send(ana, NODES[0], "POST", organization.flags, bad, {"key": "bad"}).json()["detail"]
    assert send(ana, NODES[0], "POST", organization.flags, "x" * 255, {"key": "long"}).ok


def test_attempts_at_the_same_time_make_one_change(organization):
    organization.create_flag("raced")
    for path, body in (organization.flags, {"key": "racer"}), (f"{organization.flags}/raced/clone", {"new_key": "cloned"}):
        key = new_name()
        with ThreadPoolExecutor(9) as pool:
            attempts = [pool.submit(send, Client(organization.operator.token), node, "POST", path, key, body) for node in NODES * 3]
        responses = [attempt.result() for attempt in attempts]
        assert all(response.ok for response in responses), [response.text for response in responses]
        assert len({response.json()["revision"] for response in responses}) == 1
        assert sum("Idempotent-Replayed" not in response.headers for response in responses) <= 1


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
