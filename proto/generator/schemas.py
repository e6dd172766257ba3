"""Makes the JSON Schemas of documents: from the contract where their JSON is generated, otherwise from proto/http."""

import re
import sys
from dataclasses import dataclass, replace

import answers
import notation
from contract import Kind, Message
from fields import members
from notation import Block
from properties import NOTHING, VALUE_FIELD, Contract, Property
from shapes import Schema, Schemas
from values import VALUE, member

PREFIX = "#/components/schemas/"
TEXT: Schema = {"type": "string"}
TEXTS: Schema = {"type": "array", "items": TEXT}
# The types of the notation that are not names of schemas.
SCALARS: Schemas = {
    "any": {},
    "bool": {"type": "boolean"},
    "string": TEXT,
    "int": {"type": "integer", "format": "int64"},
    "uint": {"type": "integer", "format": "int64", "minimum": 0},
    "number": {"type": "number", "format": "double"},
    "percent": {"type": "number", "format": "double", "minimum": 0, "maximum": 100},
    "time": {"type": "string", "format": "date-time"},
    "object": {"type": "object", "additionalProperties": True},
}
BY_TYPE = {"Timestamp": "time", "RolloutPercentage": "percent", "EnvironmentID": "string"}
BY_KIND = {
    Kind.TYPE_BOOL: "bool",
    Kind.TYPE_STRING: "string",
    Kind.TYPE_DOUBLE: "number",
    Kind.TYPE_INT64: "int",
    Kind.TYPE_SINT64: "int",
    Kind.TYPE_UINT32: "uint",
    Kind.TYPE_UINT64: "uint",
    Kind.TYPE_FIXED64: "uint",
}
# A class `Override` would hide Java's annotation.
RENAMED = {"Override": "FlagOverride"}


@dataclass
class Member:
    """A member of an object."""

    schema: Schema
    # Whether a request must have it.
    isNeeded: bool
    # Whether every answer has it.
    isAlways: bool


Members = dict[str, Member]


def schema_name(name: str) -> str:
    """The name of a message's or an enum's schema. Go's generators take `…Response` for their own types."""
    plain = name.rpartition(".")[2]
    return RENAMED.get(plain, re.sub("Response$", "Result", plain))


def sentence(doc: str) -> str:
    """A comment on one line."""
    return " ".join(doc.split())


def description(one: Property) -> str:
    """The comment of a field, with the unit that it has in JSON."""
    return sentence(one.doc + " In percent, with up to three decimals." * one.type.startswith("RolloutPercentage"))


def described(schema: Schema, doc: str) -> Schema:
    """The schema with a description, if there is one."""
    return schema | {"description": doc} if doc else schema


def nullable(schema: Schema) -> Schema:
    """The schema that also allows null."""
    if "$ref" in schema:
        return described({"anyOf": [{"$ref": schema["$ref"]}, {"type": "null"}]}, schema.get("description", ""))
    type = schema.get("type")
    return schema | {"type": [type, "null"]} if isinstance(type, str) else schema


def isNeeded(one: Property) -> bool:
    """Whether a request must have it."""
    if one.field is None:
        return True
    isOptional = one.type.endswith("?") or one.default is not None or one.field.options.get("omitted")
    return not isOptional and not one.field.is_list


def isAlwaysInDocument(one: Property) -> bool:
    """Whether the expression that writes it into a document never gives null, which documents omit."""
    written = member(one)[1]
    return not one.type.endswith("?") and bool(re.match(r"\.(string|bool|number|whole|array|moment)\(|self\.\w+\.doc", written))


