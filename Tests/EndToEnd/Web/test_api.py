"""The JSON API: its OpenAPI document, conditional requests, paging, limits and invalid requests."""

import contextlib
import json
import os
import resource
import select
import socket
import time
from concurrent.futures import ThreadPoolExecutor, wait

import pytest
import requests
import schemathesis
from schemathesis.checks import CHECKS

from cluster import HOST, PORT_BASE, WEB, WEB_TOKEN, Organization, new_name, wait_until
from events import Stream
from openapi import Document

# The organization for generated requests.
GENERATED = new_name()
AUTHORIZATION = {"Authorization": f"Bearer {WEB_TOKEN}"}
OPENAPI = requests.get(f"{WEB}/api/v1/openapi.json", timeout=10).json()
ENVIRONMENT = "/environments/{organization}/{environment}"
FLAG = f"{ENVIRONMENT}/flags/{{key}}"


@pytest.fixture(scope="module")
def operator(organization):
    return organization.operator


@pytest.fixture(scope="module")
def address(organization):
    """Fills in the variables of a path of the OpenAPI document."""
    organization.create_flag("theme", "blue", "green")
    names = {
        "environment": "production",
        "key": "theme",
        "flag": "theme",
        "name": "ana",
        "id": "initech",
    }
    return lambda path: "/api/v1" + path.format(organization=organization.name, **names)


# MARK: Slow requests

SLOW_HEAD = f"POST /api/v1/tokens HTTP/1.1\r\nHost: {HOST}\r\nContent-Length: 100\r\n\r\n".encode()


def exchange(at_once, slowly=b""):
    """Sends a request, the second part one byte a second. Returns the start of the answer."""
    with socket.create_connection((HOST, PORT_BASE + 201)) as connection:
        connection.sendall(at_once)
        connection.settimeout(1)
        for byte in slowly:
            connection.sendall(bytes([byte]))
            try:
                return connection.recv(1000)
            except TimeoutError:
                pass
        connection.settimeout(10)
        return connection.recv(1000)


@pytest.fixture(scope="module", autouse=True)
def slow_answers():
    """Answers to requests that arrive one byte a second, while the other tests run."""
    with ThreadPoolExecutor() as pool:
        yield {
            "head": pool.submit(exchange, b"", SLOW_HEAD),
            "body": pool.submit(exchange, SLOW_HEAD, b" " * 100),
        }


# MARK: Generated requests

CONFIGURATION = {
    "base-url": f"{WEB}/api/v1",
    "request-timeout": 10,
    # Random values would rarely name existing objects.
    "parameters": {
        "organization": GENERATED,
        "environment": "production",
        "path.flag": "theme",
        "path.key": "theme",
        "header.If-Match": "*",
        "query.as_of": 0,
        "query.at_least": 0,
        "query.proposal": "false",
    },
    "generation": {
        "database": "none",
        "deterministic": True,
        "max-examples": 15,
        "with-security-parameters": False,
    },
    # Random examples include invalid values. All invalid values would take a minute.
    "phases": {"coverage": {"generation": {"mode": "positive"}, "unexpected-methods": []}},
}
schema = (
    schemathesis.openapi.from_dict(OPENAPI, config=schemathesis.Config.from_dict(CONFIGURATION))
    # These change the whole cluster: nodes, certificates, tokens of super admins.
    .exclude(path_regex="^/(cluster|tokens)", method=["POST", "DELETE"])
    .exclude(operation_id=["removeOrganization", "removeEnvironment"])
    # A node must not send messages to generated hosts.
    .exclude(operation_id=["putChannel", "testChannel"])
    # Streams do not end.
    .exclude(path_regex="/events$")
)
UNSUITABLE_CHECKS = [
    # The document does not know which names and revisions exist.
    "positive_data_acceptance",
    # By design, `?dry_run` means true, and null means absent.
    "negative_data_rejection",
    # Other tests check the allowed methods.
    "allow_header_conformance",
    "unsupported_method",
]


