"""Writes the OpenAPI document of what HTTP clients can call."""

import json
import re

from contract import Kind, Message
from fields import members
from properties import TYPE, VALUE_FIELD, Contract, Property
from shapes import Body, Endpoint, Parameter, Paths, Schema, Schemas
from web import PARTS, Operation, json_name, rest, whole

ANY: Schema = {}
TEXT: Schema = {"type": "string"}
TEXTS: Schema = {"type": "array", "items": TEXT}
JSON = "application/json"
OBJECT: Schema = {"type": "object"}
MOMENT: Schema = {"type": "string", "format": "date-time"}
PERCENT: Schema = {"type": "number", "minimum": 0, "maximum": 100}
CLAUSES: Schema = {"type": "array", "items": {"$ref": "#/components/schemas/Clause"}}
SPLIT: Schema = {"type": "array", "items": {"$ref": "#/components/schemas/WeightedVariation"}}
HASHING: Schema = {"$ref": "#/components/schemas/Hashing"}
LEVEL: Schema = {
    "type": "integer",
    "readOnly": True,
    "description": "The evaluation level that SDKs need, if it is above 1.",
}
# Documents that are written by hand.
WRITTEN: dict[str, Schemas] = {
    "Clause": {
        "attribute": TEXT,
        "operator": TEXT,
        "values": {"type": "array", "items": ANY},
        "negate": {"type": "boolean"},
        "ignore_case": {"type": "boolean"},
        "lenient": {"type": "boolean"},
    },
    "SegmentDefinition": {
        "key": TEXT,
        "name": TEXT,
        "description": TEXT,
        "attribute": TEXT,
        "included": TEXTS,
        "excluded": TEXTS,
        "rules": {"type": "array", "items": {"type": "object", "properties": {"clauses": CLAUSES}}},
    },
    "ReleaseStep": {
        "rollout_percentage": PERCENT,
        "audience": {"$ref": "#/components/schemas/Audience"},
        "regions": TEXTS,
        "hold": {"type": "string", "description": "How long to wait, such as `1h30m`."},
        "approvals": {"type": "integer", "minimum": 0},
        "evaluations_min": {"type": "integer", "minimum": 0},
    },
    "WeightedVariation": {"variation": TEXT, "weight": PERCENT},
    "Serve": {"variation": TEXT, "weights": SPLIT, "bucket_by": TEXT, "hashing": HASHING},
    "EvaluationContext": {
        "targetingKey": {"type": "string", "description": "Who asks, such as the id of a user."},
        "company": TEXT,
        "plan": TEXT,
        "role": {"type": "string", "description": "Required unless the token has scopes."},
        "region": TEXT,
    },
}
NEEDED = {"Clause": ["operator"], "SegmentDefinition": ["key"], "WeightedVariation": ["variation", "weight"]}
OPEN = {"EvaluationContext"}
ERRORS = {
    "400": "The request cannot be read, or what it asks for is not valid.",
    "401": "There is no token, or it is not accepted.",
    "403": "The token does not have the right.",
    "404": "There is no such thing.",
    "408": "The request did not arrive in time, or a wait timed out.",
    "409": "The change does not fit the state, or a quota of the organization is used up.",
    "412": "What is to be changed has changed since the revision that `If-Match` names.",
    "413": "The body is too large.",
    "429": "There were too many changes in a short time. `Retry-After` says when to come back.",
    "431": "The headers are too large.",
    "503": "The node cannot answer now. `Retry-After` says when to come back, also to another node.",
}


