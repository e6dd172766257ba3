"""Describes the operations of the HTTP API: those of the contract, and those that proto/http declares."""

import re
import sys
from dataclasses import replace

from contract import Message
from fields import members
from names import words
from notation import Block
from properties import Property
from schemas import PREFIX, SCALARS, TEXT, Components, Member, Members, described, isNeeded, nullable, schema_name, sentence
from shapes import Endpoint, Header, Parameter, Response, Schema, resolved
from web import ENVIRONMENT, PARTS, Operation, element, json_name, rest, whole

JSON = "application/json"
# The cluster sets these, and ignores them in a request.
RECORDED = ("revision", "uploaded_at")
# The members of a declared operation that describe its response.
TABLES = ("application/x-ndjson", "text/csv")
ANSWERS = ("answer", "creates", "yaml", "table", "stream", "nothing")
NODE_HEADERS = ("Bandera-Node", "Bandera-Region", "Bandera-Stale", "X-Request-ID")
VARIABLES = {"organization": "The ID of the organization.", "environment": "The name of the environment, such as `production`."}


def address(components: Components, one: Operation) -> str:
    """The path as the document has it. Released variables keep their names, which generated clients use."""
    path = one.path
    for other in components.contract.properties(one.message):
        if other.type == ENVIRONMENT:
            path = path.replace(f"/environments/{{{json_name(other)}}}", "/environments/{organization}/{environment}")
    return path


def operation(components: Components, one: Operation) -> Endpoint:
    """An operation of the contract, with the amendments of its declaration."""
    contract = components.contract
    known = {json_name(other): other for other in contract.properties(one.message)}
    path = address(components, one)
    variables = re.findall(r"\{(\w+)\}", path)
    found = fields(components, [known[name] for name in variables if name in known])
    left = [] if element(one.path, one.part) else rest(contract, one)
    if not one.hasBody:
        found |= fields(components, left)
        if "organization" in found and "organization" not in variables:
            found["organization"].isNeeded = False
    elif left:
        isDocument = one.method is None and "document" in one.message.options
        isRequired = isDocument or bool(whole(contract, one)) or any(isNeeded(other) for other in left)
        found["body"] = Member(body(components, one, isDocument), isRequired, False)
    if one.method is None and "administer" not in one.call:
        found |= components.members("ScheduledWriteOptions" if one.name in PARTS else "WriteOptions")
    if one.method and one.method.options.get("writes") and "dry_run" in known:
        found |= components.members("RetryOptions")
    if block := components.blocks["operation"].get(one.name):
        found = components.declared(block, found)
    if not found.keys() & ANSWERS:
        found["answer"] = Member(answer(components, one), True, True)
    if "after" in found and "answer" in found:
        page = resolved(found["answer"].schema, components.schemas)["properties"]
        page.setdefault("has_more", described(SCALARS["bool"], "Whether there is another page."))
    doc = block.doc if block and block.doc else purpose(one)
    return endpoint(components, one.name, one.verb, path, doc, found)


def purpose(one: Operation) -> str:
    """The description of an operation. The comment of a method is about all its addresses."""
    doc = sentence(one.doc)
    if one.part:
        noun = words(one.name).partition(" ")[2]
        doc = f"Get one {noun}." if element(one.path, one.part) else f"List the {one.part}."
    return doc + " This address is for super admins." * one.name.endswith("Platform")


def declared(components: Components, block: Block) -> Endpoint:
    """An operation whose route is written by hand."""
    found = components.declared(block)
    if not found.keys() & ANSWERS:
        sys.exit(f"{block.place}: {block.name} has no schema for its answer: add a line `answer: Name`")
    return endpoint(components, block.name, block.verb, block.path, block.doc, found)


def fields(components: Components, found: list[Property]) -> Members:
    """Properties as parameters, or as members of a body."""
    return {json_name(one): Member(components.property(one), isNeeded(one), False) for one in found}


def body(components: Components, one: Operation, isDocument: bool) -> Schema:
    """The schema of a request's body, without what its path says."""
    contract, name = components.contract, one.name[0].upper() + one.name[1:] + "Body"
    if name in components.blocks["object"]:
        return components.reference(name)
    only = None if isDocument else whole(contract, one)
    message = contract.messages[only.source.type_name] if only else one.message
    if "patches" in message.options:
        return components.add(name, "The fields to change. The others keep their values.", patch(components, message))
    found = components.members(schema_name(message.name)) if only or isDocument else fields(components, rest(contract, one))
    omitted = [*one.variables, *(RECORDED if isDocument else ())]
    if only and not found.keys() & omitted:
        return components.reference(message.name)
    return components.add(name, "", {name: member for name, member in found.items() if name not in omitted})


