"""Releases and bandits that the leader steers, with a private cluster and a real Prometheus."""

import json
import re
import subprocess

import pytest

from cluster import Client, new_name, wait_until
from monitoring import ROOT, prometheus
from observations import send, user
from operated import Cluster
from receivers import web_server

PAGE = "".join((ROOT / f"Sources/Documentation/{part}/Guardrails.md").read_text() for part in ("Guides", "Reference"))
(SERVER,) = json.loads("{%s}" % re.search(r"```json\n(.*?)```", PAGE, re.S)[1])["prometheus"]
ERROR_RATE = {"event": "error", "aggregation": "rate", "per": "evaluation", "lower_is_better": True}
ERRORS = {"metric": ERROR_RATE, "threshold": 0.2}


def eventually(condition):
    return wait_until(condition, 90)


def query(expression, **fields):
    return {"query": expression, "threshold": 1} | fields


def configure(node, **settings):
    node.config.write_text(json.dumps(json.loads(node.config.read_text()) | settings))


class Flag:
    """An active flag. All calls go to one node."""

    def __init__(self, cluster, organization="acme", key=None, node=None, **fields):
        self.http, self.key, self.place = cluster.http, key or new_name(), f"{organization}/production"
        api = f"http://{(node or cluster.nodes[0]).web}/api/v1"
        self.organization, self.environment = f"{api}/organizations/{organization}", f"{api}/environments/{self.place}"
        self.path = f"{self.environment}/flags/{self.key}"
        self.http.change("PUT", self.organization, {})
        self.http.change("PUT", self.environment, {})
        self.http.change("POST", f"{self.environment}/flags", {"key": self.key, "enabled": True, "status": "active"} | fields)
        self.sdk, self.pipeline = self.token(role="server_sdk"), self.token(role="release_manager", scopes=["release"])

    def token(self, **fields):
        token = {"id": new_name(), "environment": "production"} | fields
        return Client(self.http.change("POST", f"{self.organization}/tokens", token)["secret"])

    def release(self, *guardrails, hold_ms=3_600_000):
        steps = [{"rollout_percentage": share, "hold_ms": hold_ms} for share in (50, 100)]
        return self.pipeline.change("POST", f"{self.path}/release", {"steps": steps, "guardrails": guardrails})

    def start(self, **plan):
        return self.pipeline.change("POST", f"{self.path}/experiment", plan)

    def serve(self, *events, arms=("off", "on")):
        """Reports 300 users per arm. Those with the feature have the events."""
        users = (user(new_name(), self.key, arm, events if arm == "on" else ()) for _ in range(300) for arm in arms)
        send(self.sdk, self.environment, users)

    def experiment(self):
        parameters = {"flag": self.key, "include_finished": "true"}
        return self.pipeline.get(f"{self.environment}/experiments", params=parameters).json()["experiments"][0]

    def units(self):
        return sum(arm["units"] for arm in self.experiment()["result"]["quality"]["arms"])

    def guardrails(self, field="status"):
        return [result.get(field) for result in self.experiment()["result"]["guardrails"]]

    def decisions(self):
        return [(each["cause"], each.get("action")) for each in self.experiment().get("decisions", [])]

    def notification(self, cluster):
        """The first guardrail warning about the flag that reaches the chat."""

        def messages():
            return [text for request in cluster.web.requests["chat"] if self.key in (text := request.body.decode())]

        return eventually(messages)[0]

    def alerts(self):
        return [alert for alert in self.http.get(f"{self.organization}/alerts").json()["alerts"] if alert["flag"] == self.key]


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    folder = tmp_path_factory.mktemp("guardrails")
    with Cluster(folder, 3) as cluster, prometheus(folder) as server, web_server() as cluster.web:
        servers = [SERVER | {"url": server.url}, SERVER | {"url": f"{cluster.web.url}/other/", "organizations": ["globex"]}]
        channel = {"name": "chat", "type": "slack", "url": f"{cluster.web.url}/chat", "events": ["guardrail_warning"]}
        for node in cluster.nodes:
            (node.folder / SERVER["token_file"]).write_text("secret\n")
            configure(node, prometheus=servers, notifications={"channels": [channel]})
        cluster.start()
        eventually(lambda: cluster.http.get(f"{cluster.api}/cluster/notifications").json()["channels"])
        yield cluster


def test_the_commands_of_the_page(cluster):
    search = Flag(cluster, key="search")
    for command in re.findall(r"^\$ (.*)", PAGE, re.M):
        subprocess.run(f"{command} -e {search.place}", shell=True, cwd=cluster.folder, env=cluster.variables, check=True)
    eventually(lambda: search.guardrails("problem") == ["no series matches"])