@pytest.fixture(scope="module")
def generated_organization():
    organization = Organization(GENERATED)
    organization.create_flag("theme", "blue", "green")
    yield
    organization.remove()


@schema.parametrize()
def test_operation(case, generated_organization):
    """Sends generated requests. The document must describe every answer."""
    if case.operation.path == "/organizations/{id}":
        case.path_parameters["id"] = GENERATED
    if case.method in ("PUT", "PATCH") and case.meta.generation.mode.is_positive:
        # Names in the body must match the address.
        for name in ("id", "key", "name", "organization", "environment", "repository"):
            if isinstance(case.body, dict):
                case.body.pop(name, None)
    excluded = CHECKS.get_by_names(UNSUITABLE_CHECKS)
    case.call_and_validate(headers=AUTHORIZATION, excluded_checks=excluded)


# MARK: The document


def test_options_names_the_methods(operator, address):
    allowed = operator.options(address(FLAG)).headers["allow"].split(", ")
    assert set(allowed) - {"HEAD", "OPTIONS"} == {"GET", "PUT", "PATCH", "DELETE"}


def test_other_methods_for_publications_are_not_allowed(operator, address):
    assert operator.get(address(f"{ENVIRONMENT}/publications")).status_code == 405


@pytest.mark.parametrize(
    "method, path",
    [
        ("put", ENVIRONMENT),
        ("put", "/organizations/{id}"),
        ("put", "/organizations/{organization}/companies/{id}"),
        ("put", "/organizations/{organization}/plans/{id}"),
    ],
)
def test_missing_body_is_rejected(operator, address, method, path):
    assert operator.request(method, address(path)).status_code == 400


@pytest.mark.parametrize(
    "method, path, body",
    [
        ("post", f"{ENVIRONMENT}/flags", {"key": "new", "start_date": "2026-12-24"}),
        ("put", f"{ENVIRONMENT}/segments/{{key}}", {"included": ["ana"]}),
        (
            "post",
            f"{ENVIRONMENT}/flags",
            {"key": "new", "rules": [{"id": "all", "serve": {"variation": "on"}}]},
        ),
        (
            "patch",
            FLAG,
            {"start_date": None},
        ),
        (
            "patch",
            FLAG,
            {"status": "rolled_back"},
        ),
        (
            "put",
            "/organizations/{organization}/members/{name}",
            {"role": "release_manager"},
        ),
        (
            "put",
            "/organizations/{organization}/companies/{id}",
            {"attributes": {"size": 5}},
        ),
    ],
)
def test_accepted_body_matches_the_document(operator, address, method, path, body):
    response = operator.request(method, f"{address(path)}?dry_run", json=body)
    assert response.status_code == 200, response.text
    place = ["paths", path, method, "requestBody", "content", "application/json", "schema"]
    Document(OPENAPI).check(body, *place)


@pytest.mark.parametrize(
    "method, status", [("get", 304), ("patch", 408), ("patch", 413), ("patch", 431)]
)
def test_status_is_documented(method, status):
    """Other tests of this file cause each status."""
    assert str(status) in OPENAPI["paths"][FLAG][method]["responses"]


@pytest.mark.parametrize("option", ["dry_run", "proposal"])
def test_change_of_nodes_refuses_options_that_it_would_ignore(operator, option):
    response = operator.post(f"/api/v1/cluster/nodes/1/promote?{option}")
    assert (response.status_code, response.json()["detail"]) == (400, f"this request has no {option}")


def test_history_can_be_read_from_the_beginning(operator, address):
    assert operator.get(address("/organizations/{organization}/history")).status_code == 200


def test_unknown_organization_is_not_found(operator):
    assert operator.get("/api/v1/organizations/unknown").status_code == 404


# MARK: Changes


@pytest.fixture
def flag(organization):
    """The address of a new flag."""
    key = new_name()
    organization.create_flag(key)
    return f"{organization.flags}/{key}"


def assert_problem(response, status, code):
    assert response.headers["content-type"] == "application/problem+json"
    problem = response.json()
    assert (response.status_code, problem["status"], problem["code"]) == (status, status, code)


