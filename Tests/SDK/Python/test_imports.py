import ast
import subprocess
import sys
from graphlib import TopologicalSorter
from importlib.util import resolve_name
from pathlib import Path

import bandera

ROOT = Path(bandera.__file__).parent


def dotted_name(path):
    return ".".join(path.relative_to(ROOT.parent).with_suffix("").parts).removesuffix(".__init__")


def imports_of(path, modules):
    """Yields the modules that a file imports, also inside functions and under `TYPE_CHECKING`."""
    for node in ast.walk(ast.parse(path.read_bytes())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            source = resolve_name("." * node.level + (node.module or ""), dotted_name(path.parent))
            for alias in node.names:
                submodule = f"{source}.{alias.name}"
                yield submodule if submodule in modules else source


def test_modules_have_no_import_cycle():
    modules = {dotted_name(path): path for path in ROOT.rglob("*.py")}
    graph = {name: set(imports_of(path, modules)) for name, path in modules.items()}
    assert "bandera._client" in graph["bandera"]
    # Raises a `CycleError` that lists the modules of a cycle.
    TopologicalSorter(graph).prepare()


def test_generated_grpc_code_shares_the_package(tmp_path):
    (tmp_path / "bandera/client/v1").mkdir(parents=True)
    (tmp_path / "bandera/client/v1/client_pb2.py").touch()
    program = "from bandera.client.v1 import client_pb2; from bandera import Client"
    subprocess.run([sys.executable, "-c", program], cwd=tmp_path, check=True)
    generated = {path.stem for path in (Path(__file__).parents[3] / "proto/bandera").iterdir()}
    assert generated.isdisjoint(path.stem for path in ROOT.iterdir())
