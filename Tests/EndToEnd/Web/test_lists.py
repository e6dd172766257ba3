"""Lists of the JSON API: limits, pages, filters and compression."""

import gzip
import json

import pytest

from assistant import connect
from cluster import bandera


@pytest.fixture(scope="module")
def operator(organization):
    """The operator, after filling the organization with a few of everything."""
    operator = organization.operator
    organization.create_flag("cart", tags=["shop", "web"], owner="Ana", description="The basket", on="x" * 9_000, off="")
    organization.create_flag("menu", tags=["web"], name="Menú nuevo", target_plans=["FREE"])
    organization.create_flag("old", tags=["web"])
    organization.create_flag("pay", tags=["shop"], status="draft", owner="bo")
    organization.create_flag("soon", start_date="2099-01-01", target_regions=["MX"])
    organization.create_flag("zoom")
    operator.change("POST", f"{organization.flags}/old/archive")
    for name in ("c", "a", "b"):
        operator.change("PUT", f"{organization.environment}-{name}", {})
        operator.change("PUT", f"{organization.environment}/segments/{name}", {"name": f"Group {name * 2}"})
        operator.change("PUT", f"{organization.path}/companies/{name}", {"name": f"Firm {name * 2}"})
        operator.change("PUT", f"{organization.path}/plans/{name}", {})
        operator.change("PUT", f"{organization.path}/members/{name}", {"role": "viewer"})
        operator.change("POST", f"{organization.path}/tokens", {"id": name, "role": "viewer"})
        operator.change("PATCH", f"{organization.flags}/cart?proposal", {"name": name})
    return operator


def pages(client, url, name):
    """The items of each page."""
    found = []
    while url:
        response = client.get(url)
        assert response.status_code == 200, response.text
        found.append(response.json()[name])
        url = response.links.get("next", {}).get("url")
        assert bool(url) == response.json().get("has_more", False)
    return found


@pytest.mark.parametrize(
    "path, name",
    [
        ("{environment}/flags?include_archived", "flags"),
        ("{environment}/segments?", "segments"),
        ("{environment}/stale-flags?days=0", "flags"),
        ("{environment}/removal-list?days=0", "flags"),
        ("{environment}/scan-keys?", "keys"),
        ("{environment}/code-references?", "flags"),
        ("{environment}/proposals?", "proposals"),
        ("{environment}/differences/production-a?", "differences"),
        ("{path}/history?newest_first&kind=flag", "rows"),
        ("{path}/environments?", "environments"),
        ("{path}/companies?", "companies"),
        ("{path}/plans?", "plans"),
        ("{path}/members?", "members"),
        ("{path}/tokens?", "tokens"),
        ("{path}/accounts?", "accounts"),
        ("{path}/release-plans?", "release_plans"),
    ],
)
def test_pages_add_up_to_the_list(operator, organization, path, name):
    url = path.format(**vars(organization))
    (whole,) = pages(operator, url, name)
    found = pages(operator, f"{url}&limit=1", name)
    assert len(whole) > 1 and [len(page) for page in found] == [1] * len(whole)
    assert all([item] in found for item in whole)


@pytest.mark.parametrize(
    "query, keys",
    [
        ("", "cart menu pay soon zoom"),
        ("tag=web", "cart menu"),
        ("tag=web&tag=SHOP", "cart"),
        ("tag=web,shop", "cart"),
        ("tag=web&include_archived", "cart menu old"),
        ("owner=ana", "cart"),
        ("search=NUEVO+menu", "menu"),
        ("search=basket", "cart"),
        ("state=active", "cart menu zoom"),
        ("state=not_started", "soon"),
        ("state=archived", "old"),
        ("plan=PREMIUM&region=CO", "cart pay zoom"),
    ],
)
def test_filters_of_flags_hold_on_every_page(operator, organization, query, keys):
    found = pages(operator, f"{organization.flags}?limit=1&{query}", "flags")
    assert [flag["key"] for (flag,) in found] == keys.split()


