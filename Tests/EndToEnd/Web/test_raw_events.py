"""Raw events on the nodes' own disks: how they arrive, and how they are read, limited and erased."""

import csv
import io
import json
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from dateutil.parser import isoparse

from cluster import NODES, new_name, wait_until
from keeping import Keeper, ago, unit
from observations import user
from operated import Cluster

ANA = {"targetingKey": "ana", "company": "initech", "plan": "PREMIUM", "role": "ADMIN", "region": "MX"}


@pytest.fixture
def shop():
    shop = Keeper()
    yield shop
    shop.remove()


@pytest.fixture(scope="module")
def other():
    """Another tenant, with one event of a user ana."""
    other = Keeper()
    other.commit(units=[unit("ana", "theirs")])
    yield other
    other.remove()


def counts(events):
    totals = {}
    for event in events:
        totals[event["user"], event["name"]] = totals.get((event["user"], event["name"]), 0) + event["count"]
    return totals


def erase(shop, *users, **fields):
    return shop.operator.post(f"{shop.path}/event-erasures", json={"users": users} | fields)


def test_a_row_has_all_that_is_known_of_its_event(shop):
    moment, metadata = ago(minutes=5), {"cart": {"items": [1, "ñ", None]}}
    event = {"name": "latency", "flag": "shop", "value": 40.5, "time": moment, "metadata": metadata}
    assert shop.commit(1, units=[{"context": ANA, "events": [event]}])["keep_events"]
    (row,) = shop.events()
    assert row.pop("id") and isoparse(row.pop("time")) == isoparse(moment)
    assert row == {
        **{"name": "latency", "flag": "shop", "variation": "on", "revision": shop.revision, "phase": 0, "user": "ana"},
        **{
            "company": "initech",
            "plan": "PREMIUM",
            "role": "ADMIN",
            "region": "MX",
            "count": 1,
            "value": 40.5,
            "metadata": metadata,
        },
    }


def test_every_route_is_kept_once_when_all_nodes_receive_a_report(shop):
    totals = [{"key": "shop", "variant": "on", "counts": {"evaluations": 3, "clicks": 2}}]
    reports = {
        "observations": {"units": [user("observed", "shop", events=["error"])]},
        "usage": {"context": {"targetingKey": "used"}, "flags": totals, "events": [{"name": "order"}]},
        "reports": {"events": [{"name": "evaluation", "flag": "shop", "variant": "on", "user": "reported", "count": 4}]},
    }
    with ThreadPoolExecutor() as pool:
        sent = [
            pool.submit(shop.commit, node, address, id=address, **body) for address, body in reports.items() for node in range(3)
        ]
    assert all(one.result()["dropped"] == 0 for one in sent)
    assert shop.sdk.post("/ofrep/v1/evaluate/flags/shop", json={"context": {"targetingKey": "single"}}).ok
    assert shop.sdk.post("/ofrep/v1/evaluate/flags", json={"context": {"targetingKey": "bulk"}}).ok
    shop.spread([unit("last")] * 3)
    assert counts(shop.events()) == {
        **{("observed", "evaluation"): 1, ("observed", "error"): 1, ("reported", "evaluation"): 4, ("single", "evaluation"): 1},
        **{("used", "evaluation"): 3, ("used", "click"): 2, ("used", "order"): 1, ("last", "order"): 3},
    }


def test_an_event_that_two_routes_deliver_is_kept_once(shop):
    for node in NODES[:2]:
        assert shop.sdk.post(f"http://{node}/ofrep/v1/evaluate/flags/shop", json={"context": ANA}).ok
    for node in range(2):
        shop.commit(node)
    shop.commit(2, "usage", context=ANA, flags=[{"key": "shop", "variant": "on", "counts": {"evaluations": 2, "errors": 1}}])
    shop.commit(0, units=[user("ana", "shop", events=["error"], company="initech")])
    assert counts(shop.events()) == {("ana", "evaluation"): 2, ("ana", "error"): 1}


