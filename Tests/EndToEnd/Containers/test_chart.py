"""The Helm chart: what the API server says to it, and the life of a release whose pods really run."""

import contextlib
import itertools
import json
import os
import random
import re
import shlex
import shutil
import subprocess
import threading
import time
from pathlib import Path
from urllib.parse import urlsplit

import pytest
import yaml

from kubelet import Kubelet
from runtime import MEMORY, PAGE, ROOT, Container, Host, request, run, sign_in, tool, wait_until

CHART = ROOT / "cluster/chart"
PODS = [f"bandera-{ordinal}" for ordinal in range(3)]
RELAY = "--set=relays.replicas=1,relays.environments[0].environment=acme/production,relays.environments[0].secretName=token"


def render(*options):
    return list(filter(None, yaml.safe_load_all(run(tool("helm"), "template", "bandera", CHART, *options))))


def documented(start):
    """The words of the first command of the page that begins like this."""
    return shlex.split(re.search(rf"^{re.escape(start)}.*", PAGE.read_text().replace("\\\n", ""), re.MULTILINE)[0])


@pytest.fixture
def production(tmp_path):
    (tmp_path / "values.yaml").write_text(re.search(r"```yaml\n(.*?)```", PAGE.read_text(), re.DOTALL)[1])
    return f"--values={tmp_path}/values.yaml"


@pytest.mark.parametrize("setting", ["replicas=5", "restore.enabled=true", "recover.ordinal=1"])
def test_the_api_server_accepts_every_object_as_restricted(control, production, setting):
    control.helm("lint", "--strict", CHART, production, f"--set={setting}")
    objects = render(production, f"--set={setting}")
    control.kubectl("apply", "--server-side", "--dry-run=server", "--validate=strict", "-f", "-", input=yaml.dump_all(objects))
    kinds = {item["kind"]: item for item in objects}
    assert {"Certificate", "Ingress", "Issuer", "PodDisruptionBudget", "ServiceMonitor"} < set(kinds)
    assert kinds["PrometheusRule"]["spec"] == yaml.safe_load((ROOT / "cluster/observability/alerts.yml").read_text())
    assert any("-init-" in item["metadata"]["name"] for item in objects) == (setting == "replicas=5")

    del kinds["StatefulSet"]["spec"]["template"]["spec"]["securityContext"]
    with pytest.raises(AssertionError, match="violate PodSecurity"):
        control.kubectl("apply", "--dry-run=server", "-f", "-", input=yaml.dump(kinds["StatefulSet"]))


def test_relays_are_restricted_and_have_valid_settings(control, production, tmp_path):
    page = PAGE.with_name("Relays.md").read_text()
    (tmp_path / "relays.yaml").write_text(re.search(r"```yaml\n(.*?)```", page, re.DOTALL)[1])
    (relays,) = [item for item in render(production, f"--values={tmp_path}/relays.yaml") if item["kind"] == "Deployment"]
    control.kubectl("apply", "--server-side", "--dry-run=server", "--validate=strict", "-f", "-", input=yaml.dump(relays))
    (container,) = relays["spec"]["template"]["spec"]["containers"]
    (archive,) = Path(os.environ["BANDERA_PACKAGES"]).glob("bandera_*.tar.gz")
    run("tar", "-xzf", archive, "-C", tmp_path, "bandera/bin/bandera")
    program = tmp_path / "bandera/bin/bandera"
    run(program, "certificates", "init", "--cluster", "bandera", "--directory", tmp_path / "pki")
    variables = {item["name"]: item["value"] for item in container["env"]} | {"BANDERA_CA": f"{tmp_path}/pki/ca.pem"}
    subprocess.run([program, *container["args"], "--check"], env=variables, check=True)


def pods(objects):
    return [item["spec"]["template"] for item in objects if item["kind"] in ("StatefulSet", "Deployment", "Job")]