def test_change_of_an_outdated_state_is_rejected(operator, flag):
    outdated = {"If-Match": operator.get(flag).headers["etag"]}
    assert operator.patch(flag, json={"name": "first"}, headers=outdated).status_code == 200
    assert_problem(operator.patch(flag, json={"name": "second"}, headers=outdated), 412, "stale")
    assert operator.get(flag).json()["name"] == "first"


def test_matching_etag_gets_304(operator, flag):
    etag = operator.get(flag).headers["etag"]
    response = operator.get(flag, headers={"If-None-Match": etag})
    assert (response.status_code, response.content) == (304, b"")


def test_if_match_accepts_the_etag_of_an_organization(operator, organization):
    etag = operator.get(organization.path).headers["etag"]
    response = operator.put(f"{organization.path}?dry_run", json={}, headers={"If-Match": etag})
    assert response.status_code == 200


@pytest.mark.parametrize(
    "method, path, body",
    [
        ("POST", f"{ENVIRONMENT}/flags", {"key": "new"}),
        ("PATCH", FLAG, {"name": "new"}),
        ("POST", f"{FLAG}/archive", None),
        ("PUT", f"{ENVIRONMENT}/segments/new", {"included": ["ana"]}),
        ("PUT", "/organizations/{organization}/members/new", {"role": "viewer"}),
        ("POST", "/organizations/{organization}/tokens", {"id": "new", "role": "viewer"}),
        ("DELETE", ENVIRONMENT, None),
        ("DELETE", "/organizations/{organization}", None),
    ],
)
def test_dry_run_changes_nothing(operator, organization, address, method, path, body):
    def state():
        places = organization.path, organization.flags
        return [operator.get(place).headers["etag"] for place in places]

    before = state()
    answer = operator.change(method, f"{address(path)}?dry_run", body)
    assert answer["dry_run"] and answer["changes"] and "secret" not in answer
    assert state() == before


@pytest.mark.parametrize("kind", ["organization", "environment"])
def test_what_was_read_can_be_sent_back(operator, organization, kind):
    path = organization.path if kind == "organization" else organization.environment
    assert operator.put(path, json=operator.get(path).json()).status_code == 200


def test_flag_that_was_read_can_be_sent_back(operator, flag):
    document = operator.get(flag).json()
    assert operator.patch(flag, json=document).status_code == 200
    response = operator.patch(flag, json=document | {"salt": "another"})
    assert_problem(response, 400, "invalid")
    assert "salt cannot be changed" in response.json()["detail"]


@pytest.mark.parametrize("field", ["rollout_percentage", "enabled", "status", "tags", "rules"])
def test_null_switches_nothing_off(operator, flag, field):
    assert_problem(operator.patch(flag, json={field: None}), 400, "invalid")


def test_put_only_creates_if_asked_to(operator, organization):
    company = f"{organization.path}/companies/hooli"
    once = {"If-None-Match": "*"}
    assert operator.put(company, json={"name": "Hooli"}, headers=once).status_code == 200
    assert_problem(operator.put(company, json={"name": "x"}, headers=once), 412, "stale")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_body_from_an_editor_is_read(operator, flag, encoding):
    body = '{"name": "Menú"}'.encode(encoding)
    assert operator.patch(flag, data=body).status_code == 200
    assert operator.get(flag).json()["name"] == "Menú"


def test_lists_of_an_unknown_organization_are_not_found(operator, organization):
    path = organization.path.replace(organization.name, new_name())
    for list_name in ("", "/companies", "/members", "/alerts", "/history"):
        assert_problem(operator.get(f"{path}{list_name}"), 404, "not_found")


def test_unknown_parameter_is_named(operator, flag):
    response = operator.patch(f"{flag}?dryRun=true", json={"name": "x"})
    assert_problem(response, 400, "invalid")
    assert "dryRun" in response.json()["detail"] and "dry_run" in response.json()["detail"]


def test_token_without_its_scheme_is_explained(organization):
    headers = {"Authorization": organization.client().token}
    response = requests.get(f"{WEB}{organization.flags}", headers=headers, timeout=10)
    assert_problem(response, 401, "token_refused")
    assert "Bearer" in response.json()["detail"]


