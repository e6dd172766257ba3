"""The examples of Clients/OtherLanguages.md that need only Debian's packages, against a relay."""

import json
import os
import re
import subprocess
from pathlib import Path

import pytest

from cluster import wait_until
from keeping import Keeper
from relayed import Relay, cluster_for_relays

PAGE = (Path(__file__).parents[3] / "Sources/Documentation/Clients/OtherLanguages.md").read_text()
FLAG = "bulk_mail"
USERS = [f"user-{number}" for number in range(100)]
INTERPRETERS = {"php": ["php", "-r"], "ruby": ["ruby", "-e"], "sh": ["sh", "-ec"]}


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with cluster_for_relays(tmp_path_factory.mktemp("languages"), 1) as cluster:
        yield cluster


@pytest.fixture
def relay(cluster):
    """The relay of an organization that releases the flag to half of its users, with a guardrail."""
    shop = Keeper(cluster)
    shop.app = shop.client("client_sdk")
    shop.create_flag(FLAG, rollout_percentage=0, salt="fixed")
    error_rate = {"event": "error", "aggregation": "rate", "per": "evaluation", "lower_is_better": True}
    steps = [{"rollout_percentage": 50, "hold_ms": 3_600_000}, {"rollout_percentage": 100}]
    plan = {"steps": steps, "guardrails": [{"metric": error_rate, "threshold": 0.2}]}
    shop.operator.change("POST", f"{shop.flags}/{FLAG}/release", plan)
    with Relay(cluster, shop, 1) as relay:
        yield relay


def blocks(language):
    return re.findall(rf"^```{language}\n(.*?)^```$", PAGE, re.MULTILINE | re.DOTALL)


def reporting(language, users):
    """The function that reports an error, and the page's call of it for each user."""
    call = re.search(rf"call `(.*)`:\n\n```{language}", PAGE)[1]
    return blocks(language)[1] + "".join(f"{call.replace('ana', user)};\n" for user in users)


def run(relay, language, code, **variables):
    """Runs code that must succeed, with the relay's URL and environment in place of the page's."""
    code = re.sub(r"https?://[\w.:]+", f"http://{relay.web}", code).replace("/acme/", f"/{relay.tenant.name}/")
    variables = os.environ | {"BANDERA_SDK_TOKEN": relay.tenant.sdk.token, "CLIENT_TOKEN": relay.tenant.app.token} | variables
    result = subprocess.run([*INTERPRETERS[language], code], env=variables, capture_output=True, text=True, timeout=120)
    assert result.returncode == 0, result.stdout + result.stderr
    return result


def evaluate(client, path, user):
    return client.change("POST", f"/ofrep/v1/evaluate/{path}", {"context": {"targetingKey": user, "plan": "PREMIUM"}})


def wait_for_rollback(shop):
    wait_until(lambda: shop.read(f"flags/{FLAG}")["status"] == "rolled_back", 120)


@pytest.mark.parametrize("language", ["php", "ruby"])
def test_the_errors_of_a_server_reach_a_guardrail(relay, language):
    server = relay.as_client()
    harmed = [user for user in USERS if evaluate(server, f"flags/{FLAG}", user)["value"]]
    run(relay, language, reporting(language, harmed))
    wait_for_rollback(relay.tenant)
    wait_until(lambda: json.loads(run(relay, "sh", blocks("sh")[0].replace("ana", harmed[0])).stdout)["value"] is False, 60)


@pytest.mark.parametrize("language", ["php", "ruby"])
def test_a_failed_report_is_only_logged(relay, language):
    rejected = run(relay, language, reporting(language, ["ana"]), BANDERA_SDK_TOKEN="wrong")
    assert "401" in rejected.stderr and not rejected.stdout
    relay.kill()
    unreachable = run(relay, language, reporting(language, ["ana"]))
    assert "Cannot report" in unreachable.stderr and not unreachable.stdout


def test_the_errors_of_an_app_reach_a_guardrail(relay):
    app, reports = relay.as_client(relay.tenant.app), []
    for user in USERS:
        values = {flag["key"]: flag["value"] for flag in evaluate(app, "flags", user)["flags"]}
        report = blocks("sh")[1].replace("ana", user)
        reports.append(report if values[FLAG] else report.replace('"on"', '"off"').replace('"errors": 1', '"errors": 0'))
    run(relay, "sh", "".join(reports))
    wait_for_rollback(relay.tenant)
