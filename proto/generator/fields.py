"""Writes Swift types whose fields are looked at, compared and changed one by one: see `FlagDefinition`."""

from dataclasses import dataclass
from itertools import groupby

from contract import Kind, Message
from names import camel, comment
from properties import Contract, Property, heading
from values import form, initial, member_name, same

# How many fields fit into a `FieldSet`.
FIELDS_MAX = 64


@dataclass
class Member:
    """A field by itself; those of messages that are `flat` stand among the others."""

    name: str
    json: str
    # From the type that has it, such as `audience.plans`.
    path: str
    # The property of the type itself that it is in.
    owner: str
    property: Property


def members(contract: Contract, message: Message) -> list[Member]:
    """The fields, in the order of documents."""
    decided = definition(contract, message)
    known = members(contract, decided) if decided else []
    found = []
    for one in contract.properties(message, isByNumber=False):
        if inherited := [member for member in known if member.owner == one.name]:
            found += inherited
            continue
        prefix = one.source.options.get("flat")
        if prefix is None:
            isPlain = one.type == "Bool" and "property" not in one.source.options
            name = camel(one.source.name.removeprefix("is_")) if isPlain else one.name
            found.append(Member(name, member_name(one.source), one.name, one.name, one))
            continue
        for inner in contract.properties(contract.messages[one.source.type_name]):
            json = prefix + member_name(inner.source)
            found.append(Member(inner.name, json, f"{one.name}.{inner.name}", one.name, inner))
    return found


def definition(contract: Contract, message: Message) -> Message | None:
    """The message of what people decide, when this one says who did so too."""
    return contract.messages.get(message.options.get("definition", ""))


def is_group(one: Property) -> bool:
    """Whether a part is a group of fields: it is large, and most values leave it empty."""
    return one.field is not None and "flat" in one.field.options


def stored(one: Property) -> str:
    """The stored property of a part; copying or comparing a group through it costs one reference."""
    return one.name + "IfAny" * is_group(one)


def names(contract: Contract, message: Message) -> list[str]:
    """The enum of the fields' names."""
    outer, _, type = message.options["fields"].rpartition(".")
    found = members(contract, message)
    assert len(found) <= FIELDS_MAX, f"{message.name} has more fields than a FieldSet can hold"
    cases = [
        f"case {one.name}" + (f' = "{one.json}"' if one.json != one.name else "") for one in found
    ]
    later = [one for one in found if "since" in one.property.source.options]
    names = ", ".join(f".{one.name}" for one in later)
    levels = [f"case .{one.name}: {one.property.source.options['since']}" for one in later]
    level = ["switch self {", *levels, "default: 1", "}"] if later else ["1"]
    positions = [f"case .{one.name}: {position}" for position, one in enumerate(found)]
    return [
        f"extension {outer} {{",
        "/// A field, with its name in documents as the raw value.",
        f"public enum {type}: String, CodingKey, ObjectField {{",
        *cases,
        "",
        "/// All fields, in the order of documents.",
        f"public static let inOrder = {type}.allCases",
        "",
        "/// The fields that were added after the first release.",
        f"public static let later: FieldSet<{type}> = [{names}]",
        "",
        "/// The field's index in `inOrder`.",
        "public var position: Int {",
        "switch self {",
        *positions,
        "}",
        "}",
        "",
        "/// The format level that introduced the field.",
        "public var format: UInt32 {",
        *level,
        "}",
        "}",
        "}",
        "",
    ]


def value(one: Member) -> str:
    """A field as it is in documents; what is empty is there, too."""
    item, type = one.property.source, one.property.type
    path = f"self.{one.path}"
    if item.is_list:
        each = ".string($0)" if item.kind == Kind.TYPE_STRING else "$0.document"
        return f".array({path}.map {{ {each} }})"
    if type == "RolloutPercentage":
        return f".number({path}.percent)"
    if type == "Revision?":
        return f"{path}.map {{ .whole($0.rawValue) }} ?? .null"
    # A message without contents is null.
    return form(one.property, item, path, one.json, item.kind == Kind.TYPE_MESSAGE, type.endswith("?"))[0]


def plain(one: Member) -> str:
    """What of a field is written: the value that a type stands for, where it is not its own."""
    path = f"self.{one.path}"
    if one.property.source.kind == Kind.TYPE_ENUM or one.property.type == "FlagKey":
        return f"{path}.rawValue"
    if one.property.source.options.get("negated"):
        return f"Value.ifFalse({path})"
    return f"{path}.percent" if one.property.type == "RolloutPercentage" else path