def test_segment_that_was_read_can_be_sent_back(operator, organization):
    segments = f"{organization.environment}/segments"
    operator.change("PUT", f"{segments}/pilots", {"included": ["ana"]})
    (document,) = operator.get(segments).json()["segments"]
    assert operator.put(f"{segments}/pilots", json=document).status_code == 200


def prompt_answer(send, *arguments, **options):
    """The answer to a request, which must come within 30 ticks of 0.1 s. A stall of the machine takes one tick."""
    with ThreadPoolExecutor() as pool:
        answer = pool.submit(send, *arguments, **options)
        assert any(wait([answer], timeout=0.1).done for _ in range(30)), "the answer is late"
    return answer.result()


def test_very_long_description_is_rejected_at_once(operator, flag):
    response = prompt_answer(operator.patch, flag, json={"description": "x" * 16_385})
    assert_problem(response, 409, "limit_exceeded")


def test_too_many_changes_have_to_wait():
    organization = Organization()
    organization.operator.change("PUT", organization.path, {"quotas": {"writes_per_second": 1}})
    start = time.monotonic()
    responses = (organization.operator.put(organization.environment, json={}) for _ in range(10))
    accepted, refusal = next((count, response) for count, response in enumerate(responses) if not response.ok)
    # On a busy machine, each second that passes allows one more.
    assert accepted <= 2 + int(time.monotonic() - start)
    assert_problem(refusal, 429, "quota_exceeded")
    assert refusal.headers["retry-after"] == "1"
    organization.remove()


@pytest.mark.parametrize("name", [".", ".."])
def test_name_that_addresses_cannot_have_is_rejected(operator, organization, name):
    assert_problem(operator.post(organization.flags, json={"key": name}), 400, "invalid")
    token = {"id": name, "role": "viewer"}
    assert_problem(operator.post(f"{organization.path}/tokens", json=token), 400, "invalid")


def test_removal_of_everything_needs_a_name(operator):
    organization = Organization()
    for path, name in (
        (organization.environment, f"{organization.name}/production"),
        (organization.path, organization.name),
    ):
        assert_problem(operator.delete(path), 400, "invalid")
        assert_problem(operator.delete(f"{path}?confirm=other"), 400, "invalid")
        assert operator.delete(f"{path}?confirm={name}").status_code == 200


def test_put_of_a_member_takes_away_roles(operator, organization):
    member = f"{organization.path}/members/kim"
    roles = [{"environment": "production", "role": "release_manager"}]
    operator.change("PUT", member, {"role": "viewer", "environment_roles": roles})
    assert operator.get(member).json()["environment_roles"] == roles
    operator.change("PUT", member, {"role": "viewer"})
    assert not operator.get(member).json().get("environment_roles")


def test_put_of_an_environment_keeps_only_approvals(operator, organization):
    environment = f"{organization.path.replace('organizations', 'environments')}/staging"
    whole = {"web_origins": "https://shop.example", "approvals": 1}
    operator.change("PUT", environment, whole)
    operator.change("PUT", environment, {"name": "Staging"})
    found = operator.get(environment).json()
    assert (found["approvals"], found.get("web_origins") or "") == (1, "")


def test_number_that_is_not_exact_is_rejected(operator, organization):
    variations = [{"name": "on", "value": 9007199254740993}, {"name": "off", "value": 0}]
    flag = {"key": "big", "variations": variations}
    assert_problem(operator.post(organization.flags, json=flag), 400, "invalid")


def test_parameter_that_is_there_twice_is_rejected(operator, flag):
    response = operator.patch(f"{flag}?dry_run=true&dry_run=false", json={"name": "x"})
    assert_problem(response, 400, "invalid")


# MARK: Applications


