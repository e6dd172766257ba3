"""The files of Tests/SDK/Conformance."""

import json

import pytest

from drivers import comparable
from programs import ROOT, eventually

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
