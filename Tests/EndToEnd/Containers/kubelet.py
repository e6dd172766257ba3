"""Stands in for the scheduler, the kubelet, the volumes and the DNS of Kubernetes.

It runs the pods that the real controllers create, with their commands, variables, volumes, users, memory limits and probes.
"""

import base64
import contextlib
import os
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from control import NAMESPACE
from runtime import Container, Host, request

PAUSE = 0.25


class Kubelet(contextlib.AbstractContextManager):
    def __init__(self, control, runtime):
        self.control, self.runtime = control, runtime
        # By name: the newest pods; those that must not start yet; the containers that ended without a request to.
        self.pods, self.held, self.crashes = {}, set(), []
        self.ready = []
        self.ended = threading.Event()
        self.threads = ThreadPoolExecutor(32)
        self.tasks = [self.threads.submit(self.watch)]

    def __exit__(self, *_):
        self.ended.set()
        self.threads.shutdown()
        for task in self.tasks:
            task.result()

    def watch(self):
        while not self.ended.wait(PAUSE):
            claims, pods = self.control.list("persistentvolumeclaims"), self.control.list("pods")
            for name, pod in list(self.pods.items()):
                metadata = pods.get(name, {}).get("metadata", {})
                if metadata.get("uid") != pod.uid or "deletionTimestamp" in metadata:
                    pod.deleted.set()
            for name, pod in pods.items():
                if "nodeName" not in pod["spec"] and name not in self.held:
                    self.schedule(pod, claims)
            self.resolve()

    def schedule(self, pod, claims):
        volumes = {}
        for volume in pod["spec"]["volumes"]:
            if "persistentVolumeClaim" in volume:
                claim = claims.get(volume["persistentVolumeClaim"]["claimName"])
                if not claim or "deletionTimestamp" in claim["metadata"]:
                    return
                volumes[volume["name"]] = self.folder(claim, pod, 0o2775)
            else:
                secret = self.control.list("secrets")[volume["secret"]["secretName"]]
                folder = volumes[volume["name"]] = self.folder(secret, pod, 0o2755)
                for key, data in secret["data"].items():
                    if not (folder / key).exists():
                        (folder / key).write_bytes(base64.b64decode(data))
                        (folder / key).chmod(volume["secret"]["defaultMode"])
        metadata = {key: pod["metadata"][key] for key in ("name", "uid")}
        if self.control.call("POST", "bindings", {"metadata": metadata, "target": {"name": "machine"}})[0] == 201:
            self.pods[metadata["name"]] = Pod(self, pod, volumes)
            self.tasks.append(self.threads.submit(self.pods[metadata["name"]].live))

    def folder(self, source, pod, mode):
        """The folder of a claim or a Secret. It belongs to root and to the pod's fsGroup."""
        folder = self.runtime.folder / source["metadata"]["uid"]
        folder.mkdir(exist_ok=True)
        os.chown(folder, 0, pod["spec"]["securityContext"]["fsGroup"])
        folder.chmod(mode)
        return folder

    def resolve(self):
        names, ready = {}, []
        for service, endpoints in self.control.list("endpoints").items():
            for address in (address for subset in endpoints.get("subsets", []) for address in subset.get("addresses", [])):
                if "hostname" in address:
                    names[f"{address['hostname']}.{service}.{NAMESPACE}.svc.cluster.local"] = address["ip"]
                else:
                    ready.append(address["ip"])
        self.runtime.publish(names)
        self.ready = ready


class Pod:
    def __init__(self, kubelet, pod, volumes):
        self.kubelet, self.spec, self.volumes = kubelet, pod["spec"], volumes
        self.name, self.uid = pod["metadata"]["name"], pod["metadata"]["uid"]
        self.host = Host(kubelet.runtime, self.spec.get("hostname", self.name))
        self.deleted = threading.Event()
        # The newest container of each name.
        self.containers = {}

    def report(self, phase, is_ready=False):
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        condition = {"type": "Ready", "status": str(is_ready), "lastTransitionTime": now}
        status = {"phase": phase, "podIP": self.host.address, "podIPs": [{"ip": self.host.address}], "conditions": [condition]}
        self.kubelet.control.call("PATCH", f"pods/{self.name}/status", {"metadata": {"uid": self.uid}, "status": status})

    def goes_on(self, pause):
        return not self.deleted.wait(pause) and not self.kubelet.ended.is_set()

    def live(self):
        self.report("Pending")
        (main,) = self.spec["containers"]
        for spec in [*self.spec.get("initContainers", []), main]:
            pause = 0
            while self.goes_on(pause):
                status = self.run(spec)
                if spec is main and self.spec["restartPolicy"] == "Always":
                    if self.goes_on(0):
                        self.kubelet.crashes.append(self.containers[spec["name"]].log())
                elif status == 0:
                    break
                pause = 1
        self.report("Succeeded")
        self.host.remove()
        while self.goes_on(PAUSE):
            pass
        options = {"gracePeriodSeconds": 0, "preconditions": {"uid": self.uid}}
        self.kubelet.control.call("DELETE", f"pods/{self.name}", options)

    def start(self, spec):
        fields = {"metadata.name": self.name}
        variables = {
            item["name"]: fields[item["valueFrom"]["fieldRef"]["fieldPath"]] if "valueFrom" in item else item.get("value", "")
            for item in spec["env"]
        }
        mounts = [(self.volumes[mount["name"]], mount["mountPath"], mount.get("readOnly")) for mount in spec["volumeMounts"]]
        limit = spec["resources"]["limits"]["memory"]
        memory = int(limit[:-2]) << {"Mi": 20, "Gi": 30}[limit[-2:]]
        context = self.spec["securityContext"]
        user = {"uid": context["runAsUser"], "gid": context["runAsGroup"], "additionalGids": [context["fsGroup"]]}
        return Container(self.host, spec.get("command"), spec.get("args"), variables, mounts, memory, user=user)

    def run(self, spec):
        container = self.containers[spec["name"]] = self.start(spec)
        ports = {port["name"]: port["containerPort"] for port in spec.get("ports", [])}
        liveness, readiness = (Probe(spec.get(kind), self.host.address, ports) for kind in ("livenessProbe", "readinessProbe"))
        reported = None
        while container.process.poll() is None and self.goes_on(PAUSE) and liveness.verdict() is not False:
            is_ready = bool(readiness.verdict())
            if spec in self.spec["containers"] and is_ready != reported:
                self.report("Running", reported := is_ready)
        time.sleep(spec["lifecycle"]["preStop"]["sleep"]["seconds"] if "lifecycle" in spec and self.deleted.is_set() else 0)
        status = container.stop(self.spec["terminationGracePeriodSeconds"])
        assert status in (0, -9, 137) or "readinessProbe" not in spec or not self.deleted.is_set(), container.log()
        return status


class Probe:
    def __init__(self, spec, address, ports):
        self.spec, self.address, self.ports = spec, address, ports
        self.due, self.failures, self.result = 0, 0, None

    def verdict(self):
        """None until the probe has succeeded, or has failed often enough."""
        if self.spec and time.monotonic() >= self.due:
            self.due = time.monotonic() + self.spec["periodSeconds"]
            target = self.spec["httpGet"]
            status = request(self.address, self.ports[target["port"]], target["path"], timeout=self.spec["timeoutSeconds"])[0]
            self.failures = 0 if 200 <= status < 400 else self.failures + 1
            if not 0 < self.failures < self.spec["failureThreshold"]:
                self.result = self.failures == 0
        return self.result
