"""Writes the OpenAPI document of what HTTP clients can call."""

import json
import re
import sys

import endpoints
from properties import Contract
from schemas import PREFIX, TEXT, Components
from shapes import Header, Paths, Response, Schema, Schemas
from web import PARTS, Operation

DESCRIPTION = (
    "Feature flags and releases. Every node answers every request. Later releases add members to responses, and "
    "values to the enums named `Extensible…`. In `updateFlag`, an empty list clears its field: generate Java with "
    "`containerDefaultToNull=true`."
)
# The first pattern that an operation's path has gives its tag.
TAGS = {
    "sdks": ("events|reports|acknowledgements|publications|rules", "Streams and reports for SDKs and caches."),
    "evaluation": ("evaluation", "The values of flags for a context."),
    "history": ("history|calls|erasures", "The audit log."),
    "releases": ("release|releases|release-plans|release-preview|emergency-rollback", "Releases in steps, and rollbacks."),
    "experiments": ("experiment|experiments", "Experiments and their results."),
    "proposals": ("proposals|inbox", "Changes that wait for approval."),
    "changes": ("change-sets|promotions|differences|apply|export", "Change sets, promotions and files."),
    "cleanup": ("stale-flags|removal-list|scan-keys|code-scans|code-references", "Stale flags and code references."),
    "usage": ("usage|observations|metrics|overview", "Usage reports and metrics."),
    "flags": ("flags", "Flags and their overrides."),
    "segments": ("segments", "Named sets of contexts."),
    "cluster": ("cluster", "Nodes, certificates and health."),
    "alerts": ("alerts|channels", "Alerts and notification channels."),
    "access": ("members|tokens|accounts|identity", "Members, tokens and invitations."),
    "organizations": ("organizations|environments", "Organizations, environments, plans and companies."),
}
ERRORS = {
    "400": "The request is not valid.",
    "401": "The token is missing, was revoked or has expired.",
    "403": "The role of the token is insufficient, or the object belongs to another organization.",
    "404": "The object does not exist.",
    "408": "The request did not arrive in time, or a wait timed out.",
    "409": "The request conflicts with the current state, or exceeds a limit or quota.",
    "412": "The object changed after the revision in `If-Match`, or the changes no longer match `digest`.",
    "413": "The body is too large.",
    "421": "Another node has the stream.",
    "422": "The `Idempotency-Key` was used for another request.",
    "429": "There were too many requests. Wait for `Retry-After`.",
    "431": "The headers are too large.",
    "500": "The node failed, or the leader did before it responded. A change may have been made.",
    "503": "The node has no connection to the cluster, or is overloaded. Try another node, or wait for `Retry-After`.",
}
ERROR_HEADERS = {"401": ["WWW-Authenticate"], "429": ["Retry-After"], "503": ["Retry-After"]}
# The enums that no release extends. In responses, all others also allow any string.
CLOSED = {"FlagStatus", "OverrideLevel", "ReleaseState", "ProposalState", "UsageDimension", "WaitOutcome", "Severity"}


def write(contract: Contract, found: list[Operation]) -> str:
    """The whole document, with each path and each schema on one line."""
    components = Components(contract)
    components.schemas["ChangeOperation"] = {"type": "string", "enum": PARTS}
    paths = collect(components, found)
    errors = {code: problem(components, code) for code in ERRORS}
    headers: dict[str, Header] = {}
    for name, one in components.members("ResponseHeaders").items():
        schema = one.schema.copy()
        headers[name] = {"description": schema.pop("description"), "schema": schema}
    offered = [one for verbs in paths.values() for one in verbs.values()]
    sent = reachable(components.schemas, [[one["parameters"], one.get("requestBody")] for one in offered])
    received = reachable(components.schemas, [errors, [one["responses"] for one in offered]])
    for name in received & components.always.keys():
        publish(components, name, isSent=name in sent)
    used = reachable(components.schemas, [errors, paths])
    for name, block in components.blocks["example"].items():
        if name not in used:
            sys.exit(f"{block.place}: no operation uses the schema {name}")
        components.schemas[name]["examples"] = [block.value]
    document = {
        "openapi": "3.1.0",
        "info": {"title": "Bandera", "version": "1", "description": DESCRIPTION},
        "servers": [{"url": "/api/v1"}],
        "security": [{"token": []}],
        "tags": [{"name": name, "description": doc} for name, (_, doc) in sorted(TAGS.items())],
        "paths": dict(sorted(paths.items())),
        "components": {
            "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}},
            "headers": headers,
            "responses": errors,
            "schemas": {name: components.schemas[name] for name in sorted(used)},
        },
    }
    return lines(document, {"paths": {}, "components": {"schemas": {}}})