class Document:
    """Collects the schemas that the operations name."""

    def __init__(self, contract: Contract):
        self.contract = contract
        self.schemas: Schemas = {}

    def reference(self, message: Message) -> Schema:
        """The schema of a message's document, among those of all."""
        name = message.name.rpartition(".")[2]
        if name not in self.schemas:
            self.schemas[name] = {}
            self.schemas[name] = self.schema(name, message)
        return {"$ref": f"#/components/schemas/{name}"}

    def schema(self, name: str, message: Message) -> Schema:
        """An object's schema."""
        made: Schema = {"type": "object", "description": sentence(message.doc)}
        if name in WRITTEN:
            made["properties"] = WRITTEN[name]
            if name in NEEDED:
                made["required"] = NEEDED[name]
            for other in ("Clause", "WeightedVariation", "Audience", "Hashing"):
                if f"schemas/{other}\"" in json.dumps(made):
                    self.reference(self.contract.messages[f"bandera.flags.v1.{other}"])
        else:
            if "fields" in message.options:
                found = [(one.json, one.property) for one in members(self.contract, message)]
            else:
                found = self.plain(message)
            made["properties"] = {name: self.property(one) for name, one in found}
            needed = [name for name, one in found if isRequired(one)]
            if needed:
                made["required"] = needed
        if name == "Flag":
            made["properties"]["level"] = LEVEL
        if name not in OPEN:
            made["additionalProperties"] = False
        return made

    def plain(self, message: Message) -> list[tuple[str, Property]]:
        """The members of a document that has all its fields."""
        return [(json_name(one), one) for one in self.contract.properties(message)]

    def property(self, one: Property) -> Schema:
        """The schema of a member or a parameter."""
        item, type = one.field, one.type.rstrip("?")
        if type == "EnvironmentID" or (item is None and type not in WRITTEN):
            return {"type": "string", "example": "acme/production"}
        made = self.kind(one).copy()
        if item is None:
            return made
        if item.is_list and item.type_name == VALUE_FIELD:
            pass
        elif item.is_list and item.kind == Kind.TYPE_MESSAGE:
            made = {"type": "array", "items": made}
        elif item.is_list:
            made = TEXTS
        doc = " ".join(item.doc.split())
        return made | {"description": doc} if doc and "$ref" not in made else made

    def kind(self, one: Property) -> Schema:
        """The schema of one value."""
        type = one.type.rstrip("?").strip("[]")
        if type in WRITTEN:
            return self.reference(self.contract.messages.get(f"bandera.flags.v1.{type}", Message(type, "", {}, [], [])))
        if type == "Timestamp":
            return MOMENT if one.type == type else MOMENT | {"type": ["string", "null"]}
        item = one.source
        if item.type_name == VALUE_FIELD:
            return OBJECT
        if type == "RolloutPercentage":
            return PERCENT
        if item.kind == Kind.TYPE_ENUM:
            enum = self.contract.enums[item.type_name]
            words = [re.sub(r"(?<=[a-z])(?=[A-Z])", "_", case).lower() for case, _ in self.contract.cases(enum)]
            return {"type": "string", "enum": words}
        if item.kind == Kind.TYPE_BOOL:
            return {"type": "boolean"}
        if item.kind == Kind.TYPE_STRING:
            return TEXT
        if item.kind == Kind.TYPE_DOUBLE:
            return {"type": "number"}
        if item.kind != Kind.TYPE_MESSAGE:
            isSigned = item.kind in (Kind.TYPE_INT64, Kind.TYPE_SINT64)
            return {"type": "integer"} if isSigned else {"type": "integer", "minimum": 0}
        message = self.contract.messages[item.type_name]
        isKnown = message.name.rpartition(".")[2] in WRITTEN or message.options.get("generated", TYPE) == TYPE
        return self.reference(message) if isKnown else ANY


def isRequired(one: Property) -> bool:
    """Whether a document must have it."""
    if one.field is None:
        return True
    isOptional = one.type.endswith("?") or one.default is not None or one.field.options.get("omitted")
    return not isOptional and not one.field.is_list


def sentence(doc: str) -> str:
    """A comment on one line."""
    return " ".join(doc.split())


def parameter(name: str, place: str, schema: Schema, isNeeded: bool, doc: str = "") -> Parameter:
    """A parameter of a path, a query or the head."""
    plain = schema.copy()
    plain.pop("description", None)
    doc = doc or schema.get("description", "")
    made: Parameter = {"name": name, "in": place, "required": isNeeded, "schema": plain}
    return made | {"description": doc} if doc else made


TERMS = [
    parameter("reason", "query", TEXT, False, "Why, for the history."),
    parameter("dry_run", "query", {"type": "boolean"}, False, "Say what would change, and change nothing."),
    parameter("proposal", "query", {"type": "boolean"}, False, "Make the change when others have approved it."),
    parameter("If-Match", "header", TEXT, False, "The `ETag` or revision that the change is based on."),
]
AT = parameter("at", "query", TEXT, False, "Schedule it, such as `2027-03-01 09:00` in the organization's time zone.")
CONFIRM = parameter("confirm", "query", TEXT, False, "The name of what is removed; needed without `dry_run`.")


