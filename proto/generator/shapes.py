"""The JSON objects of the OpenAPI document, as far as they are used here."""

from typing import TypedDict

Schema = TypedDict(
    "Schema",
    {
        "$ref": str,
        "type": str | list[str],
        "title": str,
        "description": str,
        "examples": list[object],
        "format": str,
        "enum": list[str],
        "minimum": int,
        "maximum": int,
        "items": "Schema",
        "anyOf": list["Schema"],
        "properties": dict[str, "Schema"],
        "required": list[str],
        "additionalProperties": "bool | Schema",
        "minProperties": int,
        "maxProperties": int,
        "propertyNames": "Schema",
        "not": "Schema",
    },
    total=False,
)
# Schemas by the names of members, or of components.
Schemas = dict[str, Schema]


class Media(TypedDict):
    """What a body of one media type holds."""

    schema: Schema


class Body(TypedDict):
    """The body of a request."""

    required: bool
    content: dict[str, Media]


Header = TypedDict("Header", {"$ref": str, "description": str, "schema": Schema}, total=False)
Response = TypedDict(
    "Response", {"$ref": str, "description": str, "headers": dict[str, Header], "content": dict[str, Media]}, total=False
)

# Python 3.10 has no `NotRequired`: the members that are always there stand in a base class.
_Parameter = TypedDict("_Parameter", {"name": str, "in": str, "required": bool, "schema": Schema})


class Parameter(_Parameter, total=False):
    """A parameter of a path, a query or the head."""

    description: str


class _Endpoint(TypedDict):
    operationId: str
    tags: list[str]
    summary: str
    description: str
    parameters: list[Parameter]
    responses: dict[str, Response]


class Endpoint(_Endpoint, total=False):
    """What can be called at a path with a verb: an operation, as OpenAPI says."""

    requestBody: Body


# By path, then by verb.
Paths = dict[str, dict[str, Endpoint]]


def resolved(schema: Schema, schemas: Schemas) -> Schema:
    """The schema that a reference names; any other schema itself."""
    return schemas[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema


def body_schema(endpoint: Endpoint, schemas: Schemas) -> Schema:
    """The schema of the request's body; empty when there is none."""
    if "requestBody" not in endpoint:
        return {}
    return resolved(endpoint["requestBody"]["content"]["application/json"]["schema"], schemas)
