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


def shown(members, names):
    """Some members of a case or a result, as JSON of a readable length."""
    text = json.dumps({name: members[name] for name in names if members.get(name) is not None})
    return text if len(text) <= 500 else f"{text[:500]}..."


@pytest.mark.part("evaluation")
@pytest.mark.parametrize("path", EVALUATIONS, ids=lambda path: path.stem)
def test_evaluations(sdk, path):
    file = json.loads(path.read_bytes())
    sdk.call("load", flags=file["flags"], segments=file.get("segments", []))
    answer = sdk.call("check", cases=[{name: case[name] for name in INPUTS} for case in file["cases"]])
    results, count = answer.get("results"), len(file["cases"])
    is_complete = isinstance(results, list) and [type(result) for result in results] == [dict] * count
    assert is_complete, f'"check" must answer with {count} objects in "results", not with {shown(answer, answer)}'
    differences = [
        f"case {number}: {shown(case, INPUTS)}\n  expected {shown(case, RESULTS)}\n  received {shown(result, RESULTS)}"
        for number, (case, result) in enumerate(zip(file["cases"], results), 1)
        if comparable([case.get(name) for name in RESULTS]) != comparable([result.get(name) for name in RESULTS])
    ]
    assert not differences, "\n".join([f"evaluation/{path.name}: {len(differences)} of {count} cases differ", *differences[:3]])


def expect(sdk, expected):
    def state():
        return {"revision": sdk.status().get("revision") or 0, "values": {key: sdk.value(key) for key in expected["values"]}}

    try:
        eventually(lambda: comparable(state()) == comparable(expected))
    except AssertionError:
        found = state()
        assert comparable(found) == comparable(expected), f"received {json.dumps(found)}"


@pytest.mark.part("streams")
@pytest.mark.parametrize("gzip", [False, True], ids=["plain", "gzip"])
@pytest.mark.parametrize("path", STREAMS, ids=lambda path: path.stem)
def test_streams(sdk, node, path, gzip):
    sdk.start(**node.settings)
    for number, step in enumerate(json.loads(path.read_bytes())["steps"], 1):
        try:
            match step:
                case {"connect": {"last_event_id": last_event_id}}:
                    stream = node.accept()
                    found = stream.headers["Last-Event-ID"]
                    assert found == last_event_id, f"received the Last-Event-ID {json.dumps(found)}"
                    stream.open(gzip)
                case {"send": text}:
                    # Chunks end within lines and within characters.
                    stream.send(text, chunk_bytes=61)
                case {"close": True}:
                    stream.close()
                case {"expect": expected}:
                    expect(sdk, expected)
                case _:
                    raise AssertionError("unknown step")
        except AssertionError as error:
            raise AssertionError(f"streams/{path.name}, step {number}: {shown(step, step)}\n  {error}") from None


@pytest.mark.part("signatures")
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
        story = f"signatures.json: {json.dumps(case)}\n  received {json.dumps(answer)}"
        assert ("failure" in answer) == ("text" not in case), story
        if "attributes" in case:
            encoded, _, signature = answer.get("signature", "").partition(".")
            assert signature == sign(f"{case['text']}\n{encoded}"), story
            assert not set(encoded) & set("+/="), story
            covered = json.loads(base64.urlsafe_b64decode(encoded + "=="))
            assert comparable(covered) == comparable({name: case[name] for name in ("attributes", "unsigned")}), story
        elif "text" in case:
            assert answer.get("signature") == case["signature"] == sign(case["text"]), story


@pytest.mark.parametrize("scenario", cases(slow=False))
def test_scenarios(scenario, plays, request):
    plays[request.node].result()
