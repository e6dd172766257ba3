"""Flags that divide users as another system does, through the API, files and the history."""

import json
import subprocess

from cluster import new_name

THIRDS = {"algorithm": "sha1", "positions": 3}
HALVES = [{"variation": "on", "weight": 50}, {"variation": "off", "weight": 50}]
CLAUSES = [
    {"attribute": "company", "operator": "position", "values": [{"hashing": THIRDS, "to": 30}]},
    {"attribute": "app", "operator": "semver_greater", "values": ["v2"], "lenient": True},
]
FIELDS = {
    "rollout_percentage": 25,
    "hashing": THIRDS,
    "rules": [{"id": "r", "clauses": CLAUSES, "serve": {"weights": HALVES, "hashing": THIRDS}}],
}


def test_a_hashing_survives_an_export_and_its_change_is_announced(organization, tmp_path):
    def run(*arguments):
        command = ["bandera", *map(str, arguments), "-e", f"{organization.name}/production"]
        done = subprocess.run(command, capture_output=True, text=True, check=True, timeout=60)
        # A command passes over a first node that is slow.
        organization.catch_up()
        return done.stdout + done.stderr

    def stored():
        return organization.operator.get(f"{organization.flags}/{key}").json()

    organization.create_flag(key := new_name(), **FIELDS)
    organization.catch_up()
    assert stored()["level"] == 2
    assert "0–30 % sha1(unit, positions=3)" in run("flag", "get", key, "-o", "table")

    (file := tmp_path / "flags.yaml").write_text(run("export"))
    assert "users lose" in run("flag", "update", key, "--hashing", "null", "--rule", "", "-o", "table")
    assert not {"hashing", "level"} & stored().keys()
    run("flag", "update", key, "--hashing", json.dumps({"algorithm": "fnv1a"}))
    run("apply", "-f", file, "--yes")
    assert {name: stored()[name] for name in FIELDS} == FIELDS
