"""Writes the format level of each command, from the (since) of the fields that it sets."""

import commands
from contract import Field, Kind, Message
from names import camel
from properties import CASE, NOTHING, Contract, property_name

WRITE = "bandera.v1.WriteRequest"
TENANCY = "bandera.v1.TenancyCommand"


class Levels:
    """Writes `formatLevel` for the commands, and for the values in them that can need a later level."""

    def __init__(self, contract: Contract):
        self.contract = contract

    def varies(self, name: str) -> bool:
        """Whether a value of the type can need a later level than the first."""
        within = (self.contract.messages.get(one) for one in self.contract.reach([name]))
        return any(
            message and ("own_level" in message.options or any("since" in item.options for item in message.fields))
            for message in within
        )

    def is_set(self, item: Field, value: str) -> str:
        """The condition that a field has a value, which an earlier release would ignore."""
        if item.is_list:
            return f"!{value}.isEmpty"
        made = self.contract.property(item)
        if item.choice or made.type.endswith("?"):
            return f"{value} != nil"
        if item.kind == Kind.TYPE_BOOL:
            return f"!{value}" if item.options.get("negated") else value
        return f"!{value}.isEmpty" if item.kind in (Kind.TYPE_STRING, Kind.TYPE_MESSAGE) else f"{value} != {made.default}"

    def raises(self, item: Field, value: str) -> list[str]:
        """The statements by which one field raises `level`."""
        since, varies = item.options.get("since"), item.type_name != WRITE and self.varies(item.type_name)
        if item.choice and item.choice.swift_type:
            case, choice = f"if case .{camel(item.name)}", f"= self.{camel(item.choice.name)}"
            own = [f"{case} {choice} {{ level = Swift.max(level, {since}) }}"] if since else []
            return own + [f"{case}(let one) {choice} {{ level = Swift.max(level, one.formatLevel) }}"] * varies
        lines = [f"if {self.is_set(item, value)} {{ level = Swift.max(level, {since}) }}"] if since else []
        if not varies:
            return lines
        if item.is_list:
            return [*lines, f"for one in {value} {{ level = Swift.max(level, one.formatLevel) }}"]
        isOptional = item.choice or self.contract.property(item).type.endswith("?")
        return [*lines, f"level = Swift.max(level, {value}{'?.formatLevel ?? 1' if isOptional else '.formatLevel'})"]

    def of_value(self, message: Message) -> list[str]:
        """The body of a value's property."""
        if "patches" in message.options:
            return ["Swift.max(self.fields.format, self.values.formatLevel)"]
        isList = self.contract.swift_type(message.name).startswith("[")
        lines = [line for item in message.fields for line in self.raises(item, "self" if isList else f"self.{property_name(item)}")]
        result = "self.formatLevel(ofFields: level)" if "own_level" in message.options else "level"
        return [f"{'var' if lines else 'let'} level: UInt32 = 1", *lines, f"return {result}"]

    def of_command(self, message: Message, subject: str) -> list[str]:
        """The body of the property of an enum of commands."""
        choice = message.choices[0]
        branches = []
        for one in commands.cases_of(self.contract, choice):
            levels = [str(one.options["since"])] if "since" in one.options else []
            for value in one.values:
                if one.isNested or value.field and self.varies(value.field.type_name):
                    isList = value.field and value.field.is_list
                    levels.append(value.name + (r".map(\.formatLevel).max() ?? 1" if isList else ".formatLevel"))
                if value.field and value.name != "value" and (since := value.field.options.get("since")):
                    levels.append(f"{self.is_set(value.field, value.name)} ? {since} : 1")
            branches.append(commands.branch(one, f"max({', '.join(levels)})" if levels[1:] else "".join(levels) or "1"))
        if others := choice.options.get("others"):
            branches.append(f"case .{others}(let command): command.formatLevel")
        return [f"switch {subject} {{", *branches, "}"]

    def write(self) -> str:
        """The file of the target Flags."""
        messages, written = self.contract.messages, self.contract.reach([WRITE])
        bodies = {
            "Command": self.of_command(messages[WRITE], "self"),
            "TenancyCommand": self.of_command(messages[TENANCY], "self.kind"),
        }
        for name, message in messages.items():
            generated = message.options.get("generated")
            # The lists of a patch have no Swift type.
            hasType = generated != CASE and not (generated == NOTHING and name.endswith("List"))
            if name in written - {WRITE, TENANCY} and hasType and self.varies(name):
                bodies[self.contract.swift_type(name)] = self.of_value(message)
        lines = ["// Generated by proto/generate. Do not edit."]
        for type, body in bodies.items():
            lines += [f"extension {type} {{", "var formatLevel: UInt32 {", *body, "}", "}", ""]
        return "\n".join(lines)
