"""Waiting for releases and tokens with scopes, with the examples of Pipelines.md."""

import json
import os
import re
import signal
import subprocess
from pathlib import Path

import pytest

from cluster import NODES, Client, Organization, bandera, kill_node, leader, new_name, start_dead_nodes, wait_until
from proxy import Proxy

PAGES = Path(__file__).parents[3] / "Sources/Documentation"
EXAMPLE = re.compile(r"```sh\n(.*?)```", re.S)
CREATE_TOKEN, JOB, PULL_REQUEST, MERGE, APPROVE = EXAMPLE.findall((PAGES / "Guides/Pipelines.md").read_text())
CURL, REPEATING_CURL = EXAMPLE.findall((PAGES / "Reference/Pipelines.md").read_text())
KEY = "new_checkout"
WAIT = f"exec bandera release wait {KEY}"


class Project(Organization):
    """An organization with a flag, and jobs that run with the page's token."""

    def __init__(self):
        super().__init__()
        self.create_flag(KEY, rollout_percentage=0)
        self.flag = f"{self.flags}/{KEY}"
        self.place = {"BANDERA_ENVIRONMENT": f"{self.name}/production"}
        created = subprocess.check_output(["sh", "-c", CREATE_TOKEN], env=os.environ | self.place, timeout=60)
        self.deploy = Client(json.loads(created)["secret"], "deploy")
        self.jobs = []

    def job(self, script, **variables):
        environment = os.environ | self.place | {"BANDERA_TOKEN": self.deploy.token} | variables
        del environment["BANDERA_CERTIFICATE"], environment["BANDERA_KEY"]
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
        self.jobs.append(subprocess.Popen(["sh", "-c", script], env=environment, start_new_session=True, **pipes))
        return self.jobs[-1]

    def waiting(self, script, **variables):
        """A job that has printed its first progress."""
        job = self.job(script, **variables)
        assert any(f"flag {KEY} is" in line for line in job.stderr)
        return job

    def start(self, steps="5%:1h, 100%", options=""):
        started = ends(self.job(f"bandera release start {KEY} --steps '{steps}' {options}"), 0)
        return str(json.loads(started)["revision"])

    def control(self, action):
        bandera("release", action, KEY, **self.place)

    def approver(self):
        """The operator created the job's token, so the approver needs a token from somebody else."""
        client, role = self.operator, {"role": "organization_admin"}
        for name in "ana", "luis":
            client.change("PUT", f"{self.path}/members/{name}", role)
            client = Client(client.change("POST", f"{self.path}/tokens", role | {"id": name, "member": name})["secret"])
        return client

    def scoped(self, *scopes, **fields):
        token = {"id": new_name(), "environment": "production", "scopes": scopes} | fields
        return Client(self.operator.change("POST", f"{self.path}/tokens", token)["secret"], token["id"])


def ends(job, status):
    output, errors = job.communicate(timeout=60)
    assert job.returncode == status, errors
    return output


@pytest.fixture
def project():
    project = Project()
    yield project
    for job in project.jobs:
        if job.poll() is None:
            os.killpg(job.pid, signal.SIGKILL)
    project.remove()


def test_jobs_survive_the_loss_of_their_node(project, tmp_path):
    victim = leader()
    endpoints = os.environ["BANDERA_ENDPOINTS"].split(",")
    endpoints.insert(0, endpoints.pop(victim - 1))
    servers = "".join(f"server {node} {'' if node == NODES[victim - 1] else 'backup'};" for node in NODES)
    proxy = Proxy(tmp_path, f"upstream nodes {{ {servers} }}", "location / { proxy_pass http://nodes; }")
    try:
        job = project.waiting(JOB, BANDERA_ENDPOINTS=",".join(endpoints), BANDERA_REGION="")
        project.catch_up()
        release = project.deploy.get(f"{project.flag}/release/wait?for=running").json()["id"]
        curl = project.job(REPEATING_CURL, RELEASE=str(release), BANDERA_WEB=proxy.address)
        project.control("skip")
        kill_node(victim)
        assert job.poll() is None and curl.poll() is None
        bandera("release", "skip", KEY, "--step", "2", **project.place)
        for each in job, curl:
            assert json.loads(ends(each, 0))["release"]["state"] == "completed"
    finally:
        proxy.stop()
        start_dead_nodes()


def test_flags_go_from_git_through_review_to_production(project, tmp_path):
    def job(script, token, **variables):
        project.catch_up()
        return ends(project.job(f"cd {tmp_path}\n{script}", BANDERA_TOKEN=token, **variables), 0)

    reviewer = project.approver().token
    bandera("environment", "put", f"{project.name}/production", "--approvals", "1")
    (tmp_path / "flags").mkdir()
    (tmp_path / "flags/checkout.yaml").write_text(f"ignore: [state]\nflags: [{{key: {KEY}, owner: ana}}]")
    (tmp_path / "flags/search.yaml").write_text("flags: [{key: search, enabled: true, status: active}]")
    job(PULL_REQUEST, project.scoped("read").token)
    assert "+ flag search" in (tmp_path / "comment.md").read_text()
    printed = job(MERGE, project.deploy.token, COMMIT="abc")
    assert printed.startswith("Approve proposal ") and job(MERGE, project.deploy.token, COMMIT="abc") == printed
    assert project.operator.get(f"{project.flags}/search").status_code == 404
    job(APPROVE, reviewer, PROPOSAL=printed.split()[-1])
    assert bandera("flag", "get", "search", "--linearizable", **project.place)["enabled"]
    assert job(MERGE, project.deploy.token, COMMIT="abc") == "unchanged\n"


