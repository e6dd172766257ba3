"""A node behind the nginx of the manual, with and without a path prefix."""

import json
import re
from urllib.parse import urljoin

import pytest
from requests.adapters import HTTPAdapter

from cluster import Client, new_name
from events import Stream
from fronted import WEB, fronted
from operated import Cluster

CONTEXT = {"context": {"targetingKey": "ana"}}


@pytest.fixture(scope="module", params=["", "/tools/flags"], ids=["root", "prefix"])
def site(request, tmp_path_factory):
    with fronted(tmp_path_factory.mktemp("proxy"), request.param) as site:
        yield site


class Source(HTTPAdapter):
    """Connects from another loopback address, which the node does not trust."""

    ADDRESS = "127.0.0.77"

    def init_poolmanager(self, *arguments, **options):
        super().init_poolmanager(*arguments, source_address=(self.ADDRESS, 0), **options)


def test_a_link_signs_in_and_all_links_stay_below_the_prefix(site):
    link = site.cluster.json("panel")["link"]
    assert link.startswith(f"{site.url}/panel/sign-in/link?code=")
    browser = site.client()
    page = f"{site.url}/panel/acme/production/flags"
    asked = browser.get(page)
    form = urljoin(link, asked.url.replace("/sign-in?", "/sign-in/link?"))
    code = {"code": link.partition("code=")[2]}
    assert browser.post(form, data=code, headers={"Origin": "https://other.example"}).status_code == 403
    answer = browser.post(form, data=code, headers={"Origin": site.origin})
    assert (answer.status_code, answer.url) == (200, page)
    assert [(cookie.secure, cookie.path) for cookie in browser.cookies] == [(True, f"{site.prefix}/panel")]
    for text in (asked.text, answer.text, browser.get(f"{site.url}/shop/").text, browser.get(f"{site.url}/api/v1").text):
        links = set(re.findall(r'(?:href|src|action)="(/[^"#]*)', text))
        assert links and all(re.match(f"{site.prefix}/(panel|shop|api)", link) for link in links), links
        assert all(browser.get(site.origin + link).ok for link in links if re.search(r"\.(css|js|json|svg|woff2)$", link))
    assert f'"{site.url}"' in browser.get(f"{page}/night/connect").text.replace("&quot;", '"')
    with Stream(page, client=browser) as stream:
        assert "night" in stream.next_event()["data"]


def test_streams_are_not_buffered(site):
    client = site.client(site.token(new_name(), "server_sdk"))
    flags = client.post(f"{site.url}/ofrep/v1/evaluate/flags", json=CONTEXT).json()
    offered = site.origin + flags["eventStreams"][0]["endpoint"]["requestUri"]
    with Stream(f"{site.environment}/events", client=client) as rules, Stream(offered, client=site.client()) as notices:
        revision = site.switch(True)
        while str(revision) not in rules.next_event().get("id", ""):
            pass
        assert json.loads(notices.next_event()["data"])["type"] == "refetchEvaluation"


def test_a_body_of_two_megabytes(site):
    body = json.dumps({"key": "large"}) + " " * 2_000_000
    answer = site.operator.post(f"{site.environment}/flags", data=body, headers={"Content-Type": "application/json"})
    assert answer.status_code == 200, answer.text


def test_addresses_in_answers_lead_through_the_proxy(site):
    assert site.client().get(f"{site.url}/api/v1/openapi.json").json()["servers"] == [{"url": f"{site.prefix}/api/v1"}]
    client = site.client(site.token(new_name(), "server_sdk"))
    rules = client.get(site.origin + client.post(f"{site.environment}/publications").json()["rules"])
    assert "night" in client.get(site.origin + rules.headers["content-location"]).text
    made = site.operator.put(f"{site.environment}/flags/located", json={})
    assert site.origin + made.headers["location"] == made.url
    site.operator.change("PATCH", f"{site.environment}/flags/night", {"name": "Night"})
    following = site.operator.get(f"{site.environment}/flags/night/history?limit=1").links["next"]["url"]
    assert site.operator.get(site.origin + following).ok
    assert client.get(f"{site.url}/api/v1/cluster/topology").json()["nodes"][0]["web_url"] == site.url


def test_mcp(site):
    ping = {"jsonrpc": "2.0", "id": 1, "method": "tools/list"}
    answer = site.operator.post(f"{site.url}/mcp", json=ping, headers={"Accept": "application/json, text/event-stream"})
    assert answer.json()["result"]["tools"]


def test_only_a_trusted_proxy_names_the_client(site):
    (node,) = site.cluster.nodes

    def logged(client, url, forwarded):
        answer = client.get(f"{url}/api/v1/cluster", headers={"X-Forwarded-For": forwarded})
        return node.logged("request denied", request_id=answer.headers["x-request-id"])[0]["client"]

    stranger = site.client()
    for scheme in ("http://", "https://"):
        stranger.mount(scheme, Source())
    direct = f"http://{node.web}"
    assert logged(stranger, site.url, "192.0.2.1") == logged(stranger, direct, "192.0.2.1") == Source.ADDRESS
    assert any(event.get("peer") == Source.ADDRESS for event in map(json.loads, (node.folder / "log").read_text().splitlines()))
    for forwarded, client in {
        "192.0.2.1, 192.0.2.2:4711, 127.0.0.1": "192.0.2.2",
        "[2001:db8::1]:4711": "2001:db8::1",
        "192.0.2.1, unknown": "127.0.0.1",
    }.items():
        assert logged(Client(), direct, forwarded) == client


def test_a_host_counts_if_an_organization_has_it(site):
    def shown(client, **headers):
        page = client.get(f"http://{site.cluster.nodes[0].web}/panel/sign-in", headers=headers).text
        return re.search(r"bandera panel --url ([^<]*)", page)[1]

    site.operator.change("PUT", f"{site.url}/api/v1/organizations/initech", {"branding": {"host": "flags.initech.example"}})
    forwarded = {"Host": "bandera", "X-Forwarded-Host": "flags.initech.example"}
    assert shown(Client(), Host="bandera") == site.url
    assert shown(Client(), **forwarded) == f"https://flags.initech.example{site.prefix}"
    stranger = Client()
    stranger.mount("http://", Source())
    assert shown(stranger, **forwarded) == site.url


@pytest.mark.parametrize("change, problem", [
    ({}, None),
    ({"url": "http://flags.internal/flags/"}, None),
    ({"allow_plaintext": False}, 'set "web.allow_plaintext"'),
    ({"address": "11.0.0.1:8080"}, "is a public address"),
    ({"trusted_proxies": ["proxy.example.com"]}, "is not an IP address"),
    ({"url": "https://example.com/api"}, "must not start with /api"),
    ({"url": "https://example.com/a;b"}, "must be like /flags"),
    ({"node_url": "https://one.example.com/flags"}, "the same path"),
])
def test_settings_are_checked(unstarted, change, problem):
    (node,) = unstarted.nodes
    node.config.write_text(json.dumps(json.loads(node.config.read_text()) | {"web": WEB | change}))
    result = unstarted.run(f"node --check --config {node.config}")
    assert (result.returncode == 0) if problem is None else (problem in " ".join(result.stderr.split())), result.stderr


@pytest.fixture(scope="module")
def unstarted(tmp_path_factory):
    return Cluster(tmp_path_factory.mktemp("settings"), 1)
