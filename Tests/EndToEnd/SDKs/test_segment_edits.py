"""Long segments: edits in place of whole lists, and segments that are stored in parts."""

import json
import uuid
from random import Random

import pytest

from nodes import settings
from programs import eventually
from scripted import ENVIRONMENT, ScriptedNode, change, flag, hello

RULES = [{"id": "beta", "clauses": [{"operator": "segment", "values": ["beta"]}], "serve": {"variation": "on"}}]
MENU = flag("menu", "member", rollout_percentage=0, rules=RULES)
USERS = ["ana", "ben", "eva", "luis"]


def event(name, revision, has_id=True, **data):
    """An event as a node encodes it: without spaces, and with sorted members."""
    text = json.dumps(data | {"revision": revision}, separators=(",", ":"), sort_keys=True, ensure_ascii=False)
    return (f"id: {revision}-01\n" if has_id else "") + f"event: {name}\ndata: {text}\n\n"


def beta(revision, **members):
    return {"key": "beta", "revision": revision} | members


def snapshot(revision, *segments):
    return event("snapshot", revision, environment=ENVIRONMENT, first=True, last=True, flags=[MENU], segments=segments)


def whole(revision, has_id=True, **members):
    return event("segment", revision, has_id, key="beta", segment=beta(revision, **members))


def edit(revision, base, has_id=True, **members):
    return event("segment_edit", revision, has_id, **{"key": "beta", "segment": beta(revision), "base": base} | members)


def members(sdk, users=USERS):
    return [user for user in users if sdk.value("menu", {"targetingKey": user}) == "member"]


def accept(node, last_event_id):
    stream = node.accept()
    assert (stream.headers["Last-Event-ID"], stream.headers["Bandera-Edits"]) == (last_event_id, "1")
    stream.open().send(hello())
    return stream


def serve(sdk, node, *segments, **options):
    """Starts a client, and returns its stream once it has these segments, at revision 4."""
    sdk.start(**node.settings | options)
    stream = accept(node, None)
    stream.send(snapshot(4, *segments))
    sdk.reach(4)
    return stream


def saved_segments(path):
    return {segment["key"]: segment for segment in json.loads(path.read_bytes())["segments"]}


def test_an_edit_changes_the_lists_and_replaces_the_rest(sdk, node):
    rules = [{"clauses": [{"attribute": "targetingKey", "operator": "in", "values": ["eva"]}]}]
    stream = serve(sdk, node, beta(3, included=["ben", "luis"], excluded=["ben"], rules=rules))
    assert members(sdk) == ["eva", "luis"]
    stream.send(edit(5, 3, included={"added": ["ana"], "removed": ["luis"]}, excluded={}))
    sdk.reach(5)
    assert members(sdk) == ["ana"]
    eventually(lambda: sdk.changed_flags() == {"menu"})
    stream.send(edit(6, 5, included=None, excluded={"added": ["ana"], "removed": ["ben"]}) + edit(7, 6))
    sdk.reach(7)
    assert (members(sdk), sdk.events("error")) == (["ben"], [])


def test_entries_compare_by_their_bytes(sdk, node):
    users = ["\u00e9", "e\u0301", "\u00c9", '<"\\😀>']
    serve(sdk, node, beta(3, included=users)).send(edit(5, 3, included={"removed": users[:1]}))
    sdk.reach(5)
    assert members(sdk, users) == users[1:]


def test_the_base_can_be_held(sdk, node):
    stream = serve(sdk, node, beta(3, included=["luis"]))
    stream.send(whole(5, False, included=["ben"]) + edit(6, 5, False, included={"added": ["eva"]}))
    stream.send(edit(7, 6, included={"added": ["ana"], "removed": ["ben"]}))
    sdk.reach(7)
    assert members(sdk) == ["ana", "eva"]


def test_a_cut_discards_held_edits(sdk, node):
    stream = serve(sdk, node, beta(3, included=["luis"]))
    stream.send(edit(5, 3, False, included={"added": ["ana"], "removed": ["luis"]}))
    stream.close()
    accept(node, "4-01").send(edit(6, 3, included={"added": ["eva"]}))
    sdk.reach(6)
    assert members(sdk) == ["eva", "luis"]


def test_a_snapshot_of_the_edited_segment_is_no_change(sdk, node):
    stream = serve(sdk, node, beta(3, included=["luis", "<é>"], excluded=["ben"]))
    stream.send(edit(5, 3, included={"added": ["ana"]}, excluded={"removed": ["ben"]}))
    stream.send(snapshot(6, beta(5, included=["luis", "<é>", "ana"])) + change(7, flag("later")))
    assert sdk.errors_before("later") == []
    assert [each["flags"] for each in sdk.events("changed")] == [["menu"], ["later"]]


