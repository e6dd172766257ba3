"""Writes the enums of commands, and each command's tenant, permission and summary."""

import re
import sys
from dataclasses import dataclass

from contract import Choice, Field, Kind
from names import camel, comment, deprecation
from options import FieldOptions
from properties import CASE, NOTHING, TYPE, Contract, Property

# How a value of each type becomes a string.
STRINGS = {"String": "", "FlagKey": ".rawValue", "Revision": ".description", "EnvironmentID": ".description"}


@dataclass
class Case:
    """A case of a command's enum."""

    name: str
    doc: str
    options: FieldOptions
    # Its associated values.
    values: list[Property]
    # Its values and the properties of a value that is a whole message, by their names in the contract:
    # the Swift expression and the property.
    known: dict[str, tuple[str, Property]]
    # Whether it holds another command, which answers in its place.
    isNested: bool = False


def case(contract: Contract, item: Field) -> Case:
    """The case of a member of the oneof."""
    payload = contract.messages[item.type_name]
    generated = payload.options.get("generated", TYPE)
    name, doc = camel(item.name), item.doc or payload.doc
    if any(choice.swift_type for choice in payload.choices) and generated != TYPE:
        return nested(name, doc, contract.swift_type(payload.name))
    if generated == CASE:
        values = contract.properties(payload)
        known = {one.name: (one.name, one) for one in values}
        whole = [one for one in values if one.name == "definition" and one.field]
    else:
        values, known = [contract.property(item)], {}
        values[0].name, values[0].field = "value", item
        whole = values if generated != NOTHING else []
    for one in whole:
        for inner in contract.properties(contract.messages[one.field.type_name] if one.field else payload):
            known.setdefault(inner.name, (f"{one.name}.{inner.name}", inner))
    return Case(name, doc, item.options, values, known)


def nested(name: str, doc: str, type: str) -> Case:
    """The case that holds a command of another type."""
    return Case(name, doc, {}, [Property("command", type, None, "", [], "")], {}, isNested=True)


def place(one: Case) -> str:
    """The environment of the command's object."""
    expression, found = one.known.get("environment", ("", None))
    return expression if found and found.type == "EnvironmentID" else "nil"


def organization(one: Case) -> str:
    """The organization of the command's object."""
    name = one.options.get("tenant", "organization" if "organization" in one.known else "environment")
    expression, found = one.known.get(name, ('""', None))
    return expression + (".organization" if found and found.type == "EnvironmentID" else "")


def handwritten(one: Case, function: str) -> str:
    """The call of a function that is written by hand, because an option cannot say the result."""
    label = "of" + one.name[0].upper() + one.name[1:]
    return f"Self.{function}({label}: {', '.join(value.name for value in one.values)})"


def right(one: Case) -> str:
    """The least permission that the command requires."""
    return f".{one.options['needs']}" if "needs" in one.options else handwritten(one, "leastAction")


def summary(one: Case) -> str:
    """The action, the kind of object and its name."""
    if "summary" not in one.options:
        return handwritten(one, "summary")
    parts = []
    for word in [*one.options["summary"].split(), ""][:3]:
        if not word.startswith("{"):
            parts.append(f'"{word}"')
            continue
        if word[1:-1] not in one.known:
            sys.exit(f"{one.name}: (summary) can name {', '.join(one.known)}, but not {word}")
        expression, found = one.known[word[1:-1]]
        isEnum = found.field is not None and found.field.kind == Kind.TYPE_ENUM
        parts.append(expression + (".rawValue" if isEnum else STRINGS[found.type]))
    return f"({', '.join(parts)})"


def branch(one: Case, result: str) -> str:
    """A case of a switch, which binds the values that the result uses."""
    used = set(re.findall(r"(?<![.\w])\w+", re.sub(r'"[^"]*"', "", result)))
    if not any(value.name in used for value in one.values):
        return f"case .{one.name}: {result}"
    bound = ", ".join(f"let {value.name}" if value.name in used else "_" for value in one.values)
    return f"case .{one.name}({bound}): {result}"


def declaration(cases: list[Case]) -> list[str]:
    """The cases of the enum."""
    lines = []
    for one in cases:
        held = ", ".join(f"{value.label}: {value.type}" if value.label else value.type for value in one.values)
        lines += [*comment(one.doc), f"case {one.name}" + (f"({held})" if held else "")]
    return lines


def queries(cases: list[Case], subject: str, access: str) -> list[str]:
    """The properties that all commands have."""
    lines = []
    for level, name, type, result, doc in (
        (access, "place", "EnvironmentID?", place, "The environment of its object; `nil` if that belongs to none."),
        (access, "organization", "String", organization, "The organization of its object; empty if that belongs to none."),
        (access, "leastAction", "AccessAction", right, "The least permission that it requires. The state machine can require more."),
        ("package", "summary", "CommandSummary", summary, "Its action, and the kind and name of its object."),
    ):
        branches = [branch(one, f"command.{name}" if one.isNested else result(one)) for one in cases]
        lines += [*comment(doc), f"{level} var {name}: {type} {{", f"switch {subject} {{", *branches, "}", "}", ""]
    return lines


def cases_of(contract: Contract, choice: Choice) -> list[Case]:
    """The cases of the members that have one."""
    return [case(contract, item) for item in choice.members if not item.options.get("other")]


def write(contract: Contract) -> str:
    """`Command` and `TenancyCommand.Kind`."""
    outer = contract.messages["bandera.v1.WriteRequest"].choices[0]
    others = nested(outer.options["others"], "A change of the cluster as a whole.", "ClusterCommand")
    commands = [*cases_of(contract, outer), others]
    kinds = cases_of(contract, contract.messages["bandera.v1.TenancyCommand"].choices[0])
    for one in kinds:
        if "since" not in one.options:
            sys.exit(f"{one.name}: say (since), the format level from which on nodes know the command")
    lines = [
        "// Generated by proto/generate. Do not edit.",
        *comment(outer.doc),
        *deprecation(),
        "public indirect enum Command: Hashable, Sendable {",
        *declaration(commands),
        "",
        *queries(commands, "self", "public"),
        "}",
        "",
        "extension TenancyCommand {",
        "package indirect enum Kind: Hashable, Sendable {",
        *declaration(kinds),
        "}",
        "",
        *queries(kinds, "self.kind", "package"),
        "}",
        "",
    ]
    return "\n".join(lines)