def test_pages_and_filters_span_all_nodes(shop):
    """Many events have the same time."""
    times = [ago(minutes=minutes) for minutes in (30, 20, 10)]
    shop.spread(
        [
            unit(f"u{n:02}", ["order", "error"][n % 2], {"company": f"c{n % 5}"}, flag="shop", time=times[n // 10])
            for n in range(30)
        ]
    )
    whole, pages, after = shop.events(), [], ""
    for node in NODES * 2:
        page = shop.operator.get(f"http://{node}{shop.environment}/usage-events", params={"limit": 5, "after": after}).json()
        pages, after = pages + page["events"], page.get("next")
        assert page.get("has_more", False) == bool(after) == (len(pages) < 30)
    assert pages == whole and len({event["id"] for event in whole}) == 30
    assert [event["user"][1] for event in whole] == list("2" * 10 + "1" * 10 + "0" * 10)
    assert shop.users(name="error", company="c0", flag="shop") == ["u05", "u15", "u25"]
    assert shop.users(**{"from": times[1], "to": times[2]}) == [f"u{n}" for n in range(10, 20)]
    assert shop.users(flag="other") == []
    assert shop.json("events list --user u07 --from 1h")["events"] == shop.events(user="u07") != []
    for query in ({"after": "x'--"}, {"limit": 10_001}, {"from": times[1], "to": times[0]}, {"tail": "true", "after": "1-x"}):
        assert shop.get("usage-events", **query).status_code == 400, query


def test_a_tail_follows_arrivals_whatever_their_time(shop):
    shop.commit(units=[unit("before", "crash")])
    start = shop.read(tail="true")
    assert start["events"] == []
    with subprocess.Popen(**shop.command("events tail --name crash --count 3 -o json")) as tail:
        try:
            assert "Waiting" in tail.stderr.readline()
            shop.spread([unit(f"u{n}", "crash" if n < 3 else "order", time=ago(hours=n)) for n in range(6)])
            lines = tail.communicate(timeout=60)[0].splitlines()
        finally:
            tail.kill()
    assert tail.returncode == 0 and sorted(json.loads(line)["user"] for line in lines) == ["u0", "u1", "u2"]
    users, page = [], start
    while (page := shop.read(tail="true", after=page["next"], limit=2))["events"]:
        users += [event["user"] for event in page["events"]]
    assert sorted(users) == [f"u{n}" for n in range(6)]


def test_exports_have_every_event_and_no_formula(shop):
    texts = ["=1+1", "+1", "-1", "@SUM(A1)", 'a,"b"\nc']
    shop.spread([unit(text, value=-2.5, time=ago(minutes=9 - n), metadata={"note": text}) for n, text in enumerate(texts)])
    lines, sheet = (shop.get("usage-events/export", format=kind) for kind in ("jsonl", "csv"))
    assert [json.loads(line) for line in lines.text.splitlines()] == shop.events()[::-1]
    assert sheet.headers["content-type"].startswith("text/csv")
    rows = list(csv.DictReader(io.StringIO(sheet.content.decode("utf-8-sig"))))
    assert [row["user"] for row in rows] == [f"'{text}" for text in texts[:4]] + texts[4:]
    assert [(row["value"], json.loads(row["metadata"])["note"]) for row in rows] == [("-2.5", text) for text in texts]
    assert shop.run("events export --from 1h").stdout == lines.text
    assert shop.get("usage-events/export", format="xml").status_code == 400


def test_a_long_export_comes_in_parts(shop):
    """A part has at most 2 MiB."""
    shop.spread([unit(f"u{n}", metadata={"note": "x" * 4000}) for n in range(600)])
    parts = [shop.get("usage-events/export", format="csv")]
    while link := parts[-1].links.get("next"):
        parts.append(shop.operator.get(link["url"]))
    assert len(parts) > 1
    for text in ("".join(part.text for part in parts), shop.run("events export --format csv").stdout):
        assert sorted(row["user"] for row in csv.DictReader(io.StringIO(text))) == sorted(f"u{n}" for n in range(600))


def test_settings_that_delete_events_need_a_confirmation(shop):
    shop.commit(units=[unit("old", time=ago(days=10)), unit("new")])
    for change in ({"days": 7}, {"days": 0}, {"hash_users": True}):
        refusal = shop.operator.put(f"{shop.environment}/event-settings", json=change)
        assert refusal.status_code == 409 and "discard" in refusal.json()["detail"], change
    assert "--discard" in shop.run("events keep --days 7", status=1).stderr
    shop.run("events keep --days 7 --discard --dry-run")
    shop.keep(days=60)
    shop.keep(hash_users=False)
    assert shop.read("event-settings")["days"] == 60
    assert shop.users() == ["new", "old"]
    shop.keep(days=7, discard=True)
    assert shop.json("events keep") == {"days": 7, "hash_users": False, "storage": "embedded", "readers": "viewer"}
    assert shop.users() == ["new"]
    shop.keep(days=0, discard=True)
    assert not shop.commit(units=[unit("unkept")]).get("keep_events")
    assert "events keep" in shop.run("events list", status=1).stderr
    assert "--user is empty" in shop.run("events export --user ''", status=2).stderr
    shop.keep(days=30)
    assert shop.users() == []


def test_a_recreated_environment_starts_empty(shop):
    shop.spread([unit("ana")] * 3)
    shop.operator.change("DELETE", f"{shop.environment}?confirm={shop.name}/production")
    shop.operator.change("PUT", shop.environment, {})
    assert shop.read("event-settings")["days"] == 0
    shop.keep()
    assert shop.users() == []


def test_tenants_see_and_erase_only_their_own_events(shop, other):
    shop.spread([unit("ana"), unit("ana"), unit("ben")])
    viewer, page = shop.client("viewer"), shop.client("client_sdk")
    for address in ("usage-events", "usage-events/export", "breakdown", "event-settings"):
        answers = [
            client.get(f"{place.environment}/{address}") for client, place in ((viewer, shop), (viewer, other), (page, shop))
        ]
        assert [answer.status_code for answer in answers] == [200, 403, 403], address
        assert "theirs" not in answers[0].text
    assert shop.sdk.get(f"{shop.environment}/usage-events").status_code == 403
    page.post(f"{shop.environment}/reports", json={"id": new_name(), "events": [{"name": "order", "user": "forged"}]})

    assert erase(shop).status_code == erase(shop, "ana@example.com", reason="ana@example.com asked").status_code == 400
    assert erase(shop, "ben", dry_run=True).ok and erase(shop, "ana").ok
    assert (shop.users(), other.users()) == (["ben"], ["ana"])
    shop.commit(units=[unit("ana", "later")])
    assert counts(shop.events()) == {("ben", "order"): 1, ("ana", "later"): 1}


def test_metadata_times_and_texts_are_bounded(shop):
    def nested(depth):
        return {"a": nested(depth - 1)} if depth else 1

    huge = {"note": "x" * 4096}
    for address, body in (("observations", {"units": [unit("huge", metadata=huge)]}), ("usage", unit("huge", metadata=huge))):
        refusal = shop.post(0, address, **body)
        assert refusal.status_code == 400 and "metadata" in refusal.json()["detail"]
    shop.commit(0, "reports", events=[{"name": "order", "user": "huge", "metadata": huge}, {"name": "order", "user": "é" * 600}])
    units = [unit("deep", metadata=nested(9)), unit("flat", metadata=nested(8)), unit("nul", context={"company": "a\0b"})]
    units += [unit("past", time="1971-01-01T00:00:00Z"), unit("future", time="9999-01-01T00:00:00Z")]
    assert shop.commit(units=units)["expired"] == 1
    rows = {event["user"]: event for event in shop.events()}
    assert rows.keys() == {"huge", "é" * 512, "deep", "flat", "nul", "future"}
    assert list(rows["huge"]["metadata"]) == list(rows["deep"]["metadata"]) == ["$omitted"]
    assert (rows["flat"]["metadata"], rows["nul"]["company"]) == (nested(8), "a\ufffdb")
    assert abs(isoparse(rows["future"]["time"]).timestamp() - time.time()) < 120


def test_sql_stays_text(shop, other):
    texts = ["' OR 1=1 --", "'); DROP TABLE feature_usage; --", '\\" %_ ?1 $1 {x}', "\\'"]
    shop.commit(
        0, "reports", events=[dict.fromkeys(("name", "user", "company", "plan"), x) | {"metadata": {x: x}} for x in texts]
    )
    shop.commit()
    for text in texts:
        (row,) = shop.events(name=text, user=text, company=text)
        assert (row["plan"], row["metadata"]) == (text, {text: text})
        assert shop.events(flag=text) == []
    assert {result["segment"] for result in shop.read("breakdown", metrics="count(order)", by="plan")["results"]} == set(texts)
    assert erase(shop, *texts[:2]).ok
    assert (shop.users(), other.users()) == (sorted(texts[2:]), ["ana"])


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """A private cluster with small quotas, whose nodes can be killed."""
    with Cluster(tmp_path_factory.mktemp("events"), 3) as cluster:
        for node in cluster.nodes:
            quotas = {"organization_bytes_max": 200_000, "organization_events_per_day": 300}
            node.config.write_text(json.dumps(json.loads(node.config.read_text()) | {"events": quotas}))
        cluster.start()
        # Events need the newest format level, which the leader sets soon after it starts.
        cluster.http.change("PUT", f"{cluster.api}/organizations/acme", {})
        environment = f"{cluster.api}/environments/acme/production"
        cluster.http.change("PUT", environment, {})
        wait_until(lambda: cluster.http.put(f"{environment}/event-settings", json={}).ok, 60)
        yield cluster


def holders(cluster, text):
    """The nodes that have the text in any file of their data."""

    def holds(node):
        return subprocess.run(["grep", "-rqsF", text, node.folder / "data"]).returncode == 0

    return [node.number for node in cluster.nodes if holds(node)]


def test_hashed_users_are_found_and_erased_but_not_stored(cluster):
    shop, second, name = Keeper(cluster, hash_users=True), Keeper(cluster, hash_users=True), new_name()
    shop.spread([unit(name)] * 3 + [unit("ben")])
    second.commit(units=[unit(name)])
    hashes = shop.users(user=name)
    assert hashes == hashes[:1] * 3 and hashes[0] not in (name, *second.users())
    assert (holders(cluster, name), holders(cluster, hashes[0])) == ([], [1, 2, 3])
    shop.run(f"events erase {name}")
    shop.catch_up(shop.nodes)
    assert shop.users() == shop.users(user="ben") != []


def test_an_export_has_parts_that_the_command_line_can_take(shop):
    # Escapes make the text six times as long as the stored rows.
    keys = [f"u{n}" + "\x01" * 500 for n in range(900)]
    for start in range(0, len(keys), 100):
        shop.commit(units=[unit(key) for key in keys[start : start + 100]])
    lines = shop.run("events export").stdout.splitlines()
    assert sorted(json.loads(line)["user"] for line in lines) == sorted(keys)


def test_a_full_page_of_another_node_arrives(shop):
    for start in range(0, 800, 100):
        shop.commit(1, units=[unit(f"u{start + n}", metadata={"note": "x" * 3000}) for n in range(100)])
    assert shop.read(limit=1000)["gaps"]["silent_nodes"] == []
    assert len(shop.run("events export").stdout.splitlines()) == 800


def test_an_erasure_takes_a_hash_and_names_the_users_that_it_does_not_find(cluster):
    shop = Keeper(cluster, hash_users=True)
    shop.commit(units=[unit("ana@example.com")])
    (hashed,) = shop.users()
    assert shop.users(user=hashed) == [hashed]
    assert "names an erased user" in shop.run("events erase ana@example.com --reason 'asked by Ana@Example.com'", status=1).stderr
    for options in ("--dry-run", ""):
        assert "positions in your list: 1;" in shop.run(f"events erase ana@example.com,ben {hashed} {options}").stderr
    shop.catch_up(shop.nodes)
    assert shop.users() == []


def test_quotas_cost_only_the_tenant_that_exceeds_them(cluster):
    modest, busy, large = (Keeper(cluster) for _ in range(3))
    modest.commit(units=[unit("ana", time=ago(days=1))])
    busy.commit(units=[unit(f"u{n}") for n in range(350)])
    assert (len(busy.events()), busy.read()["gaps"]["lost"]) == (300, 50)
    assert "50" in busy.run("events list -o table").stderr
    large.commit(units=[unit(f"u{n:02}", time=ago(minutes=100 - n), metadata={"note": "x" * 4000}) for n in range(100)])
    lost = large.read()["gaps"]["lost"]
    assert 50 <= lost < 100 and large.users() == [f"u{n:02}" for n in range(lost, 100)]
    assert (modest.users(), modest.read()["gaps"]["lost"]) == (["ana"], 0)
    scrape = f"http://{cluster.nodes[0].web}/metrics"
    wait_until(lambda: f'bandera_raw_events_lost_total{{cause="quota"}} {50 + lost}\n' in cluster.http.get(scrape).text)


def test_a_silent_node_is_named_and_erases_when_it_returns(cluster):
    shop, name, third = Keeper(cluster), new_name(), cluster.nodes[2]
    shop.spread([unit(name)] * 3 + [unit(f"u{n}") for n in range(3)])
    batch = {"id": new_name(), "units": [unit("retried")]}
    shop.commit(2, **batch)
    assert holders(cluster, name) == [1, 2, 3]
    third.kill()
    wait_until(lambda: erase(shop, name).ok, 60)
    assert "until it returns" in shop.run("events erase ben --dry-run").stderr
    assert shop.commit(0, **batch)["duplicate"]
    assert shop.users() == ["u0", "u1"]
    for address in ("usage-events", "breakdown"):
        assert [silent["node"] for silent in shop.read(address)["gaps"]["silent_nodes"]] == [3]
    assert "--partial" in shop.run("events export", status=1).stderr
    partial = shop.run("events export --partial")
    assert len(partial.stdout.splitlines()) == 2 and "node 3" in partial.stderr.lower()
    wait_until(lambda: holders(cluster, name) == [3], 30)

    third.start()
    cluster.wait_until_healthy()
    wait_until(lambda: not shop.read()["gaps"]["silent_nodes"], 60)
    assert name not in shop.users()
    wait_until(lambda: shop.users() == ["retried", "u0", "u1", "u2"], 30)
    wait_until(lambda: holders(cluster, name) == [], 30)
    assert name not in shop.operator.get(f"{shop.path}/history").text


def test_a_damaged_file_is_reported_until_it_is_deleted(cluster):
    shop, third = Keeper(cluster), cluster.nodes[2]
    shop.commit(2, units=[unit(f"u{n}", metadata={"note": "x" * 400}) for n in range(250)])
    third.stop()
    file = third.folder / "data" / "events.sqlite"
    data = file.read_bytes()
    page = data.rindex(b"x" * 400) // 4096 * 4096
    file.write_bytes(data[:page] + b"\xff" * 4096 + data[page + 4096 :])
    third.start()
    wait_until(lambda: third.logged("node serves"), 60)
    shop.catch_up(shop.nodes)
    wait_until(lambda: "is damaged" in str(shop.read(limit=1000)["gaps"]))
    assert "does not answer" in shop.run("events erase u1").stderr

    def findings():
        checks = cluster.http.get(f"{cluster.api}/cluster/health").json()["checks"]
        return [check["message"] for check in checks if check["name"] == "events"]

    assert "node 3" in wait_until(findings)[0]
    third.stop()
    for path in file.parent.glob("events.sqlite*"):
        path.unlink()
    third.start()
    wait_until(lambda: third.logged("node serves"), 60)
    shop.catch_up(shop.nodes)
    wait_until(lambda: shop.read()["gaps"]["silent_nodes"] == [] and not findings())
