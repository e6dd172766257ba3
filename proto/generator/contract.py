"""The contract as proto/swift.py needs it: what protobuf's descriptors and bandera/options.proto say."""

import re
import sys
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import TypeVar, cast

from google.protobuf import descriptor_pb2, descriptor_pool, message
from options import EnumOptions, EnumValueOptions, FieldOptions, MessageOptions, MethodOptions, OneofOptions

OPTIONS = "bandera/options.proto"
Kind = descriptor_pb2.FieldDescriptorProto
Options = TypeVar("Options", FieldOptions, OneofOptions, MessageOptions, EnumOptions, EnumValueOptions, MethodOptions)
# Where something is declared in its file, in the numbers of protobuf's descriptors.
Location = tuple[int, ...]


@dataclass
class Field:
    """A field of a message; `choice` is the oneof that it is in."""

    name: str
    number: int
    kind: "Kind.Type.ValueType"
    type_name: str
    is_list: bool
    doc: str
    options: FieldOptions
    choice: "Choice | None" = None


@dataclass
class Choice:
    """A oneof. With one member it is a field that can be absent."""

    name: str
    options: OneofOptions
    doc: str
    members: list[Field] = field(default_factory=list)

    @property
    def swift_type(self) -> str:
        """The Swift enum of the members; empty when there is none."""
        return self.options.get("choice", "")


@dataclass
class Message:
    """A message; its name is that of protobuf, with the package."""

    name: str
    doc: str
    options: MessageOptions
    fields: list[Field]
    choices: list[Choice]


@dataclass
class Enum:
    """An enum, and its values as name, number, Swift's case."""

    name: str
    options: EnumOptions
    values: list[tuple[str, int, str]]
    doc: str


@dataclass
class Method:
    """A method that clients call; `path` is what it is called on the wire."""

    path: str
    request: str
    answer: str
    isStream: bool
    doc: str
    options: MethodOptions


@dataclass
class File:
    """What one file declares, in its order."""

    path: str
    messages: list[Message]
    enums: list[Enum]
    methods: list[Method]
    # Messages that are sent by themselves.
    roots: set[str]


def load(data: bytes) -> dict[str, File]:
    """Reads a FileDescriptorSet that has all imports and comments."""
    pool = descriptor_pool.Default()
    for proto in descriptor_pb2.FileDescriptorSet.FromString(data).file:
        if proto.name == OPTIONS:
            pool.Add(proto)
    # Only now are the options more to it than unknown fields.
    protos = descriptor_pb2.FileDescriptorSet.FromString(data).file
    return {
        proto.name: _file(proto)
        for proto in protos
        if proto.name.startswith("bandera/") and proto.name != OPTIONS
    }


def _options(options: message.Message, shape: type[Options]) -> Options:
    found = {
        extension.name: value
        for extension, value in options.ListFields()
        if extension.is_extension and extension.full_name.startswith("bandera.")
    }
    if unknown := found.keys() - shape.__annotations__.keys():
        sys.exit(f"{', '.join(sorted(unknown))}: add it to {shape.__name__} in proto/generator/options.py")
    # The values have the types that options.proto declares, which protobuf knows only at run time.
    return cast(Options, found)


def _doc(comment: str) -> str:
    """A comment without its lines `Unit:` and `Encoding:`, which are not true of Swift and JSON."""
    return re.sub(r"^ ((Unit|Encoding): .*)?", "", comment, flags=re.MULTILINE).strip()


def _file(proto: descriptor_pb2.FileDescriptorProto) -> File:
    docs = {tuple(location.path): _doc(location.leading_comments) for location in proto.source_code_info.location}
    file = File(proto.name, [], [], [], set())

    def enums(items: Iterable[descriptor_pb2.EnumDescriptorProto], scope: str, path: Location) -> None:
        for number, item in enumerate(items):
            values = [
                (value.name, value.number, _options(value.options, EnumValueOptions).get("swift_case", ""))
                for value in item.value
            ]
            doc = docs.get((*path, number), "")
            file.enums.append(Enum(f"{scope}.{item.name}", _options(item.options, EnumOptions), values, doc))

    def messages(items: Iterable[descriptor_pb2.DescriptorProto], scope: str, path: Location) -> None:
        for number, item in enumerate(items):
            name, here = f"{scope}.{item.name}", (*path, number)
            file.messages.append(_message(item, name, here, docs))
            messages(item.nested_type, name, (*here, 3))
            enums(item.enum_type, name, (*here, 4))

    enums(proto.enum_type, proto.package, (5,))
    messages(proto.message_type, proto.package, (4,))
    for place, service in enumerate(proto.service):
        for number, method in enumerate(service.method):
            path = f"{proto.package}.{service.name}/{method.name}"
            request, answer = method.input_type[1:], method.output_type[1:]
            doc = docs.get((6, place, 2, number), "")
            isStream = method.server_streaming
            file.methods.append(Method(path, request, answer, isStream, doc, _options(method.options, MethodOptions)))
            file.roots |= {request, answer}
    return file


def _message(item: descriptor_pb2.DescriptorProto, name: str, path: Location, docs: dict[Location, str]) -> Message:
    choices = [
        Choice(one.name, _options(one.options, OneofOptions), docs.get((*path, 8, number), ""))
        for number, one in enumerate(item.oneof_decl)
    ]
    fields = []
    for number, one in enumerate(item.field):
        made = Field(
            one.name,
            one.number,
            one.type,
            one.type_name[1:],
            one.label == Kind.LABEL_REPEATED,
            docs.get((*path, 2, number), ""),
            _options(one.options, FieldOptions),
        )
        if one.HasField("oneof_index"):
            made.choice = choices[one.oneof_index]
            made.choice.members.append(made)
        fields.append(made)
    return Message(name, docs.get(tuple(path), ""), _options(item.options, MessageOptions), fields, choices)
