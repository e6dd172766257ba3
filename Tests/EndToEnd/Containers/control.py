"""A real control plane of Kubernetes on loopback: etcd, the API server, and the controllers that the chart needs."""

import contextlib
import json
import os
import secrets
import ssl
import subprocess

from runtime import GATEWAY, ROOT, request, run, tool, wait_until

PORT = 6443
NAMESPACE = "flags"
CONTROLLERS = "statefulset,job,endpoint,disruption,garbagecollector,serviceaccount,pvc-protection"
CUSTOM_KINDS = {"cert-manager.io": ["Certificate", "Issuer"], "monitoring.coreos.com": ["ServiceMonitor", "PrometheusRule"]}


class ControlPlane(contextlib.ExitStack):
    def __init__(self, folder):
        super().__init__()
        self.folder, self.token, self.tls = folder, secrets.token_hex(), None
        self.variables = {"PATH": os.environ["PATH"], "HOME": str(folder), "KUBECONFIG": str(folder / "kubeconfig")}

    def start(self):
        self.write_credentials()
        self.spawn("etcd", "--data-dir=etcd", "--unsafe-no-fsync")
        self.spawn(
            "kube-apiserver",
            "--etcd-servers=http://127.0.0.1:2379",
            "--bind-address=127.0.0.1",
            f"--secure-port={PORT}",
            f"--advertise-address={GATEWAY}",
            "--endpoint-reconciler-type=none",
            "--service-cluster-ip-range=198.19.0.0/24",
            "--tls-cert-file=server.pem",
            "--tls-private-key-file=key.pem",
            "--token-auth-file=tokens",
            "--authorization-mode=RBAC",
            "--service-account-issuer=test",
            "--service-account-key-file=key.pem",
            "--service-account-signing-key-file=key.pem",
        )
        wait_until(lambda: self.call("GET", "/readyz")[0] == 200)
        for group, kinds in CUSTOM_KINDS.items():
            for kind in kinds:
                self.define(group, kind)
        options = ["--kubeconfig=kubeconfig", "--leader-elect=false", "--secure-port=0", f"--controllers={CONTROLLERS}"]
        self.spawn("kube-controller-manager", *options)
        self.kubectl("create", "namespace", NAMESPACE)
        modes = [f"pod-security.kubernetes.io/{mode}=restricted" for mode in ("enforce", "warn")]
        self.kubectl("label", "namespace", NAMESPACE, *modes)

    def write_credentials(self):
        command = "req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out server.pem -subj /CN=test"
        run("openssl", *command.split(), "-addext", "subjectAltName=IP:127.0.0.1", cwd=self.folder)
        self.tls = ssl.create_default_context(cafile=self.folder / "server.pem")
        (self.folder / "tokens").write_text(f"{self.token},admin,1,system:masters\n")
        cluster = {"server": f"https://127.0.0.1:{PORT}", "certificate-authority": "server.pem"}
        config = {
            "clusters": [{"name": "test", "cluster": cluster}],
            "users": [{"name": "test", "user": {"token": self.token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test", "namespace": NAMESPACE}}],
            "current-context": "test",
        }
        (self.folder / "kubeconfig").write_text(json.dumps({"apiVersion": "v1", "kind": "Config"} | config))

    def spawn(self, name, *options):
        with open(self.folder / f"{name}.log", "w") as log:
            process = subprocess.Popen([tool(name), *options], cwd=self.folder, env=self.variables, stdout=log, stderr=log)
        self.callback(process.wait)
        self.callback(process.kill)

    def define(self, group, kind):
        """Defines a kind of an operator that is not installed; the server accepts any content."""
        plural = f"{kind.lower()}s"
        schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
        version = {"name": "v1", "served": True, "storage": True, "schema": schema}
        spec = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": [version]}
        definition = {"metadata": {"name": f"{plural}.{group}"}, "spec": spec}
        assert self.call("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)[0] == 201
        wait_until(lambda: self.call("GET", f"/apis/{group}/v1/{plural}")[0] == 200)

    def call(self, method, path, body=None):
        """A relative path is one of the core API, in the namespace."""
        path = path if path.startswith("/") else f"/api/v1/namespaces/{NAMESPACE}/{path}"
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": kind}
        return request("127.0.0.1", PORT, path, method, body and json.dumps(body), headers, tls=self.tls)

    def list(self, plural):
        status, text, _ = self.call("GET", plural)
        assert status == 200, text
        return {item["metadata"]["name"]: item for item in json.loads(text)["items"]}

    def kubectl(self, *arguments, **options):
        return run(tool("kubectl"), "--warnings-as-errors", *arguments, env=self.variables, **options)

    def helm(self, *arguments):
        return run(tool("helm"), *arguments, env=self.variables, cwd=ROOT)
