"""The last-known-good file, and flags from a file."""

import hashlib
import json

import pytest

from cluster import bandera
from programs import eventually
from scripted import ScriptedNode, change, dead_url, flag, hello


@pytest.fixture
def nowhere(node):
    """Settings with a port that refuses connections."""
    with dead_url() as url:
        yield node.settings | {"urls": [url]}


def write_cache(sdk, path, value, **settings):
    """Runs a client that receives the flag `a`, and returns its errors."""
    with ScriptedNode() as node:
        node.serve(sdk, flag("a", value), cache=str(path), **settings).send(change(2, flag("later")))
        errors = sdk.errors_before("later")
        sdk.call("close")
    return errors


def cached_value(sdk, path, nowhere):
    sdk.start(**nowhere, cache=str(path))
    # By the time that a connection has failed or the state has changed, the client has read the file.
    eventually(lambda: sdk.events("error") or sdk.status()["state"] != "not_ready")
    sdk.call("ready", timeout_ms=20, may_fail=True)
    value = sdk.value("a")
    sdk.call("close")
    return value


def test_a_start_without_a_cluster_or_a_cache(sdk, nowhere):
    sdk.start(**nowhere)
    assert "failure" in sdk.call("ready", timeout_ms=20, may_fail=True)
    details = sdk.details("a", default="mine")
    assert (details["value"], details["error"]) == ("mine", "PROVIDER_NOT_READY")


def test_a_start_from_the_cache(sdk, node, tmp_path):
    path = tmp_path / "flags.json"
    assert write_cache(sdk, path, "saved") == []
    assert path.stat().st_mode & 0o777 == 0o600
    sdk.start(**node.settings, cache=str(path), stale_after_ms=3_600_000)
    node.accept().refuse(503)
    eventually(lambda: sdk.call("ready", timeout_ms=20, may_fail=True).get("state") == "cached")
    details = sdk.details("a")
    assert (details["value"], details["reason"], sdk.status()["revision"]) == ("saved", "CACHED", 2)

    stream = node.accept().open()
    assert stream.headers["Last-Event-ID"] == "2-01"
    stream.send(hello() + change(3, flag("a", "pushed")))
    eventually(lambda: sdk.details("a")["reason"] == "STATIC")
    assert sdk.value("a") == "pushed"
    eventually(lambda: b"pushed" in path.read_bytes())


