"""Imported flags give each SDK the answers of the engine that they come from."""

import json
import logging
import os
import subprocess
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from drivers import encoded
from nodes import Organization, settings
from programs import PATIENCE, ROOT
from source_flagd import Flagd
from source_growthbook import GrowthBook
from source_launchdarkly import LaunchDarkly
from source_unleash import Unleash

CASES = int(os.environ.get("BANDERA_IMPORT_CASES", 10_000))
SEED = int(os.environ.get("BANDERA_FUZZ_SEED", 1))
FLAGS = [f"flag-{number}" for number in range(200)]
CONTEXTS_PER_ROUND = 200
SYSTEMS = [LaunchDarkly, Unleash, GrowthBook, Flagd]
# Exceptions for engines and for units that these tests do not use.
UNUSED = ("if your SDK converts it", "which hash 3 places differently")


def bandera_import(source, *arguments):
    command = [os.environ["BANDERA_BINARY"], "import", source.name, *source.options, *map(str, arguments), "-o", "json"]
    result = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE)
    assert result.stdout, result.stderr
    return json.loads(result.stdout)


def record(source, path, report, count):
    """The engine's answers, for all pairs of flag and context that the report calls exact."""
    exceptions = {
        entry["key"]: [note for note in entry.get("notes", []) if not any(words in note for words in UNUSED)]
        for entry in report
        if entry["fidelity"] != "not_imported"
    }
    exact = [key for key, notes in exceptions.items() if not notes]
    others = [key for key, notes in exceptions.items() if notes and not any(words in note for words in source.unavoidable for note in notes)]
    answer, contexts = source.engine(path), [(source.context(number % 2 == 0), number % 2 == 0) for number in range(count)]
    return [(key, context, answer(key, context)) for context, is_plain in contexts for key in (exact + others if is_plain else exact)]


def verify(source, path, cases):
    """Compares with the evaluator of the nodes and the Swift SDK."""
    answers = path.with_suffix(".jsonl")
    answers.write_text("".join(json.dumps({"flag": key, "context": context} | answer) + "\n" for key, context, answer in cases))
    result = bandera_import(source, path, "--verify", answers)
    assert (result["compared"], result["differing"]) == (len(cases), 0), f"{path}: {result['differences'][:3]}"


def compare(source, sdks, cases):
    """Compares with the other SDKs, which get contexts as the manual maps them."""
    manual = {}
    section = (ROOT / "Sources/Documentation/Reference/Imports.md").read_text().split(f"\n## {source.heading}\n")[1]
    exec(section.split("```python\n")[1].split("```")[0], manual)
    commands = [encoded("details", flag=key, context=manual["mapped"](context)) for key, context, _ in cases]
    with ThreadPoolExecutor() as pool:
        for sdk, results in zip(sdks, pool.map(lambda sdk: sdk.call_many(commands), sdks)):
            for (key, context, answer), result in zip(cases, results, strict=True):
                assert source.agrees(answer, result.get("value"), result.get("variant")), (sdk, key, context, answer, result)


@pytest.mark.parametrize("system", SYSTEMS)
def test_random_flags_keep_their_answers(system, sdks, tmp_path, capsys, caplog):
    # The engines log each context that lacks something.
    caplog.set_level(logging.CRITICAL)
    source, path, compared, fidelities = system(SEED), tmp_path / "flags.json", 0, Counter()
    while compared < CASES:
        organization = Organization()
        try:
            path.write_text(json.dumps(source.payload(FLAGS)))
            imported = bandera_import(source, path, "--partial", "-e", f"{organization.name}/production")
            assert imported["state"] == "applied"
            cases = record(source, path, imported["report"], min(CONTEXTS_PER_ROUND, 2 + 2 * (CASES - compared) // len(FLAGS)))
            verify(source, path, cases)
            sdks.connect(**settings(organization, organization.client()))
            sdks.reach(imported["change_set"])
            compare(source, sdks, cases)
            assert bandera_import(source, path, "--partial", "-e", f"{organization.name}/production")["state"] == "unchanged"
        finally:
            for sdk in sdks:
                sdk.reset()
            organization.remove()
        compared += len(cases)
        fidelities.update(entry["fidelity"] for entry in imported["report"])
    with capsys.disabled():
        print(f"\n{source.name}, seed {SEED}: 0 differences in {compared:,} evaluations for Swift and {sdks}; flags: {dict(fidelities)}")
    assert fidelities["not_imported"] < 0.1 * fidelities.total()