def patch(components: Components, message: Message) -> Members:
    """The fields that a patch can set. Null clears those that a flag can lack."""
    contract = components.contract
    patched = contract.messages[message.options["patches"]]
    settable = {one.name: one for one in contract.properties(message)}
    known = components.members(schema_name(patched.name))
    found: Members = {}
    for one in members(contract, patched):
        if one.name in settable:
            schema = known[one.json].schema
            isRemovable = "absent" in settable[one.name].source.options
            found[one.json] = replace(known[one.json], schema=nullable(schema) if isRemovable else schema, isNeeded=False)
    return found


def answer(components: Components, one: Operation) -> Schema:
    """The schema of the answer to an operation of the contract."""
    if one.method is None:
        return components.reference("NodeChangeResult" if "administer" in one.call else "WriteResult")
    if not one.part:
        return components.reference(one.method.answer)
    item = next(item for item in components.contract.messages[one.method.answer].fields if item.name == one.part)
    return components.reference(item.type_name + ("" if element(one.path, one.part) else "List"))


def creation(components: Components, made: Schema) -> Schema:
    """The schema of the answer to a write that also shows the object which it has made."""
    name = made["$ref"].removeprefix(PREFIX)
    doc = "The object after the write, if the caller may read it. With `proposal`, the proposal."
    shown = Member(described(components.parsed(f"Proposal | {name}"), doc), False, False)
    found = components.members("WriteResult") | {"object": shown}
    return components.add(f"{name}WriteResult", "The result of a write, with its object.", found)


def parameter(name: str, place: str, schema: Schema, isRequired: bool) -> Parameter:
    """A parameter of a path, a query or the head."""
    plain = schema.copy()
    doc = plain.pop("description", "")
    made: Parameter = {"name": name, "in": place, "required": isRequired, "schema": plain}
    return made | {"description": doc} if doc else made


def headers(*names: str) -> dict[str, Header]:
    """Refers to the headers of every response, and to further ones."""
    return {name: {"$ref": f"#/components/headers/{name}"} for name in (*NODE_HEADERS, *names)}


def endpoint(components: Components, name: str, verb: str, path: str, doc: str, found: Members) -> Endpoint:
    """An operation with its parameters, body and successful responses."""
    variables = re.findall(r"\{(\w+)\}", path)
    parameters = []
    for variable in variables:
        schema = found[variable].schema if variable in found else TEXT
        parameters.append(parameter(variable, "path", described(schema, VARIABLES.get(variable, "")), True))
    if "creates" in found:
        found = found | {"answer": Member(creation(components, found["creates"].schema), True, True)}
    if verb == "PUT" and "If-Match" in found:
        found = found | components.members("PutOptions")
    if verb == "GET" and "answer" in found:
        found = found | components.members("ReadOptions")
    parameters += [
        parameter(name, "header" if name[0].isupper() else "query", one.schema, one.isNeeded)
        for name, one in found.items()
        if name not in (*variables, "body", *ANSWERS)
    ]
    made: Endpoint = {
        "operationId": name,
        "tags": [],
        "summary": doc.partition(". ")[0].rstrip("."),
        "description": doc,
        "parameters": parameters,
        "responses": responses(verb, found),
    }
    if "body" in found:
        made["requestBody"] = {"required": found["body"].isNeeded, "content": {JSON: {"schema": found["body"].schema}}}
    return made


def responses(verb: str, found: Members) -> dict[str, Response]:
    """The responses that are not errors."""
    made: dict[str, Response] = {}
    if "answer" in found:
        schema = found["answer"].schema.copy()
        doc = schema.pop("description", "The request succeeded.")
        isPaged = found.keys() & {"after", "before", "companies_after", "offset"}
        names = ["ETag", *["Link"] * bool(isPaged), *["Location", "Idempotent-Replayed"] * ("Idempotency-Key" in found)]
        names += found.keys() & {"Bandera-Standby"}
        made["200"] = {"description": doc, "headers": headers(*names), "content": {JSON: {"schema": schema}}}
        if "yaml" in found:
            made["200"]["content"]["application/yaml"] = {"schema": found["yaml"].schema}
        if verb == "GET":
            made["304"] = {"description": "The response still has the `ETag` in `If-None-Match`.", "headers": headers(*names)}
    if "table" in found:
        doc = found["table"].schema["description"]
        names = ["ETag", "Link", "Bandera-Gaps"]
        made["200"] = {"description": doc, "headers": headers(*names), "content": {kind: {"schema": TEXT} for kind in TABLES}}
        made["304"] = {"description": "The response still has the `ETag` in `If-None-Match`.", "headers": headers(*names)}
    if "stream" in found:
        doc = found["stream"].schema["description"]
        made["200"] = {"description": doc, "headers": headers(), "content": {"text/event-stream": {"schema": TEXT}}}
    if "nothing" in found:
        made["204"] = {"description": found["nothing"].schema["description"], "headers": headers()}
    return made