def test_a_breach_rolls_back_despite_approvals_and_quota(cluster):
    flag = Flag(cluster, "initech")
    flag.release(ERRORS)
    flag.http.change("PUT", flag.environment, {"approvals": 1})
    flag.http.change("PUT", flag.organization, {"branding": {"locale": "es-MX"}, "quotas": {"writes_per_second": 1}})
    flag.serve("error")

    def use_quota_and_list_alerts():
        flag.http.put(f"{flag.organization}/plans/busy", json={"name": new_name()})
        return flag.alerts()

    (alert,) = eventually(use_quota_and_list_alerts)
    assert (alert["kind"], alert["raised_by"]) == ("emergency_rollback", "system")
    assert alert["message"].startswith("Se hizo rollback")
    waited = cluster.run(f"release wait {flag.key} -e {flag.place}")
    assert waited.returncode == 6 and "breached" in waited.stderr


def test_a_resumed_release_grows_with_the_evidence(cluster):
    flag = Flag(cluster)
    flag.release(ERRORS | {"action": "pause"}, hold_ms=0)
    flag.serve("error")
    assert "breached" in cluster.json(f"release wait {flag.key} --for paused -e {flag.place}")["summary"]
    cluster.json(f"release resume {flag.key} -e {flag.place}")
    for share, arms in [(50, ["off", "on"]), (100, ["on"])]:
        eventually(lambda: flag.http.get(flag.path).json()["rollout_percentage"] == share and flag.units() == 0)
        waited = cluster.run(f"release wait {flag.key} --timeout 0 -e {flag.place}")
        assert waited.returncode == 7 and "waits for its guardrails" in waited.stderr
        flag.serve(arms=arms)
    cluster.json(f"release wait {flag.key} -e {flag.place}")
    eventually(lambda: flag.decisions() == [("breach", "pause"), ("passed", None), ("passed", None)])


def test_errors_under_another_key_hold_a_step(cluster):
    flag = Flag(cluster)
    flag.release(ERRORS, hold_ms=0)
    errors = [{"name": "error", "flag": flag.key}]
    send(flag.sdk, flag.environment, ({"context": {"targetingKey": new_name()}, "events": errors} for _ in range(90)))
    eventually(lambda: flag.experiment()["result"]["quality"]["unexposed_units"] == 90)
    flag.serve()
    eventually(lambda: flag.units() == 600)
    waited = cluster.run(f"release wait {flag.key} --timeout 1s -e {flag.place}")
    assert waited.returncode == 7 and "90 users without an exposure" in waited.stderr


def test_harm_to_one_company_turns_the_feature_off_for_it_alone(cluster):
    flag = Flag(cluster)
    flag.release(ERRORS | {"off_for_company": True})

    def users(company, count, events):
        for arm in ("off", "on") * count:
            unit = user(new_name(), flag.key, arm, events if arm == "on" else ())
            yield unit | {"context": unit["context"] | {"company": company}}

    send(flag.sdk, flag.environment, [*users("initech", 300, ()), *users("globex", 30, ["error"])])
    (alert,) = eventually(flag.alerts)
    assert 'Company "globex": 100 % with the feature (30 users), 0 % in the control group' in alert["message"]
    assert flag.http.get(flag.path).json()["overrides"] == [{"level": "company", "subject": "globex", "variation": "off"}]
    assert flag.decisions() == [("breach", "pause")]


def test_a_bandit_moves_traffic_to_what_converts(cluster):
    flag = Flag(cluster)
    answer = flag.start(goal={"event": "conversion"}, bandit={"period_seconds": 1, "floor": 0.1}, window_seconds=1)
    assert (answer["action"], answer["kind"]) == ("start", "experiment")
    flag.serve("conversion")
    eventually(lambda: [arm["share"] for arm in flag.experiment()["result"]["quality"]["arms"]] == [0.1, 0.9])


def test_prometheus_passes_warns_and_holds(cluster):
    held, healthy = Flag(cluster), Flag(cluster)
    started = held.release(query("0/0"), query("1"), hold_ms=0)
    assert "guardrail 1 cannot pass" in " ".join(started["warnings"])
    eventually(lambda: held.guardrails() == ["unknown", "passed"])
    two_series = 'vector(0) or label_replace(vector(3 + 4), "a", "b", "", "")'
    healthy.release(query("vector(1)"), query(two_series, action="warn"))
    assert "returned 7" in healthy.notification(cluster)
    passing = Flag(cluster)
    passing.release(query("vector(1)"), hold_ms=0)
    cluster.json(f"release wait {passing.key} -e {passing.place}")
    assert "cannot check the feature" in held.notification(cluster)
    eventually(held.decisions)
    (decision,) = held.experiment()["decisions"]
    assert decision["blind"] and len(held.alerts()) == 1 and healthy.decisions() == [("breach", "warn")]


def test_infinity_exceeds_every_maximum(cluster):
    flag = Flag(cluster)
    started = flag.release(query('vector(1/0) or label_replace(vector(0/0), "a", "b", "", "")'))
    assert "already exceeds" in " ".join(started["warnings"])
    (alert,) = eventually(flag.alerts)
    assert alert["kind"] == "emergency_rollback" and "returned +Inf" in alert["message"]


