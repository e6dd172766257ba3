"""The objects with named fields that applications pass in place of mappings. Imports none of their libraries.

Rules can read only declared fields, so that the author of a flag cannot reach other objects of the program.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from types import SimpleNamespace
from typing import Any


def fields_of(value: Any) -> Mapping[str, str] | None:
    """Returns the attribute for each name that rules can use, or `None` if the value is no record."""
    # `__class__` sees through lazy proxies, such as Django's `request.user`.
    kind = value.__class__
    if issubclass(kind, SimpleNamespace):
        return {name: name for name in vars(value)}
    fields = _declared_fields(kind)
    if fields is not None and hasattr(kind, "model_extra") and value.model_extra:
        return {name: name for name in value.model_extra} | fields
    return fields


def is_data(value: Any) -> bool:
    """Returns whether a value is a dataclass or a Pydantic model, whose JSON form is an object even if it has a text."""
    return hasattr(value.__class__, "__dataclass_fields__") or hasattr(value.__class__, "model_fields")


@lru_cache(maxsize=256)
def _declared_fields(kind: Any) -> dict[str, str] | None:
    if isinstance(fields := getattr(kind, "model_fields", None), dict):
        fields = fields | getattr(kind, "model_computed_fields", {})
        aliases = {
            alias: name
            for name, field in fields.items()
            for alias in (getattr(field, "alias", None), getattr(field, "serialization_alias", None))
            if alias
        }
        return aliases | {name: name for name in fields}
    if hasattr(kind, "__dataclass_fields__"):
        names = list(kind.__dataclass_fields__)
    elif hasattr(kind, "__attrs_attrs__"):
        names = [field.name for field in kind.__attrs_attrs__]
    elif hasattr(getattr(kind, "_meta", None), "concrete_fields"):
        names = [name for field in kind._meta.concrete_fields for name in (field.name, field.attname)]
    elif hasattr(kind, "_asdict") and isinstance(getattr(kind, "_fields", None), tuple):
        names = list(kind._fields)
    else:
        return None
    return {name: name for name in names}
