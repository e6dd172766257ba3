"""What the fields of the contract are in Swift: properties, their form on the wire and in JSON."""

import re
import sys
from collections.abc import Iterable
from dataclasses import dataclass, replace

from contract import Choice, Enum, Field, File, Kind, Message
from names import camel, comment, constant, deprecation, lowered

TYPE, CODEC, CASE, NOTHING = range(4)
REQUIRED, EMPTY, NIL = range(3)
PACKAGE, SDK, DEPRECATED = range(3)
TEXTS = ["identifier", "text", "json", "contextField"]
NUMBERS = {
    Kind.TYPE_UINT32: "UInt32",
    Kind.TYPE_UINT64: "UInt64",
    Kind.TYPE_FIXED64: "UInt64",
    Kind.TYPE_INT64: "Int64",
    Kind.TYPE_SINT64: "Int64",
}
SDK_FILE = "bandera/client/v1/sdk.proto"
FLAG_ID = "bandera.flags.v1.FlagId"
VALUE_FIELD = "bandera.flags.v1.ValueField"
# What numbers and texts stand for: how they are taken out of the Swift type and put into it.
SCALARS: dict[str, tuple[str, str, str | None]] = {
    "Revision": (".rawValue", "Revision({})", ".zero"),
    "Timestamp": (".milliseconds", "Timestamp(milliseconds: {})", "Timestamp(milliseconds: 0)"),
    "RolloutPercentage": (".thousandths", "try RolloutPercentage(received: {})", ".none"),
    "FlagKey": (".rawValue", "FlagKey({})", None),
}


@dataclass
class Property:
    """A property of a Swift type, and the lines that write and read its field."""

    name: str
    type: str
    default: str | None
    doc: str
    fill: list[str]
    read: str
    # In the case of an enum.
    label: str = ""
    # What it stands for; of the two that name a flag only the second has it.
    field: Field | None = None

    @property
    def source(self) -> Field:
        """Its field, where it must have one."""
        if self.field is None:
            sys.exit(f"{self.name}: no field stands for this property alone, and one is needed here")
        return self.field


def property_name(item: Field) -> str:
    """What a field is called in Swift; a moment's unit is in its type."""
    if own := item.options.get("property"):
        return own
    if item.name.endswith("_ms"):
        return camel(item.name[:-3]) + ("" if stands_for(item) == "Timestamp" else "Milliseconds")
    return camel(item.name)


def stands_for(item: Field) -> str | None:
    """The Swift type that a number or a text stands for, where it is not its own."""
    is_moment = item.kind == Kind.TYPE_INT64 and item.name.endswith("_ms")
    type = item.options.get("type", "Timestamp" if is_moment else None)
    return None if type in NUMBERS.values() else type


def access(message: Message) -> str:
    """The access level of a message's Swift type."""
    return "package" if message.options.get("exposure", PACKAGE) == PACKAGE else "public"


def heading(message: Message, *notes: str) -> list[str]:
    """The documentation comment and the attributes of a message's Swift type."""
    isDeprecated = message.options.get("exposure") == DEPRECATED
    return [*comment(message.doc), *notes, *(deprecation() if isDeprecated else [])]