def operation(document: Document, one: Operation) -> Endpoint:
    """What can be called at a path with a verb."""
    contract = document.contract
    known = {json_name(other): other for other in contract.properties(one.message)}
    parameters = []
    for name in one.variables:
        schema = document.property(known[name]) if name in known else TEXT
        if name in known and known[name].type == "EnvironmentID":
            parameters.append(parameter("organization", "path", TEXT, True))
            parameters.append(parameter("environment", "path", TEXT, True))
        else:
            parameters.append(parameter(name, "path", schema, True))
    made: Endpoint = {
        "operationId": one.name,
        "summary": sentence(one.doc).partition(". ")[0].rstrip("."),
        "description": sentence(one.doc),
        "parameters": parameters,
        "responses": {
            "200": {
                "description": "The answer, as the command line prints it with `-o json`.",
                "content": {"application/json": {"schema": {"type": "object"}}},
            },
            **{code: {"$ref": f"#/components/responses/{code}"} for code in ERRORS},
        },
    }
    if one.verb == "GET":
        made["responses"]["304"] = {"description": "The client has the answer already, by its `If-None-Match`."}
    only, left = whole(contract, one), rest(contract, one)
    isDocument = one.method is None and "document" in one.message.options
    if not one.hasBody:
        parameters += [
            parameter(json_name(other), "query", document.property(other), isRequired(other)) for other in left
        ]
    elif isDocument or only:
        message = contract.messages[only.source.type_name] if only and not isDocument else one.message
        patched = contract.messages.get(message.options.get("patches", ""))
        made["requestBody"] = body(partial(document, patched or message, one.variables, bool(patched)))
    elif left:
        made["requestBody"] = body(
            {
                "type": "object",
                "properties": {json_name(other): document.property(other) for other in left},
                "required": [json_name(other) for other in left if isRequired(other)],
                "additionalProperties": False,
            },
            any(isRequired(other) for other in left),
        )
    if one.method is None and "administer" not in one.call:
        parameters += TERMS
    if one.name in PARTS:
        parameters.append(AT)
    if one.name in ("removeEnvironment", "removeOrganization"):
        parameters.append(CONFIRM)
    return made


def partial(document: Document, message: Message, said: list[str], isPatch: bool) -> Schema:
    """A schema without what the path says; all of it is optional in a patch."""
    reference = document.reference(message)
    schema = document.schemas[reference["$ref"].rpartition("/")[2]]
    needed = [] if isPatch else [name for name in schema.get("required", []) if name not in said]
    made = schema.copy()
    made.pop("required", None)
    return made | {"required": needed} if needed else made


def body(schema: Schema, isNeeded: bool = True) -> Body:
    """The body of a request."""
    if not schema.get("required"):
        schema.pop("required", None)
    return {"required": isNeeded, "content": {"application/json": {"schema": schema}}}


PLACE = [parameter("organization", "path", TEXT, True), parameter("environment", "path", TEXT, True)]
IN_PLACE = "/environments/{organization}/{environment}"
NEW_TOKEN: Schema = {
    "type": "object",
    "required": ["id"],
    "additionalProperties": False,
    "properties": {
        "id": TEXT,
        "role": TEXT,
        "environment": {"type": "string", "description": "The only one where it is valid. SDKs must have one."},
        "member": TEXT,
        "expires_at": MOMENT,
        "context_key": TEXT,
        "scopes": {"type": "array", "items": TEXT, "description": "Limits the token to tasks, such as `release`."},
    },
}


def written(name: str, doc: str, parameters: list[Parameter], schema: Schema | None = None, type: str = JSON) -> Endpoint:
    """An operation whose request says something else than the contract's messages."""
    made: Endpoint = {
        "operationId": name,
        "summary": doc.partition(". ")[0].rstrip("."),
        "description": doc,
        "parameters": parameters,
        "responses": {
            "200": {"description": "The answer.", "content": {type: {"schema": TEXT if type != JSON else OBJECT}}},
            **{code: {"$ref": f"#/components/responses/{code}"} for code in ERRORS},
        },
    }
    return made | {"requestBody": body(schema)} if schema else made