@pytest.mark.parametrize("job", ["init.when=always", "recover.ordinal=1"])
def test_the_usual_values_reach_every_pod(production, job):
    digest = "sha256:" + "ab" * 32
    usual = f"image.digest={digest},serviceAccount.name=flags,service.type=LoadBalancer,podLabels.team=core"
    objects = render(production, RELAY, f"--set={usual},{job}", r"--set=podLabels.app\.kubernetes\.io/component=other")
    assert len(pods(objects)) == 3
    for pod in pods(objects):
        labels = pod["metadata"]["labels"]
        assert labels["team"] == "core" and labels.get("app.kubernetes.io/component") != "other"
        assert pod["spec"]["serviceAccountName"] == "flags"
        assert [container["image"] for container in pod["spec"]["containers"]] == [f"bandera@{digest}"]
    assert [item["metadata"]["name"] for item in objects if item["kind"] == "ServiceAccount"] == ["flags"]
    types = {item["metadata"]["name"]: item["spec"].get("type") for item in objects if item["kind"] == "Service"}
    assert types == {"bandera": "LoadBalancer", "bandera-nodes": None, "bandera-relays": None}


@pytest.mark.parametrize("name, used", [("", "default"), ("flags", "flags")])
def test_an_existing_service_account_is_not_created(production, name, used):
    objects = render(production, f"--set=serviceAccount.create=false,serviceAccount.name={name}")
    assert {pod["spec"]["serviceAccountName"] for pod in pods(objects)} == {used}
    assert "ServiceAccount" not in {item["kind"] for item in objects}


def test_nodes_and_relays_listen_on_ipv6(production):
    variables = [item for pod in pods(render(production, RELAY, "--set=ipv6=true")) for item in pod["spec"]["containers"][0]["env"]]
    addresses = {item["value"] for item in variables if re.search("__LISTEN__|__ADDRESS$", item["name"])}
    assert addresses == {f"[::]:{port}" for port in (7001, 7101, 7201, 7301, 8016)}


@pytest.mark.parametrize("is_enabled", [True, False])
def test_a_parent_chart_can_turn_it_off(tmp_path, is_enabled):
    shutil.copytree(CHART, tmp_path / "charts/bandera")
    dependency = {"name": "bandera", "version": "*", "condition": "bandera.enabled"}
    (tmp_path / "Chart.yaml").write_text(yaml.dump({"apiVersion": "v2", "name": "shop", "version": "1.0.0", "dependencies": [dependency]}))
    text = run(tool("helm"), "template", "shop", tmp_path, f"--set=bandera.enabled={str(is_enabled).lower()},bandera.tls.secretName=tls")
    assert ("StatefulSet" in text) == is_enabled


@pytest.mark.parametrize(
    "setting, complaint",
    [
        ("replica=3", "replica"),
        ("replicas=0", "replicas"),
        ("tls.secretName=both", "either tls.secretName"),
        ("tls.certManager.enabled=false", "either tls.secretName"),
        ("ingress.trustedProxies=null", "trustedProxies"),
        ("backup.claimName=both", "one destination"),
        ("restore.enabled=true,backup.s3.url=", "place of the backups"),
        ("recover.ordinal=3", "names no pod"),
        ("relays.replicas=1", "relays.environments"),
        ("service.type=ExternalName", "type"),
        ("image.digest=latest", "digest"),
    ],
)
def test_wrong_values_are_rejected(production, setting, complaint):
    command = [tool("helm"), "template", "bandera", CHART, production, f"--set={setting}"]
    result = subprocess.run(command, capture_output=True, text=True)
    assert result.returncode == 1 and complaint in result.stderr


@pytest.fixture
def pki(runtime, tmp_path):
    """Runs the page's commands for certificates in the image; returns the folder that contains pki."""
    folder, host = runtime.volume(tmp_path.name, "/var/lib/bandera"), Host(runtime, "operator")
    for start in ("init", "issue node", "issue operator"):
        container = Container(
            host, arguments=documented(f"bandera certificates {start}")[1:], mounts=[(folder, "/var/lib/bandera", False)]
        )
        assert container.process.wait(180) == 0, container.log()
    return folder


