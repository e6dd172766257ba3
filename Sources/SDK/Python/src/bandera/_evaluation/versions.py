"""Semantic versions (SemVer 2.0)."""

from __future__ import annotations

import re
from typing import Any

from .values import text_of

# Major, minor, patch, whether it is a release, and the identifiers of a pre-release. Tuples compare by precedence.
Version = tuple[int, int, int, bool, tuple[tuple[bool, int, str], ...]]

_BYTES_MAX = 256
_NUMBER = r"(0|[1-9][0-9]*)"
_IDENTIFIERS = r"[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*"
_SUFFIXES = rf"(?:-({_IDENTIFIERS}))?(?:\+{_IDENTIFIERS})?"
_STRICT = re.compile(rf"{_NUMBER}\.{_NUMBER}\.{_NUMBER}{_SUFFIXES}")
_LENIENT = re.compile(rf"[vV]?{_NUMBER}(?:\.{_NUMBER}(?:\.{_NUMBER})?)?{_SUFFIXES}")


def version_of(value: Any) -> Version | None:
    """Returns the version that a plain string names."""
    return _parse(value, _STRICT) if type(value) is str else None


def lenient_version_of(value: Any) -> Version | None:
    """Like `version_of`, but accepts numbers, a leading `v`, and a missing minor or patch number."""
    text = text_of(value)
    return None if text is None else _parse(text, _LENIENT)


def _parse(text: str, grammar: re.Pattern[str]) -> Version | None:
    match = grammar.fullmatch(text) if len(text) <= _BYTES_MAX else None
    if match is None:
        return None
    major, minor, patch, prerelease = match.groups()
    identifiers = []
    for identifier in prerelease.split(".") if prerelease else ():
        if not identifier.isdigit():
            identifiers.append((True, 0, identifier))
        elif identifier == "0" or identifier[0] != "0":
            identifiers.append((False, int(identifier), ""))
        else:
            return None
    return int(major), int(minor or 0), int(patch or 0), not prerelease, tuple(identifiers)
