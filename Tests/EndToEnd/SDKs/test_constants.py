"""`bandera flag types`: its files compile, keep awkward values, and lead `flag references` to their uses."""

import json
import os
import sys

import pytest

from programs import ROOT, run

TEXT = 'ñ "\\ \u202e😀 */ ${x} \\(x)'
VALUES = {
    "dark-mode": [True, False],
    "dark_mode": [False, True],
    "2fa.text": ["plain", TEXT],
    "terms": ["", "😀" * 11_000],
    "seats": [10, -5],
    "ratio": [0.5, 2],
    "limits": [{}, {"__proto__": [1, None, True, {TEXT: 1.5}]}],
}
DEFAULTS = {key: values[-1] for key, values in VALUES.items()}


@pytest.fixture(scope="module")
def generate(organization, variables):
    for key, values in VALUES.items():
        variations = [{"name": f"v{index}", "value": value} for index, value in enumerate(values)]
        organization.create_flag(key, name="*/ type: ignore \\u002a/", variations=variations)
    organization.catch_up()

    def generate(language, path, *options):
        """Writes the file, and returns the names of its constants."""
        command = ["bandera", "flag", "types", "--language", language, *options]
        path.write_text(run(*command, env=variables))
        return [constant["name"] for constant in json.loads(run(*command, "-o", "json", env=variables))["constants"]]

    return generate


def check(folder, variables, printed, program):
    assert dict(json.loads(printed)) == DEFAULTS
    found = json.loads(run("bandera", "flag", "references", folder, "-o", "json", env=variables))["flags"]
    places = {flag["key"]: {location["path"] for location in flag["locations"]} for flag in found}
    assert places == dict.fromkeys(VALUES, {program})


def test_python(generate, variables, tmp_path):
    names = ", ".join(generate("python", tmp_path / "flags.py"))
    program = f"import json\nfrom flags import *\nprint(json.dumps([[f.key, f.default] for f in [{names}]]))"
    (tmp_path / "main.py").write_text(program)
    path = {"PYTHONPATH": str(ROOT / "Sources/SDK/Python/src")}
    check(tmp_path, variables, run(sys.executable, "-B", "main.py", cwd=tmp_path, env=os.environ | path), "main.py")
    assert 'bandera.Flag("ratio", 2.0)' in (tmp_path / "flags.py").read_text()


def test_typescript(generate, variables, tmp_path):
    source = tmp_path / "source"
    source.mkdir()
    names = ", ".join(generate("typescript", source / "flags.ts"))
    program = f'import {{ {names} }} from "./flags";\nconsole.log(JSON.stringify([{names}].map((f) => [f.key, f.default])));'
    (source / "main.ts").write_text(program)
    run(ROOT / "cluster/npm-package", tmp_path / "sdk")
    package = tmp_path / "node_modules/@bandera/node"
    package.mkdir(parents=True)
    run("tar", "-xf", *tmp_path.glob("sdk/bandera-node-*.tgz"), "-C", package, "--strip-components=1")
    options = "--strict --skipLibCheck --module node16 --target es2022 --outDir out"
    run("/usr/bin/tsc", *options.split(), "source/main.ts", cwd=tmp_path)
    check(source, variables, run("node", "out/main.js", cwd=tmp_path), "main.ts")


def test_go(generate, variables, tmp_path):
    pairs = ", ".join(f"{{{name}.Key, {name}.Default}}" for name in generate("go", tmp_path / "flags.go", "--package", "main"))
    (tmp_path / "main.go").write_text(
        f'package main\nimport ("encoding/json"; "os")\nfunc main() {{ json.NewEncoder(os.Stdout).Encode([][]any{{{pairs}}}) }}\n'
    )
    (tmp_path / "go.mod").write_text(
        f"module shop\ngo 1.19\nrequire bandera.example/sdk v0.0.0\nreplace bandera.example/sdk => {ROOT}/Sources/SDK/Go\n"
    )
    assert run("gofmt", "-l", "flags.go", cwd=tmp_path) == ""
    printed = run("bash", "-c", f'source "{ROOT}/Tests/SDK/Go/toolchain.sh"; go run .', cwd=tmp_path)
    check(tmp_path, variables, printed, "main.go")


def test_java(generate, variables, tmp_path):
    source = tmp_path / "source"
    source.mkdir()
    names = generate("java", source / "Flags.java", "--package", "com.shop")
    pairs = ", ".join(f"List.of(Flags.{name}.key(), Flags.{name}.defaultValue())" for name in names)
    (source / "Main.java").write_text(
        "import com.shop.Flags;\nimport java.util.List;\nclass Main { public static void main(String[] arguments) {\n"
        f"System.out.print(bandera.internal.json.Json.write(List.of({pairs}))); }} }}\n"
    )
    commands = (
        f'source "{ROOT}/Tests/SDK/Java/toolchain.sh" && javac -Xlint:all -Werror -encoding ascii -d out source/*.java && '
        'java -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -cp "$CLASSPATH:out" Main'
    )
    check(source, variables, run("bash", "-c", commands, cwd=tmp_path), "Main.java")