def test_a_node_accepts_the_settings_for_production(runtime, production, pki):
    (pod,) = (item["spec"]["template"]["spec"] for item in render(production) if item["kind"] == "StatefulSet")
    (spec,) = pod["containers"]
    for name, file in {"ca.crt": "ca.pem", "tls.crt": "node-1.pem", "tls.key": "node-1-key.pem"}.items():
        (pki / name).symlink_to(f"pki/{file}")
    (pki / "passphrase").write_text("a passphrase for the test")
    variables = {item["name"]: item["value"] for item in spec["env"]} | {"AWS_ACCESS_KEY_ID": "a", "AWS_SECRET_ACCESS_KEY": "b"}
    mounts = [(pki, mount["mountPath"], True) for mount in spec["volumeMounts"]]
    node = Container(Host(runtime, PODS[2]), None, [*spec["args"], "--check"], variables, mounts)
    assert node.process.wait(180) == 0, node.log()


class Release(contextlib.AbstractContextManager):
    """The release of the page, and a client that writes through its service all the time."""

    def __init__(self, control, kubelet):
        self.control, self.kubelet = control, kubelet
        self.acknowledged, self.token = set(), None
        self.ended = threading.Event()
        self.writer = threading.Thread(target=self.write)
        self.writer.start()

    def __exit__(self, *_):
        self.ended.set()
        self.writer.join()

    def write(self):
        for number in itertools.count():
            if self.ended.wait(0.02):
                return
            if self.token and (addresses := self.kubelet.ready):
                path = f"/api/v1/organizations/acme/companies/c{number}"
                headers = {"Authorization": f"Bearer {self.token}"}
                if request(random.choice(addresses), 7201, path, "PUT", "{}", headers, timeout=2)[0] in (200, 201):
                    self.acknowledged.add(f"c{number}")

    def install(self, *settings):
        values = f"backup.claimName=backups,backup.interval=5s,resources.limits.memory={MEMORY >> 20}Mi,resources.requests=null"
        self.control.helm(*documented("helm install")[1:], *(f"--set={text}" for text in (values, *settings)))

    def follow(self, start, *options):
        program, *arguments = documented(start)
        getattr(self.control, program)(*arguments, *options)

    def node(self, ordinal):
        return self.kubelet.pods[PODS[ordinal]].containers["bandera"]

    def addresses(self):
        return {self.kubelet.pods[name].host.address for name in PODS}

    def lose(self, *ordinals):
        """Kills nodes, and gives their pods new volumes."""
        self.control.kubectl("delete", "pvc", "--wait=false", *(f"data-{PODS[ordinal]}" for ordinal in ordinals))
        for ordinal in ordinals:
            self.kubelet.pods[PODS[ordinal]].deleted.set()
            self.node(ordinal).kill()
        self.control.kubectl("delete", "pod", "--ignore-not-found", *(PODS[ordinal] for ordinal in ordinals))

    def await_log(self, ordinal, container, text):
        def log():
            pod = self.kubelet.pods[PODS[ordinal]]
            return pod.containers[container].log() if container in pod.containers and not pod.deleted.is_set() else ""

        wait_until(lambda: text in log())

    def check(self, step, ids, doubtful=frozenset()):
        """Waits for three voters and for new writes. All acknowledged writes must exist, except doubtful ones."""

        def voters():
            result = self.node(2).execute("bandera", "cluster", "status")
            nodes = json.loads(result.stdout)["nodes"] if result.stdout else []
            return {node["name"]: int(node["id"]) for node in nodes if node["role"] in ("leader", "follower")}

        wait_until(lambda: set(self.kubelet.ready) == self.addresses())
        wait_until(lambda: voters() == dict(zip(PODS, ids)))
        count = len(self.acknowledged)
        wait_until(lambda: len(self.acknowledged) > count + 20)
        expected = set(self.acknowledged)
        self.node(0).bandera("cluster verify")
        lost = expected - {company["id"] for company in self.node(0).bandera("company list --organization acme")["companies"]}
        print(f"{step}: {len(expected)} acknowledged writes, {len(lost)} lost, of {len(doubtful)} that may be")
        assert lost <= doubtful and self.kubelet.crashes == []
        self.acknowledged -= lost


