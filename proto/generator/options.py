"""The options of bandera/options.proto and the types of their values. That file says what they mean."""

from collections.abc import Sequence
from typing import TypedDict


class FieldOptions(TypedDict, total=False):
    """The options of a field."""

    property: str
    type: str
    text: int
    max: int
    absent: int
    negated: bool
    label: str
    json: str
    omitted: bool
    since: int
    flat: str
    place: str
    other: bool
    sample: str
    change: str
    change_tool: str
    en: str
    es: str
    needs: str
    summary: str
    tenant: str


class MessageOptions(TypedDict, total=False):
    """The options of a message."""

    swift_type: str
    list_max: int
    generated: int
    root: bool
    document: str
    module: str
    assigned: bool
    fields: str
    definition: str
    patches: str
    own_json: bool
    checked: bool
    own_level: bool
    exposure: int


class OneofOptions(TypedDict, total=False):
    """The options of a oneof."""

    choice: str
    others: str


class EnumOptions(TypedDict, total=False):
    """The options of an enum."""

    swift_enum: str
    unknown: str


class EnumValueOptions(TypedDict, total=False):
    """The options of a value of an enum."""

    swift_case: str


class MethodOptions(TypedDict, total=False):
    """The options of a method."""

    method_case: str
    right: str
    own: bool
    writes: bool
    http: Sequence[str]
    tool: str