class Contract:
    """What all files declare, and what it is in Swift."""

    def __init__(self, files: dict[str, File]):
        self.messages = {item.name: item for file in files.values() for item in file.messages}
        self.enums = {item.name: item for file in files.values() for item in file.enums}
        self.roots = set().union(*(file.roots for file in files.values()))
        # The messages and enums that an application compiles.
        self.sdk = self.reach(item.name for item in files[SDK_FILE].messages)

    def reach(self, names: Iterable[str]) -> set[str]:
        """Some messages, and all messages and enums within them."""
        found: set[str] = set()
        waiting = list(names)
        while waiting:
            name = waiting.pop()
            if name not in found and name in self.messages:
                waiting += [item.type_name for item in self.messages[name].fields if item.type_name]
            found.add(name)
        return found

    def module(self, message: Message) -> str:
        """Where the Swift type of a message is declared."""
        own = "Flags" if message.name.startswith("bandera.flags.") else "BanderaClientProtocol"
        return message.options.get("module", own)

    def swift_type(self, name: str) -> str:
        """The Swift type of a message or an enum."""
        message = self.messages.get(name)
        own = message.options.get("swift_type") if message else self.enums[name].options.get("swift_enum")
        return own or name.rpartition(".")[2]

    def properties(self, message: Message, isByNumber: bool = True) -> list[Property]:
        """The properties of the message's type, in the order of the fields.

        That of their numbers, where the order in which they are declared is that of documents.
        """
        fields = message.fields
        if isByNumber and "definition" in message.options:
            fields = sorted(fields, key=lambda item: item.number)
        found, seen = [], set()
        for item in fields:
            if item.choice is None:
                made = self.flag_id(item) if item.type_name == FLAG_ID else [self.property(item)]
                made[-1].label = item.options.get("label", "")
                made[-1].field = item
                found += made
            elif item.choice.name not in seen:
                seen.add(item.choice.name)
                found.append(self.chosen(message, item.choice))
        return found

    def chosen(self, message: Message, choice: Choice) -> Property:
        """A oneof: one field that can be absent, or an enum that is written by hand."""
        name = camel(choice.name)
        if choice.swift_type:
            fill = [f"self.{name}.fill(&message, in: arena)"]
            return Property(
                name, choice.swift_type, None, choice.doc, fill, f"try {choice.swift_type}(raw)"
            )
        if len(choice.members) != 1:
            sys.exit(f"{message.name}.{choice.name}: say (choice), the Swift enum of its members")
        item = choice.members[0]
        made = self.property(item)
        case = f"{lowered(message.name)}__{choice.name}_{item.name}".upper()
        fill = [f"if let {made.name} = self.{made.name} {{", f"message.{choice.name}_case = {case}"]
        fill += [line.replace(f"self.{made.name}", made.name) for line in made.fill] + ["}"]
        read = f"raw.{choice.name}_case == {case} ? {made.read} : nil"
        doc = item.doc or choice.doc
        return Property(made.name, made.type + "?", "nil", doc, fill, read, field=item)

    def flag_id(self, item: Field) -> list[Property]:
        """A flag is named by two properties: `environment`, and its key."""
        fill = f"message.{item.name} = arena.flagID(self.environment, self.{item.name})"
        where, which = f"try readPlace(of: raw.{item.name})", f"try readKey(of: raw.{item.name})"
        return [
            Property("environment", "EnvironmentID", None, "Where the flag lives.", [], where),
            Property(item.name, "FlagKey", None, item.doc, [fill], which),
        ]

    def property(self, item: Field) -> Property:
        """The property of a field."""
        name = property_name(item)
        said = item.name.replace("_", " ")
        if item.is_list:
            return self.repeated(item, name, said)
        if item.kind == Kind.TYPE_MESSAGE:
            return self.submessage(item, name, said)
        absent = item.options.get("absent", REQUIRED)
        raw = f"raw.{item.name}"
        if item.kind == Kind.TYPE_BOOL:
            yes, no, same = ("0", "1", "==") if item.options.get("negated") else ("1", "0", "!=")
            default = {EMPTY: "true" if item.options.get("negated") else "false"}.get(absent)
            fill = f"message.{item.name} = self.{name} ? {yes} : {no}"
            return Property(name, "Bool", default, item.doc, [fill], f"{raw} {same} 0")
        if item.kind == Kind.TYPE_ENUM:
            type = self.swift_type(item.type_name)
            unknown = self.enums[item.type_name].options.get("unknown")
            read = f"{type}({raw})" if unknown else f"try {type}({raw})"
            default = f".{self.cases(self.enums[item.type_name])[0][0]}" if absent else None
            fill = f"message.{item.name} = self.{name}.raw"
            return Property(name, type, default, item.doc, [fill], read)
        return self.scalar(item, name, said, absent)

    def scalar(self, item: Field, name: str, said: str, absent: int) -> Property:
        """The property of a number or a text."""
        value, read = f"self.{name}", f"raw.{item.name}"
        empty: str | None = "0"
        if item.kind == Kind.TYPE_STRING:
            type, empty = "String", '""'
            kind = TEXTS[item.options.get("text", 0)]
            read = f'try {read}.{kind}("{said}")'
        elif item.kind == Kind.TYPE_BYTES:
            type, empty, read = "[UInt8]", "[]", f"{read}.array()"
        elif item.kind == Kind.TYPE_DOUBLE:
            type, read = "Double", f'try finite({read}, "{said}")'
        else:
            type = NUMBERS[item.kind]
        stands = stands_for(item)
        if stands in SCALARS:
            out, into, empty = SCALARS[stands]
            bare = read.removeprefix("try ")
            read = into.format(bare)
            if bare != f"raw.{item.name}" and not read.startswith("try "):
                read = "try " + read
            type = stands
            value += "?" * (absent == NIL) + out
        elif stands:
            sys.exit(f"{item.name}: {stands} is nothing that a number or text can stand for")
        if absent == NIL:
            value += " ?? 0"
            read = f"raw.{item.name} == 0 ? nil : {read}"
            type, empty = type + "?", "nil"
        if item.kind in (Kind.TYPE_STRING, Kind.TYPE_BYTES):
            value = f"arena.bytes({value})"
        default = empty if absent != REQUIRED else None
        return Property(name, type, default, item.doc, [f"message.{item.name} = {value}"], read)

    def submessage(self, item: Field, name: str, said: str) -> Property:
        """The property of a message."""
        items = self.messages[item.type_name].fields
        if [(one.name, one.is_list) for one in items] == [("items", True)]:
            return self.list_if_any(item, name, said)
        type = self.swift_type(item.type_name)
        absent = item.options.get("absent", REQUIRED)
        if item.options.get("type") == "Document":
            fill = f"message.{item.name} = self.{name}.buildUnlessEmpty(in: arena)"
            return Property(name, type, None, item.doc, [fill], f"try {type}(document: raw.{item.name})")
        build, read, default = [
            (f"self.{name}.build(in: arena)", f'try readMessage(raw.{item.name}, "{said}")', None),
            (
                f"self.{name}.buildUnlessEmpty(in: arena)",
                f"try readMessageOrEmpty(raw.{item.name})",
                ".empty",
            ),
            (f"self.{name}?.build(in: arena)", f"try readMessageIfAny(raw.{item.name})", "nil"),
        ][absent]
        if absent == NIL:
            type += "?"
        return Property(name, type, default, item.doc, [f"message.{item.name} = {build}"], read)

    def repeated(self, item: Field, name: str, said: str) -> Property:
        """The property of a repeated field."""
        most: int | str | None = item.options.get("max")
        element = self.messages.get(item.type_name)
        if not most and element and element.options.get("list_max"):
            most = f"ListMax.{constant(item.type_name)}"
        if item.kind == Kind.TYPE_MESSAGE:
            type, build, read = self.swift_type(item.type_name), "messages", "readMessages"
            if item.type_name == VALUE_FIELD:
                build, read = "fields", "readAttributes" if item.options.get("text") else "readFields"
        else:
            type, build = "String", "strings"
            read = "readTexts" if item.options.get("text") else "readIdentifiers"
        if not most:
            sys.exit(f"{item.name}: say how many there may be: (max), or (list_max) of the message")
        fill = [
            f"message.n_{item.name} = self.{name}.count",
            f"message.{item.name} = arena.{build}(self.{name})",
        ]
        read = f'try {read}(raw.n_{item.name}, raw.{item.name}, max: {most}, "{said}")'
        default = "[]" if item.options.get("absent") else None
        return Property(name, f"[{type}]", default, item.doc, fill, read)

    def list_if_any(self, item: Field, name: str, said: str) -> Property:
        """The property of a message that has nothing but a list: absent is another thing than empty."""
        items = self.messages[item.type_name].fields[0]
        # Several fields share the message, each with a limit of its own.
        limited = replace(items, options={**items.options, "max": item.options.get("max", 0)})
        made = self.repeated(limited, "items", said)
        fill = [
            f"if let items = self.{name} {{",
            f"message.{item.name} = arena.message({lowered(item.type_name)}__init) {{ message in",
            *(line.replace("self.items", "items") for line in made.fill),
            "}",
            "}",
        ]
        read = made.read.replace("raw.", f"raw.{item.name}.pointee.").removeprefix("try ")
        read = f"raw.{item.name} == nil ? nil : try {read}"
        return Property(name, made.type + "?", "nil", item.doc, fill, read)

    def cases(self, item: Enum) -> list[tuple[str, str]]:
        """The cases of an enum, and the constants that they are on the wire."""
        prefix = re.sub(r"(?<=[a-z])(?=[A-Z])", "_", item.name.rpartition(".")[2]).upper() + "_"
        found = []
        for name, number, case in item.values:
            if name == prefix + "UNSPECIFIED":
                case = item.options.get("unknown", "")
            elif not case:
                case = camel(name.removeprefix(prefix))
            if case:
                found.append((case, f"{lowered(item.name).upper()}__{name}"))
        return found
