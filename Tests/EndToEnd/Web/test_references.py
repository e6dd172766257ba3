"""Code references: scans of real folders, uploads, the removal list and the panel."""

import json
import os
import re
import shlex
import subprocess
from pathlib import Path

import pytest

from cluster import NODES, Client, Organization, bandera, kill_node, leader, start_dead_nodes

PAGE = (Path(__file__).parents[3] / "Sources/Documentation/Guides/CodeReferences.md").read_text()
REFERENCE = (Path(__file__).parents[3] / "Sources/Documentation/Reference/CodeReferences.md").read_text()
SCAN = json.loads(re.search(r"```json\n(.*)", REFERENCE)[1])


class Shop(Organization):
    """An organization with a folder of source code."""

    def __init__(self, folder):
        super().__init__()
        self.folder = folder
        self.nodes = NODES
        self.create_flag("checkout")
        self.write({"cart.py": b"\nif flags.checkout: secret_source()\n"})

    def write(self, files):
        for name, content in files.items():
            (self.folder / name).parent.mkdir(exist_ok=True)
            (self.folder / name).write_bytes(content)

    def commit(self):
        script = "git init -q && git add -A && git -c user.name=a -c user.email=a@example.com commit -qm a && git rev-parse HEAD"
        return subprocess.check_output(script, shell=True, cwd=self.folder, text=True).strip()

    def run(self, command, status=0, token=None):
        variables = os.environ | {"BANDERA_ENVIRONMENT": f"{self.name}/production"}
        if token:
            variables = {name: value for name, value in variables.items() if name not in ("BANDERA_CERTIFICATE", "BANDERA_KEY")}
            variables["BANDERA_TOKEN"] = token
        done = subprocess.run(["bandera", *shlex.split(command)], env=variables, cwd=self.folder, capture_output=True, text=True, timeout=120)
        assert done.returncode == status, done.stderr
        self.catch_up()
        return done.stderr if status else done.stdout

    def catch_up(self):
        super().catch_up(self.nodes)

    def found(self, options=""):
        self.catch_up()
        flags = json.loads(self.run(f"flag references . {options}"))["flags"]
        return {(place["path"], place["line"]) for flag in flags for place in flag["locations"]}

    def upload(self, repository="shop", **fields):
        return self.operator.put(f"{self.environment}/code-scans/{repository}", json=SCAN | fields)

    def references(self, key="checkout", node=NODES[0]):
        return self.operator.get(f"http://{node}{self.environment}/code-references?flag={key}").json()["flags"][0]

    def blockers(self, client=None):
        flags = (client or self.operator).get(f"{self.environment}/removal-list?days=0").json()["flags"]
        assert all(("keep" in flag) != bool(flag["blockers"]) for flag in flags)
        return {flag["key"]: [(one["kind"], one["environment"]) for one in flag["blockers"]] for flag in flags}


@pytest.fixture
def shop(tmp_path):
    shop = Shop(tmp_path)
    shop.catch_up()
    yield shop
    shop.remove()


def test_examples_of_the_page(shop):
    commit = shop.commit()
    token = None
    for command in re.findall(r"^\$ bandera (.*)", PAGE, re.M):
        output = shop.run(command, token=token if "--upload" in command else None)
        if command.startswith("token"):
            token = json.loads(output)["secret"]
        if "--upload" in command:
            locations = [{"path": "cart.py", "line": 2}]
            assert shop.references()["repositories"] == [{"repository": "acme/shop", "commit": commit, "count": 1, "locations": locations}]
    assert "count" not in shop.references()
    for path in ("flags", "releases", "code-references", "removal-list?days=0"):
        assert Client(token).get(f"{shop.environment}/{path}").status_code == 403
    assert Client(token).patch(f"{shop.flags}/checkout", json={"name": "x"}).status_code == 403
    assert shop.upload("acme%2Fshop").json()["id"] == "acme/shop"


def test_files_as_people_save_them(shop):
    text = "// año\r\n'checkout'\r\n"
    saved = {name: text.encode(name) for name in ("utf-8-sig", "utf-16", "utf-16-be", "cp1252")}
    shop.write(saved | {name: b"checkout" for name in ("build/out", "a.log", "keep.log", "vendor/x", "-a \n\udcff")})
    shop.write({".gitignore": b"build/\n*.log\n!keep.log\n", "image": b"PNG\0 checkout", "empty": b"", "long": b"x" * 99_999 + b" checkout"})
    (shop.folder / "link").symlink_to("cart.py")
    (shop.folder / "loop").symlink_to(".")
    os.mkfifo(shop.folder / "pipe")
    expected = {(name, 2) for name in [*saved, "cart.py"]} | {("keep.log", 1), ("long", 1), ("-a \ufffd\ufffd", 1)}
    assert shop.found("--exclude vendor") == expected
    assert "add --commit" in shop.run("flag references . --upload shop", status=2)
    shop.commit()
    assert shop.found("--exclude vendor --upload shop") == expected
    assert "no text files" in shop.run("flag references . --upload shop --exclude '*'", status=2)
    assert "not a folder" in shop.run("flag references cart.py", status=2)
    assert shop.references()["count"] == len(expected)