@pytest.mark.parametrize(
    "damage",
    [lambda data: data[: len(data) * 3 // 4], lambda data: data.replace(b"saved", b"sawed")],
    ids=["cut", "altered"],
)
def test_a_damaged_cache_is_replaced(sdk, nowhere, tmp_path, damage):
    path = tmp_path / "flags.json"
    write_cache(sdk, path, "saved")
    damaged = damage(path.read_bytes())
    path.write_bytes(damaged)
    assert cached_value(sdk, path, nowhere) is None
    path.write_bytes(damaged)
    assert len(write_cache(sdk, path, "replaced")) == 1
    assert eventually(lambda: cached_value(sdk, path, nowhere)) == "replaced"


@pytest.mark.parametrize("content", [None, '{"name": "shop"}\n', "port = 8080\n"], ids=["environment", "json", "text"])
def test_a_foreign_cache_is_left_alone(sdk, nowhere, tmp_path, content):
    path = tmp_path / "flags.json"
    if content:
        path.write_text(content)
    else:
        write_cache(sdk, path, "staged", environment="acme/staging")
    foreign = path.read_bytes()
    assert cached_value(sdk, path, nowhere) is None
    assert len(write_cache(sdk, path, "live")) == 1
    assert path.read_bytes() == foreign


def test_languages_share_a_cache(sdks, nowhere, tmp_path):
    for writer in sdks:
        path = tmp_path / f"{writer.language}.json"
        write_cache(writer, path, "año")
        assert path.read_bytes() == sealed(path.read_bytes().rpartition(b'"sha256"')[0])
        for reader in sdks:
            assert cached_value(reader, path, nowhere) == "año", (writer, reader)
    for writer in sdks:
        assert write_cache(writer, path, writer.language) == []
        assert f'"{writer.language}"' in path.read_text()


def sealed(body):
    return body + b'"sha256":"%b"}\n' % hashlib.sha256(body).hexdigest().encode()


def test_a_restart_finds_the_nodes_that_were_discovered(sdk, node, tmp_path):
    path = tmp_path / "flags.json"
    with ScriptedNode() as other:
        nodes = [{"id": id, "region": "MX", "health": "healthy", "web_url": each.url} for id, each in [(1, node), (2, other)]]
        node.topology = {"answered_by": 1, "nodes": nodes}
        node.serve(sdk, flag("a"), cache=str(path), discover=True)
        eventually(lambda: path.exists() and json.loads(path.read_bytes())["nodes"] == [other.url])
        sdk.call("close")
        # The configured node now answers no request for events.
        sdk.start(**node.settings | {"discover": True}, cache=str(path))
        other.accept().open().send(hello() + change(2, flag("a", "pushed")))
        assert (sdk.ready(), sdk.status()["url"], sdk.value("a")) == ("live", other.url, "pushed")
        sdk.call("close")


@pytest.mark.parametrize("cause", [None, "discover", "urls", "https", "mode"])
def test_remembered_nodes_are_used_only_if_that_is_safe(sdk, node, nowhere, tmp_path, cause):
    urls = [url.replace("http:", "https:") if cause == "https" else url for url in nowhere["urls"]]
    members = {"urls": urls + [node.url] * (cause == "urls"), "nodes": [node.url], "revision": 1, "event_id": None}
    head = '{"bandera_last_known_good":1,"environment":"acme/production",\n'
    path = tmp_path / "flags.json"
    path.write_bytes(sealed(f"{head}{json.dumps(members | {'flags': [flag('a')], 'segments': []})[1:-1]},\n".encode()))
    path.chmod(0o666 if cause == "mode" else 0o600)
    sdk.start(**nowhere | {"urls": urls, "discover": cause != "discover"}, cache=str(path))
    if cause:
        # No node is reachable, which is told after all were tried.
        eventually(lambda: sdk.events("error"))
        assert node.streams.empty()
    else:
        node.accept()
    assert sdk.value("a") == "kept"


def replace(path, text):
    draft = path.with_suffix(".draft")
    draft.write_text(text)
    draft.replace(path)


def test_a_flag_file_is_read_again(sdks, tmp_path):
    path = tmp_path / "flags.json"
    replace(path, '{"values": {"theme": "dark", "limits": {"seats": 5}}}')
    sdks.connect(flag_file=str(path))
    replace(path, '{"values": {"theme": "li')
    sdks.until(lambda sdk: sdk.events("error"))
    for sdk in sdks:
        assert (sdk.value("theme"), sdk.value("limits")) == ("dark", {"seats": 5}), sdk
    replace(path, '{"values": {"theme": "light", "later": true}}')
    for sdk in sdks:
        assert len(sdk.errors_before("later")) == 1, sdk
        assert (sdk.value("theme"), sdk.details("limits")["error"]) == ("light", "FLAG_NOT_FOUND"), sdk


@pytest.mark.parametrize("options", [["--compiled"], ["--compiled", "--all"], []], ids=["compiled", "all", "plain"])
def test_an_export(sdks, organization, tmp_path, options):
    key = "-".join(["staff", *options])
    pattern = {"attribute": "email", "operator": "matches", "values": [r"^([a-z]+\.?)+@acme\.com$|@partner\.com$"]}
    organization.operator.change("PUT", f"{organization.environment}/segments/{key}", {"rules": [{"clauses": [pattern]}]})
    rule = {"id": "staff", "clauses": [{"operator": "segment", "values": [key]}], "serve": {"variation": "on"}}
    organization.create_flag(key, rollout_percentage=0, rules=[rule])
    environment = f"{organization.name}/production"
    path = tmp_path / "export.json"
    exported = bandera("export", *options, BANDERA_ENVIRONMENT=environment)
    flags = [each | {"ignore": ["tags"]} for each in exported["flags"]]
    path.write_text(json.dumps(exported | {"$schema": "bandera.schema.json", "ignore": ["state"], "flags": flags}))
    sdks.connect(flag_file=str(path), environment=environment)
    for sdk in sdks:
        answers = [sdk.details(key, {"email": f"maximilianhernandez@{host}"}) for host in ("partner.com", "other.com")]
        assert [answer.get("error") or answer["variant"] for answer in answers] == (["on", "off"] if options else ["GENERAL"] * 2), sdk
