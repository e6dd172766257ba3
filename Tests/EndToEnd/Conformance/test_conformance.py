"""The files of Tests/SDK/Conformance."""

import base64
import json

import pytest

from drivers import comparable
from programs import ROOT, eventually, run
from scenarios import cases

FOLDER = ROOT / "Tests/SDK/Conformance"
EVALUATIONS, STREAMS = (sorted((FOLDER / name).glob("*.json")) for name in ("evaluation", "streams"))
INPUTS = ("flag", "context", "time")
RESULTS = ("value", "variant", "reason", "error", "exposure")


def test_the_files_exist():
    assert EVALUATIONS and STREAMS


@pytest.mark.parametrize("path", EVALUATIONS, ids=lambda path: path.stem)
def test_evaluations(sdk, path):
    file = json.loads(path.read_bytes())
    sdk.call("load", flags=file["flags"], segments=file.get("segments", []))
    results = sdk.call("check", cases=[{name: case[name] for name in INPUTS} for case in file["cases"]])["results"]
    differences = [
        (case, result)
        for case, result in zip(file["cases"], results, strict=True)
        if comparable([case.get(name) for name in RESULTS]) != comparable([result.get(name) for name in RESULTS])
    ]
    assert not differences, f"{len(differences)} differences, such as {differences[:3]}"


def expect(sdk, revision, values):
    def state():
        return comparable([sdk.status().get("revision") or 0, {key: sdk.value(key) for key in values}])

    expected = comparable([revision, values])
    try:
        eventually(lambda: state() == expected)
    except AssertionError:
        assert state() == expected


@pytest.mark.parametrize("gzip", [False, True], ids=["plain", "gzip"])
@pytest.mark.parametrize("path", STREAMS, ids=lambda path: path.stem)
def test_streams(sdk, node, path, gzip):
    sdk.start(**node.settings)
    for step in json.loads(path.read_bytes())["steps"]:
        match step:
            case {"connect": {"last_event_id": last_event_id}}:
                stream = node.accept()
                assert stream.headers["Last-Event-ID"] == last_event_id
                stream.open(gzip)
            case {"send": text}:
                # Chunks end within lines and within characters.
                stream.send(text, chunk_bytes=61)
            case {"close": True}:
                stream.close()
            case {"expect": expected}:
                expect(sdk, expected["revision"], expected["values"])
            case _:
                pytest.fail(f"unknown step: {step}")


def test_signatures(sdk, tmp_path):
    def sign(text):
        (tmp_path / "text").write_bytes(text.encode())
        run(*"openssl pkeyutl -sign -rawin -inkey key.pem -in text -out signature".split(), cwd=tmp_path)
        return (tmp_path / "signature").read_bytes().hex()

    file = json.loads((FOLDER / "signatures.json").read_bytes())
    (tmp_path / "key.der").write_bytes(bytes.fromhex(file["pkcs8"]))
    run(*"openssl pkey -inform DER -in key.der -out key.pem".split(), cwd=tmp_path)
    for case in file["cases"]:
        members = {name: case[name] for name in ("context", "unsigned") if name in case}
        answer = sdk.call("sign", may_fail=True, key_file=str(tmp_path / "key.pem"), environment=file["environment"], **members)
        assert ("failure" in answer) == ("text" not in case), (case, answer)
        if "attributes" in case:
            encoded, signature = answer["signature"].split(".")
            assert not set(encoded) & set("+/="), case
            covered = json.loads(base64.urlsafe_b64decode(encoded + "=="))
            assert comparable(covered) == comparable({name: case[name] for name in ("attributes", "unsigned")})
            assert signature == sign(f"{case['text']}\n{encoded}"), case
        elif "text" in case:
            assert answer["signature"] == case["signature"] == sign(case["text"]), case


@pytest.mark.parametrize("scenario", cases(slow=False))
def test_scenarios(scenario, plays, request):
    plays[request.node].result()
