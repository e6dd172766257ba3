"""`PUT` of flags, `PATCH` of environments, and what the answer to a creation says."""

import json

import pytest

from cluster import NODES, Organization, new_name
from events import Stream

ACTIVE = {"enabled": True, "status": "active", "rollout_percentage": 100}


@pytest.fixture(scope="module")
def operator(organization):
    return organization.operator


@pytest.fixture
def flag(organization):
    """The address of a flag that does not exist yet."""
    return f"{organization.flags}/{new_name()}"


def test_put_creates_and_replaces_a_flag(operator, flag):
    made = operator.change("PUT", flag, ACTIVE | {"tags": ["web"], "salt": "pepper", "client_side": False})
    operator.change("PUT", f"{flag}/overrides", {"level": "user", "subject": "ana", "variation": "off"})
    replaced = operator.change("PUT", flag, ACTIVE | {"name": "New"})
    assert (made["action"], replaced["action"]) == ("create", "update")
    found = operator.get(flag).json()
    assert found == replaced["object"]
    assert (found["name"], found.get("tags", []), found["salt"], found["client_side"]) == ("New", [], "pepper", False)
    assert len(found["overrides"]) == 1


def test_flag_that_was_read_can_be_put_back(operator, flag):
    rule = {"id": "mail", "clauses": [{"attribute": "email", "operator": "matches", "values": ["a+"]}]}
    whole = ACTIVE | {
        "start_date": "2020-01-01",
        "variations": [{"name": "on", "value": 2.0}, {"name": "off", "value": 0.0}],
        "rules": [rule | {"serve": {"variation": "on"}}],
    }
    operator.change("PUT", flag, whole)
    operator.change("PUT", f"{flag}/overrides", {"level": "user", "subject": "ana", "variation": "off"})
    read = operator.get(flag)
    assert operator.put(flag, data=read.content).status_code == 200
    operator.change("PUT", flag, whole)
    assert operator.get(flag).content == read.content


def test_put_expects_what_if_match_names(operator, organization, flag):
    for url in (flag, f"{organization.environment}/segments/{new_name()}"):
        assert operator.put(url, json={}, headers={"If-Match": "*"}).status_code == 412
        tag = operator.put(url, json={}).headers["etag"]
        again = operator.put(url, json={}, headers={"If-Match": "*"})
        assert again.status_code == 200 and again.headers["etag"] == operator.get(url).headers["etag"]
        assert operator.put(url, json={"name": "x"}, headers={"If-Match": f'"{int(tag[1:-1]) + 10**9}"'}).status_code == 400


def test_put_obeys_conditions(operator, flag):
    def status(header, value, name):
        return operator.put(flag, json={"name": name}, headers={header: value}).status_code

    assert status("If-Match", '"1"', "a") == 412
    assert [status("If-None-Match", "*", name) for name in "bc"] == [200, 412]
    etag = operator.get(flag).headers["etag"]
    assert [status("If-Match", etag, name) for name in "de"] == [200, 412]
    assert operator.get(flag).json()["name"] == "d"


def test_put_with_a_condition_can_be_retried(operator, flag):
    headers = {"If-None-Match": "*", "Idempotency-Key": new_name()}
    first, second = (operator.put(flag, json={}, headers=headers) for _ in range(2))
    assert (second.status_code, second.json()) == (200, first.json())


def test_put_sees_what_another_node_has_just_acknowledged(operator, flag):
    for number, node in enumerate(NODES * 3):
        assert operator.change("PUT", f"http://{node}{flag}", {"name": str(number)})["object"]["name"] == str(number)


def test_put_can_be_tried_and_scheduled(operator, organization, flag):
    for _ in ("create", "replace"):
        before = operator.get(flag).status_code
        tried = operator.put(f"{flag}?dry_run", json={"name": "Tried"})
        assert tried.json()["changes"] and "location" not in tried.headers and "object" not in tried.json()
        assert operator.get(flag).status_code == before
        operator.change("PUT", flag, {})
    later = operator.put(f"{flag}?at=2h", json={"name": "Later"})
    assert operator.get(later.headers["location"]).json()["change_set"]["state"] == "scheduled"
    assert operator.get(flag).json()["name"] == ""