class Components:
    """The named schemas that have been referred to. Objects are closed, and require what a request must have."""

    def __init__(self, contract: Contract):
        self.contract = contract
        self.blocks = notation.load()
        known = [name for name in [*contract.messages, *contract.enums] if name.startswith(("bandera.v1.", "bandera.flags."))]
        self.sources = {schema_name(name): name for name in known}
        self.schemas: Schemas = {}
        # The members that every answer has, by the name of the schema.
        self.always: dict[str, list[str]] = {}

    def reference(self, name: str) -> Schema:
        """Refers to the schema of a message, an enum or a declaration."""
        name = schema_name(name)
        if name in self.schemas:
            return {"$ref": PREFIX + name}
        self.schemas[name] = {}
        source = self.sources.get(name, "")
        if block := self.blocks["enum"].get(name):
            self.schemas[name] = described(TEXT | {"enum": [one.name for one in block.members]}, block.doc)
        elif enum := self.contract.enums.get(source):
            words = [re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", case).lower() for case, _ in self.contract.cases(enum)]
            self.schemas[name] = described(TEXT | {"enum": words}, sentence(enum.doc))
        else:
            block, message = self.blocks["object"].get(name), self.contract.messages.get(source)
            doc = block.doc if block and block.doc else sentence(message.doc) if message else ""
            self.add(name, doc, self.members(name))
        return {"$ref": PREFIX + name}

    def add(self, name: str, doc: str, found: Members) -> Schema:
        """Names the schema of an object, and refers to it."""
        made = described({"type": "object"}, doc)
        made["properties"] = {name: one.schema for name, one in found.items() if name != "others"}
        if needed := [name for name, one in found.items() if one.isNeeded]:
            made["required"] = needed
        made["additionalProperties"] = "others" in found
        self.schemas[name] = made
        self.always[name] = [name for name, one in found.items() if one.isAlways]
        return {"$ref": PREFIX + name}

    def members(self, name: str) -> Members:
        """The members of the object with this name."""
        if block := self.blocks["object"].get(name):
            return self.declared(block)
        message = self.contract.messages.get(self.sources.get(name, ""))
        if message and ("document" in message.options or answers.isGenerated(self.contract, message)):
            return self.derived(message)
        sys.exit(f"{name} has no schema, because its JSON is not generated: add `object {name}` to proto/http/answers.txt")

    def derived(self, message: Message) -> Members:
        """The members of a message whose JSON is generated."""
        found: Members = {}
        for name, one in self.fields(message).items():
            schema, isOptional = self.property(one), one.type.endswith("?")
            if "definition" in message.options:
                isAlways = "since" not in one.source.options
            elif "fields" in message.options:
                isAlways = isNeeded(one)
            elif "document" in message.options:
                isAlways = isAlwaysInDocument(one)
            else:
                isAlways = answers.isAlwaysWritten(one)
            found[name] = Member(nullable(schema) if isAlways and isOptional else schema, isNeeded(one), isAlways)
        return found

    def fields(self, message: Message) -> dict[str, Property]:
        """The properties of a message by their names in JSON."""
        if "fields" in message.options:
            return {one.json: one.property for one in members(self.contract, message)}
        found = {member(one)[0]: one for one in self.contract.properties(message)}
        return {name: one for name, one in found.items() if name != "-"}

    def declared(self, block: Block, base: Members | None = None) -> Members:
        """The members of a declaration, after those of `base`. A later line replaces an earlier one."""
        source = self.contract.messages.get(self.sources.get(schema_name(block.source or block.name), ""))
        known = self.fields(source) if source and source.options.get("generated") != NOTHING else {}
        found = dict(base or {})
        for line in block.members:
            if line.name.startswith("..."):
                name = line.name.removeprefix("...")
                parts = self.derived(source) if source and name == block.name else self.members(name)
                optional = {name: replace(one, isNeeded=False, isAlways=False) for name, one in parts.items()}
                found |= parts if line.isRequired else optional
            elif line.type == "never":
                del found[line.name]
            elif line.type:
                doc = line.doc or (description(known[line.name]) if line.name in known else "")
                found[line.name] = Member(described(self.parsed(line.type), doc), line.isRequired, line.isRequired)
            elif line.name in known:
                schema = described(self.property(known[line.name]), line.doc)
                if line.isRequired and known[line.name].type.endswith("?"):
                    schema = nullable(schema)
                found[line.name] = Member(schema, line.isRequired, line.isRequired)
            else:
                sys.exit(f"{block.place}: {block.name}.{line.name} is not a field of the message: give it a type")
        return found

    def parsed(self, type: str) -> Schema:
        """The schema of a type in the notation."""
        if type.endswith(" | null"):
            return nullable(self.parsed(type.removesuffix(" | null")))
        if " | " in type:
            # Generators name the class of a union after its title.
            types = type.split(" | ")
            return {"title": "Or".join(one[0].upper() + one[1:] for one in types), "anyOf": [self.parsed(one) for one in types]}
        if type.startswith("["):
            return {"type": "array", "items": self.parsed(type[1:-1])}
        return SCALARS[type] if type in SCALARS else self.reference(type)

    def property(self, one: Property) -> Schema:
        """The schema of a field that is not null."""
        item, type = one.field, one.type.rstrip("?")
        if type in BY_TYPE or item is None or type == "FlagKey":
            said = BY_TYPE.get(type, "string" if type == "FlagKey" else type)
        elif item.type_name == VALUE_FIELD:
            said = "object"
        else:
            said = "any" if item.type_name == VALUE else item.type_name or BY_KIND[item.kind]
            said = f"[{said}]" if item.is_list else said
        return described(self.parsed(said), description(one))