@pytest.mark.parametrize(("expression", "problem"), [("sum(", "parse error"), ("vector(0)[1m:1s]", "not a scalar")])
def test_a_bad_query_is_rejected_at_the_start(cluster, expression, problem):
    flag = Flag(cluster, rollout_percentage=0)
    guardrails = {"guardrails": [ERRORS, query(expression)]}
    plans = {"release": {"steps": [{"rollout_percentage": 50}]}, "experiment": {"goal": {"event": "conversion"}}}
    for kind, plan in plans.items():
        for parameters in ({}, {"dry_run": "true"}):
            response = flag.pipeline.post(f"{flag.path}/{kind}", json=plan | guardrails, params=parameters)
            assert response.status_code == 400 and re.search(f"guardrail 2 .*{problem}", response.text)
    panel, browser = f"http://{cluster.nodes[0].web}/panel", Client()
    browser.post(f"{panel}/sign-in", data={"token": flag.token(role="release_manager").token})
    form = {"key": flag.key, "plan": "custom", "rollout": "50", "guardrail": expression, "test": "query", "limit": "1"}
    review = browser.post(f"{panel}/{flag.place}/do/release-start", data=form, headers={"Accept-Language": "es"})
    assert re.search(f"guardrail 1 no se puede revisar.*{problem}", review.text)


def test_the_failure_of_a_few_users_rolls_back(cluster):
    flag = Flag(cluster)
    flag.release({"metric": ERROR_RATE})
    users = (user(new_name(), flag.key, arm, ["error"] * (arm == "on")) for _ in range(16) for arm in ("off", "on"))
    send(flag.sdk, flag.environment, users)
    (alert,) = eventually(flag.alerts)
    assert alert["kind"] == "emergency_rollback" and "16 of these 16 users are above 0 %" in alert["message"]


def test_an_organization_queries_only_its_own_server(cluster):
    Flag(cluster, "globex").release(query("globex_errors"))
    request = eventually(lambda: cluster.web.requests["other/api/v1/query"])[0]
    assert request.headers["Authorization"] == "Bearer secret" and b"query=globex_errors" in request.body
    flag = Flag(cluster, "hooli")
    warnings = " ".join(flag.release(query("1"), hold_ms=0)["warnings"])
    assert "no Prometheus server" in warnings and "less than a minute" in warnings
    assert "no Prometheus server" in eventually(lambda: flag.guardrails("problem")[0])


def test_warnings_about_users_that_an_experiment_misses(cluster):
    holdout = Flag(cluster, rollout_percentage=90)
    flag = Flag(cluster, targets=[{"variation": "on", "values": ["ana"]}], temporary_until="2020-01-01T00:00:00Z")
    unmeasured, excluded = flag.start(goal={"event": "conversion"}, holdout=holdout.key)["warnings"]
    assert "not measured" in unmeasured and holdout.key in excluded
    assert flag.key in flag.http.change("PATCH", holdout.path, {"rollout_percentage": 80})["warnings"][0]
    assert not flag.http.change("PATCH", holdout.path, {"name": "Holdout"}).get("warnings")
    assert flag.key not in str(cluster.json(f"flag stale -e {flag.place}"))


def test_the_next_leader_decides_once_and_a_restart_keeps_the_data(cluster):
    number = eventually(lambda: cluster.http.get(f"{cluster.api}/cluster").json()["leader"])
    leader, follower = cluster.nodes[number - 1], cluster.nodes[number % 3]
    # Without Prometheus, this leader cannot act on the breach that its followers see.
    configure(leader, prometheus=[])
    leader.reload("notification channels reloaded")
    queried, failing = Flag(cluster, node=follower), Flag(cluster, node=follower)
    measured = Flag(cluster, node=leader)
    measured.start(goal={"event": "value", "aggregation": "sum", "quantile": 0.9})
    measured.serve(("value", 12.5))
    queried.release(query("2"))
    eventually(lambda: measured.units() == 600 and queried.guardrails() == ["breached"])
    before = measured.experiment()
    failing.release(ERRORS)
    failing.serve("error")
    eventually(lambda: failing.guardrails() == ["breached"])
    leader.process.kill()
    leader.process.wait()
    eventually(lambda: queried.alerts() and failing.alerts())

    leader.start()
    eventually(lambda: leader.logged("node serves"))
    cluster.wait_until_healthy()
    eventually(lambda: measured.experiment() == before)
    eventually(lambda: cluster.run("cluster verify").returncode == 0)
    for flag in (queried, failing):
        assert flag.decisions() == [("breach", "rollback")] and len(flag.alerts()) == 1
    # The final result of a quantile is computed apart from the checks.
    stop = measured.pipeline.change("POST", f"{measured.path}/experiment/stop", {})
    eventually(lambda: measured.experiment()["revision"] > stop["revision"])
    assert measured.experiment()["result"]["goal"] == before["result"]["goal"]