EVENTS = "Follow the flags of an environment, or with a context its values, as server-sent events."
CONTEXT: Schema = {"$ref": "#/components/schemas/EvaluationContext"}
LAST = [
    parameter("from", "query", TEXT, False, "The revision or event that the client has everything up to."),
    parameter("Last-Event-ID", "header", TEXT, False, "The same, as browsers send it."),
]
USAGE_ROW: Schema = {
    "type": "object",
    "required": ["key", "counts"],
    "additionalProperties": False,
    "properties": {"key": TEXT, "variant": {"type": ["string", "null"]}, "counts": OBJECT},
}


def rows(required: str, **properties: Schema) -> Schema:
    """An array of objects with one required member."""
    row: Schema = {"type": "object", "required": [required], "additionalProperties": False, "properties": properties}
    return {"type": "array", "items": row}


OUTCOMES = rows("name", name=TEXT, flag=TEXT, variant=TEXT, value={"type": "number"}, time=MOMENT, metadata=OBJECT)
EXPOSURES = rows("flag", flag=TEXT, variant=TEXT, time=MOMENT, metadata=OBJECT)
UNITS = rows("context", context=CONTEXT, exposures=EXPOSURES, events=OUTCOMES)
BATCH: dict[str, Schema] = {
    "id": {"type": ["integer", "string"], "minimum": 0, "maxLength": 128},
    "start": MOMENT,
    "wait_for_commit": {"type": "boolean"},
}
SDK = [
    parameter("Bandera-Level", "header", TEXT, False, "The evaluation level of an SDK, which acknowledges changes."),
    parameter("Bandera-SDK", "header", TEXT, False, "Its name and version, such as `python/0.3.0`."),
]
WHOLE: Schema = {"type": "integer", "minimum": 0}
ACKNOWLEDGE = written(
    "acknowledge",
    "Tell the node of an SDK's stream that evaluations include a revision. See the SDK specification.",
    PLACE,
    {
        "type": "object",
        "required": ["stream", "revision"],
        "additionalProperties": False,
        "properties": {"stream": TEXT, "revision": WHOLE, "delay_ms": WHOLE},
    },
)
del ACKNOWLEDGE["responses"]["200"]
ACKNOWLEDGE["responses"]["204"] = {"description": "The node has taken the acknowledgement."}
ACKNOWLEDGE["responses"]["421"] = {"description": "Another node has the stream."}
OBJECTS: Schema = {"type": "array", "items": OBJECT}
LISTED = parameter("listed", "query", WHOLE, False, "The number of changed objects to list. 0 = 100.")
SET_TERMS = [
    *TERMS[:3],
    AT,
    parameter("digest", "query", TEXT, False, "The `digest` of a dry run. Other changes than those are refused."),
    LISTED,
]
SET_ID = parameter("id", "path", {"type": "integer", "minimum": 1}, True)
CHANGE: Schema = {
    "type": "object",
    "description": "A single write. Its further members are the variables of its path and the members of its body.",
    "required": ["operation"],
    "properties": {
        "operation": {"type": "string", "enum": PARTS},
        "based_on": WHOLE | {"description": "The revision of the object that the change is based on."},
    },
}


def set_body(required: list[str], **properties: Schema) -> Schema:
    """The body of a request that makes a change set; the parameters of the query can be members, too."""
    terms = {one["name"]: one["schema"] for one in SET_TERMS}
    return {"type": "object", "required": required, "additionalProperties": False, "properties": properties | terms}


