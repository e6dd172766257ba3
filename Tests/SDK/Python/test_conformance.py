import json
from pathlib import Path

import pytest

from driver import check, parse, ruleset_of

FILES = sorted((Path(__file__).parents[1] / "Conformance/evaluation").glob("*.json"))
INPUTS = ("flag", "context", "time")


def typed(value):
    """Tells `True` from 1, but not 1 from 1.0."""
    return json.dumps(json.loads(json.dumps(value), parse_int=float), sort_keys=True)


def test_there_are_cases():
    assert FILES


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.stem)
def test_agrees_with_the_swift_evaluator(path):
    document = parse(path.read_bytes())
    ruleset = ruleset_of(document)
    differences = []
    for case in document["cases"]:
        result = check(ruleset, case)
        if typed(result) != typed({name: value for name, value in case.items() if name not in INPUTS}):
            differences.append(f"{str(case)[:300]} gave {result}")
    assert not differences, "\n".join(differences[:20])