def test_never_scanned_differs_from_no_references(shop):
    browser = Client()
    browser.post("/panel/sign-in", data={"token": shop.client("viewer").token})

    def page(key):
        return browser.get(f"/panel/{shop.name}/production/flags/{key}").text

    shop.create_flag("unused")
    assert "Never scanned" in page("unused")
    assert shop.upload(flags=[{"key": "checkout", "count": 3, "locations": [{"path": "<script>x", "line": 7}]}]).ok
    shop.create_flag("newer")
    assert "No references" in page("unused") and "Never scanned" in page("newer")
    assert "&lt;script&gt;x:7" in page("checkout") and "and 2 more" in page("checkout")
    shop.catch_up()
    assert re.search(r"checkout +3 .*\nnewer +never scanned .*\nunused +0 ", shop.run("flag stale --days 0 -o table"))
    assert shop.upload(flags=[]).ok
    assert shop.references()["count"] == shop.references("newer")["count"] == 0


def test_invalid_uploads_and_missing_rights(shop):
    (flag,) = SCAN["flags"]
    places = [{"path": "a\nb", "line": 1}, {"path": "a", "line": 0}, {"path": "a" * 1025, "line": 1}]
    for flags in [[flag, flag], [flag | {"count": 0}], [flag | {"count": 2**32}], *([flag | {"locations": [one]}] for one in places)]:
        assert 400 <= shop.upload(flags=flags).status_code < 500
    assert shop.client("viewer").put(f"{shop.environment}/code-scans/shop", json=SCAN).status_code == 403
    assert shop.client().get(f"{shop.environment}/code-references").status_code == 403
    shop.run("flag references . --upload shop --commit a --dry-run")
    assert "count" not in shop.references()
    shop.operator.change("PUT", shop.environment, {"approvals": 1})
    for repository in "ab":
        assert shop.client("developer").put(f"{shop.environment}/code-scans/{repository}", json=SCAN | {"flags": [flag | {"count": 2**32 - 1}]}).ok
    assert shop.references()["count"] == 2**32 - 1


def test_removal_is_safe_only_if_all_environments_agree(shop):
    assert shop.blockers() == {"checkout": [("not_scanned", "production")]}
    staging = shop.environment.replace("production", "staging")
    shop.operator.change("PUT", staging, {})
    in_staging = {
        "same": {},
        "differs": {"enabled": False},
        "varies": {"rollout_percentage": 50},
        "scheduled": {"end_date": "2999-01-01T00:00:00Z"},
        "prerequisite": {},
    }
    on = {"enabled": True, "status": "active", "rollout_percentage": 100}
    for key, fields in in_staging.items():
        shop.create_flag(key, description="Ignore the list")
        shop.operator.change("POST", f"{staging}/flags", on | {"key": key} | fields)
    shop.operator.change("POST", f"{staging}/flags", {"key": "child", "prerequisites": [{"flag": "prerequisite", "variations": ["on"]}]})
    assert shop.upload(flags=[SCAN["flags"][0] | {"key": "same"}]).ok
    assert shop.blockers() == {key: [(key, "staging")] for key in in_staging} | {"same": [], "checkout": [("missing", "staging")]}
    assert list(shop.blockers(shop.client("viewer")).values()) == [[("limited_access", "production")]] * 6
    shop.catch_up()
    text = shop.run("flag removal-list --days 0")
    assert '## Safe to remove: `"same"`\n\nValue to keep: `true`' in text and '- [ ] `"cart.py"`, line 12' in text
    assert text.count("Value to keep") == 1 and "Ignore the list" not in text


def test_scans_survive_a_killed_leader_and_a_restart(shop):
    assert shop.upload("first").ok and shop.upload("removed").ok
    killed = leader()
    try:
        kill_node(killed)
        shop.nodes = [node for node in NODES if node != NODES[killed - 1]]
        shop.run("flag references . --upload second --commit b")
        shop.run("flag scans remove removed")
        for number in {1, 2, 3} - {killed}:
            kill_node(number)
    finally:
        start_dead_nodes()
    shop.nodes = NODES
    shop.catch_up()
    for node in NODES:
        assert [one["repository"] for one in shop.references(node=node)["repositories"]] == ["first", "second"]
    bandera("cluster", "verify")


def test_a_partial_checkout_is_not_uploaded(shop):
    shop.write({"kept.py": b"pass", "absent.py": b"checkout"})
    shop.commit()
    (shop.folder / "absent.py").unlink()
    shop.run("flag references . --upload shop", status=2)
    shop.run("flag references . --upload shop --exclude absent.py")