def test_job_rolls_back_after_its_timeout(project):
    ends(project.job(JOB.replace("2h", "100ms")), 7)
    ends(project.job(f"{WAIT} --for rolled_back"), 0)
    ends(project.job(f"{WAIT} --for finished"), 0)
    assert json.loads(ends(project.job(WAIT), 6))["outcome"] == "unreachable"


def test_exit_status_of_curl_tells_the_result(project):
    release = project.start()
    curl = project.job(CURL, RELEASE=release)
    ends(project.job(CURL.replace("7200", "0.3"), RELEASE=release), 28)
    late = project.deploy.get(f"{project.flag}/release/wait?timeout=10ms")
    assert (late.status_code, late.json()["code"]) == (408, "timed_out")
    project.control("abort")
    ends(curl, 22)
    ends(project.job(REPEATING_CURL, RELEASE=release), 22)
    ends(project.job(CURL, RELEASE=project.start("50%:1s, 100%")), 0)


def test_later_release_does_not_end_the_wait(project):
    project.start()
    job = project.waiting(WAIT)
    job.send_signal(signal.SIGSTOP)
    project.control("abort")
    ends(project.job(f"{WAIT} --release {project.start('100%')}"), 0)
    job.send_signal(signal.SIGCONT)
    ends(job, 6)


@pytest.mark.parametrize("decision, status", [("approve", 0), ("reject", 6)])
def test_earlier_release_is_not_taken_for_a_proposed_one(project, decision, status):
    ends(project.job(f"{WAIT} --release {project.start('50%')}"), 0)
    approver = project.approver()
    project.operator.change("PUT", project.environment, {"approvals": 1})
    proposal = project.start("100%", "--propose")
    job = project.waiting(WAIT)
    ends(project.job(f"bandera proposal {decision} {proposal}", BANDERA_TOKEN=approver.token), 0)
    ends(job, status)
    ends(project.job(f"{WAIT} --release {proposal}"), status)


def test_revocation_ends_the_wait(project):
    curl = project.job(CURL, RELEASE=project.start())
    job = project.waiting(WAIT)
    project.revoke(project.deploy)
    ends(curl, 22)
    ends(job, 4)


def test_wrong_requests_are_refused(project):
    ends(project.job(WAIT), 1)
    for options in "--for done", "--timeout 31d", "--timeout soon", "--release 0":
        ends(project.job(f"{WAIT} {options}"), 2)
    release = project.start()
    for query in "for=done", "timeout=2d", "timeout=-1s", f"timeout={2**63}ms", "release=", "release=null":
        assert project.deploy.get(f"{project.flag}/release/wait?{query}").status_code == 400, query
    assert project.deploy.get(f"{project.flags}/other/release/wait?release={release}").status_code == 404
    for fields in {"scopes": ["all"]}, {"scopes": []}, {"scopes": ["read"] * 2}, {"environment": ""}, {"role": "viewer"}:
        token = {"id": "wrong", "environment": "production", "scopes": ["release"]} | fields
        assert project.operator.post(f"{project.path}/tokens", json=token).status_code == 400, fields


@pytest.mark.parametrize(
    "scope, permitted",
    {
        "wait": "releases",
        "read": "releases flags ofrep",
        "rollback": "releases rollback",
        "prepare": "releases flags ofrep draft",
        "release": "releases flags ofrep draft rollout rollback",
        "references": "keys",
    }.items(),
)
def test_scope_limits_the_strongest_role(project, scope, permitted):
    staging = project.environment.replace("production", "staging")
    project.operator.change("PUT", staging, {})
    client = project.scoped(scope, role="organization_admin")
    responses = {
        "releases": client.get(f"{project.environment}/releases"),
        "keys": client.get(f"{project.environment}/scan-keys"),
        "flags": client.get(project.flags),
        "ofrep": client.post("/ofrep/v1/evaluate/flags", json={"context": {"targetingKey": "ana"}}),
        "draft": client.post(project.flags, json={"key": "draft"}),
        "rollout": client.patch(project.flag, json={"rollout_percentage": 10}),
        "rollback": client.post(f"{project.flag}/emergency-rollback?reason=errors"),
        "staging": client.get(f"{staging}/releases"),
        "token": client.post(f"{project.path}/tokens", json={"id": "t", "role": "viewer", "environment": "production"}),
        "panel": Client().post("/panel/sign-in", data={"token": client.token}),
    }
    for name, response in responses.items():
        assert response.status_code in ((200,) if name in permitted.split() else (401, 403)), name
    ends(project.job("bandera panel", BANDERA_TOKEN=client.token), 4)


def test_scope_references_is_enough_for_an_upload(project, tmp_path):
    (tmp_path / "shop.py").write_text(f'enabled("{KEY}")')
    upload = f"bandera flag references {tmp_path} --upload shop --commit 0123abc"
    ends(project.job(upload, BANDERA_TOKEN=project.scoped("references").token), 0)
    ends(project.job(upload), 4)


def test_scopes_are_shown(project):
    assert json.loads(ends(project.job("bandera whoami"), 0))["scopes"] == ["release"]
    assert bandera("token", "list", **project.place)["tokens"][0]["scopes"] == ["release"]
    browser = Client()
    browser.post("/panel/sign-in", data={"token": project.operator.token})
    wait_until(lambda: "only release" in browser.get(f"/panel/{project.name}/production/people").text)
