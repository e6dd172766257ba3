"""The OpenFeature Remote Evaluation Protocol (OFREP), version 0.3."""

import json
import os
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

import pytest
import yaml

from cluster import Client, Organization, wait_until
from events import Stream
from openapi import Document

ALL = "/ofrep/v1/evaluate/flags"
ANA = {"context": {"targetingKey": "ana", "plan": "PREMIUM"}}
NOBODY = {"context": {"plan": "PREMIUM"}}


@dataclass
class Call:
    """A request, and the status and error code that OFREP defines for it."""

    name: str
    status: int
    error: str = None
    flag: str = None
    body: object = field(default_factory=lambda: ANA)
    token: str = "own"
    headers: dict = field(default_factory=dict)

    @property
    def path(self):
        return f"{ALL}/{self.flag}" if self.flag else ALL

    @property
    def operation(self):
        return f"{ALL}/{{key}}" if self.flag else ALL


CALLS = [
    Call("boolean", 200, flag="boolean"),
    Call("string", 200, flag="string"),
    Call("integer", 200, flag="integer"),
    Call("float", 200, flag="float"),
    Call("object", 200, flag="object"),
    Call("disabled", 200, flag="disabled"),
    Call("half", 200, flag="half"),
    Call("all flags", 200),
    Call("all flags without a targeting key", 200, body=NOBODY),
    Call("no targeting key", 400, "TARGETING_KEY_MISSING", "half", NOBODY),
    Call("invalid context", 400, "INVALID_CONTEXT", "half", {"context": "ana"}),
    Call("context without its name", 400, "INVALID_CONTEXT", "half", {"targetingKey": "ana"}),
    Call("invalid context for all", 400, "INVALID_CONTEXT", body={"context": "ana"}),
    Call("no JSON", 400, "PARSE_ERROR", "half", b'{"context": '),
    Call("no JSON for all", 400, "PARSE_ERROR", body=b'{"context": '),
    Call("no token", 401, flag="half", token="none"),
    Call("no token for all", 401, token="none"),
    Call("wrong token", 401, flag="half", token="wrong"),
    Call("wrong token for all", 401, token="wrong"),
    Call("token of another organization", 403, flag="half", token="foreign"),
    Call("token of another organization for all", 403, token="foreign"),
    Call("unknown flag", 404, "FLAG_NOT_FOUND", "unknown"),
]
each_call = pytest.mark.parametrize("call", CALLS, ids=lambda call: call.name)


@pytest.fixture(scope="module", autouse=True)
def flags(organization):
    organization.create_flag("boolean")
    organization.create_flag("string", "blue", "green")
    organization.create_flag("integer", 42, 7)
    organization.create_flag("float", 2, 0.5)
    organization.create_flag("object", {"limits": [1, 2.5]}, {})
    organization.create_flag("disabled", enabled=False)
    organization.create_flag("half", rollout_percentage=50)
    organization.create_flag("premium", target_plans=["PREMIUM"])


@pytest.fixture(scope="module")
def tokens(client):
    """A client for each kind of token."""
    other = Organization()
    yield {"own": client, "foreign": other.client(), "wrong": Client("wrong"), "none": Client()}
    other.remove()


@pytest.fixture
def send(organization, tokens):
    """Sends a call. The header selects this environment also for a foreign token."""

    def send(call):
        headers = {"Bandera-Environment": f"{organization.name}/production"}
        body = call.body if isinstance(call.body, bytes) else json.dumps(call.body)
        return tokens[call.token].post(call.path, data=body, headers=headers)

    return send


class Contract(Document):
    """The OpenAPI document of OFREP."""

    def __init__(self, path):
        document = yaml.safe_load(path.read_text())
        # Its oneOf rejects every value: codeDefaultFlag matches all objects, and an integer matches
        # floatFlag, too.
        types = document["components"]["schemas"]["evaluationSuccess"]["allOf"][1]
        types["anyOf"] = types.pop("oneOf")
        super().__init__(document)

    def check_answer(self, response, path):
        """Validates the status and body of an answer."""
        status = str(response.status_code)
        if "content" in self.paths[path]["post"]["responses"][status]:
            kind = response.headers["content-type"]
            place = ["paths", path, "post", "responses", status, "content", kind, "schema"]
            self.check(response.json(), *place)


