"""Writes Swift types and their documents: the JSON objects that stand for them everywhere."""

from contract import Field, Kind, Message
from names import comment
from properties import (
    EMPTY,
    VALUE_FIELD,
    Contract,
    Property,
    access,
    heading,
    stands_for,
)

ENVIRONMENT_ID = "bandera.flags.v1.EnvironmentId"
VALUE = "bandera.flags.v1.Value"


def declaration(contract: Contract, message: Message, properties: list[Property]) -> list[str]:
    """The Swift type of a message."""
    level = access(message)
    outer, _, type = contract.swift_type(message.name).rpartition(".")
    lines = [f"extension {outer} {{"] if outer else []
    lines += [*heading(message), f"{level} struct {type}: Hashable, Sendable {{"]
    for one in properties:
        lines += [*comment(one.doc), f"{level} var {one.name}: {one.type}"]
    parameters = [
        f"{one.name}: {one.type}" + (f" = {initial(one, level)}" if one.default else "")
        for one in properties
    ]
    lines += [""] + ["/// Creates a value without validating it."] * (level == "public")
    lines += [f"{level} init({', '.join(parameters)}) {{"]
    lines += [f"self.{one.name} = {one.name}" for one in properties]
    lines += ["}", *equality(properties, level)]
    return lines + ["}", *(["}"] if outer else []), ""]


def equality(properties: list[Property], level: str) -> list[str]:
    """Compares by bytes, where Swift would take `é` and `e` with an accent for equal."""
    if not any(one.type.rstrip("?") in ("String", "[String]") for one in properties):
        return []
    tests = [same(one.type, f"lhs.{one.name}", f"rhs.{one.name}") for one in properties]
    return [
        "",
        "/// Compares strings by their bytes, without Unicode normalization.",
        f"{level} static func == (lhs: Self, rhs: Self) -> Bool {{",
        " && ".join(tests),
        "}",
    ]


def same(type: str, one: str, other: str, isSame: bool = True) -> str:
    """Whether two values have the same bytes, or not the same."""
    if type.rstrip("?") in ("String", "[String]"):
        return f"{'' if isSame else '!'}{one}.isSame(as: {other})"
    return f"{one} {'==' if isSame else '!='} {other}"


def size(contract: Contract, message: Message) -> list[str]:
    """How large the type can be on the wire."""
    properties = contract.properties(message)
    terms = [f"fieldBytesMax * {len(properties)}"]
    for one in properties:
        item = one.field
        if item is None or item.is_list or item.kind in (Kind.TYPE_STRING, Kind.TYPE_MESSAGE):
            terms.append(f"self.{one.name}.packedBytesMax")
    return [
        f"extension {contract.swift_type(message.name)}: Packed {{",
        "/// At least as many bytes as it takes on the wire.",
        f"package var packedBytesMax: Int {{ {' + '.join(terms)} }}",
        "}",
        "",
    ]


def initial(one: Property, level: str) -> str:
    """A parameter's default value."""
    assert one.default is not None, f"{one.name} has no default"
    if one.default == ".empty" and one.type == "Value":
        return ".null"
    if one.default != ".empty" or level != "public":
        return one.default
    return f"{one.type}()"


def document(contract: Contract, message: Message, properties: list[Property]) -> list[str]:
    """How the type is written as a document, and read."""
    level = access(message)
    members = [member(one) for one in properties]
    names = ", ".join(f'"{name}"' for name, _, _ in members)
    written = ", ".join(f'"{name}": {write}' for name, write, _ in members)
    reads = ", ".join(f"{one.name}: {read}" for one, (_, _, read) in zip(properties, members))
    listed = ", ".join(f"`{name}`" for name, _, _ in members)
    return [
        f"extension {contract.swift_type(message.name)}: Documented {{",
        f"private static let names = [{names}]",
        "",
        *comment(f"An object of {listed}."),
        f"{level} var document: Value {{",
        f".document([{written}])",
        "}",
        "",
        "/// Creates a value from its document.",
        f"{level} init(document: Value) throws(FlagsError) {{",
        f'try self.init(try DocumentReader(document, "{message.options["document"]}", Self.names))',
        "}",
        "",
        "/// Reads the members, which may be among others.",
        "init(_ reader: DocumentReader) throws(FlagsError) {",
        f"self.init({reads})",
        "}",
        "}",
        "",
    ]


def member(one: Property) -> tuple[str, str, str]:
    """A property's name in JSON, and how it is written and read."""
    value, item = f"self.{one.name}", one.field
    if item is None and one.type == "EnvironmentID":
        return one.name, f".string({value}.description)", f'try reader.environment("{one.name}")'
    if item is None:
        return one.name, f"{value}.document", f'try reader.item("{one.name}")'
    name = member_name(item)
    # What is empty by default is left out, too.
    isOmitted = item.options.get("omitted") or item.options.get("absent") == EMPTY
    isOptional = one.type.endswith("?")
    write, read = form(one, item, value, name, bool(isOmitted), isOptional)
    return name, write, "try " + read if not read.startswith("reader.value(") else read


