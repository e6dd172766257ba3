"""Writes the tools of the Model Context Protocol: the operations that have the option `tool` or `change_tool`."""

import json

from endpoints import operation
from names import camel
from properties import Contract
from schemas import TEXT, TEXTS, Components
from shapes import Schema, Schemas, body_schema, resolved
from web import Operation

# Switches that are always on where a method has them.
ALWAYS = ("explain", "linearizable")
# Parameters that only programs need.
HIDDEN = {*ALWAYS, "at_least", "effects_of", "region", "signature", "salt", "overrides", "utc_offsets", "whole"}
# Longer lists of values cost a model more than the error message that has them.
ENUM_MAX = 12
ENVIRONMENT = TEXT | {"description": "organization/environment"}
TERMS: Schemas = {
    "reason": TEXT | {"description": "Why, for reviewers"},
    "dry_run": {"type": "boolean", "description": "Only show the changes"},
}
BASIS: Schemas = {"if_revision": {"type": "integer", "description": "Fails unless the flag has this revision"}}


def compact(document: Components, schema: Schema, isDescribed: bool = False) -> Schema:
    """A short schema without references, which some clients cannot follow."""
    if "$ref" in schema:
        named = resolved(schema, document.schemas)
        return compact(document, named | {"description": schema.get("description", "")}, isDescribed and "enum" in named)
    if "anyOf" in schema:
        return compact(document, schema["anyOf"][0])
    made: Schema = {}
    if "type" in schema:
        made["type"] = schema["type"]
    if 0 < len(schema.get("enum", [])) <= ENUM_MAX:
        made["enum"] = schema["enum"]
    if schema.get("format") == "date-time":
        made["format"] = schema["format"]
    if "maximum" in schema:
        made["maximum"] = schema["maximum"]
    if "required" in schema:
        made["required"] = schema["required"]
    if "items" in schema:
        made["items"] = compact(document, schema["items"])
    if "properties" in schema:
        shown = {name: one for name, one in schema["properties"].items() if name != "programs"}
        made["properties"] = {name: compact(document, one) for name, one in shown.items()}
    if isDescribed and schema.get("description") and "format" not in made:
        made["description"] = schema["description"].partition(". ")[0].rstrip(".")
    return made


def arguments(document: Components, one: Operation) -> tuple[Schema, list[str]]:
    """The schema of the path, the query and the body in one object, and the switches that are always on."""
    described = operation(document, one)
    body = body_schema(described, document.schemas)
    query = [item for item in described["parameters"] if item["in"] == "query" and one.method]
    found = {item["name"]: item["schema"] | {"description": item.get("description", "")} for item in query}
    found |= body.get("properties", {})
    hidden = HIDDEN | set(one.variables)
    properties = {name: ENVIRONMENT if name == "environment" else TEXT for name in one.variables}
    properties |= {name: compact(document, schema, True) for name, schema in found.items() if name not in hidden}
    required = [*one.variables, *(item["name"] for item in query if item["required"]), *body.get("required", [])]
    if not one.method:
        properties |= TERMS | ({} if one.name.startswith("create") else BASIS)
        required.append("reason")
    schema: Schema = {"type": "object", "properties": properties, "required": required, "additionalProperties": False}
    return schema, [name for name in ALWAYS if name in found]


def tool(document: Components, one: Operation, name: str, description: str) -> str:
    """The Swift expression of one tool."""
    schema, switches = arguments(document, one)
    hints = {"readOnlyHint": bool(one.method), "openWorldHint": False}
    if not one.method:
        hints["destructiveHint"] = not one.name.startswith("create")
    listing = {"name": name, "description": description, "inputSchema": schema, "annotations": hints}
    answer = document.contract.messages[one.method.answer].fields if one.method and not one.part else []
    place = next((item.options["place"].partition(".")[0] for item in answer if "place" in item.options), "")
    return (
        f'Tool(verb: "{one.verb}", path: "{one.path}", switches: {json.dumps(switches)}, place: "{place}",\n'
        f'listing: #"{json.dumps(listing, separators=(",", ":"))}"#),'
    )