def test_other_lists_have_filters(operator, organization):
    for url, name, member, expected in (
        (f"{organization.environment}/segments?search=bb", "segments", "key", "b"),
        (f"{organization.path}/companies?search=firm+BB", "companies", "id", "b"),
        (f"{organization.environment}/stale-flags?days=0&owner=ana", "flags", "key", "cart"),
        (f"{organization.environment}/removal-list?days=0&owner=ana", "flags", "key", "cart"),
    ):
        assert [item[member] for item in operator.get(url).json()[name]] == [expected]


def test_command_line_and_assistants_find_the_same(operator, organization):
    place = f"{organization.name}/production"
    organization.catch_up()
    listed = bandera("flag", "list", "--environment", place, "--tag", "web", "--search", "menú nuevo")
    assert [flag["key"] for flag in listed["flags"]] == ["menu"]
    with connect("http", organization.client("viewer").token) as assistant:
        found = assistant.data("list_flags", environment=place, tag=["web", "shop"])
    assert [flag["key"] for flag in found["flags"]] == ["cart"]


def test_filters_reveal_no_owner_to_applications(operator, organization):
    client = organization.client()
    for path in ("flags?owner=ana", "flags?search=ana", "stale-flags?days=0&owner=ana"):
        assert client.get(f"{organization.environment}/{path}").json()["flags"] == []


@pytest.mark.parametrize("path", ["stale-flags", "removal-list"])
def test_flags_are_not_stale_on_their_first_day(operator, organization, path):
    assert operator.get(f"{organization.environment}/{path}").json()["flags"] == []


@pytest.mark.parametrize(
    "query, cause",
    [("limit=-1", "limit"), ("state=open", "not_started"), ("search=" + "x" * 513, "512"), ("tag=" + "x," * 65, "64")],
    ids=["limit", "state", "search", "tags"],
)
def test_invalid_filter_is_named(operator, organization, query, cause):
    response = operator.get(f"{organization.flags}?{query}")
    assert response.status_code == 400 and cause in response.json()["detail"]


@pytest.mark.parametrize("path", ["flags", "flags/cart", "rules", "export", "published"])
def test_large_answer_is_compressed(operator, organization, path):
    url = f"{organization.environment}/{path}"
    if path == "published":
        url = organization.client().change("POST", f"{organization.environment}/publications")["rules"]
    plain = operator.get(url, headers={"Accept-Encoding": "identity"})
    packed = operator.get(url, headers={"Accept-Encoding": "gzip"}, stream=True)
    body = packed.raw.read()
    assert "content-encoding" not in plain.headers and packed.headers["content-encoding"] == "gzip"
    assert len(body) < len(plain.content) / 3 and json.loads(gzip.decompress(body)).keys() == plain.json().keys()
    assert plain.headers["vary"] == packed.headers["vary"] == "origin, accept-encoding"
    if path == "export":
        # It names the revision of the whole cluster, which other tests advance.
        return
    assert packed.headers["etag"] == "W/" + plain.headers["etag"]
    again = operator.get(url, headers={"If-None-Match": packed.headers["etag"]})
    assert (again.status_code, again.headers["etag"]) == (304, packed.headers["etag"])


def test_the_openapi_document_is_compressed(operator):
    plain, packed = (operator.get("/api/v1/openapi.json", headers={"Accept-Encoding": coding}) for coding in ("identity", "gzip"))
    assert packed.headers["content-encoding"] == "gzip" and packed.content == plain.content
    assert operator.get("/api/v1/openapi.json", headers={"If-None-Match": packed.headers["etag"]}).status_code == 304


def test_answers_to_changes_are_not_compressed(operator, organization):
    flag = f"{organization.flags}/cart"
    read = operator.get(flag)
    response = operator.put(flag, json=read.json(), headers={"If-Match": read.headers["etag"]})
    assert response.status_code == 200 and len(response.content) > 9_000
    assert "content-encoding" not in response.headers
