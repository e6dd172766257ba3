import os
from pathlib import Path

import pytest

import package
from apps import App, ScriptedNode


@pytest.fixture(scope="session")
def program(tmp_path_factory):
    return package.build(Path(os.environ.get("BANDERA_APP_PACKAGE") or tmp_path_factory.mktemp("package")))


@pytest.fixture
def start(program, request):
    """Starts an app, which ends with the test."""

    def start(client="swift", **options):
        app = App([program] if client == "swift" else ["node", package.HERE / "driver.mjs"], **options)
        request.addfinalizer(app.kill)
        return app

    return start


def scripted_node():
    with ScriptedNode() as node:
        yield node
        node.shutdown()


node = pytest.fixture(scripted_node, name="node")
other = pytest.fixture(scripted_node, name="other")
