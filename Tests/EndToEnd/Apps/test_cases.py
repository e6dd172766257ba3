"""Runs cases.json against the Swift client and the browser SDK.

A step is a `call` of the driver or a method of the scripted `node`, with its arguments.
Its result `is` a value immediately, or `becomes` it.
The call `restart` starts a new process with the same storage, and `stores` looks for a text in that storage.
"""

import json

import pytest

from apps import PATIENCE
from cluster import wait_until
from package import HERE

CASES = json.loads((HERE / "cases.json").read_text())


@pytest.mark.parametrize("client", ["swift", "browser"])
@pytest.mark.parametrize("name", CASES)
def test_case(start, node, client, name, tmp_path):
    options = {"urls": [node.url], "cache": str(tmp_path)}
    app = start(client, **options)

    def drive(call, **arguments):
        nonlocal app
        if call not in ("restart", "stores"):
            return app(call, **arguments)
        app("flush")
        if call == "stores":
            return any(arguments["text"] in file.read_text() for file in tmp_path.rglob("*") if file.is_file())
        app.kill()
        app = start(client, **options | arguments)
        return app.created

    for step in CASES[name]:
        print(step)
        action = getattr(node, step["node"]) if "node" in step else drive
        arguments = {key: value for key, value in step.items() if key not in ("node", "is", "becomes")}
        if "becomes" in step:
            wait_until(lambda: action(**arguments) == step["becomes"], PATIENCE)
        else:
            result = action(**arguments)
            assert result == step.get("is", result)


@pytest.mark.parametrize("client", ["swift", "browser"])
@pytest.mark.parametrize("wrong", [{"urls": []}, {"urls": ["127.0.0.1"]}, {"environment": "acme"}, {"token": "a\nb"}], ids=str)
def test_invalid_options(start, node, client, wrong):
    assert "Bandera needs" in start(client, **{"urls": [node.url]} | wrong).created["thrown"]
