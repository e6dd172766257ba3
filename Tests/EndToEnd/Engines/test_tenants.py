"""Awkward text, the separation of tenants, deletions, and the tables that analysts read."""

import json
import subprocess
import time

import pytest

from cluster import wait_until
from deployment import Tenant

TEXTS = [
    "Pe\u00f1a",
    "Pen\u0303a",
    "'",
    '"; DROP TABLE feature_usage; --',
    "') OR 1 = 1 OR ('' = '",
    "$$ $1 ? {x:String} %s %_",
    "tab\tline\nreturn\r\b\f\v\x01\x7f",
    "\\",
    "\\N",
    "\n\\.\n",
    "\\x27\\t\\'",
    "nul\0inside",
    "ñandú 旗 🚩 \u202e\u2028",
    " padded ",
]
FIELDS = ["name", "flag", "user", "company", "plan", "role", "region"]
LOST = (
    "the event engine has lost events: this node delivers those of the last minutes again; "
    "restore older ones from a backup of the engine"
)
only_postgres = pytest.mark.parametrize("cluster", ["pgbouncer"], indirect=True)


def send_errors(tenant, *users, **fields):
    """Each node gets an error of each user."""
    for node in range(3):
        tenant.send("reports", {"events": [{"name": "error", "user": user} | fields for user in users]}, node)
    tenant.settle()


def is_on_a_node(cluster, text):
    files = [path for node in cluster.nodes for path in (node.folder / "data").glob("events.sqlite*")]
    return any(text.encode() in path.read_bytes() for path in files)


@pytest.mark.parametrize("subjects", ["users", "companies"])
def test_any_text_stays_text(tenant, subjects):
    events = [dict.fromkeys([*FIELDS, "variant"], text) | {"metadata": {text: [text]}} for text in TEXTS]
    tenant.send("reports", {"events": events})
    tenant.settle()
    kept = [text.replace("\0", "\ufffd") for text in TEXTS]
    exported = [json.loads(line) for line in tenant.export().split("\n")[:-1]]
    assert len(exported) == len(TEXTS)
    for text, expected, event in zip(TEXTS, kept, exported):
        assert {event[field] for field in [*FIELDS, "variation"]} == {expected}
        assert event["metadata"] == {expected: [expected]}
        for field in ("name", "flag", "user", "company"):
            assert tenant.events(**{field: text}) == [event], (field, text)
    for by in ("plan", "role", "region", "company"):
        results = tenant.get("breakdown", by=by)["results"]
        assert {result["segment"]: result["arms"][0]["units"] for result in results} == dict.fromkeys(kept, 1)
    tenant.erase(**{subjects: TEXTS[1:]})
    assert tenant.events() == exported[:1]
    wait_until(lambda: tenant.cluster.engine.storage == "embedded" or tenant.stored() == 1, 120)


def test_tenants_see_only_their_own_rows(cluster):
    tenants = [Tenant(cluster), Tenant(cluster, hash_users=True)]
    for tenant in tenants:
        send_errors(tenant, "ana", plan=tenant.name)
    for tenant, other in (tenants, tenants[::-1]):
        assert [event["plan"] for event in tenant.events(user="ana")] == [tenant.name] * 3
        assert other.name not in tenant.export()
        [result] = tenant.get("breakdown", by="plan", metrics="count(error)")["results"]
        assert (result["segment"], result["arms"][0]["value"]) == (tenant.name, 3)
        token = tenant.operator.change("POST", f"{tenant.path}/tokens", {"id": "analyst", "role": "organization_admin"})["secret"]
        for path in ("usage-events", "usage-events/export", "breakdown"):
            headers = {"Authorization": f"Bearer {token}"}
            assert tenant.operator.get(f"{tenant.environment}/{path}", headers=headers).ok
            assert tenant.operator.get(f"{other.environment}/{path}", headers=headers).status_code in (403, 404)


def test_erasing_and_no_longer_keeping_remove_the_rows(cluster, tenant):
    neighbor, has_engine = Tenant(cluster), cluster.engine.storage != "embedded"
    ana, bea = f"{tenant.name}-ana", f"{tenant.name}-bea"
    send_errors(tenant, ana, bea, "shared")
    send_errors(neighbor, "shared")
    assert is_on_a_node(cluster, ana) and (not has_engine or tenant.stored() == 9)

    tenant.erase(users=[ana, "shared"])
    assert [event["user"] for event in tenant.events()] == [bea] * 3
    wait_until(lambda: not is_on_a_node(cluster, ana), 30)
    wait_until(lambda: not has_engine or tenant.stored() == tenant.stored(f"user_id = '{bea}'") == 3, 120)

    tenant.keep(days=0, discard=True)
    wait_until(lambda: not has_engine or not tenant.stored(), 120)
    assert len(neighbor.events()) == 3 and (not has_engine or neighbor.stored() == 3)
    wait_until(lambda: not is_on_a_node(cluster, bea), 30)


def test_fewer_days_remove_the_older_rows(cluster, tenant):
    send_errors(tenant, "old", time=int((time.time() - 5 * 86_400) * 1000))
    send_errors(tenant, "new")
    assert len(tenant.events()) == 6
    tenant.keep(days=2, discard=True)
    assert [event["user"] for event in tenant.events()] == ["new"] * 3
    wait_until(lambda: cluster.engine.storage == "embedded" or tenant.stored() == 3, 120)


