"""Writes the form of messages and enums on the wire, through the C code of protoc-c."""

import re

from collections.abc import Callable

from contract import Choice, Enum, Field, File, Message
from names import c_type, camel, constant, lowered, words
from properties import CASE, NOTHING, TYPE, Contract, Property


def assignment(one: Property) -> str:
    """Sets a property of a new value, unless it is absent: setting nil would cost as much as a value."""
    if not one.type.endswith("?"):
        return f"self.{one.name} = {one.read}"
    return f"if let value: {one.type[:-1]} = ({one.read}) {{ self.{one.name} = value }}"


class Wire:
    """Writes the codecs of one target: those that the SDK needs, or all others."""

    def __init__(self, contract: Contract, for_sdk: bool):
        self.contract = contract
        self.for_sdk = for_sdk

    def codec(self, message: Message, properties: list[Property]) -> list[str]:
        """The form of a message on the wire."""
        type, raw, c = self.contract.swift_type(message.name), c_type(message.name), lowered(message.name)
        message_name = "message" if properties else "_"
        lines = [
            f"extension {type}: WireStruct {{",
            f"package static func initialize(_ message: UnsafeMutablePointer<{raw}>?) {{",
            f"{c}__init(message)",
            "}",
            "",
            f"package func fill(_ message: inout {raw}, in arena: Arena) {{",
            *(line for one in properties for line in one.fill),
            "}",
            "",
            f"package init(_ {message_name}: UnsafePointer<{raw}>) throws(WireError) {{",
        ]
        if properties:
            lines.append("let raw = message.pointee")
            if message.options.get("assigned"):
                lines.append("self.init()")
                lines += [assignment(one) for one in properties]
            else:
                reads = ", ".join(f"{one.name}: {one.read}" for one in properties)
                lines.append(f"self.init({reads})")
            if message.options.get("checked"):
                lines.append("try self.check()")
        else:
            lines.append("self.init()")
        lines += ["}", "}", ""]
        if message.name in self.contract.roots or message.options.get("root"):
            lines += [
                f"extension {type}: WireMessage {{",
                "package func build(in arena: Arena) -> BuiltMessage {",
                "BuiltMessage(self.build(in: arena))",
                "}",
                "",
                "package static func decode(_ bytes: UnsafeRawBufferPointer, using arena: Arena)"
                f" throws(WireError) -> {type} {{",
                f"try arena.unpack(bytes, with: {c}__unpack) {{",
                f"(message) throws(WireError) -> {type} in try {type}(message)",
                "}",
                "}",
                "}",
                "",
            ]
        return lines

    def choice(self, message: Message, choice: Choice) -> list[str]:
        """The form on the wire of an enum whose cases are the members of a oneof."""
        raw = c_type(message.name)
        fill, read, others = [], [], []
        for item in choice.members:
            case_name = f"{lowered(message.name)}__{choice.name}_{item.name}".upper()
            if item.options.get("other"):
                others.append(case_name)
                continue
            names, labels, lines, values = self.case(item)
            bound = f"({', '.join('let ' + name for name in names)})" if names else ""
            fill += [f"case .{camel(item.name)}{bound}:", f"message.{choice.name}_case = {case_name}"]
            fill += lines
            said = [f"{label}: {value}" if label else value for label, value in zip(labels, values)]
            held = f"({', '.join(said)})" if said else ""
            read.append(f"case {case_name}:")
            if any("raw." in value for value in values):
                required = f'require(message.{item.name}, "{item.name.replace("_", " ")}")'
                read.append(f"let raw = try {required}.pointee")
            read.append(f"self = .{camel(item.name)}{held}")
        if others:
            case = choice.options["others"]
            fill += [f"case .{case}(let others): others.fill(&message, in: arena)"]
            read += [f"case {', '.join(others)}: self = .{case}(try .init(message))"]
        return [
            f"extension {choice.swift_type} {{",
            f"func fill(_ message: inout {raw}, in arena: Arena) {{",
            "switch self {",
            *fill,
            "}",
            "}",
            "",
            f"init(_ message: {raw}) throws(WireError) {{",
            f"switch message.{choice.name}_case {{",
            *read,
            "default:",
            f'throw WireError(code: .missing, message: "{words(message.name)} without a known {choice.name}")',
            "}",
            "}",
            "}",
            "",
        ]

    def case(self, item: Field) -> tuple[list[str], list[str], list[str], list[str]]:
        """What a member's case holds: names, labels, the lines that write them, how each is read."""
        payload = self.contract.messages.get(item.type_name)
        if payload is None or payload.options.get("generated", TYPE) != CASE:
            made = self.contract.property(item)
            fill = [line.replace(f"self.{made.name}", "value") for line in made.fill]
            return ["value"], [""], fill, [made.read.replace("raw.", "message.")]
        held = self.contract.properties(payload)
        labels = [one.label for one in held]
        fill = [
            re.sub(r"\bself\.", "", line) for one in held for line in one.fill
        ]
        inner = "message in" if fill else "_ in"
        build = f"message.{item.name} = arena.message({lowered(payload.name)}__init) {{ {inner}"
        return [one.name for one in held], labels, [build, *fill, "}"], [one.read for one in held]

    def enum(self, item: Enum) -> list[str]:
        """The form of an enum on the wire."""
        type, unknown = self.contract.swift_type(item.name), item.options.get("unknown")
        lines = [f"extension {type}: {'TolerantWireEnum' if unknown else 'WireEnum'} {{"]
        if unknown:
            lines += [f"package static var unnamed: {type} {{ .{unknown} }}", ""]
        lines += [f"package var raw: {c_type(item.name)} {{", "switch self {"]
        lines += [f"case .{case}: {name}" for case, name in self.contract.cases(item)]
        return [*lines, "}", "}", "}", ""]

    def limits(self) -> str:
        """How many of each message one list may have."""
        lines = [
            "// Generated by proto/generate. Do not edit.",
            "/// How many of each message one list may have.",
            "package enum ListMax {",
        ]
        for message in self.contract.messages.values():
            if most := message.options.get("list_max"):
                lines.append(f"package static let {constant(message.name)} = {most:_}")
        return "\n".join([*lines, "}", ""])

    def file(self, file: File, declare: Callable[[Message, list[Property]], list[str]]) -> str:
        """All that one .proto file gives to this target, if anything; `declare` writes the types that live here."""
        body = []
        messages = [item for item in file.messages if (item.name in self.contract.sdk) == self.for_sdk]
        for message in messages:
            generated = message.options.get("generated", TYPE)
            for choice in message.choices:
                if choice.swift_type:
                    body += self.choice(message, choice)
            if generated in (CASE, NOTHING):
                continue
            properties = self.contract.properties(message)
            if generated == TYPE and self.contract.module(message) == "BanderaClientProtocol":
                body += declare(message, properties)
            body += self.codec(message, properties)
        for item in file.enums:
            if (item.name in self.contract.sdk) == self.for_sdk:
                body += self.enum(item)
        if not body:
            return ""
        # Imports must be as visible as the declarations that use them.
        used = (self.contract.messages.get(item.type_name) for message in messages for item in message.fields)
        hasReleases = any(message and self.contract.module(message) == "BanderaReleases" for message in (*used, *messages))
        imports = [] if self.for_sdk else [f"{'package' if hasReleases else 'internal'} import BanderaReleases"]
        modules = ("BanderaWire", "CBanderaMessages" if self.for_sdk else "CServiceMessages", "Flags")
        imports += [f"package import {module}" for module in modules]
        return "\n".join([f"// Generated by proto/generate from proto/{file.path}. Do not edit.", *imports, "", *body])