@pytest.fixture
def release(control, runtime, pki):
    for kind in ("generic", "tls"):
        control.kubectl(*documented(f"kubectl create secret {kind}")[1:], cwd=pki)
    claim = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Gi"}}}
    assert control.call("POST", "persistentvolumeclaims", {"metadata": {"name": "backups"}, "spec": claim})[0] == 201
    with Kubelet(control, runtime) as kubelet, Release(control, kubelet) as release:
        yield release


def install(release):
    start = time.monotonic()
    release.install()
    print(f"\nhelm install --wait: {time.monotonic() - start:.1f} s")
    node = release.node(0)
    link = node.bandera(" ".join(documented("kubectl exec bandera-0 -- bandera panel")[5:]))["link"]
    sign_in(node.host.address, 7201, urlsplit(link))
    assert "bandera_ready 1" in request(node.host.address, 7301, "/metrics")[1]
    node.bandera("organization put acme")
    release.token = node.bandera("token create writer --organization acme --role organization_admin --expires 1d")["secret"]
    release.check("install", [1, 2, 3])
    assert [member["region"] for member in node.bandera("cluster status")["nodes"]] == ["MX", "CO", "AR"]
    budget = ["poddisruptionbudget/bandera", "--for=jsonpath={.status.disruptionsAllowed}=1", "--timeout=3m"]
    release.control.kubectl("wait", *budget)


def update_and_move(release):
    old = release.addresses()
    release.control.helm("upgrade", "bandera", CHART, "--reuse-values", "--set=logFormat=text", "--wait")
    assert not old & release.addresses() and release.control.kubectl("get", "jobs", "-o", "name") == ""
    release.check("rolling update", [1, 2, 3])

    old = release.addresses()
    release.control.kubectl("delete", "pod", *PODS)
    wait_until(lambda: not old & release.addresses())
    release.check("all addresses changed at once", [1, 2, 3])


def lose_one_volume(release):
    release.lose(1)
    release.await_log(1, "bandera", "bandera cluster remove 2")
    release.node(0).bandera(" ".join(documented("kubectl exec bandera-0 -- bandera cluster remove")[5:]))
    release.check("one lost volume", [1, 102, 3])


def lose_two_volumes(release):
    safe = set(release.acknowledged)
    # After this, the survivor has them all.
    release.node(2).bandera("cluster verify")
    release.lose(0, 1)
    for ordinal in (0, 1):
        release.await_log(ordinal, "bandera", "waiting for a leader")
    doubtful = release.acknowledged - safe
    release.follow("helm upgrade bandera cluster/chart --reuse-values --set recover.ordinal=2")
    release.follow("helm upgrade bandera cluster/chart --reuse-values --set recover.ordinal=-1")
    release.check("two lost volumes", [101, 202, 3], doubtful)


def restore(release):
    safe = set(release.acknowledged)
    revision = int(release.node(0).bandera("organization put acme --name Saved")["revision"])
    backups = release.kubelet.pods[PODS[0]].volumes["backups"]
    wait_until(lambda: any(int(path.stem.rsplit("-r", 1)[1]) >= revision for path in backups.glob("bandera-*.backup")))
    release.follow("helm uninstall")
    release.follow("kubectl delete pvc -l")
    doubtful = release.acknowledged - safe
    release.install("restore.enabled=true", "replaceLost=true", "init.when=always")
    release.check("restore", [1, 2, 3], doubtful)


def keep_a_stopped_cluster(release):
    """With restore.enabled left on, an empty first pod must not replace members that are only down."""
    release.kubelet.held |= set(PODS[1:])
    release.control.kubectl("delete", "pod", *PODS[1:])
    release.lose(0)
    release.await_log(0, "restore", "may still have the data")
    release.kubelet.held.clear()
    release.await_log(0, "restore", "may still be running")
    release.check("an empty first pod beside stopped members", [101, 2, 3])


def test_a_release_keeps_its_writes_through_updates_and_losses(release):
    for step in (install, update_and_move, lose_one_volume, lose_two_volumes, restore, keep_a_stopped_cluster):
        step(release)