def lines(value: object, opened: object) -> str:
    """JSON in which only the objects that `opened` names have a line for each member."""
    if not isinstance(value, dict) or not isinstance(opened, dict):
        return json.dumps(value, separators=(",", ":"), ensure_ascii=False)
    return "{\n" + ",\n".join(f'"{name}":{lines(one, opened.get(name))}' for name, one in value.items()) + "\n}"


def collect(components: Components, found: list[Operation]) -> Paths:
    """All operations, with their tags and errors."""
    made = [(endpoints.address(components, one), one.verb, endpoints.operation(components, one)) for one in found]
    for block in components.blocks["operation"].values():
        if block.verb:
            made.append((block.path, block.verb, endpoints.declared(components, block)))
        elif all(one.name != block.name for one in found):
            sys.exit(f"{block.place}: the contract has no operation {block.name}: give it a verb and a path")
    paths: Paths = {}
    for path, verb, one in made:
        tags = [name for name, (words, _) in TAGS.items() if re.search(f"/({words})(/|$)", path)]
        if not tags:
            sys.exit(f"{path} has no tag: add a word of it to TAGS in proto/generator/openapi.py")
        one["tags"] = tags[:1]
        isPossible = {
            "412": verb != "GET",
            "421": one["operationId"] == "acknowledge",
            "422": any(other["name"] == "Idempotency-Key" for other in one["parameters"]),
        }
        one["responses"] |= {code: {"$ref": f"#/components/responses/{code}"} for code in ERRORS if isPossible.get(code, True)}
        paths.setdefault(path, {})[verb.lower()] = one
    return paths


def problem(components: Components, code: str) -> Response:
    """The response with an error's status."""
    return {
        "description": ERRORS[code],
        "headers": endpoints.headers(*ERROR_HEADERS.get(code, [])),
        "content": {"application/problem+json": {"schema": components.reference("Problem")}},
    }


def reachable(schemas: Schemas, start: object) -> set[str]:
    """The names of the schemas that a part of the document refers to, directly or not."""
    found: set[str] = set()
    waiting = [start]
    while waiting:
        new = set(re.findall(PREFIX + r"(\w+)", json.dumps(waiting.pop()))) - found
        found |= new
        waiting += [schemas[name] for name in new]
    return found


def publish(components: Components, name: str, isSent: bool) -> None:
    """Makes an object fit for responses: a client must still read it after a later release has extended it."""
    schema = components.schemas[name]
    if not schema["additionalProperties"]:
        del schema["additionalProperties"]
    if components.always[name] and not isSent:
        schema["required"] = components.always[name]
    schema["properties"] = {name: extensible(components.schemas, one) for name, one in schema["properties"].items()}


def extensible(schemas: Schemas, schema: Schema) -> Schema:
    """The schema of a member, where an enum that may be extended also allows any string."""
    if "items" in schema:
        return schema | {"items": extensible(schemas, schema["items"])}
    if "anyOf" in schema:
        return schema | {"anyOf": [extensible(schemas, one) for one in schema["anyOf"]]}
    name = schema.get("$ref", "").removeprefix(PREFIX)
    if name in CLOSED or "enum" not in schemas.get(name, {}):
        return schema
    # Generators would call an inline union in `Clause.operator` by the name of its enum.
    schemas[f"Extensible{name}"] = {
        "description": "A known value, or one that a later release has added.",
        "anyOf": [{"$ref": PREFIX + name}, TEXT],
    }
    return schema | {"$ref": f"{PREFIX}Extensible{name}"}
