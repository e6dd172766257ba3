"""What pages and apps may send, and what their public token shows."""

import json

import pytest

from cluster import Client, Organization, bandera

ALL = "/ofrep/v1/evaluate/flags"


@pytest.fixture
def tenant():
    tenant = Organization()
    yield tenant
    tenant.remove()


@pytest.mark.parametrize("origin", ["https://shop.example", "https://pr-7.preview.example", "capacitor://localhost"])
def test_an_allowed_origin_may_send_any_header(tenant, origin):
    origins = "https://shop.example https://*.preview.example capacitor://localhost"
    tenant.operator.change("PUT", tenant.environment, {"web_origins": origins})
    asked = "authorization,baggage,content-type,sentry-trace,traceparent,x-datadog-trace-id"
    headers = {"Origin": origin, "Access-Control-Request-Method": "POST", "Access-Control-Request-Headers": asked}
    for path in (f"{tenant.environment}/events", ALL):
        answer = Client().options(path, headers=headers)
        assert answer.headers["access-control-allow-origin"] == origin
        assert answer.headers["access-control-allow-headers"] == asked
    foreign = Client().options(f"{tenant.environment}/events", headers=headers | {"Origin": "https://preview.example"})
    assert foreign.status_code == 403


def test_equal_values_with_another_ticket_have_another_etag(tenant):
    tenant.create_flag("menu")
    first, second = tenant.client("client_sdk"), tenant.client("client_sdk")

    def etag(client, company):
        return client.post(ALL, json={"context": {"targetingKey": "ana", "company": company}}).headers["etag"]

    assert etag(first, "globex") == etag(first, "globex")
    assert len({etag(first, "globex"), etag(first, "initech"), etag(second, "globex")}) == 3


def test_a_public_token_gets_no_addresses(tenant):
    def topology(role):
        return tenant.client(role).get("/api/v1/cluster/topology").text

    assert "127.0.0.1" in topology("server_sdk")
    public = topology("client_sdk")
    assert "127.0.0.1" not in public and "MX" in public


def test_an_environment_hides_new_flags_on_every_door(tenant, tmp_path):
    name = f"{tenant.name}/production"
    tenant.create_flag("before")
    bandera("environment", "put", name, "--hide-new-flags")
    # Neither door lifts the setting by an omission.
    bandera("environment", "put", name, "--name", "Production")
    tenant.operator.change("PUT", tenant.environment, {})
    tenant.create_flag("http_hidden")
    tenant.create_flag("http_shown", client_side=True)
    bandera("flag", "create", "cli_hidden", "--status", "active", "-e", name)
    bandera("flag", "create", "cli_shown", "--status", "active", "--client-side", "-e", name)
    file = tmp_path / "flags.json"
    flags = [{"key": key, "status": "active"} for key in ("file_hidden", "file_shown")]
    file.write_text(json.dumps({"flags": [flags[0], flags[1] | {"client_side": True}]}))
    bandera("apply", "-f", file, "-e", name)

    def visible(tenant):
        answer = tenant.client("client_sdk").post(ALL, json={"context": {"targetingKey": "ana"}})
        return {flag["key"] for flag in answer.json()["flags"]}

    assert visible(tenant) == {"before", "http_shown", "cli_shown", "file_shown"}

    copy = Organization()
    exported = bandera("export", "-e", name)
    del exported["exported"]
    file.write_text(json.dumps(exported).replace(tenant.name, copy.name))
    bandera("apply", "-f", file, "-e", f"{copy.name}/production")
    assert visible(copy) == visible(tenant)
    copy.remove()
