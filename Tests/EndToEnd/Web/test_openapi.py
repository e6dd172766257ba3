"""The OpenAPI document: every operation answers as it says, and it is fit for generators of clients.

The fixture `api` checks the responses of all tests. The tour here adds those that no other test asks for.
"""

import json
import re

import pytest

from answers import API
from cluster import HOST, PORT_BASE, Client, wait_until
from operated import Cluster
from receivers import web_server

START, END = "2020-01-01T00:00:00Z", "2099-01-01T00:00:00Z"
DEFAULTS = {"organization": "acme", "environment": "production", "key": "new_menu", "flag": "new_menu"}


class Tour:
    """Calls operations by their IDs, with only the parameters and members that the document declares."""

    def __init__(self, cluster, api, token):
        self.cluster = cluster
        self.api = api
        self.http = Client(token)
        self.http.hooks["response"] = [api.check]

    def url(self, operation, **names):
        return self.cluster.api + self.api.operations[operation][1].format(**DEFAULTS | names)

    def __call__(self, operation, body=None, /, **names):
        """Returns the answer, which must be a success. The default body is the document's example."""
        verb, path, declared = self.api.operations[operation]
        assert names.keys() <= {one["name"] for one in declared["parameters"]}
        if "requestBody" in declared:
            schema = declared["requestBody"]["content"]["application/json"]["schema"]
            if body is None:
                body = self.api.components["schemas"][schema["$ref"].rpartition("/")[2]]["examples"][0]
            assert not self.api.problems(body, schema)
        query = {name: value for name, value in names.items() if f"{{{name}}}" not in path}
        response = self.http.request(verb, self.url(operation, **names), params=query, json=body, timeout=90)
        assert response.ok, f"{operation}: {response.text}"
        is_file = operation == "exportEvents"
        return response.json() if response.content and not is_file else None

    def read(self, *operations, **names):
        for operation in operations:
            self(operation, **names)


def visit_organizations(call):
    call("putOrganization", {"name": "Acme", "branding": {"locale": "es-MX"}, "quotas": {"flags": 99}, "time_zone": "UTC"}, id="acme")
    for environment in ("production", "staging"):
        call("putEnvironment", {"name": environment}, environment=environment)
    call("updateEnvironment", {"web_origins": ["https://shop.example"], "hide_new_flags": False})
    call("putPlan", {"name": "Premium"}, id="PREMIUM")
    call("putCompany", {"plan": "PREMIUM", "attributes": {"seats": 40}}, id="initech")
    call("putMember", {"role": "developer", "environment_roles": [{"environment": "staging", "role": "viewer"}]}, name="bob")
    call("invite", {}, name="bob")
    call("createToken")
    call("createPlatformToken", {"id": "root", "role": "super_admin"})
    call.read("listOrganizations", "getOrganization", "listEnvironments", "getEnvironment", "listPlans", "listCompanies")
    call.read("listMembers", "listTokens", "listTokensPlatform", "accounts", "whoAmI")
    call("getPlan", id="PREMIUM")
    call("getCompany", id="initech")
    call("getMember", name="bob")
    call("getToken", id="shop")
    call("getPlatformToken", id="root")
    call.read("listEnvironments", "accounts", "releasePlans", limit=1)
    call("withdrawInvitation", name="bob")


def visit_flags(call):
    call("putSegment", key="beta")
    call("createFlag", dry_run=True)
    created = call("createFlag")["revision"]
    call("updateFlag")
    call("putFlag", {"description": "Dark colors"}, key="theme")
    call("updateFlag", {"end_date": END, "hashing": {"algorithm": "sha1"}, "client_side": False})
    call.read("getFlag", "setOverride", "evaluate", "listFlags", "segments", "rules", "history")
    call("evaluate", {"context": {}}, key="missing")
    call("evaluateAll", {"context": {"targetingKey": "ana"}})
    call("addToSegment", {"ids": ["eva", "luis"]}, key="beta")
    call("excludeFromSegment", {"ids": ["bob"]}, key="beta")
    call("removeFromSegment", {"ids": ["eva"]}, key="beta")
    call("getSegment", key="beta")
    call("removeOverride", level="user", subject="ana")
    call("restoreFlag", {"revision": created})