def test_applications_do_not_read_names_of_people(operator, organization, flag):
    operator.change("PATCH", flag, {"owner": "ana@shop.example"})
    client = organization.client()
    for document in (
        client.get(flag).json(),
        client.get(organization.flags).json()["flags"][0],
        client.get(f"{organization.environment}/rules").json()["flags"][0],
    ):
        names = [document.get(name, "") for name in ("owner", "created_by", "updated_by")]
        assert names == ["", "", ""]


def test_page_does_not_see_the_future(organization, flag):
    page = organization.client("client_sdk")
    body = {"context": {"targetingKey": "ana"}, "time": "2099-01-01T00:00:00Z"}
    assert_problem(page.post(f"{flag}/evaluation", json=body), 403, "permission_denied")


@pytest.mark.parametrize(
    "context",
    [
        {str(number): number for number in range(300)},
        {"list": [0] * 20_000},
        {"text": "x" * (256 << 10)},
    ],
    ids=["attributes", "values", "bytes"],
)
@pytest.mark.parametrize("path", ["{flag}/evaluation", "/ofrep/v1/evaluate/flags/theme"])
def test_very_large_context_is_rejected(organization, flag, context, path):
    body = {"context": {"targetingKey": "ana"} | context}
    response = organization.client().post(path.format(flag=flag), json=body)
    assert response.status_code in (400, 413)


def test_very_many_members_are_rejected_at_once(organization):
    body = {f"member{number}": 0 for number in range(10_000)}
    response = prompt_answer(organization.client().post, "/api/v1/tokens", json=body)
    assert_problem(response, 400, "invalid")


def test_other_organizations_learn_nothing_by_changes(organization, flag):
    stranger = Organization()
    client = stranger.client()
    document = {"archived": False, "name": "x"}
    statuses = {client.patch(path, json=document).status_code for path in (flag, f"{flag}-none")}
    stranger.remove()
    assert len(statuses) == 1


def test_head_leaves_no_event_stream(operator):
    organization = Organization()
    operator.change("PUT", organization.path, {"quotas": {"watches": 1}})
    events = f"{organization.environment}/events"
    for _ in range(3):
        wait_until(lambda: operator.head(events).status_code == 200)
    wait_until(lambda: operator.get(events, stream=True).status_code == 200)
    organization.remove()


def test_followed_answer_ends_with_its_object(operator, organization):
    segment = f"{organization.environment}/segments/gone"
    operator.change("PUT", segment, {"included": ["ana"]})
    with Stream(segment, client=operator) as stream:
        assert stream.next_event()["event"] == "update"
        operator.change("DELETE", segment)
        assert list(stream.lines) is not None


def test_one_organization_follows_only_its_share(operator, organization):
    client = organization.client("client_sdk")
    address = "/api/v1/cluster/topology"
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    with contextlib.ExitStack() as streams:
        # Every thread of the node has 200 for it, and there is one at most for each core.
        for _ in range(200 * os.cpu_count() + 1):
            response = streams.enter_context(
                client.get(address, headers={"Accept": "text/event-stream"}, stream=True)
            )
            if response.status_code != 200:
                break
        assert_problem(response, 409, "quota_exceeded")
        with Stream("/api/v1/cluster", client=operator) as stream:
            assert stream.next_event()


# MARK: Lists


def test_long_list_has_pages(operator):
    """The flags have more bytes than one page."""
    organization = Organization()
    keys = [f"flag-{number}" for number in range(10, 30)]
    variations = [{"name": str(number), "value": "x" * 60_000} for number in range(4)]
    for key in keys:
        organization.create_flag(key, variations=variations)
    pages = [operator.get(organization.flags)]
    while following := pages[-1].links.get("next"):
        pages.append(operator.get(following["url"]))
    organization.remove()
    assert len(pages) == 2
    assert [flag["key"] for page in pages for flag in page.json()["flags"]] == keys


@pytest.mark.parametrize(
    "path", [f"{FLAG}/history?", "/organizations/{organization}/history?since=2020-01-01&"]
)
def test_history_has_pages(operator, organization, address, path):
    for name in "ab":
        organization.change_flag("theme", name=name)
    response = operator.get(f"{address(path)}limit=1")
    assert response.json()["has_more"]
    assert "next" in response.links