UNUSABLE = {
    "another-revision": edit(6, 2),
    "unknown-segment": edit(6, 3, key="other", segment={"key": "other", "revision": 6}),
    "removed-segment": event("segment_removed", 5, False, key="beta") + edit(6, 3),
    "replaced-segment": whole(5, False, included=["ben"]) + edit(6, 3),
    "no-base": edit(6, None),
    "text-as-base": edit(6, "3"),
    "no-segment": edit(6, 3, segment=None),
    "list-as-edit": edit(6, 3, included=["ana"]),
    "text-as-list": edit(6, 3, included={"added": "ana"}),
    "number-as-entry": edit(6, 3, excluded={"removed": [7]}),
    "not-json": "id: 6-01\nevent: segment_edit\ndata: {\n\n",
}


@pytest.mark.parametrize("name", UNUSABLE)
def test_an_unusable_edit_leads_to_a_snapshot(sdk, node, name):
    serve(sdk, node, beta(3, included=["luis"])).send(UNUSABLE[name])
    # The client asks for a snapshot until it has one, and then resumes again.
    accept(node, None).close()
    stream = accept(node, None)
    assert (members(sdk), sdk.status()["revision"]) == (["luis"], 4)
    stream.send(snapshot(6, beta(6, included=["ana"])))
    sdk.reach(6)
    stream.close()
    accept(node, "6-01").send(edit(7, 6, included={"added": ["eva"]}))
    sdk.reach(7)
    assert members(sdk) == ["ana", "eva"]


def test_a_move_repeats_edits(sdk, node):
    with ScriptedNode() as home:
        nodes = [(1, "MX", node), (2, "CO", home)]
        node.topology = home.topology = {
            "nodes": [{"id": id, "region": region, "health": "healthy", "web_url": each.url} for id, region, each in nodes]
        }
        old = serve(sdk, node, beta(3, included=["luis"]), discover=True, region="CO", home_stable_ms=100)
        while (new := home.accept()).headers["Last-Event-ID"] is None:
            new.refuse(503)
        changes = edit(5, 3, included={"added": ["ben"]}) + whole(6, included=["eva"]) + edit(7, 6, included={"added": ["ana"]})
        old.send(changes)
        sdk.reach(7)
        new.open().send(hello(2, "CO") + changes + edit(8, 7, included={"added": ["luis"]}) + change(9, flag("later")))
        assert sdk.errors_before("later") == []
        assert (members(sdk), sdk.status()["url"]) == (["ana", "eva", "luis"], home.url)
        sdk.call("close")


def test_an_edit_applies_after_a_restart(sdk, node, tmp_path):
    path = tmp_path / "flags.json"
    serve(sdk, node, beta(3, included=["ben", "luis"]), cache=str(path)).send(edit(5, 3, included={"added": ["eva"]}))
    sdk.reach(5)
    sdk.call("close")
    sdk.start(**node.settings, cache=str(path))
    accept(node, "5-01").send(edit(6, 5, included={"added": ["ana"], "removed": ["luis"]}))
    sdk.reach(6)
    sdk.call("close")
    assert saved_segments(path) == {"beta": beta(6, included=["ben", "eva", "ana"])}


def test_a_segment_of_100_000_ids_in_parts(sdk, node, tmp_path):
    random, path = Random(1), tmp_path / "flags.json"
    stranger, *ids = (str(uuid.UUID(int=random.getrandbits(128), version=4)) for _ in range(100_001))
    parts = [{"key": f"beta.part-{index + 1:02}", "revision": 2, "included": ids[index::16]} for index in range(16)]
    segments = [*parts, beta(3, rules=[{"clauses": [{"operator": "segment", "values": [part["key"] for part in parts]}]}])]
    sample = ids[:16] + ids[-16:]
    serve(sdk, node, *segments, cache=str(path))
    assert members(sdk, [stranger, *sample]) == sample
    sdk.call("close")
    assert saved_segments(path) == {segment["key"]: segment for segment in segments}

    sdk.start(**node.settings, cache=str(path))
    stream = accept(node, "4-01")
    assert members(sdk, [stranger, *sample]) == sample
    last = {"key": "beta.part-16", "revision": 5}
    stream.send(edit(5, 2, key=last["key"], segment=last, included={"added": [stranger], "removed": ids[-1:]}))
    sdk.reach(5)
    assert members(sdk, [stranger, *sample]) == [stranger, *sample[:-1]]
    eventually(lambda: sdk.changed_flags() == {"menu"})


def test_clients_follow_the_edits_of_a_cluster(sdks, organization, client):
    def put(included):
        return organization.operator.change("PUT", f"{organization.environment}/segments/beta", {"included": included})["revision"]

    ids = [f"user-{number}" for number in range(1000)]
    users = ["ana", ids[0], ids[500], ids[-1]]
    put(ids)
    revision = organization.create_flag("menu", on="member", off="off", rollout_percentage=0, rules=RULES)
    sdks.connect(**settings(organization, client, discover=False))
    sdks.reach(revision)
    for included in ([*ids, "ana"], [*ids[:500], *ids[501:], "ana"]):
        sdks.reach(put(included))
        for sdk in sdks:
            assert members(sdk, users) == [user for user in users if user in included], sdk
    # A client that cannot apply an edit also follows, with a snapshot, but it reports an error.
    organization.create_flag("later")
    for sdk in sdks:
        assert sdk.errors_before("later") == [], sdk
        assert "menu" in sdk.changed_flags(), sdk