def visit_changes(call):
    call("makeChanges", dry_run=True)
    call("undo", id=call("makeChanges")["id"])
    call("undoLast", dry_run=True)
    call("switchFlag", {"on": True, "users": ["ana"]}, dry_run=True)
    call("compareEnvironments", other="staging")
    call("promoteFlags")
    call("cloneFlag", {"new_key": "old_menu"})
    scheduled = call("updateFlag", {"owner": "bob"}, at="2h")["id"]
    call("getChangeSet", id=scheduled)
    call("changeSets", include_finished=True)
    call("cancelChangeSet", id=call("resubmit", id=scheduled, at="3h")["id"])
    call("exportFile", all=True, compiled=True)
    call("applyFile", call("exportFile"))
    # Another operator creates the token, because nobody can approve what their own tokens propose.
    token = call.cluster.json("token create author --organization acme --role release_manager --no-expiry")
    author = Tour(call.cluster, call.api, token["secret"])
    proposal = author("updateFlag", {"name": "Menu"}, proposal=True, reason="shorter")["proposal"]
    call("commentOnProposal", {"body": "Why not"}, id=proposal)
    call("getProposal", id=proposal)
    call.read("proposals", "inbox")
    call("decideProposal", {"approve": True}, id=proposal)
    call("proposals", include_finished=True)


def visit_releases(call):
    steps = [{"rollout_percentage": 75, "hold": "1h"}, {"rollout_percentage": 100}]
    call("saveReleasePlan", {"plan": {"steps": steps}}, name="halves")
    call("releasePlans")
    call("fitReleasePlan", name="halves")
    call("previewRelease")
    guardrails = [{"metric": {"event": "latency", "aggregation": "mean", "lower_is_better": True}, "threshold": 500}]
    call("startRelease", {"steps": steps, "guardrails": guardrails, "hours": "Mon-Fri 09:00-17:00"})
    call("changeGuardrails", {"guardrails": guardrails, "require_proof": True})
    call("controlRelease", {"step": 0}, action="pause")
    call("waitForRelease", **{"for": "paused"})
    call.read("releases", "getFlag", "emergencyRollback", "alertsPlatform")
    call("acknowledgeAlert", id=call("alerts")["alerts"][0]["id"])
    call("retryRelease", dry_run=True)
    call("removeReleasePlan", name="halves")


def visit_usage(call):
    """Staging has a copy of the flag that was not rolled back."""
    staging = {"environment": "staging"}
    call("updateFlag", {"enabled": True, "status": "active", "rollout_percentage": 100}, **staging)
    call("putEventSettings", {"days": 7, "hash_users": True}, **staging)
    experiment = call("startExperiment", **staging)["revision"]
    sdk = Tour(call.cluster, call.api, call("createToken", {"id": "sdk", "role": "server_sdk"} | staging)["secret"])
    sdk.read("reportUsage", "reportObservations", "publish", **staging)
    sdk("report", {"id": "first", "usage": [{"flag": "new_menu", "variant": "on", "counts": {"evaluations": 1}}]}, **staging)
    sdk("reportUsage", {"flags": [{"key": "new_menu", "counts": {"views": 1}}], "wait_for_commit": True}, **staging)
    call.read("experiments", "metrics", "subscribers", "flagReads", **staging)
    call("queryUsage", resolution="hour", **{"from": START, "to": END}, **staging)
    call("breakdown", experiment=experiment, by="plan", **staging)
    call("stopExperiment", {}, **staging)
    call("experiments", include_finished=True, **staging)
    call.read("overview", "overviewPlatform", "rankOrganizations", "budget")
    events = sdk.url("events", **staging)
    with sdk.http.get(events, headers={"Bandera-Level": "1"}, stream=True) as response:
        hello = next(json.loads(line[5:]) for line in response.iter_lines(1) if line.startswith(b"data:"))
        sdk("acknowledge", {"stream": hello["stream"], "revision": 1}, **staging)
    sdk.http.post(events, json={"context": {"targetingKey": "ana"}}, stream=True).close()


def visit_events(call):
    staging = {"environment": "staging"}
    call("saveMetric", {"definition": "sum(order_value)", "description": "Per user"}, name="revenue")
    call("savedMetrics")
    call.read("eventSettings", "exportEvents", **staging)
    call("rawEvents", limit=1, **staging)
    call("breakdown", metrics="@revenue", **staging)
    call("removeMetric", name="revenue")
    call("eraseEvents", {"users": ["ana"]})


def visit_cleanup(call):
    call("updateFlag", {"temporary_until": START})
    found = [{"key": "new_menu", "count": 1, "locations": [{"path": "menu.py", "line": 7}]}]
    call("putCodeScan", {"commit": "abc123", "keys_revision": call("scanKeys")["revision"], "flags": found}, repository="shop")
    call.read("codeScans", "codeReferences")
    call.read("staleFlags", "removalList", days=30)
    call("removeCodeScan", repository="shop")


def visit_channels(call):
    node = call.cluster.nodes[0]
    with web_server() as receiver:
        settings = json.loads(node.config.read_text()) | {"notifications": {"tenants": {"allow": [receiver.server_address[0]]}}}
        node.config.write_text(json.dumps(settings))
        node.reload("notification channels reloaded")
        call("putChannel", {"kind": "slack", "url": f"{receiver.url}/chat"}, name="chat")
        call("testChannel", name="chat")
        call.read("channels", "notifications")
        call("removeChannel", name="chat")


