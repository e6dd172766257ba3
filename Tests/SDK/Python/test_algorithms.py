import re
from random import Random

import pytest

from bandera._evaluation.hashing import Murmur3
from bandera._evaluation.patterns import Pattern


def test_the_cache_is_bounded_and_changes_no_answer():
    # `a[ab]{12}$` has a DFA with thousands of states.
    code = [["class", 0], *[["class", 1]] * 12, ["assert", "last_line_end"], ["match"]]
    pattern, random = Pattern({"classes": [[97, 97], [97, 98]], "code": code}), Random(1)
    for _ in range(300):
        text = "".join(random.choices("ab", k=40)) + random.choice(["", "\n", "\n\n", "é"])
        assert pattern.matches(text) == bool(re.search("a[ab]{12}$", text)), text
        assert len(pattern._states) < 4096


@pytest.mark.parametrize("code", [[], [["class", 0]], [["jump", 5]], [["assert", "new"], ["match"]], [["new"], ["match"]]])
def test_an_invalid_program_is_rejected(code):
    with pytest.raises(ValueError):
        Pattern({"classes": [[97, 97]], "code": code})


def test_a_hash_does_not_depend_on_the_end_of_its_prefix():
    assert Murmur3(b"The quick brown f").hash(b"ox jumps over the lazy dog") == 0x2E4FF723
    data = Random(1).randbytes(150)
    assert len({Murmur3(data[:cut], 7).hash(data[cut:]) for cut in range(151)}) == 1