CHANGE_SETS: Paths = {
    "/organizations/{organization}/change-sets": {
        "post": written(
            "makeChanges",
            "Make, propose or schedule a list of changes, entirely or not at all.",
            [PLACE[0], *SET_TERMS],
            set_body(["changes"], changes={"type": "array", "items": CHANGE}),
        )
    },
    "/organizations/{organization}/change-sets/{id}": {
        "get": written("getChangeSet", "A change set, and its plan if it still waits.", [PLACE[0], SET_ID, LISTED])
    },
    "/organizations/{organization}/change-sets/{id}/undo": {
        "post": written(
            "undo",
            "Take back a change set, or the single change with this revision. Later changes of other fields stay.",
            [PLACE[0], SET_ID, *SET_TERMS],
        )
    },
    "/organizations/{organization}/promotions": {
        "post": written(
            "promoteFlags",
            "Bring flags from one environment to another, with the segments and prerequisites that they need.",
            [PLACE[0], *SET_TERMS],
            set_body(
                ["from", "to", "flags"],
                **{"from": TEXT | {"description": "The source environment, without the organization."}},
                to=TEXT,
                flags=TEXTS,
                include=TEXTS | {"description": "Also carry enabled, status, rollout_percentage or overrides."},
                exclude=TEXTS | {"description": "Further fields to leave as they are in the target."},
                replace_segments={"type": "boolean"},
            ),
        )
    },
    f"{IN_PLACE}/flags/{{key}}/clone": {
        "post": written(
            "cloneFlag",
            "Create a draft with the definition of another flag.",
            [*PLACE, parameter("key", "path", TEXT, True), *SET_TERMS],
            set_body(["new_key"], new_key=TEXT, all_environments={"type": "boolean"}),
        )
    },
    f"{IN_PLACE}/differences/{{other}}": {
        "get": written(
            "compareEnvironments",
            "The flags and segments that differ in another environment of the organization.",
            [
                *PLACE,
                parameter("other", "path", TEXT, True, "The second environment, without the organization."),
                parameter("flags", "query", TEXT, False, "Only these flags, separated by commas."),
                parameter("after", "query", TEXT, False, "Objects after this one, such as `flag/new_search`."),
                parameter("at_least", "query", WHOLE, False, "Answer once the node has applied this."),
            ],
        )
    },
}
SWITCH: Schema = {"type": "boolean"}
APPLY = written(
    "applyFile",
    "Make the cluster match a YAML or JSON file, entirely or not at all.",
    [
        *PLACE,
        parameter("prune", "query", SWITCH, False, "Also archive flags and remove segments that are not in the file."),
        parameter("compare", "query", SWITCH, False, "Only list the differences, which needs no right to make them."),
        *SET_TERMS,
    ],
    OBJECT,
)
APPLY["requestBody"]["content"]["application/yaml"] = {"schema": TEXT}
EXPORT = written(
    "exportFile",
    "The flags and segments of an environment as a file.",
    [
        *PLACE,
        parameter("format", "query", {"type": "string", "enum": ["json", "yaml"]}, False, "The default is `json`."),
        parameter("all", "query", SWITCH, False, "The whole organization: all environments, plans and companies."),
        parameter("flags", "query", TEXT, False, "Only these flags, separated by commas, with all that they need."),
        parameter("compiled", "query", SWITCH, False, "Add the compiled regular expressions."),
        parameter("at_least", "query", WHOLE, False, "Answer once the node has applied this."),
    ],
)
EXPORT["responses"]["200"]["content"]["application/yaml"] = {"schema": OBJECT}
BY_HAND: Paths = {
    **CHANGE_SETS,
    f"{IN_PLACE}/apply": {"post": APPLY},
    f"{IN_PLACE}/export": {"get": EXPORT},
    f"{IN_PLACE}/acknowledgements": {"post": ACKNOWLEDGE},
    f"{IN_PLACE}/reports": {
        "post": written(
            "report",
            "Report the usage and the observations that an SDK has added up. See the SDK specification.",
            PLACE,
            {
                "type": "object",
                "properties": {
                    "id": {"type": "string", "maxLength": 128},
                    "start": MOMENT,
                    "dropped": WHOLE,
                    "usage": OBJECTS,
                    "users": OBJECTS,
                    "observations": OBJECTS,
                },
            },
        )
    },
    f"{IN_PLACE}/observations": {
        "post": written(
            "reportObservations",
            "Report the events of many units. The cluster counts a batch that is repeated with the same id once.",
            PLACE,
            {
                "type": "object",
                "additionalProperties": False,
                "properties": {**BATCH, "units": UNITS},
            },
        )
    },
    f"{IN_PLACE}/usage": {
        "post": written(
            "reportUsage",
            "Report the usage of one user. The cluster counts a report that is repeated with the same id once.",
            [*PLACE, parameter("Bandera-Context-Signature", "header", TEXT, False, "The same as the member signature.")],
            {
                "type": "object",
                "additionalProperties": False,
                "properties": {
                    "context": CONTEXT,
                    "signature": TEXT,
                    **BATCH,
                    "flags": {"type": "array", "items": USAGE_ROW},
                    "events": OUTCOMES,
                },
            },
        )
    },
    f"{IN_PLACE}/events": {
        "get": written("events", EVENTS, PLACE + LAST + SDK, type="text/event-stream"),
        "post": written(
            "eventsForContext",
            EVENTS,
            PLACE + LAST[1:],
            {
                "type": "object",
                "additionalProperties": False,
                "properties": {"context": CONTEXT, "signature": TEXT, "from": TEXT},
            },
            "text/event-stream",
        ),
    },
    f"{IN_PLACE}/flags/{{key}}/restore": {
        "post": written(
            "restoreFlag",
            "Restore a flag to what it was at a revision, also an archived one.",
            [*PLACE, parameter("key", "path", TEXT, True), *TERMS, AT],
            {
                "type": "object",
                "required": ["revision"],
                "additionalProperties": False,
                "properties": {"revision": {"type": "integer", "minimum": 1}},
            },
        )
    },
    f"{IN_PLACE}/publications": {
        "post": written(
            "publish",
            "Get addresses of the environment's rules and values that caches may keep. They need no token, and end "
            "with the one that asks for them.",
            PLACE,
        )
    },
    "/organizations/{organization}/tokens": {
        "post": written(
            "createToken",
            "Create a token. Its secret is in this answer and nowhere else.",
            [PLACE[0], *TERMS],
            NEW_TOKEN,
        )
    },
    "/tokens": {
        "post": written("createPlatformToken", "Create a token of a super admin.", TERMS, NEW_TOKEN),
    },
    "/tokens/{id}": {
        "delete": written(
            "revokePlatformToken",
            "Revoke a token of a super admin.",
            [parameter("id", "path", TEXT, True), *TERMS],
        )
    },
    "/cluster/revocations": {
        "post": written(
            "revokeCertificates",
            "Revoke a certificate, or all of a holder that were issued until now.",
            TERMS,
            {"type": "object", "additionalProperties": False, "properties": {"serial": TEXT, "holder": TEXT}},
        )
    },
    "/cluster/time": {
        "post": written("correctTime", "Put the replicated time right after a wrong clock moved it ahead.", TERMS)
    },
}


