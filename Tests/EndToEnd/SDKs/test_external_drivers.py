"""Tests/SDK/Conformance/run.py, as the author of another SDK uses it: from a copy, without the variables of a cluster."""

import os
import re
import shutil
import subprocess
import sys

import pytest

from programs import PATIENCE, ROOT

# A driver with only `load` and `check`. Its argument is a statement that it runs before it answers `check`.
EVALUATOR = """
import json, sys
from driver import check, parse, ruleset_of

for command in map(parse, sys.stdin.buffer):
    answer = {"failure": "unknown command"}
    if command["do"] == "load":
        ruleset, answer = ruleset_of(command), {}
    elif command["do"] == "check":
        answer = {"results": [check(ruleset, case) for case in command["cases"]]}
        exec(sys.argv[1])
    print(json.dumps(answer), flush=True)
"""


@pytest.fixture(scope="module")
def conform(tmp_path_factory):
    """Runs the command in a project that has a copy of the Python SDK. Returns the exit status and the output."""
    copy, project = tmp_path_factory.mktemp("copy") / "with space", tmp_path_factory.mktemp("project")
    for name in ("Tests/SDK/Conformance", "Tests/EndToEnd/Conformance", "Tests/EndToEnd/SDKs"):
        shutil.copytree(ROOT / name, copy / name)
    shutil.copytree(ROOT / "Sources/SDK/Python/src/bandera", project / "bandera")
    shutil.copy(ROOT / "Tests/SDK/Python/driver.py", project)
    (project / "evaluator.py").write_text(EVALUATOR)
    (project / "conftest.py").write_text("raise SystemExit('the tests of the project were loaded')")
    files = set(copy.rglob("*"))
    variables = {name: os.environ[name] for name in ("PATH", "PYTHONPYCACHEPREFIX") if name in os.environ}

    def conform(options, *driver, patience=PATIENCE):
        command = [sys.executable, copy / "Tests/SDK/Conformance/run.py", f"--patience={patience}", *options.split()]
        result = subprocess.run(
            [*command, "--", *driver], cwd=project, env=variables, capture_output=True, text=True, timeout=10 * PATIENCE
        )
        output = result.stdout + result.stderr
        assert not re.search(r"Traceback|\.py:\d+", output), output
        return result.returncode, output

    yield conform
    assert set(copy.rglob("*")) == files


def test_two_commands_are_enough_for_the_smallest_part(conform):
    status, output = conform("evaluation", sys.executable, "evaluator.py", "pass")
    count = len(list((ROOT / "Tests/SDK/Conformance/evaluation").glob("*.json")))
    assert status == 0 and f"evaluation: {count} of {count} tests passed" in output, output


def test_streams_and_scenarios_need_no_cluster(conform):
    status, output = conform("streams subscribers -k (bookmark)or(subscribers)", sys.executable, "driver.py")
    assert status == 0 and re.findall(r"(\w+): \d+ of", output) == ["streams", "subscribers"], output


def test_the_readme_lists_every_part(conform):
    table = (ROOT / "Tests/SDK/Conformance/README.md").read_text().partition("| part |")[2].partition("\n\n")[0]
    status, output = conform("unknown", "true")
    offered = re.findall(r"[\w-]+", output.partition("choose from")[2])
    assert status == 2 and set(offered) == {"all", *re.findall(r"^\| `(.*?)`", table, re.MULTILINE)}


@pytest.mark.parametrize(
    "fault, message",
    [
        ("answer['results'][1]['variant'] = 'odd'", r'splits.json: 1 of \d+ .*\ncase 2: .*\n  expected .*\n  received .*"odd"'),
        ("answer['results'].pop()", r'"check" must answer with \d+ objects'),
        ("sys.exit('out of memory')", r'(?s)"check", the external driver exited with status 1.*out of memory'),
    ],
    ids=["result", "count", "crash"],
)
def test_a_wrong_driver_fails(conform, fault, message):
    status, output = conform("evaluation -k splits", sys.executable, "evaluator.py", fault)
    assert status == 1 and re.search(message, output) and "evaluation: 0 of 1 tests passed" in output, output


@pytest.mark.parametrize(
    "driver, message",
    [
        (["./missing"], "Cannot start the driver ./missing: No such file or directory"),
        (["sh", "-c", "kill -9 $$"], "was ended by signal 9"),
        (["sh", "-c", "echo Building; exec cat"], "printed 'Building'"),
        (["sh", "-c", "echo []; exec cat"], "printed '[]'"),
    ],
    ids=["missing", "killed", "text", "list"],
)
def test_a_driver_that_never_works_gets_one_message(conform, driver, message):
    status, output = conform("all", *driver)
    assert status == 2 and message in output and len(output.splitlines()) == 1, output


def test_a_driver_that_hangs_is_killed(conform):
    # A driver that survived would keep the pipe of standard error open.
    status, output = conform("evaluation", "sleep", "infinity", patience=1)
    assert status == 2 and '"load", the external driver did not answer' in output, output
