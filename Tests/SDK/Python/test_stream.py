"""The parser, the receiver, and the rulesets that they build."""

import gzip
import json
from itertools import pairwise, repeat
from random import Random

import pytest

import bandera
from bandera._evaluation.definitions import SegmentDefinition
from bandera._evaluation.ruleset import Ruleset, Update
from bandera._stream.acknowledgements import Schedule
from bandera._stream.parser import ServerSentEvent, decompress, parse_events
from bandera._stream.receiver import Receiver
from fakes import event, flag, rule


def cut(data, random):
    bounds = [0, *sorted(random.choices(range(len(data) + 1), k=random.randrange(30))), len(data)]
    return [data[start:end] for start, end in pairwise(bounds)]


def snapshot(revision, *flags, event_id=None, first=True, last=True, segments=()):
    event_id = event_id or (revision if last else None)
    return event("snapshot", event_id, revision=revision, first=first, last=last, flags=flags, segments=segments)


def change(revision, definition):
    return event("change", revision, revision=revision, key=definition["key"], flag=definition)


def updates(receiver, *events, is_stale=False):
    for each in parse_events(events):
        receiver.receive(each)
        if update := receiver.take(is_stale=is_stale):
            yield update


@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
def test_events_do_not_depend_on_chunks(newline):
    text = "\ufeffid: 1\nevent: a\ndata: é\u2028\x0b\ndata:b\n\n: comment\n\nretry: 5\nevent: c\ndata\n\nevent: cut\ndata: 1\n"
    data, random = text.replace("\n", newline).encode(), Random(1)
    expected = [ServerSentEvent("a", "é\u2028\x0b\nb".encode(), "1"), ServerSentEvent("c", b"")]
    for _ in range(200):
        assert list(parse_events(cut(data, random))) == expected
        members = gzip.compress(data[:20]) + gzip.compress(data[20:])
        assert list(parse_events(decompress(cut(members, random)))) == expected


@pytest.mark.parametrize("chunk", [b"x" * 100, b"data: x\n", b"data\n"])
def test_an_endless_event_is_rejected(chunk):
    with pytest.raises(bandera.ProtocolError, match="too large"):
        next(parse_events(repeat(chunk), bytes_max=1000))


def test_gzip_expands_in_small_pieces():
    sizes = [len(piece) for piece in decompress([gzip.compress(bytes(4 << 20))])]
    assert sum(sizes) == 4 << 20 and max(sizes) <= 1 << 18
    with pytest.raises(bandera.ProtocolError):
        list(decompress([b"not gzip"]))


@pytest.mark.parametrize(
    "data",
    [
        change(1, flag("a")),
        snapshot(1, first=False),
        snapshot(1, last=False, event_id="1"),
        snapshot(1, event_id="é"),
        snapshot(1, {"key": 1}),
        snapshot("1"),
        b"event: bookmark\ndata: []\n\n",
        b"event: bookmark\ndata: \xff\n\n",
        b"event: bookmark\ndata: " + b"[" * 100_000 + b"\n\n",
    ],
    ids=range(9),
)
def test_a_malformed_event_is_rejected(data):
    with pytest.raises(bandera.ProtocolError):
        list(updates(Receiver("a/b", has_flags=False), data))


def test_held_events_are_bounded():
    part = snapshot(1, flag("a"), first=False, last=False)
    with pytest.raises(bandera.ProtocolError, match="too large"):
        list(updates(Receiver("a/b", has_flags=False, held_bytes_max=1000), snapshot(1, last=False), *[part] * 20))


def test_a_new_stream_does_not_take_the_client_back():
    changes = [change(revision, flag("a", salt=str(revision))) for revision in range(4, 8)]
    assert [update.revision for update in updates(Receiver("a/b", has_flags=True, floor=6), *changes)] == [6, 7]


def test_the_updates_of_a_stale_node_wait_for_its_recovery():
    receiver = Receiver("a/b", has_flags=False)
    assert [each.revision for each in updates(receiver, snapshot(1), change(2, flag("a")), is_stale=True)] == [1]
    assert list(receiver.take(is_stale=False).flags) == ["a"]


def edit(revision, base, **lists):
    return event("segment_edit", revision, revision=revision, segment={"key": "beta", "revision": revision}, base=base, **lists)


def test_an_edit_becomes_the_whole_segment_and_is_skipped_if_repeated():
    base = SegmentDefinition({"key": "beta", "revision": 3, "name": "old", "included": ["luis", "eva"], "excluded": ["ben"]})
    segments, data = {"beta": base}, edit(5, 3, included={"added": ["ana"], "removed": ["luis"]}, urgent=True)
    first, second = updates(Receiver("a/b", has_flags=True, segments=segments), data, data)
    whole = {"key": "beta", "revision": 5, "included": ["eva", "ana"], "excluded": ["ben"]}
    assert (json.loads(first.segments["beta"].text), first.is_urgent) == (whole, True)
    assert (second.segments, segments) == ({}, {"beta": base})