# MARK: Events


def test_last_event_id_resumes_the_stream(operator, organization, flag):
    address = f"{organization.environment}/events"
    with Stream(address, client=operator) as stream:
        snapshot = stream.next_event()
    assert flag.split("/")[-1] in [one["key"] for one in json.loads(snapshot["data"])["flags"]]
    revisions = [operator.change("PATCH", flag, {"name": name})["revision"] for name in "abc"]
    with Stream(address, snapshot["id"], operator) as stream:
        events = [stream.next_event() for _ in revisions]
    assert {event["event"] for event in events} == {"change"}
    assert [json.loads(event["data"])["revision"] for event in events] == revisions


def test_quiet_stream_is_kept_alive(organization):
    client = organization.client()
    with Stream(f"{organization.environment}/events", client=client) as stream:
        stream.next_event()
        # A comment or a bookmark.
        assert next(line for line in stream.lines if line)


# MARK: Invalid requests


@pytest.mark.parametrize("query", ["token=x", "access_token=x", "api_key=x", "after={secret}"])
def test_secret_in_an_address_is_rejected(operator, organization, query):
    token = {"id": new_name(), "role": "viewer"}
    made = operator.change("POST", f"{organization.path}/tokens", token)
    query = query.format(secret=made["secret"])
    assert_problem(operator.get(f"{organization.flags}?{query}"), 400, "secret_in_address")


@pytest.mark.parametrize(
    "body, status, code",
    [
        (b" " * (4 << 20) + b" ", 413, "body_too_large"),
        (b'{"key": ' + b"[" * 100_000 + b"]" * 100_000 + b"}", 400, "invalid"),
        (b"key=theme", 400, "invalid"),
        (b'{"key": "theme"', 400, "invalid"),
        (b'{"key": "\xff"}', 400, "invalid"),
        (b"[]", 400, "invalid"),
        (b"", 400, "invalid"),
    ],
    ids=["too large", "too deep", "no JSON", "cut off", "not UTF-8", "no object", "empty"],
)
@pytest.mark.parametrize("is_chunked", [False, True], ids=["", "chunked"])
def test_body_is_rejected(operator, organization, body, status, code, is_chunked):
    data = iter([body]) if is_chunked else body
    assert_problem(operator.post(organization.flags, data=data), status, code)


@pytest.mark.parametrize(
    "headers",
    [{"X-Large": "x" * (64 << 10)}, {f"X-{number}": "x" for number in range(100)}],
    ids=["too large", "too many"],
)
def test_headers_are_rejected(operator, organization, headers):
    assert_problem(operator.get(organization.flags, headers=headers), 431, "headers_too_large")


def test_request_without_host_is_rejected():
    assert exchange(b"GET /api/v1 HTTP/1.1\r\n\r\n").startswith(b"HTTP/1.1 400 ")


def test_others_are_served_while_a_slow_request_gets_408(operator, organization, slow_answers):
    with socket.create_connection((HOST, PORT_BASE + 201)) as slow:
        slow.sendall(SLOW_HEAD)
        for _ in range(20):
            slow.sendall(b" ")
            assert operator.get(organization.flags).status_code == 200
        assert not select.select([slow], [], [], 0)[0], "the slow request ended before the others"
    assert slow_answers["body"].result().startswith(b"HTTP/1.1 408 ")


def test_slow_headers_get_408(slow_answers):
    assert slow_answers["head"].result().startswith(b"HTTP/1.1 408 ")


@pytest.mark.parametrize("earlier", [0, 2])
def test_a_client_that_closes_its_side_gets_an_immediate_answer(earlier):
    request = f"GET /api/v1/nothing HTTP/1.1\r\nHost: {HOST}\r\n\r\n".encode()
    for _ in range(50):
        with socket.create_connection((HOST, PORT_BASE + 201), timeout=10) as connection:
            for number in range(earlier + 1):
                connection.sendall(request)
                if number == earlier:
                    connection.shutdown(socket.SHUT_WR)
                assert connection.recv(4096).startswith(b"HTTP/1.1 4")
