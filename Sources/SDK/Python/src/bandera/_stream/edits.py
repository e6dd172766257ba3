"""Turns a `segment_edit` into the whole segment."""

from __future__ import annotations

import json
from collections.abc import Mapping

from .._evaluation.definitions import SegmentDefinition
from .._evaluation.documents import Document, DocumentError, elements, optional, required


def apply_edit(data: Document, segments: Mapping[str, SegmentDefinition | None]) -> SegmentDefinition | None:
    """Returns the segment after an edit, or `None` if the edit is a repeat.

    Raises:
        DocumentError: The edit is malformed, or `segments` lacks its base.
    """
    whole = dict(required(data, "segment", dict))
    key, base_revision = required(whole, "key", str), required(data, "base", int)
    base = segments.get(key)
    if base is not None and base.revision >= required(data, "revision", int):
        return None
    if base is None or base.revision != base_revision:
        raise DocumentError(f"revision {base_revision} of the segment '{key}' is missing")
    before = json.loads(base.text)
    for name in ("included", "excluded"):
        edit = optional(data, name, dict) or {}
        removed = set(elements(edit, "removed", str))
        whole[name] = [entry for entry in elements(before, name, str) if entry not in removed] + elements(edit, "added", str)
        if not whole[name]:
            del whole[name]
    # Nodes sort members and omit empty lists. In another form, the next snapshot would count as a change.
    return SegmentDefinition(dict(sorted(whole.items())))