def test_a_tail_has_each_new_event_once(tenant):
    send_errors(tenant, "earlier")
    position = tenant.get("usage-events", tail="true")["next"]
    send_errors(tenant, "ana", "bea")
    page = tenant.get("usage-events", node=1, tail="true", after=position)
    assert sorted(event["user"] for event in page["events"]) == ["ana"] * 3 + ["bea"] * 3
    assert not tenant.get("usage-events", tail="true", after=page["next"])["events"]


@pytest.mark.parametrize("cluster", ["shards", "chdb"], indirect=True)
def test_clickhouse_counts_a_repeated_delivery_once(cluster, tenant):
    send_errors(tenant, *(f"user-{number}" for number in range(20)))
    before = tenant.events(), tenant.get("breakdown", metrics="count(error)")
    table = f"events.{cluster.engine.table}"
    cluster.engine.sql("SYSTEM STOP MERGES")
    try:
        cluster.engine.sql(f"INSERT INTO {table} SELECT * FROM {table} WHERE organization = '{tenant.name}'")
        assert tenant.stored() == 120
        assert (tenant.events(), tenant.get("breakdown", metrics="count(error)")) == before
    finally:
        cluster.engine.sql("SYSTEM START MERGES")


@only_postgres
@pytest.mark.parametrize("recent", [[], ["recent"]])
def test_a_restored_database_gets_recent_events_and_erasures_again(cluster, tenant, tmp_path, recent):
    send_errors(tenant, "erased")
    cluster.engine.run("pg_dump", "-Fc", "-Z0", "-f", tmp_path / "dump")
    tenant.erase(users=["erased"])
    wait_until(lambda: not tenant.stored(), 60)
    send_errors(tenant, *recent)
    cluster.engine.run("pg_restore", "--clean", "--if-exists", "--single-transaction", tmp_path / "dump")
    wait_until(lambda: tenant.stored() == tenant.stored("user_id = 'recent'") == 3 * len(recent), 300)
    assert not recent or all(node.logged(LOST) for node in cluster.nodes)


@only_postgres
def test_postgres_has_the_flags_and_their_history(cluster, tenant):
    def rows(columns, table):
        return cluster.engine.sql(f"SELECT {columns} FROM {table} WHERE organization = '{tenant.name}' ORDER BY revision")

    name = "Ana's \\N \"flag\" 🚩"
    created = tenant.create_flag("search", name=name, rollout_percentage=12.5)
    columns = "environment, key, name, status, enabled, archived, rollout_percentage::float, revision"
    wait_until(lambda: rows(columns, "feature_flags") == [f"production|search|{name}|active|t|f|12.5|{created}"], 60)
    changed = tenant.change_flag("search", enabled=False, rollout_percentage=50)
    wait_until(lambda: rows(columns, "feature_flags") == [f"production|search|{name}|active|f|f|50|{changed}"], 60)
    columns = "flag, revision, previous_state ->> 'rollout_percentage', new_state ->> 'rollout_percentage', new_state ->> 'enabled'"
    assert rows(columns, "release_history") == [f"search|{created}||12.5|true", f"search|{changed}|12.5|50|false"]

    send_errors(tenant, "ana", flag="search", metadata={"code": 500})
    joined = "feature_usage u JOIN feature_flags f ON (f.stream, f.key) = (u.stream, u.flag)"
    query = f"SELECT f.name, metadata ->> 'code', now() - created_at < '1 hour' FROM {joined} WHERE u.organization = '{tenant.name}'"
    assert cluster.engine.sql(query) == [f"{name}|500|t"] * 3
    tenant.keep(days=0, discard=True)
    wait_until(lambda: not rows("key", "feature_flags") and not rows("flag", "release_history"), 60)


@only_postgres
def test_postgres_shows_readers_only_their_organization(cluster, tenant):
    sql, other, tables = cluster.engine.sql, Tenant(cluster), ["feature_usage", "feature_flags", "release_history"]
    for each in (tenant, other):
        each.create_flag("search")
        send_errors(each, "ana")
        wait_until(lambda: sql(f"SELECT 1 FROM release_history WHERE organization = '{each.name}'"), 60)
    sql(f"""CREATE ROLE analyst LOGIN; CREATE ROLE stranger LOGIN; CREATE ROLE authenticated LOGIN;
        GRANT USAGE ON SCHEMA bandera TO analyst, stranger, authenticated;
        GRANT SELECT ON {", ".join(tables)} TO analyst, stranger, authenticated;
        INSERT INTO organization_readers VALUES ('analyst', '{tenant.name}')""")
    claim = f"""SET request.jwt.claims = '{json.dumps({"app_metadata": {"organization": other.name}})}';"""
    for table in tables:
        query = f"SELECT DISTINCT organization FROM {table}"
        assert sql(query, "analyst") == sql(claim + query, "analyst") == [tenant.name]
        assert sql(claim + query, "authenticated") == [other.name]
        assert sql(query, "authenticated") == sql(query, "stranger") == sql(claim + query, "stranger") == []
    assert sql("TABLE organization_readers", "stranger") == []
    with pytest.raises(subprocess.CalledProcessError):
        sql(f"INSERT INTO organization_readers VALUES ('stranger', '{tenant.name}')", "stranger")
