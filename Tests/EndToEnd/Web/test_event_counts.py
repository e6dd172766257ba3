"""Every event counts once, by whatever route and at whichever node it arrives."""

import uuid
from concurrent.futures import ThreadPoolExecutor

from cluster import NODES, bandera
from observations import user


def commit(client, organization, node, address="observations", **body):
    """Sends a report, and returns its receipt after the node has committed it and all before it."""
    url = f"http://{node}{organization.environment}/{address}"
    response = client.post(url, json=body | {"wait_for_commit": True}, timeout=60)
    assert response.status_code == 200, response.text
    return response.json()


def metrics(organization, client, flag):
    """The metrics of a flag after all nodes have committed the events of the client's kind."""
    revision = max(commit(client, organization, node)["revision"] for node in NODES)
    return organization.operator.get(f"{organization.environment}/metrics", params={"flag": flag, "at_least": revision}).json()


def on_all_nodes(organization, revision):
    for node in NODES:
        organization.operator.get(f"http://{node}{organization.flags}", params={"at_least": revision})


def test_ofrep_evaluations_count_once_when_they_are_also_reported(organization, client):
    on_all_nodes(organization, organization.create_flag("both"))
    for name in ("ana", "ben"):
        for number in range(10):
            url = f"http://{NODES[number % 2]}/ofrep/v1/evaluate/flags/both"
            assert client.post(url, json={"context": {"targetingKey": name}}).ok
    assert client.post("/ofrep/v1/evaluate/flags", json={"context": {"targetingKey": "eva"}}).ok
    row = {"key": "both", "variant": "on", "counts": {"evaluations": 10, "errors": 1}}
    commit(client, organization, NODES[2], "usage", context={"targetingKey": "ana"}, flags=[row])
    commit(client, organization, NODES[0], units=[user("ana", "both", events=["error"])])
    answer = metrics(organization, client, "both")
    assert [(flag["usage_count"], flag["error_rate"], flag["users"]) for flag in answer["metrics"]] == [(20, 0.05, 2)]
    assert {"cause": "duplicate_event", "count": 12} in answer["uncounted"]


def test_a_batch_counts_once_when_all_nodes_receive_it(organization, client):
    on_all_nodes(organization, organization.create_flag("retried"))
    event = {"name": "click", "flag": "retried", "time": "2026-01-01T00:00:00Z", "metadata": {"button": "top"}}
    batch = {"id": str(uuid.uuid4()), "units": [user(f"u{n}", "retried") | {"events": [event]} for n in range(50)]}
    with ThreadPoolExecutor() as pool:
        receipts = list(pool.map(lambda node: commit(client, organization, node, **batch), NODES))
    assert sorted(receipt.get("duplicate", False) for receipt in receipts) == [False, True, True]
    assert metrics(organization, client, "retried")["metrics"][0]["usage_count"] == 50


def test_a_page_moves_no_hidden_flag_and_no_release_for_servers(organization):
    organization.create_flag("hidden", client_side=False)
    organization.create_flag("guarded", rollout_percentage=0)
    place = {"BANDERA_ENVIRONMENT": f"{organization.name}/production"}
    bandera("release", "start", "guarded", "--steps", "5%:evaluations=1000, 100%", "--servers-only", **place)
    page = organization.client("client_sdk")

    def report(key):
        row = {"key": key, "variant": "on", "counts": {"evaluations": 5000}}
        return commit(page, organization, NODES[0], "usage", flags=[row]) | {"revision": 0}

    assert report("hidden") == report("unknown")
    assert report("guarded")["dropped"] == 0
    assert metrics(organization, page, "hidden")["metrics"] == []
    (release,) = organization.operator.get(f"{organization.environment}/releases").json()["releases"]
    assert (release["state"], release["evaluations_before"]) == ("running", 5000)


def test_evaluations_of_an_earlier_step_hide_no_exposures(organization, client):
    on_all_nodes(organization, organization.create_flag("stepped", rollout_percentage=0))
    place = {"BANDERA_ENVIRONMENT": f"{organization.name}/production"}
    names = [f"u{n}" for n in range(10)]

    def release(*arguments):
        bandera("release", *arguments, **place)
        on_all_nodes(organization, max(commit(client, organization, node)["revision"] for node in NODES))

    release("start", "stepped", "--steps", "10%:1h, 50%:1h, 100%", "--guardrail", "error_rate max=2%")
    for name in names:
        assert client.post("/ofrep/v1/evaluate/flags/stepped", json={"context": {"targetingKey": name}}).ok
    release("skip", "stepped")
    commit(client, organization, NODES[0], units=[user(name, "stepped") for name in names])
    assert metrics(organization, client, "stepped")["metrics"][0]["usage_count"] == 20