def test_put_needs_the_right_to_what_it_changes(operator, organization, flag):
    operator.change("PUT", flag, ACTIVE)
    developer, viewer = organization.client("developer"), organization.client("viewer")
    assert developer.put(flag, json=ACTIVE | {"name": "Renamed"}).status_code == 200
    assert developer.put(flag, json=ACTIVE | {"enabled": False}).status_code == 403
    assert viewer.put(flag, json=ACTIVE).status_code == 403
    other = Organization()
    stranger = other.client("release_manager")
    for path in (flag, f"{flag}-none"):
        assert stranger.put(path, json={"salt": "x"}, headers={"If-Match": "1"}).status_code == 403
    for path in (organization.environment, f"{organization.environment}-none"):
        assert stranger.patch(path, json={}, headers={"If-Match": "1"}).status_code == 403
    other.remove()


def test_proposal_has_an_address_and_is_opened_once():
    organization = Organization()
    flag, manager = f"{organization.flags}/menu", organization.client("release_manager")
    manager.change("PUT", flag, ACTIVE)
    organization.operator.change("PATCH", organization.environment, {"approvals": 1})
    half = ACTIVE | {"rollout_percentage": 50}
    assert manager.put(flag, json=half).status_code == 409
    first, second = (manager.put(f"{flag}?proposal", json=half) for _ in range(2))
    address = f"{organization.environment}/proposals/{first.json()['proposal']}"
    assert first.headers["location"] == second.headers["location"] == address
    assert manager.get(address).json() == first.json()["object"] and second.json()["warnings"]
    assert manager.get(f"{address}0").status_code == 404
    assert manager.get(flag).json()["rollout_percentage"] == 100
    organization.remove()


def test_patch_of_an_environment_keeps_the_rest(operator, organization):
    environment = f"{organization.environment}-2"
    assert operator.patch(environment, json={"name": "x"}).status_code == 404
    operator.change("PUT", environment, {"name": "Staging", "web_origins": ["https://a.example", "https://b.example"]})
    operator.change("PATCH", environment, {"hide_new_flags": True})
    found = operator.get(environment).json()
    assert (found["name"], found["web_origins"]) == ("Staging", "https://a.example https://b.example")
    operator.change("PATCH", environment, {"web_origins": []})
    found = operator.get(environment).json()
    assert found["hide_new_flags"] and not found.get("web_origins")
    for body in ({"name": None}, {"web_origins": [1]}, {"colour": "red"}):
        assert operator.patch(environment, json=body).status_code == 400


@pytest.mark.parametrize(
    "method, path, body",
    [
        ("POST", "{flags}", {"key": "posted"}),
        ("PUT", "{environment}/segments/pilots", {"included": ["ana"]}),
        ("PUT", "{environment}-3", {}),
        ("PUT", "{path}", {"name": "Shop"}),
        ("PUT", "{path}/plans/GOLD", {}),
        ("PUT", "{path}/companies/hooli", {}),
        ("PUT", "{path}/members/ana@shop.example", {"role": "viewer"}),
        ("POST", "{path}/tokens", {"id": "ci", "role": "viewer"}),
    ],
)
def test_creation_answers_with_the_address_and_the_object(operator, organization, method, path, body):
    response = operator.request(method, path.format(**vars(organization)), json=body)
    assert response.status_code == 200, response.text
    assert operator.get(response.headers["location"]).json() == response.json()["object"]
    if secret := response.json().get("secret"):
        assert response.text.count(secret) == 1 and "sha256" not in response.text


def test_streams_of_a_revoked_token_say_why_they_end(organization):
    client = organization.client()
    with (
        Stream(f"{organization.environment}/events", client=client) as events,
        Stream(f"{organization.environment}/segments", client=client) as followed,
    ):
        organization.revoke(client)
        for stream in (events, followed):
            while (event := stream.next_event())["event"] != "problem":
                pass
            assert json.loads(event["data"])["status"] == 401
            assert not any(stream.lines)