def test_an_edit_builds_on_the_waiting_updates_of_a_stale_node():
    receiver = Receiver("a/b", has_flags=True)
    edits = [edit(2, 1, included={"added": ["ana"]}), edit(3, 2, included={"added": ["eva"]})]
    assert not list(updates(receiver, snapshot(1, segments=[{"key": "beta", "revision": 1}]), *edits, is_stale=True))
    assert json.loads(receiver.take(is_stale=False).segments["beta"].text)["included"] == ["ana", "eva"]


def random_definition(random, key):
    others = [rule("", "segment", f"s{random.randrange(4)}") for _ in range(random.randrange(2))]
    if key.startswith("s"):
        return {"key": key, "rules": others, "included": [str(random.randrange(2))]}
    prerequisites = [{"flag": f"f{random.randrange(6)}"} for _ in range(random.randrange(2))]
    return flag(key, rules=others, prerequisites=prerequisites, phase=random.choice([None, {"id": 1}]))


def affected(model, changed):
    """The flags that reach a changed key, found the slow way."""
    for _ in model:
        changed |= {key for key, each in model.items() if any(f'"{other}"' in json.dumps(each) for other in changed)}
    return sorted(key for key in changed if key.startswith("f"))


@pytest.mark.parametrize("seed", range(5))
def test_a_ruleset_follows_a_model(seed):
    random, receiver, ruleset, model = Random(seed), Receiver("a/b", has_flags=True), Ruleset(), {}
    keys = [*(f"f{number}" for number in range(6)), *(f"s{number}" for number in range(4))]
    for revision in range(1, 60):
        before, key, dice = dict(model), random.choice(keys), random.random()
        if dice < 0.15:
            model = {key: random_definition(random, key) for key in random.sample(keys, 7)}
            flags, segments = ([each for key, each in model.items() if key[0] == kind] for kind in "fs")
            abandoned = [snapshot(0, flag("abandoned"), last=False), random.choice([b"", event("resync")])]
            events = [*abandoned, snapshot(revision, *flags, last=False), snapshot(revision, first=False, segments=segments)]
        elif dice < 0.35:
            model.pop(key, None)
            events = [event("archive" if key[0] == "f" else "segment_removed", revision, revision=revision, key=key)]
        else:
            model[key] = random_definition(random, key)
            name, member = ("change", "flag") if key[0] == "f" else ("segment", "segment")
            events = [event("future", "9"), event(name, revision, revision=revision, key=key, **{member: model[key]})]
        [update] = updates(receiver, *events)
        ruleset, changed = ruleset.apply(update)
        assert {key: json.loads(each.text) for key, each in {**ruleset.flags, **ruleset.segments}.items()} == model
        assert changed == affected(model, {key for key in keys if before.get(key) != model.get(key)})
        assert ruleset.measured == {key for key, each in model.items() if each.get("phase")}
        assert (ruleset.revision, ruleset.event_id) == (revision, str(revision))


def test_only_awaited_revisions_are_acknowledged_at_once():
    schedule = Schedule(Random(1))
    schedule.published(Update(revision=1), 10)
    assert (schedule.due(), schedule.take(10)) == (10, {"revision": 1, "delay_ms": 0})
    schedule.published(Update({"a": None}, revision=2), 10.25)
    assert schedule.due() == 11
    schedule.published(Update({"a": None}, revision=3, is_urgent=True), 10.5)
    assert (schedule.due(), schedule.take(10.5)) == (10.5, {"revision": 3, "delay_ms": 250})


def test_a_snapshot_of_another_environment_is_malformed():
    data = event("snapshot", 1, revision=1, first=True, last=True, environment="a/other")
    with pytest.raises(bandera.ProtocolError, match="another environment"):
        list(updates(Receiver("a/b", has_flags=False), data))


def test_acknowledgements_are_repeated_for_a_wait_after_a_failure_and_as_a_sign_of_life():
    schedule = Schedule(Random(1))
    schedule.published(Update(revision=1), 0, quiet_until=5)
    assert schedule.due() == 5 and schedule.due(wanted=2) <= 0
    assert schedule.take(0, wanted=2)["wanted"] == 2
    assert (schedule.due(wanted=2), schedule.due(wanted=3)) == (1, 0) and 20 <= schedule.due() <= 30
    for _ in range(20):
        schedule.failed(10)
    assert 12.5 <= schedule.due(wanted=2) <= 15
    schedule.published(Update(revision=2, is_urgent=True), 11)
    assert schedule.due() == 11
