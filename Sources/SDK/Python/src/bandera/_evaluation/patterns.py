"""Runs the programs that nodes compile from regular expressions, in linear time."""

from __future__ import annotations

import string
from bisect import bisect_right
from collections.abc import Callable
from typing import Any

from .documents import Document, DocumentError, elements

# The symbols of a text are its characters, except for these two.
_END = ""
_FINAL_NEWLINE = "final newline"

_START = ""
_WORD = frozenset(string.ascii_letters + string.digits + "_")
# The tests of a position, from the character before it and the symbol after it.
_ASSERTIONS: dict[str, Callable[[str, str], bool]] = {
    "text_start": lambda before, after: before == _START,
    "text_end": lambda before, after: after == _END,
    "last_line_end": lambda before, after: after in (_END, _FINAL_NEWLINE),
    "line_start": lambda before, after: before == _START or (before == "\n" and after != _END),
    "line_end": lambda before, after: after in (_END, _FINAL_NEWLINE, "\n"),
    "word_boundary": lambda before, after: (before in _WORD) != (after in _WORD),
    "not_word_boundary": lambda before, after: (before in _WORD) == (after in _WORD),
}
# The transitions and threads that a pattern remembers.
_CACHE_SIZE_MAX = 4096


class _State:
    """The threads that are alive at a position, and the states that are known to follow."""

    __slots__ = ("before", "successors", "threads")

    def __init__(self, threads: frozenset[int], before: str) -> None:
        self.threads = threads
        self.before = before
        self.successors: dict[str, _State] = {}


_MATCHED = _State(frozenset(), _START)


class Pattern:
    """A program for Thompson's algorithm.

    Stepping through threads takes microseconds per character in Python, so the steps are cached as a lazy DFA. Threads can
    share a pattern without a lock: a lost update of the cache only repeats a step.
    """

    __slots__ = ("_cache_size", "_classes", "_code", "_initial", "_states", "size")

    def __init__(self, program: Document) -> None:
        # With exclusive ends, a code point is in a class if an odd number of bounds is not above it.
        self._classes = [[bound + index % 2 for index, bound in enumerate(c)] for c in elements(program, "classes", list)]
        self._code: list[list[Any]] = elements(program, "code", list)
        self.size = len(self._code)
        if not self._code or not all(self._is_valid(index) for index in range(self.size)):
            raise DocumentError("the program of a pattern is not valid")
        self._clear_cache()

    def matches(self, text: str) -> bool:
        """Returns whether the pattern matches anywhere in `text`."""
        state = self._initial
        for symbol in (*text[:-1], _FINAL_NEWLINE) if text.endswith("\n") else text:
            state = state.successors.get(symbol) or self._add_successor(state, symbol)
            if state is _MATCHED:
                return True
        return (state.successors.get(_END) or self._add_successor(state, _END)) is _MATCHED

    def _is_valid(self, index: int) -> bool:
        match self._code[index]:
            case ["match"]:
                return True
            case ["class", int(number)]:
                return 0 <= number < len(self._classes) and index + 1 < self.size
            case ["assert", str(kind)]:
                return kind in _ASSERTIONS and index + 1 < self.size
            case ["split", int(), int()] | ["jump", int()]:
                return all(0 <= target < self.size for target in self._code[index][1:])
        return False

    def _clear_cache(self) -> None:
        self._initial = _State(frozenset(), _START)
        self._states: dict[tuple[frozenset[int], str], _State] = {}
        self._cache_size = 0

    def _add_successor(self, state: _State, symbol: str) -> _State:
        if self._cache_size > _CACHE_SIZE_MAX:
            self._clear_cache()
        character = "\n" if symbol == _FINAL_NEWLINE else symbol
        threads = self._step(state, symbol, ord(character) if character else -1)
        if threads is None:
            successor = _MATCHED
        else:
            # Assertions tell only three kinds of characters apart.
            before = "\n" if character == "\n" else "a" if character in _WORD else " "
            successor = self._states.get((threads, before)) or _State(threads, before)
            if not successor.successors:
                self._states[threads, before] = successor
                self._cache_size += len(threads)
        state.successors[symbol] = successor
        self._cache_size += 1
        return successor

    def _step(self, state: _State, symbol: str, code_point: int) -> frozenset[int] | None:
        """Returns the threads that consume a symbol, or `None` if one matches before it."""
        pending = [0, *state.threads]
        visited = set()
        survivors = []
        while pending:
            index = pending.pop()
            if index in visited:
                continue
            visited.add(index)
            instruction = self._code[index]
            operation = instruction[0]
            if operation == "class":
                if bisect_right(self._classes[instruction[1]], code_point) % 2:
                    survivors.append(index + 1)
            elif operation == "assert":
                if _ASSERTIONS[instruction[1]](state.before, symbol):
                    pending.append(index + 1)
            elif operation == "match":
                return None
            else:
                pending += instruction[1:]
        return frozenset(survivors)
