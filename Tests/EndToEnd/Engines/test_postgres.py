"""The nodes as guests in somebody's database."""

import pytest

from deployment import Tenant, eventually, loaded
from model import FLAGS, as_rows, check_rows, orders

SCHEMAS = "SELECT schemaname FROM pg_tables WHERE tablename = 'feature_usage'"


@pytest.mark.parametrize("parameter, schema", [("?pgbouncer=true&connection_limit=1", "bandera"), ("?schema=flags", "flags")])
def test_an_application_keeps_its_own_feature_flags(site, parameter, schema):
    cluster = site("pgbouncer")
    engine = cluster.engine
    engine.sql("CREATE TABLE public.feature_flags AS SELECT 'theirs' AS name", "bandera")
    engine.settings = {"engine": engine.settings["engine"] + parameter}
    cluster.use(engine)
    tenant, rows = loaded(cluster)
    tenant.check(rows)
    eventually(lambda: engine.sql(f"SELECT key FROM {schema}.feature_flags ORDER BY key") == FLAGS)
    assert engine.sql(SCHEMAS) == [schema] and engine.sql("TABLE public.feature_flags") == ["theirs"]


def test_a_user_who_cannot_create_a_schema(site):
    cluster = site("postgresql")
    cluster.engine.sql("ALTER DATABASE events OWNER TO postgres; GRANT CREATE ON SCHEMA public TO bandera")
    tenant, rows = loaded(cluster)
    tenant.check(rows)
    assert cluster.engine.sql(SCHEMAS) == ["public"]


def test_another_owner_is_an_error_and_no_loss(site):
    cluster = site("pgbouncer")
    tenant, rows = loaded(cluster)
    cluster.engine.sql("""CREATE ROLE landlord; REASSIGN OWNED BY bandera TO landlord;
        GRANT ALL ON SCHEMA bandera TO bandera; GRANT ALL ON ALL TABLES IN SCHEMA bandera TO bandera""")
    assert tenant.ask("usage-events").json()["code"] == "engine_failed"
    assert "no events" not in str(tenant.erase(users=["user-7"])).lower()
    cluster.await_failure("landlord")
    cluster.engine.sql("REASSIGN OWNED BY landlord TO bandera")
    eventually(lambda: not tenant.stored("user_id = 'user-7'") and not cluster.health())
    tenant.check(rows[rows.user != "user-7"])


def use_latin1(cluster):
    engine = cluster.engine
    engine.sql("CREATE DATABASE latin OWNER bandera ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0")
    engine.settings = {"engine": engine.settings["engine"].replace("/events", "/latin")}
    cluster.use(engine)


def test_a_new_database_in_latin1_is_rejected(site):
    cluster = site("postgresql")
    use_latin1(cluster)
    cluster.start()
    cluster.await_failure("LATIN1")


def test_existing_tables_in_latin1_lose_only_the_rows_with_other_characters(site, tmp_path):
    cluster = site("postgresql")
    loaded(cluster)
    use_latin1(cluster)
    cluster.engine.run("pg_dump", "-Fc", "-f", tmp_path / "dump")
    cluster.engine.run("pg_restore", "-d", "latin", tmp_path / "dump")
    cluster.revive(*cluster.nodes)
    tenant, rows = Tenant(cluster), orders(["Łukasz", "ana", "José", "bea"]).assign(company=["", "", "", "Peña"])
    tenant.spread(rows)
    tenant.settle("lost")
    check_rows(as_rows(tenant.events()), rows[1:])
    assert tenant.get("usage-events")["gaps"]["lost"] == 1
    eventually(lambda: "UTF-8" in cluster.health())
    check_rows(as_rows(tenant.events(user="José")), rows[2:3])
    tenant.erase(users=["ana"], companies=["Łódź", "Peña"])
    check_rows(as_rows(tenant.events()), rows[2:3])


def test_an_index_on_the_metadata_takes_nul(site):
    tenant, _ = loaded(site("postgresql"))
    tenant.cluster.engine.sql("CREATE INDEX ON feature_usage ((metadata ->> 'page'))")
    tenant.send("reports", {"events": [{"name": "error", "user": "ana", "metadata": {"page": "a\0b"}}]})
    tenant.settle()
    assert tenant.stored("metadata ->> 'page' = 'a\ufffdb'") == 1


def test_deliveries_need_no_new_connection_and_no_temporary_table(site):
    cluster = site("postgresql")
    engine = cluster.engine
    for statement in ("ALTER SYSTEM SET log_connections = on", "ALTER SYSTEM SET log_statement = ddl", "SELECT pg_reload_conf()"):
        engine.sql(statement)
    tenant, _ = loaded(cluster)
    for _ in range(15):
        tenant.spread(orders(["ana"] * 3))
        tenant.settle()
    log = (engine.folder / "log").read_text()
    # A node delivers, deletes and queries side by side.
    assert 3 <= log.count("connection authorized: user=bandera") <= 12
    assert "new_feature_usage" not in log

    engine.sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = 'bandera'")
    assert len(tenant.events(user="ana")) == 45