def written(verb: str, path: str, name: str, description: str, required: list[str], more: Schemas) -> str:
    """The Swift expression of a tool whose operation is written by hand."""
    hints = {"readOnlyHint": verb == "GET", "openWorldHint": False}
    if verb != "GET":
        at = TEXT | {"description": "Schedule it, such as 2027-03-01 09:00"}
        owner = {"organization": TEXT} if "{organization}" in path else {}
        more, required = {**owner, **more, **TERMS, "at": at}, [*owner, *required, "reason"]
        hints["destructiveHint"] = True
    schema: Schema = {"type": "object", "properties": more, "required": required, "additionalProperties": False}
    listing = {"name": name, "description": description, "inputSchema": schema, "annotations": hints}
    return (
        f'Tool(verb: "{verb}", path: "{path}", switches: [], place: "",\n'
        f'listing: #"{json.dumps(listing, separators=(",", ":"))}"#),'
    )


OTHER = TEXT | {"description": "An environment, such as staging"}
CHANGE: Schema = {
    "type": "object",
    "properties": {"operation": {"type": "string", "enum": ["createFlag", "updateFlag", "archiveFlag", "startRelease"]}},
    "required": ["operation"],
}
WRITTEN = [
    written(
        "GET",
        "/environments/{environment}/differences/{other}",
        "compare_environments",
        "List the flags and segments that differ between two environments.",
        ["environment", "other"],
        {"environment": ENVIRONMENT, "other": OTHER, "flags": TEXT | {"description": "Keys, with commas"}, "after": TEXT},
    ),
    written(
        "POST",
        "/organizations/{organization}/change-sets",
        "change_flags",
        "Make several changes, all or none. Each has an operation and the arguments of that tool, without reason. "
        "In production this only proposes them.",
        ["changes"],
        {"changes": {"type": "array", "items": CHANGE}},
    ),
    written(
        "POST",
        "/environments/{environment}/flags/{key}/switch",
        "switch_flag",
        "Turn a flag on or off for all or some users. In production this only proposes it.",
        ["environment", "key", "on"],
        {
            "environment": ENVIRONMENT,
            "key": TEXT,
            "on": {"type": "boolean"},
            "remove_exception": {"type": "boolean"},
            "rollout_percentage": {"type": "number"},
            **dict.fromkeys(["users", "companies", "plans"], TEXTS),
            "condition": TEXT | {"description": "Such as: os = ios"},
        },
    ),
    written(
        "POST",
        "/organizations/{organization}/promotions",
        "promote_flags",
        "Copy definitions and rules to another environment, with what they need. In production this only proposes it.",
        ["from", "to", "flags"],
        {
            "from": OTHER,
            "to": OTHER,
            "flags": TEXTS,
            "include": TEXTS | {"description": "Also copy enabled, status, rollout_percentage or overrides"},
        },
    ),
    written(
        "GET",
        "/environments/{environment}/export",
        "export_file",
        "Get flags and segments as a file for apply_file.",
        ["environment"],
        {"environment": ENVIRONMENT, "flags": TEXT | {"description": "Keys, with commas"}},
    ),
    written(
        "POST",
        "/environments/{environment}/apply",
        "apply_file",
        "Make flags match a file, all or none. In production this only proposes it.",
        ["environment", "file"],
        {
            "environment": ENVIRONMENT,
            "file": TEXT | {"description": "YAML or JSON text"},
            "prune": {"type": "boolean"},
            "overwrite": {"type": "boolean"},
        },
    ),
]


def write(contract: Contract, found: list[Operation]) -> str:
    """The table of the tools."""
    document = Components(contract)
    chosen = {}
    for one in found:
        name, _, description = one.tool.partition(": ")
        if name and (name not in chosen or one.name == camel(name)):
            chosen[name] = (one, name, description)
    return "\n".join(
        [
            "// Generated by proto/generate. Do not edit.",
            "extension Tool {",
            "/// The tools that the contract declares.",
            "static let declared: [Tool] = [",
            *(tool(document, *one) for one in chosen.values()),
            *WRITTEN,
            "]",
            "}",
            "",
        ]
    )