@pytest.fixture(scope="module")
def contract():
    suites = os.environ.get("BANDERA_SUITES", "")
    path = Path(suites, "ofrep", "openapi.yaml")
    if not suites or not path.exists():
        pytest.skip("BANDERA_SUITES does not name a folder with ofrep/openapi.yaml")
    return Contract(path)


# MARK: Answers


@each_call
def test_status_and_error_code(send, call):
    response = send(call)
    assert response.status_code == call.status
    if call.error:
        body = response.json()
        assert (body["errorCode"], body.get("key")) == (call.error, call.flag)


@each_call
def test_answer_follows_the_contract(send, call, contract):
    contract.check_answer(send(call), call.operation)


def test_single_and_bulk_evaluation_agree(client):
    one = client.post(f"{ALL}/float", json=ANA).json()
    among_all = evaluate_all(client)["float"]
    assert (one["value"], one["variant"], one["reason"]) == (2, "on", "STATIC")
    assert one.items() >= among_all.items()


def test_bulk_evaluation_has_errors_beside_values(client):
    flags = evaluate_all(client, NOBODY)
    assert flags["half"]["errorCode"] == "TARGETING_KEY_MISSING"
    assert flags["string"]["value"] == "blue"


def test_token_can_be_sent_as_api_key(client):
    response = Client().post(ALL, json=ANA, headers={"X-API-Key": client.token})
    assert response.status_code == 200


def test_foreign_token_gets_only_its_own_flags(tokens):
    assert evaluate_all(tokens["foreign"]) == {}


def evaluate_all(client, body=ANA):
    """The evaluations of all flags, by key."""
    return {flag["key"]: flag for flag in client.post(ALL, json=body).json()["flags"]}


# MARK: ETags


def etag(client, body=ANA, since=0):
    """The ETag of the bulk evaluation, at or after the revision `since`."""

    def answer():
        response = client.post(ALL, json=body)
        return response if response.json()["metadata"]["revision"] >= since else None

    return wait_until(answer).headers["etag"]


def test_matching_etag_gets_304(client):
    response = client.post(ALL, json=ANA, headers={"If-None-Match": etag(client)})
    assert (response.status_code, response.content) == (304, b"")


def test_etag_depends_on_the_context(client):
    basic = {"context": {"targetingKey": "ana", "plan": "BASIC"}}
    assert etag(client, basic) != etag(client)


def test_etag_changes_with_a_value(client, organization):
    before = etag(client)
    revision = organization.change_flag("string", rollout_percentage=0)
    assert etag(client, since=revision) != before


def test_etag_ignores_changes_without_effect(client, organization):
    before = etag(client)
    revision = organization.change_flag("string", description="The colour of the page")
    assert etag(client, since=revision) == before


# MARK: Event streams


@pytest.fixture
def address(client):
    return address_of_events(client)


def address_of_events(client):
    """The address in `eventStreams`."""
    (stream,) = client.post(ALL, json=ANA).json()["eventStreams"]
    assert stream["type"] == "sse"
    return stream["endpoint"]["requestUri"]


@pytest.fixture(scope="module")
def event(client, organization):
    """The event after a change of a value."""
    with Stream(address_of_events(client)) as stream:
        organization.change_flag("integer", rollout_percentage=0)
        return stream.next_event()


def test_change_sends_refetch_evaluation(event):
    assert event["event"] == "message"
    assert json.loads(event["data"])["type"] == "refetchEvaluation"


def test_event_follows_the_contract(event, contract):
    contract.check(json.loads(event["data"]), "components", "schemas", "sseEventData")


def test_last_event_id_replays_a_missed_change(address, organization):
    with Stream(address) as stream:
        organization.change_flag("float", rollout_percentage=0)
        last_id = stream.next_event()["id"]
    organization.change_flag("float", rollout_percentage=100)
    with Stream(address, last_id) as stream:
        event = stream.next_event()
    assert json.loads(event["data"])["type"] == "refetchEvaluation"
    assert event["id"] != last_id


def test_revoked_token_ends_the_stream(organization):
    client = organization.client()
    address = address_of_events(client)
    with Stream(address) as stream:
        organization.revoke(client)
        with pytest.raises(StopIteration):
            stream.next_event()
    assert Client().get(address).status_code == 401


def test_streams_can_close_during_changes(address, organization):
    with ThreadPoolExecutor() as pool:
        for share in [0, 100] * 100:
            change = pool.submit(organization.change_flag, "boolean", rollout_percentage=share)
            Stream(address).response.close()
            change.result()