def write(contract: Contract, found: list[Operation]) -> str:
    """The whole document."""
    document = Document(contract)
    paths: Paths = {}
    for one in found:
        pairs = [json_name(other) for other in contract.properties(one.message) if other.type == "EnvironmentID"]
        path = one.path
        for name in pairs:
            path = path.replace("{" + name + "}", "{organization}/{environment}")
        paths.setdefault(path, {})[one.verb.lower()] = operation(document, one)
    for path, verbs in BY_HAND.items():
        paths.setdefault(path, {}).update(verbs)
    problem: Schema = {
        "type": "object",
        "required": ["type", "title", "status"],
        "properties": {
            "type": TEXT,
            "title": TEXT,
            "status": {"type": "integer"},
            "detail": TEXT,
            "code": {"type": "string", "description": "A stable word for programs."},
            "request_id": TEXT,
        },
    }
    answers = {
        code: {
            "description": text,
            "content": {"application/problem+json": {"schema": {"$ref": "#/components/schemas/Problem"}}},
        }
        for code, text in ERRORS.items()
    }
    return json.dumps(
        {
            "openapi": "3.1.0",
            "info": {
                "title": "Bandera",
                "version": "1",
                "description": "Feature flags and releases. Every node answers every call.",
            },
            "servers": [{"url": "/api/v1"}],
            "security": [{"token": []}],
            "paths": dict(sorted(paths.items())),
            "components": {
                "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}},
                "responses": answers,
                "schemas": dict(sorted((document.schemas | {"Problem": problem}).items())),
            },
        },
        indent=0,
        ensure_ascii=False,
    )