def member_name(item: Field) -> str:
    """What a field is called in documents."""
    plain = item.name.removesuffix("_ms") if stands_for(item) == "Timestamp" else item.name
    return item.options.get("json", plain)


def form(
    one: Property, item: Field, value: str, name: str, isOmitted: bool, isOptional: bool
) -> tuple[str, str]:
    """How a property is written into a document, and read from it."""
    type = one.type.rstrip("?")
    if item.is_list:
        return listed(item, value, name, isOmitted)
    if type == "FlagKey":
        return f".string({value}.rawValue)", f'FlagKey(reader.text("{name}"))'
    if item.kind == Kind.TYPE_MESSAGE:
        if item.type_name == ENVIRONMENT_ID:
            return f".string({value}.description)", f'reader.environment("{name}")'
        if item.type_name == VALUE:
            return value, f'reader.value("{name}")'
        if isOptional:
            return rf"{value}.map(\.document) ?? .null", f'reader.itemIfAny("{name}")'
        if isOmitted:
            return f".documentIfAny({value})", f'reader.itemIfAny("{name}") ?? {type}()'
        return f"{value}.document", f'reader.item("{name}")'
    if item.kind == Kind.TYPE_BOOL:
        if isOptional:
            return f"{value}.map {{ .bool($0) }} ?? .null", f'reader.boolIfAny("{name}")'
        if item.options.get("negated"):
            return f".ifFalse({value})", f'reader.bool("{name}", default: true)'
        if isOmitted:
            return f".ifTrue({value})", f'reader.bool("{name}", default: false)'
        return f".bool({value})", f'reader.bool("{name}")'
    if item.kind == Kind.TYPE_ENUM:
        if isOptional:
            return f"{value}.map {{ .string($0.rawValue) }} ?? .null", f'reader.choiceIfAny("{name}")'
        read = f'reader.choiceIfAny("{name}") ?? {one.default}' if isOmitted else f'reader.choice("{name}")'
        return f".string({value}.rawValue)", read
    if item.kind == Kind.TYPE_DOUBLE:
        if isOptional:
            return f"{value}.map {{ .number($0) }} ?? .null", f'reader.numberIfAny("{name}")'
        return f".number({value})", f'reader.number("{name}")'
    if item.kind == Kind.TYPE_STRING:
        if isOptional:
            return f"{value}.map {{ .string($0) }} ?? .null", f'reader.textIfAny("{name}")'
        if isOmitted:
            return f".text({value})", f'reader.text("{name}", default: "")'
        return f".string({value})", f'reader.text("{name}")'
    return number(type, value, name, isOmitted, isOptional)


def number(type: str, value: str, name: str, isOmitted: bool, isOptional: bool) -> tuple[str, str]:
    """A number, or what it stands for."""
    if type == "Timestamp":
        return f".moment({value})", f'reader.moment{"IfAny" if isOptional else ""}("{name}")'
    if type == "Revision" and isOptional:
        return "", f'reader.wholeIfAny("{name}").map {{ Revision($0) }}'
    if type == "Revision":
        if isOmitted:
            return f".revision({value})", f'reader.revision("{name}")'
        return f".whole({value}.rawValue)", f'Revision(reader.whole("{name}"))'
    if type == "RolloutPercentage" and isOptional:
        percent = f"{value}.map {{ .number($0.percent) }} ?? .null"
        return percent, f'reader.percentageIfAny("{name}")'
    if type == "RolloutPercentage":
        return f".number({value}.percent)", f'reader.percentageIfAny("{name}") ?? .none'
    if isOptional:
        return f"{value}.map {{ .whole($0) }} ?? .null", f'reader.wholeIfAny("{name}")'
    if isOmitted:
        return f".wholeIfAny({value})", f'reader.whole("{name}", default: 0)'
    return f".whole({value})", f'reader.whole("{name}")'


def listed(item: Field, value: str, name: str, isOmitted: bool) -> tuple[str, str]:
    """A list."""
    if item.type_name == VALUE_FIELD:
        return f"{value}.isEmpty ? .null : .object({value})", f'reader.members("{name}")'
    if item.kind == Kind.TYPE_STRING:
        return f".texts({value})", f'reader.texts("{name}")'
    if isOmitted:
        return f".documents({value})", f'reader.items("{name}")'
    return rf".array({value}.map(\.document))", f'reader.items("{name}")'
