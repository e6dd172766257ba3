"""Prints how long an import of 10,000 random flags takes."""

import json
import time

import pytest

from nodes import Organization
from test_imports import SYSTEMS, bandera_import


@pytest.mark.parametrize("system", SYSTEMS)
def test_import(system, tmp_path):
    source, path, organization = system(1), tmp_path / "flags.json", Organization()
    path.write_text(json.dumps(source.payload([f"flag-{number}" for number in range(10_000)])))
    print(f"\n{source.name}, {path.stat().st_size / 1e6:.1f} MB:", end="")
    try:
        for name, options, state in ("report", ["--report"], None), ("import", [], "applied"), ("again", [], "unchanged"):
            start = time.monotonic()
            answer = bandera_import(source, path, "--partial", "-e", f"{organization.name}/production", *options)
            print(f" {name} {time.monotonic() - start:.1f} s", end="")
            assert answer.get("state") == state, answer.get("detail")
    finally:
        organization.remove()