def visit_cluster(call):
    """Node 2 never runs. Changes that are already made succeed, too."""
    addresses = {"peer_address": f"{HOST}:{PORT_BASE + 162}", "client_address": f"{HOST}:{PORT_BASE + 62}"}
    call("addNode", {"id": 2, "name": "second", "region": "MX", "zone": "a", "priority": 1} | addresses)
    call.read("status", "topology", "clusterHealth", "relays")
    call("checkRemoval", id=2)
    call("removeNode", id=2)
    call("setRetention", call("retention")["retention"] | {"history_days": 400})
    call("finalizeUpgrade", {"dry_run": True})
    call("replaceNode", {"to": 1}, **{"from": 2})
    call("promoteNode", id=1)
    call("transferNode", {"to": 1})
    call("revokeCertificates", {"serial": "0123abcd"})
    call.read("revocations", "correctTime")


def visit_removals(call):
    call.read("archiveFlag", "deleteFlag", key="old_menu")
    call("removeSegment", key="beta")
    call("removeCompany", id="initech")
    call("removePlan", id="PREMIUM")
    call("signOutMember", name="bob")
    call("removeMember", name="bob")
    call("erasePerson", {"name": "bob"})
    call("revokeToken", id="shop")
    call("revokePlatformToken", id="root")
    call.read("audit", "auditPlatform", "verifyHistory", "verifyHistoryPlatform")
    call.read("callCounts", "callCountsPlatform", since=START, until=END)
    call("removeEnvironment", environment="staging", confirm="acme/staging")
    call("removeOrganization", confirm="acme")


def test_every_operation_succeeds_as_the_document_says(api, tmp_path):
    with Cluster(tmp_path, 1) as cluster:
        cluster.start()
        call = Tour(cluster, API(api.document), cluster.http.token)
        # Change sets need the newest format level, which the leader sets soon after it starts.
        wait_until(lambda: cluster.http.put(call.url("putOrganization", id="acme"), json={}).ok, 60)
        wait_until(lambda: cluster.http.put(call.url("putEnvironment"), params={"at": "1h", "dry_run": ""}, json={}).ok, 60)
        for visit in (
            *(visit_organizations, visit_flags, visit_changes, visit_releases, visit_usage),
            *(visit_events, visit_cleanup, visit_channels, visit_cluster, visit_removals),
        ):
            visit(call)
    missing = api.operations.keys() - call.api.succeeded
    assert not missing, f"call {sorted(missing)} in the tour"


def test_examples_match_their_schemas(api):
    for name, schema in api.components["schemas"].items():
        for example in schema.get("examples", []):
            assert not api.problems(example, {"$ref": f"#/components/schemas/{name}"}), name


@pytest.mark.parametrize("change", [{"new": 1}, {"reason": "NEW"}, {"revision": "25"}, {"stale": None}])
def test_check_is_strict(api, change):
    example = api.components["schemas"]["EvaluateResult"]["examples"][0]
    assert api.problems(example | change, {"$ref": "#/components/schemas/EvaluateResult"})


def parts(value):
    """All objects in a JSON value."""
    if isinstance(value, dict):
        yield value
    if isinstance(value, (dict, list)):
        for one in value.values() if isinstance(value, dict) else value:
            yield from parts(one)


def test_descriptions_name_only_what_json_has(api):
    """Comments of the contract could name the fields of protobuf or the properties of Swift."""
    known = set()
    for part in parts(api.document):
        known.update(part.get("properties", ()), part.get("enum", ()), [str(part.get("name")), "ETag"])
    texts = " ".join(part["description"] for part in parts(api.document) if isinstance(part.get("description"), str))
    assert not set(re.findall(r"`(nil|[a-z]+[A-Z]\w*|[A-Z][a-z]+[A-Z.][\w.]*|is_\w+|\w+_ms)`", texts)) - known
    assert "1/100,000" not in texts and "thousandths of a percent" not in texts


def test_types_are_sound_in_other_languages(api):
    """Without a format, Java's integers have 32 bits. An inline object, enum or union gets a name that nobody chose."""
    named = [id(schema) for schema in api.document["components"]["schemas"].values()]
    for part in parts(api.document):
        assert "oneOf" not in part and "allOf" not in part
        if part.get("type") in ("integer", ["integer", "null"]):
            assert part["format"] == "int64"
        if "properties" in part or "enum" in part:
            assert id(part) in named, part
        if "anyOf" in part and {"type": "null"} not in part["anyOf"]:
            assert id(part) in named or "title" in part, part
    shapes = [re.sub(r"\{\w+\}", "{}", path) for path in api.document["paths"]]
    # The one pair that the released document has: clients generated from it use both names of the variable.
    alike = {path for path, shape in zip(api.document["paths"], shapes, strict=True) if shapes.count(shape) > 1}
    assert alike == {"/organizations/{id}", "/organizations/{organization}"}
