"""Writes where HTTP clients find the methods and changes of the client port, and how requests are read there."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace

from contract import Field, Kind, Message, Method
from names import camel
from properties import CASE, TYPE, Contract, Property
from values import member

ENVIRONMENT = "EnvironmentID"
# The operations that can be scheduled, and be part of a change set.
PARTS = """createFlag updateFlag archiveFlag restoreFlag deleteFlag setOverride removeOverride startRelease startExperiment
stopExperiment putSegment removeSegment putCompany removeCompany putPlan removePlan putEnvironment putOrganization""".split()
# The lists that the service answers whole, and of which HTTP has pages: see `ListWindow`.
WINDOWED = """listOrganizations listEnvironments listPlans listMembers listTokens listTokensPlatform channels accounts
releasePlans codeScans revocations""".split()
# What HTTP assumes for a parameter whose 0 has a meaning of its own.
DEFAULTS = {"days": "30"}


@dataclass
class Operation:
    """A verb and a path, and what is called there."""

    # In Swift and in the OpenAPI document.
    name: str
    verb: str
    path: str
    # Which list of the answer is meant; empty for all of it.
    part: str
    # The message that is read from the request.
    message: Message
    doc: str
    # Only of methods that read.
    method: Method | None
    # The Swift expression of what a `DocumentReader` named `reader` has.
    call: str
    # Its name and description for coding assistants; empty when they cannot call it.
    tool: str

    @property
    def variables(self) -> list[str]:
        """What the path names."""
        return re.findall(r"\{(\w+)\}", self.path)

    @property
    def hasBody(self) -> bool:
        """Whether the request may have one."""
        return self.verb not in ("GET", "DELETE")


def assumed(one: Property) -> str:
    """What HTTP assumes for a property that cannot be absent in its message."""
    return "" if one.type.endswith("?") else DEFAULTS.get(one.name, "")


def rest(contract: Contract, operation: Operation) -> list[Property]:
    """What the path does not say of a message."""
    left = [one for one in contract.properties(operation.message) if json_name(one) not in operation.variables]
    # Of several lists in one answer a path is about one.
    shared = ("limit", "search") if operation.name == "listCompanies" else ()
    left = [one for one in left if json_name(one).startswith((operation.part, *shared))]
    left = [replace(one, default=assumed(one) or one.default) for one in left]
    return left + (window(contract) if operation.name in WINDOWED else [])


def window(contract: Contract) -> list[Property]:
    """The parameters of a page, as other lists declare them."""
    docs = {"after": "Items after the one with this name.", "limit": "The maximum number of items. 0 = all."}
    declared = contract.properties(contract.messages["bandera.v1.ListFlagsRequest"])
    return [replace(one, doc=docs[one.name], field=replace(one.source, doc=docs[one.name])) for one in declared if one.name in docs]


def json_name(one: Property) -> str:
    """What a property is called in requests."""
    return member(one)[0]


def whole(contract: Contract, operation: Operation) -> Property | None:
    """The property that the whole body is: the only one that is left, an object."""
    left = rest(contract, operation)
    isObject = len(left) == 1 and left[0].field is not None and left[0].field.kind == Kind.TYPE_MESSAGE
    return left[0] if operation.hasBody and isObject and not left[0].source.is_list else None


def operations(contract: Contract, found: list[Method], case: Callable[[Method], str]) -> list[Operation]:
    """All operations, in the order of the contract. `case` says what a method is called in Swift."""
    made: list[Operation] = []
    for method in found:
        message = contract.messages[method.request]
        tool = method.options.get("tool", "")
        for said in method.options.get("http", []):
            verb, path, part = [*said.split(), ""][:3]
            request = f"{contract.swift_type(method.request)}({arguments(contract, message)})"
            if part:
                # A list that somebody may not see is refused, not empty.
                isAccess = part in ("members", "tokens")
                request = re.sub(r"wantsAccess: [^,)]+\([^)]*\)", f"wantsAccess: {str(isAccess).lower()}", request)
                if part != "companies":
                    request = re.sub(r"wantsCompanies: [^,]+\([^)]*\)", "wantsCompanies: false", request)
                    request = re.sub(r"company: [^,]+\([^)]*\)", 'company: ""', request)
            only = f', only: "{part}"' if part else ""
            if item := element(path, part):
                only += f', item: try reader.text("{item}")'
            name = case(method)
            if part:
                name = "get" + part.capitalize().removesuffix("s") if item else "list" + part.capitalize()
                name = name.replace("getCompanie", "getCompany")
            if any(one.name == name for one in made):
                # The same of no organization.
                name += "Platform"
            if name in WINDOWED:
                only += ", window: try ListWindow(reader)"
            call = f".read({request}, MethodCall.{case(method)}{only})"
            made.append(Operation(name, verb, path, part, message, method.doc, method, call, tool))
    commands = contract.messages["bandera.v1.WriteRequest"].choices[0]
    made += changes(contract, commands.members, lambda command: f".change({command})")
    kinds = contract.messages["bandera.v1.TenancyCommand"].choices[0]
    made += changes(contract, kinds.members, lambda kind: f".change(.tenancy(TenancyCommand(kind: {kind})))")
    actions = contract.messages["bandera.v1.AdministerRequest"].choices[0]
    made += changes(contract, actions.members, lambda action: f".administer({action})")
    return made


def element(path: str, part: str) -> str:
    """The variable that names one element of a list; empty when all are meant."""
    last = path.rpartition("/")[2]
    return last.strip("{}") if part and last.startswith("{") else ""


def changes(contract: Contract, members: list[Field], wrap: Callable[[str], str]) -> list[Operation]:
    """The operations of commands, each a case of a Swift enum."""
    made = []
    for item in members:
        if "change" not in item.options:
            continue
        verb, path = item.options["change"].split()
        payload = contract.messages[item.type_name]
        held = contract.properties(payload)
        if payload.options.get("generated", TYPE) == CASE:
            said = ", ".join(f"{one.label}: {read(one)}" if one.label else read(one) for one in held)
        elif "document" in payload.options:
            said = "try reader.all()"
        else:
            said = f"{contract.swift_type(payload.name)}({arguments(contract, payload)})"
        call = wrap(f".{camel(item.name)}({said})")
        name = camel(item.name)
        if wrap("").startswith(".administer"):
            name += "Node"
        tool = item.options.get("change_tool", "")
        made.append(Operation(name, verb, path, "", payload, item.doc or payload.doc, None, call, tool))
    return made


def arguments(contract: Contract, message: Message) -> str:
    """What an initializer is given."""
    return ", ".join(f"{one.name}: {read(one)}" for one in contract.properties(message))


def read(one: Property) -> str:
    """How a property is read from a request."""
    if one.field is not None and one.field.options.get("negated"):
        return f'try !reader.bool("{json_name(one)}", default: false)'
    if assumed(one):
        return f'try reader.whole("{json_name(one)}", default: {DEFAULTS[one.name]})'
    if one.type == "Timestamp" and one.default:
        return f'try reader.momentIfAny("{json_name(one)}") ?? {one.default}'
    return member(one)[2].replace("EvaluationContext()", 'EvaluationContext("")')


def segments(contract: Contract, operation: Operation) -> str:
    """The path, part by part."""
    pairs = [json_name(one) for one in contract.properties(operation.message) if one.type == ENVIRONMENT]
    parts = []
    for part in operation.path.strip("/").split("/"):
        name = part.strip("{}")
        kind = "word" if name == part else "pair" if name in pairs else "name"
        parts.append(f'.{kind}("{name}")')
    return f"[{', '.join(parts)}]"


def routes(contract: Contract, found: list[Operation]) -> str:
    """The table of the operations."""
    lines = [
        "// Generated by proto/generate. Do not edit.",
        "internal import BanderaClientProtocol",
        "internal import Flags",
        "",
        "extension APIRoute {",
        "/// What the contract says that HTTP clients can call.",
        "static let declared: [APIRoute] = [",
        ", ".join(f".{one.name}" for one in found),
        "]",
        "",
        "/// The operations that a change set can have, by name.",
        "static let parts: [String: APIRoute] = [",
        ", ".join(f'"{name}": .{name}' for name in PARTS),
        "]",
        "",
        "/// Parameters that are true or false.",
        f"static let switches: Set<String> = [{', '.join(switches(contract, found))}]",
        "",
    ]
    for one in found:
        body = ".none"
        if one.hasBody:
            only = whole(contract, one)
            body = f'.member("{json_name(only)}")' if only else ".members"
        known = {json_name(other) for other in contract.properties(one.message)}
        said = [name for name in one.variables if name in known or one.part]
        said += [json_name(other) for other in rest(contract, one)]
        names = ", ".join(f'"{name}"' for name in said)
        isDocument = "reader.all()" in one.call
        lines += [
            f"private static let {one.name} = APIRoute(",
            f".{one.verb.lower()}, {segments(contract, one)}, body: {body},",
            f"names: {'nil' if isDocument else f'[{names}]'}",
            ") { reader throws(FlagsError) in",
            one.call,
            "}",
            "",
        ]
    return "\n".join([*lines, "}", ""])


def switches(contract: Contract, found: list[Operation]) -> list[str]:
    """The names of everything that is true or false."""
    names = set()
    for one in found:
        names |= {json_name(other) for other in contract.properties(one.message) if other.type == "Bool"}
    return [f'"{name}"' for name in sorted(names)]
