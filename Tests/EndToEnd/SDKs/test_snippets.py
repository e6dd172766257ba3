"""The programs that the panel shows run as they are, and their evaluations arrive."""

import os
import sys

import pytest

from programs import LANGUAGES, ROOT, eventually, run
from snippets import snippets

SDKS = ROOT / "Sources/SDK"
# The value that everybody gets, another one, and a part of the output in every language.
TYPES = {
    "boolean": (True, False, "true"),
    "string": ("blue", "green", "blue"),
    "integer": (1000, 10, "1000"),
    "float": (2.5, 0.5, "2.5"),
    "object": ({"seats": 77}, {"seats": 1}, "77"),
}


def command(language, programs, folder):
    """Installs the SDK beside the program, and returns the command that runs it."""
    if language == "curl":
        return ["sh", "-c", programs["HTTP"]]
    if language == "python":
        return [sys.executable, "-c", programs["Python"]]
    if language == "node":
        (folder / "node_modules/@bandera").mkdir(parents=True)
        (folder / "node_modules/@bandera/node").symlink_to(SDKS / "Node")
        (folder / "main.mjs").write_text(programs["Node"])
        return ["node", "main.mjs"]
    if language == "java":
        (folder / "Main.java").write_text(programs["Java"])
        return ["bash", "-c", f'source "{ROOT}/Tests/SDK/Java/toolchain.sh"; java -XX:TieredStopAtLevel=1 Main.java']
    (folder / "main.go").write_text(programs["Go"])
    module = "bandera.example/sdk"
    (folder / "go.mod").write_text(f"module shop\ngo 1.19\nrequire {module} v0.5.0\nreplace {module} => {SDKS}/Go\n")
    return ["go", "run", "."]


@pytest.mark.parametrize("language", ["curl", *LANGUAGES])
def test_the_program_of_each_type_prints_the_value(language, organization, client, tmp_path):
    variables = {name: value for name, value in os.environ.items() if not name.startswith("BANDERA_")} | {
        "BANDERA_SDK_TOKEN": client.token,
        "PYTHONPATH": str(SDKS / "Python/src"),
        "GOPROXY": "off",
        "GOFLAGS": "-mod=mod -buildvcs=false",
        "GOCACHE": str(ROOT / ".build/go/cache"),
    }
    for name, (on, off, shown) in TYPES.items():
        key, folder = f"{language}_{name}", tmp_path / name
        folder.mkdir()
        organization.create_flag(key, on, off)
        organization.catch_up()
        assert shown in run(*command(language, snippets(organization, key), folder), env=variables, cwd=folder).lower()

    metrics = f"{organization.environment}/metrics?flag={language}_boolean"
    eventually(lambda: organization.operator.get(metrics).json()["metrics"])
