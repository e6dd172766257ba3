"""Commands that fail print the problem document of the API, and give advice that works."""

import json
import os
import socket
import subprocess

import pytest

from cluster import HOST, Client, Organization

# Commands that read the nodes or a drill's own cluster in other ways, and one whose output is a protocol.
SPECIAL = {"cluster init", "drill run", "example shop", "logout", "mcp"}
VALUES = {
    "host:port": f"{HOST}:1",
    "organization/environment": "acme/production",
    "role": "viewer",
    "language": "go",
    "age": "400d",
    "level[=subject]": "user=ana",
    "key": "pay",
    "name": "ana",
}


@pytest.fixture(scope="module")
def shop():
    """An organization in which everybody has the flag pay."""
    shop = Organization()
    shop.create_flag("pay")
    shop.catch_up()
    yield shop
    shop.remove()


def run(shop, command, token=None, cwd=None, **variables):
    variables = os.environ | {"BANDERA_ENVIRONMENT": f"{shop.name}/production", "BANDERA_OUTPUT": "json"} | variables
    if token:
        variables |= {"BANDERA_TOKEN": token, "BANDERA_CERTIFICATE": "", "BANDERA_KEY": ""}
    arguments = ["bandera", *command.split()]
    return subprocess.run(arguments, env=variables, cwd=cwd, input="", capture_output=True, text=True, timeout=120)


def problem(shop, command, **settings):
    """The only document that a failed command prints."""
    result = run(shop, command, **settings)
    document = json.loads(result.stdout)
    assert document["exit_status"] == result.returncode != 0 and result.stderr, command
    return document


def samples(command, path=()):
    """Every command that connects to a cluster, with its required arguments."""
    for child in command.get("subcommands", []):
        yield from samples(child, (*path, child["commandName"]))
    parameters = command.get("arguments", [])
    if " ".join(path) in SPECIAL or not any(each.get("preferredName", {}).get("name") == "ca" for each in parameters):
        return
    words = list(path)
    for each in (each for each in parameters if not each["isOptional"]):
        words += [f"--{each['preferredName']['name']}"] if each["kind"] == "option" else []
        words.append(VALUES.get(each["valueName"], "1"))
    yield " ".join(words)


def test_every_command_prints_one_problem(shop, tmp_path):
    program = json.loads(subprocess.check_output(["bandera", "--experimental-dump-help"], timeout=120))["command"]
    refusal = Client("bandera_unknown").get(shop.flags).json()
    codes = {
        command: problem(shop, command, token="bandera_unknown", cwd=tmp_path)["code"] for command in samples(program)
    }
    others = {command: code for command, code in codes.items() if code != refusal["code"]}
    assert len(codes) - len(others) > 90, others
    assert set(others.values()) <= {"invalid_argument", "unreadable_file", "cancelled"}, others


@pytest.mark.parametrize(
    "command, verb, path, body, headers",
    [
        ("flag get nope", "GET", "flags/nope", None, {}),
        ("segment get nope", "GET", "segments/nope", None, {}),
        ("flag create pay", "POST", "flags", {"key": "pay"}, {}),
        ("flag disable pay --if-revision 1", "PATCH", "flags/pay", {"enabled": False}, {"If-Match": '"1"'}),
        ("flag update pay --status draft", "PATCH", "flags/pay", {"status": "draft"}, {}),
        ("flag rollback pay --to 99999999999", "POST", "flags/pay/restore", {"revision": 99999999999}, {}),
    ],
)
def test_the_code_is_that_of_the_api(shop, command, verb, path, body, headers):
    expected = shop.operator.request(verb, f"{shop.environment}/{path}", json=body, headers=headers).json()
    found = problem(shop, command)
    assert all(found[name] == expected[name] for name in ("type", "title", "status", "code")), (found, expected)


@pytest.mark.parametrize(
    "command, code, status",
    [
        ("flag list --bogus", "usage", 2),
        ("flga list", "unknown_command", 2),
        ("flag rollout pay 101", "invalid_argument", 2),
        ("flag list --timeout soon", "invalid_settings", 2),
        ("flag list --ca missing.pem", "invalid_settings", 2),
        ("apply -f missing.yaml", "unreadable_file", 2),
        ("flag diff nope 1", "not_found", 3),
    ],
)
def test_other_failures_have_codes(shop, command, code, status):
    found = problem(shop, command)
    assert (found["code"], found["exit_status"]) == (code, status)


def test_no_connection(shop):
    with socket.socket() as closed:
        closed.bind((HOST, 0))
        place = f"--endpoints {HOST}:{closed.getsockname()[1]} --timeout 300ms"
        assert problem(shop, f"flag list {place}")["code"] in ("unavailable", "deadline_exceeded")
        health = run(shop, f"cluster health {place}")
        assert health.returncode == 5 and "checks" in json.loads(health.stdout)


def test_a_result_stays_the_only_document(shop, tmp_path):
    (file := tmp_path / "flags.json").write_text('{"flags": [{"key": "new"}]}')
    different = run(shop, f"diff -f {file}")
    assert different.returncode == 1 and "code" not in json.loads(different.stdout)
    file.write_text('{"flags": [{"kee": "new"}]}')
    for command in ("validate", "apply"):
        assert problem(shop, f"{command} -f {file}")["errors"][0]["line"] == 1
    for output in ("", "table"):
        assert run(shop, "flag get nope", BANDERA_OUTPUT=output).stdout == ""


@pytest.mark.parametrize(
    "command, role",
    [("flag rollout pay 50", "release_manager"), ("flag archive pay", "release_manager"), ("flag create a", "developer")],
)
def test_the_role_in_the_advice_is_enough(shop, command, role):
    refused = problem(shop, command, token=shop.client("viewer").token)
    assert refused["code"] == "permission_denied" and f"requires the role {role}" in refused["detail"]
    assert run(shop, f"{command} --dry-run", token=shop.client(role).token).returncode == 0


def test_changes_that_need_approval_can_be_proposed_as_advised():
    shop = Organization()
    shop.catch_up()
    assert run(shop, "segment put beta --include ana").returncode == 0
    clause = {"operator": "segment", "values": ["beta"]}
    shop.create_flag("pay", rules=[{"id": "beta", "clauses": [clause], "serve": {"variation": "off"}}])
    token = shop.create_token({"id": "admin", "role": "organization_admin"})
    assert run(shop, f"environment put {shop.name}/production --approvals 1").returncode == 0
    shop.catch_up()
    for command in (
        "segment put beta --include eva",
        "flag override set pay off --for user=ana",
        f"environment put {shop.name}/production --approvals 0",
    ):
        refused = problem(shop, command, token=token)
        assert refused["code"] == "illegal_transition" and refused["needs_approval"] and "add --propose" in refused["detail"]
        assert run(shop, f"{command} --propose", token=token).returncode == 0, command
    shop.remove()


def test_enabling_says_what_is_missing(shop):
    assert run(shop, "flag create search").returncode == 0
    text = run(shop, "flag enable search -o table").stdout
    assert "it is a draft; its rollout is 0 %; turn it on" in text


def test_explain_takes_a_format(shop):
    assert json.loads(run(shop, "explain roles -o json").stdout)["text"] + "\n" == run(shop, "explain roles -o table").stdout
