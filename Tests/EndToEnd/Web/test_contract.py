"""The files in proto/, as the users of stock protoc get them."""

import graphlib
import re
import subprocess
from pathlib import Path

PROTO = Path(__file__).parents[3] / "proto"
FILES = sorted(path.relative_to(PROTO) for path in PROTO.glob("bandera/**/*.proto"))
FOR_CLIENTS = [PROTO / path for path in FILES if path.parts[1] in ("client", "flags")]


def generate(language, folder, *options):
    command = ["protoc", "--fatal_warnings", "-I.", f"--{language}_out={folder}", *options, *FILES]
    done = subprocess.run(command, cwd=PROTO, capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stderr


def test_go_has_one_package_in_each_folder_and_no_import_cycle(tmp_path):
    generate("go", tmp_path, "--go_opt=module=bandera.example/proto")
    names, imports = {}, {}
    for path in FILES:
        code, folder = (tmp_path / path).with_suffix(".pb.go").read_text(), str(path.parent)
        name = re.search(r"^package (\w+)", code, re.M)[1]
        assert names.setdefault(folder, name) == name, path
        imports.setdefault(folder, set()).update(re.findall(r'^\t\w+ "bandera\.example/proto/(.*)"', code, re.M))
    order = list(graphlib.TopologicalSorter(imports).static_order())
    assert order.index("bandera/flags/v1") < order.index("bandera/client/v1")


def test_java_has_a_class_for_each_message(tmp_path):
    generate("java", tmp_path)
    for path in FILES:
        text = (PROTO / path).read_text()
        folder = tmp_path / re.search(r"^package (.*);", text, re.M)[1].replace(".", "/")
        for name in re.findall(r"^(?:message|enum) (\w+)", text, re.M):
            assert (folder / f"{name}.java").exists(), name
    assert not list(tmp_path.glob("**/*OuterClass.java"))


def test_csharp_has_a_file_for_each_file(tmp_path):
    generate("csharp", tmp_path)
    assert len(list(tmp_path.glob("*.cs"))) == len(FILES)
    assert "namespace Bandera.V1 {" in (tmp_path / "Client.cs").read_text()


def test_every_declaration_has_a_comment_without_words_of_swift():
    assert len(FOR_CLIENTS) > 10
    for path in FOR_CLIENTS:
        text = path.read_text()
        assert not re.findall(r"^(?! *//).*\n *((?:service|rpc|message|enum) \w+)", text, re.M), path.name
        assert "`nil`" not in text, f"{path.name}: write 'absent'"
