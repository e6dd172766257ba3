"""The manual's files and real exports match the JSON Schema. The logic is in Tests/Server/DeclarativeTests."""

import json
import os
import re
import subprocess
from pathlib import Path

import jsonschema
import pytest
import yaml

from cluster import Organization

PAGE = Path(__file__).parents[3] / "Sources/Documentation/Guides/Files.md"


class Shop(Organization):
    """An organization, and commands that see all of its earlier changes."""

    def run(self, *arguments, status=0, text=""):
        self.catch_up()
        environment = os.environ | {"BANDERA_ENVIRONMENT": f"{self.name}/production", "BANDERA_OUTPUT": "json"}
        command = ["bandera", *map(str, arguments)]
        result = subprocess.run(command, input=text, env=environment, capture_output=True, text=True, timeout=120)
        assert result.returncode == status, result.stderr
        return result

    def flag(self, key):
        return self.operator.get(f"{self.flags}/{key}?linearizable=true")


@pytest.fixture
def shop():
    shop = Shop()
    yield shop
    shop.remove()


def test_the_schema_accepts_the_manual_and_exports(shop):
    schema = json.loads(shop.run("validate", "--schema").stdout)
    for example in re.findall(r"```yaml\n(.*?)```", PAGE.read_text(), re.S):
        # PyYAML reads `on` as a Boolean, as YAML 1.1 does.
        jsonschema.validate(yaml.safe_load(example.replace(": on}", ": 'on'}")), schema)
        shop.run("apply", "-f", "-", text=example.replace("initrode/", f"{shop.name}/"))
    jsonschema.validate(json.loads(shop.run("export", "--all").stdout), schema)
    for flag in {"key": "a", "colour": "red"}, {"key": "a", "ignore": ["colour"]}:
        with pytest.raises(jsonschema.ValidationError):
            jsonschema.validate({"flags": [flag]}, schema)