def by_field(contract: Contract, message: Message) -> list[str]:
    """How fields are looked at, written, compared and taken over."""
    type = contract.swift_type(message.name)
    decided = definition(contract, message)
    inherited = {one.name for one in members(contract, decided)} if decided else set()
    own = [one for one in members(contract, message) if one.name not in inherited]
    field = message.options["fields"]
    # The enum has the fields of both, when another message says who decided these.
    isPart = any(item.options.get("definition") == message.name for item in contract.messages.values())

    def others(value: str) -> list[str]:
        return [f"default: {value}"] if decided or isPart else []

    lines = [
        f"extension {type}: Fielded {{",
        "/// Returns a field's value in documents; null if the field is unset or not part of this type.",
        f"public func value(of field: {field}) -> Value {{",
        "switch field {",
        *(f"case .{one.name}: {value(one)}" for one in own),
        *others("self.definition.value(of: field)" if decided else ".null"),
        "}",
        "}",
        "",
        "/// Writes a field and its name, if this type has it; `isSparse` omits empty fields.",
        f"public func write(_ field: {field}, to json: inout JSONWriter, isSparse: Bool) {{",
        "switch field {",
    ]
    parts = {one.name: f"parts.{stored(one)}" for one in contract.properties(message)}
    for one in own:
        lines.append(f"case .{one.name}:")
        if "." in one.path:
            lines.append(f"if isSparse, self.{parts[one.owner]} == nil {{ return }}\n")
        lines[-1] += f' json.member("{one.json}", {plain(one)}, isSparse)'
    lines += [
        *others("self.definition.write(field, to: &json, isSparse: isSparse)" if decided else "break"),
        "}",
        "}",
        "",
        "/// Returns the fields whose bytes differ from those of `other`.",
        f"public func changes(since other: {type}) -> FieldSet<{field}> {{",
        "if self.parts === other.parts { return [] }",
        "var fields = " + ("self.definition.changes(since: other.definition)" if decided else f"FieldSet<{field}>()"),
    ]
    for owner, group in groupby(own, lambda one: one.owner):
        tests = []
        for one in group:
            isOther = same(one.property.type, "self.parts." + one.path, "other.parts." + one.path, False)
            tests.append(f"if {isOther} {{ fields.insert(.{one.name}) }}")
        # Hardly ever has any of them changed.
        isAny = f"if self.{parts[owner]} != other.{parts[owner]} {{"
        lines += tests if "." not in one.path else [isAny, *tests, "}"]
    lines += ["return fields", "}"]
    if not decided:
        lines += [
            "",
            "/// Makes a field what it is in `other`.",
            f"package mutating func take(_ field: {field}, from other: {type}) {{",
            "switch field {",
            *(f"case .{one.name}: self.{one.path} = other.{one.path}" for one in own),
            *others("break"),
            "}",
            "}",
        ]
    return [*lines, "}", ""]


def document(contract: Contract, message: Message) -> list[str]:
    """How the type is written as a document, and read."""
    type, field = contract.swift_type(message.name), message.options["fields"]
    decided = definition(contract, message)
    found = members(contract, message)
    reads = {}
    for one in contract.properties(message):
        if decided and any(one.name == other.name for other in contract.properties(decided)):
            continue
        parts = []
        for member in (member for member in found if member.owner == one.name):
            item, absent = member.property.source, member.property.default is not None
            isOptional = member.property.type.endswith("?")
            read = form(member.property, item, "", member.json, absent, isOptional)[1]
            if not read.startswith("reader.value("):
                read = "try " + read
            parts.append(f"{member.property.name}: {read}" if "." in member.path else read)
        isFlat = "flat" in one.source.options
        reads[one.name] = f"{one.type}({', '.join(parts)})" if isFlat else parts[0]
    said = ", ".join(f"{name}: {read}" for name, read in reads.items())
    if decided:
        said = f"definition: try {contract.swift_type(decided.name)}(reader), " + said
    known = ", ".join(f".{one.name}" for one in found)
    return [
        f"extension {type}: Documented {{",
        f"static let fields: [{field}] = [{known}]",
        r"private static let names = Self.fields.map(\.rawValue)",
        "",
        "/// Creates a value from its document, in which fields with a default may be missing.",
        "public init(document: Value) throws(FlagsError) {",
        f'try self.init(try DocumentReader(document.withoutLevel, "{message.options["document"]}", Self.names))',
        "}",
        "",
        "/// Reads the members, which may be among others.",
        "init(_ reader: DocumentReader) throws(FlagsError) {",
        f"self.init({said})",
        "}",
        "}",
        "",
    ]


def declared(contract: Contract, message: Message) -> list[str]:
    """The Swift type: its parts are shared until they are changed."""
    type, decided = contract.swift_type(message.name), definition(contract, message)
    properties = contract.properties(message)
    parameters = [
        f"{one.name}: {one.type}" + (f" = {initial(one, 'public')}" if one.default else "")
        for one in properties
    ]
    docs = {one.name: one.doc for one in contract.properties(decided)} if decided else {}
    # What changes most often comes first, so that different things are told apart at once.
    own = [one for one in reversed(properties) if one.name not in docs]
    if decided:
        inner = contract.swift_type(decided.name)
        own.append(Property("definition", inner, None, "The fields that users can edit.", [], ""))
    parts = ", ".join(f"{one.name}: {one.name}" for one in own)
    lines = [
        *heading(message, "///", "/// The storage is copy-on-write: a copy costs one reference."),
        f"public struct {type}: Hashable, Sendable {{",
        *storage(own),
        "/// Creates a value without validating it.",
        f"public init({', '.join(parameters)}) {{",
    ]
    if decided:
        given = ", ".join(f"{one.name}: {one.name}" for one in properties if one.name in docs)
        rest = ", ".join(f"{one.name}: {one.name}" for one in reversed(own[:-1]))
        said = ", ".join(f"{one.name}: {one.type}" for one in [own[-1], *reversed(own[:-1])])
        lines += [
            f"self.init(definition: {inner}({given}), {rest})",
            "}",
            "",
            "/// Creates a value from a definition and its metadata, without validating them.",
            f"public init({said}) {{",
        ]
    lines += [f"self.parts = Parts({parts})", "}", ""]
    for one in own[-1:] * bool(decided) + properties:
        path = f"definition.{one.name}" if one.name in docs else one.name
        lines += [
            *comment(one.doc or docs[one.name]),
            f"public var {one.name}: {one.type} {{",
            f"get {{ self.parts.{path} }}",
            "set {",
            "self.own()",
            f"self.parts.{path} = newValue",
            "}",
            "}",
            "",
        ]
    return [*lines, "}", ""]


def sparse(one: Property) -> list[str]:
    """A part that takes one word while it is empty."""
    name, empty = stored(one), f"{one.type}()"
    return [
        "",
        "/// `nil` while it is empty, which saves its memory.",
        f"@safe @exclusivity(unchecked) var {name}: Indirect<{one.type}>?",
        f"var {one.name}: {one.type} {{",
        f"get {{ self.{name}?.wrappedValue ?? {empty} }}",
        f"set {{ self.{name} = newValue == {empty} ? nil : Indirect(wrappedValue: newValue) }}",
        "}",
    ]


def storage(parts: list[Property]) -> list[str]:
    """An object of a type's parts, and what makes two that are equal the same for everybody else."""
    parameters = ", ".join(f"{one.name}: {one.type}" for one in parts)
    tests = [same(one.type, f"lhs.parts.{stored(one)}", f"rhs.parts.{stored(one)}") for one in parts]
    groups = [one for one in parts if is_group(one)]
    plain = [one for one in parts if one not in groups]
    return [
        "/// `@unchecked Sendable`: they change only while a single value holds them,",
        "/// and no access outlasts one accessor, so none can overlap another.",
        "private final class Parts: @unchecked Sendable {",
        *(f"@safe @exclusivity(unchecked) var {one.name}: {one.type}" for one in plain),
        *(line for one in groups for line in sparse(one)),
        "",
        f"init({parameters}) {{",
        *(f"self.{one.name} = {one.name}" for one in plain + groups),
        "}",
        "",
        "init(copying other: Parts) {",
        *(f"self.{stored(one)} = other.{stored(one)}" for one in parts),
        "}",
        "}",
        "",
        "private var parts: Parts",
        "",
        "/// Has parts of its own from here on.",
        "private mutating func own() {",
        "if isKnownUniquelyReferenced(&self.parts) { return }",
        "self.parts = Parts(copying: self.parts)",
        "}",
        "",
        "/// Compares strings by their bytes, without Unicode normalization.",
        "public static func == (lhs: Self, rhs: Self) -> Bool {",
        "if lhs.parts === rhs.parts { return true }",
        "return " + " && ".join(tests),
        "}",
        "",
        "/// Hashes all fields.",
        "public func hash(into hasher: inout Hasher) {",
        *(f"hasher.combine(self.parts.{one.name})" for one in parts),
        "}",
        "",
    ]


def patch(contract: Contract, message: Message) -> list[str]:
    """The Swift type of a message that `patches` another: a definition, and which of its fields hold."""
    type = contract.swift_type(message.name)
    patched = contract.messages[message.options["patches"]]
    inner, field = contract.swift_type(patched.name), patched.options["fields"]
    known = {one.name: one for one in members(contract, patched)}
    lines = [
        *heading(message),
        f"public struct {type}: Hashable, Sendable {{",
        "/// The new values.",
        f"public internal(set) var values = {inner}.nothing",
        "/// The fields that the patch sets.",
        f"public internal(set) var fields: FieldSet<{field}> = []",
    ]
    own = [one for one in contract.properties(message) if one.name not in known]
    for one in own:
        lines += [*comment(one.doc), f"public var {one.name}: {one.type} = {one.default}"]
    lines += ["", "/// Creates a patch that changes nothing.", "public init() {}", ""]
    for one in contract.properties(message):
        if one.name not in known:
            continue
        member = known[one.name]
        path, name = f"self.values.{member.path}", one.name
        get, new = path, f"newValue ?? {inner}.nothing.{member.path}"
        if member.property.type.endswith("?"):
            get, new = f"{one.type.rstrip('?')}({path})", "newValue?.moment"
        lines += [
            *comment(one.doc),
            f"public var {name}: {one.type} {{",
            f"get {{ self.fields.contains(.{name}) ? {get} : nil }}",
            "set {",
            f"{path} = {new}",
            f"self.fields.set(.{name}, newValue != nil)",
            "}",
            "}",
            "",
        ]
    return [*lines, "}", ""]
