"""Containers of the image, run by runc. Each host is a network namespace on one bridge."""

import copy
import http.client
import itertools
import json
import os
import subprocess
import time
import uuid
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
PAGE = ROOT / "Sources/Documentation/Operations/Containers.md"
# Addresses of the range that RFC 2544 reserves for benchmarks.
GATEWAY = "198.18.0.1"
MEMORY = 512 << 20


def run(*command, **options):
    result = subprocess.run([str(word) for word in command], capture_output=True, text=True, timeout=400, **options)
    assert result.returncode == 0, f"{command}: {result.stdout}{result.stderr}"
    return result.stdout


def tool(name):
    path = Path(os.environ["BANDERA_TOOLS"], name)
    if not path.exists():
        pytest.skip(f"{name} comes from conda-forge: install micromamba")
    return path


def package(suffix):
    (path,) = Path(os.environ["BANDERA_PACKAGES"]).glob(f"bandera_*.{suffix}")
    return path


def wait_until(condition, seconds=180, pause=0.1):
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < deadline, f"timeout in line {condition.__code__.co_firstlineno}"
        time.sleep(pause)
    return result


def request(address, port, path, method="GET", body=None, headers=None, timeout=30, tls=None):
    """Returns the status, the body and the headers; the status is 0 without a response."""
    kind, options = (http.client.HTTPSConnection, {"context": tls}) if tls else (http.client.HTTPConnection, {})
    connection = kind(address, port, timeout=timeout, **options)
    try:
        connection.request(method, path, body, headers or {})
        response = connection.getresponse()
        return response.status, response.read().decode(), response.headers
    except (OSError, http.client.HTTPException) as error:
        return 0, str(error), {}
    finally:
        connection.close()


def sign_in(address, port, link):
    """Follows a sign-in link through a published port, as a browser does."""
    headers = {"Host": link.netloc, "Origin": f"http://{link.netloc}", "Content-Type": "application/x-www-form-urlencoded"}
    wait_until(lambda: request(address, port, f"{link.path}?{link.query}", headers=headers)[0] == 200)
    status, text, answer = request(address, port, link.path, "POST", link.query, headers)
    assert status == 303, text
    headers["Cookie"] = "; ".join(cookie.split(";")[0] for cookie in answer.get_all("Set-Cookie"))
    status, _, answer = request(address, port, "/panel", headers=headers)
    assert status in (200, 303) and "sign-in" not in answer.get("Location", "")


class Runtime:
    def __init__(self, folder):
        self.folder = folder
        self.numbers = itertools.count(2)
        self.containers = []
        self.runc = ["runc", "--root", folder / "state"]
        run("skopeo", "copy", f"oci-archive:{package('oci.tar')}", f"oci:{folder}/layout:image")
        run("umoci", "unpack", "--image", f"{folder}/layout:image", folder / "bundle")
        self.root = folder / "bundle/rootfs"
        self.spec = json.loads((folder / "bundle/config.json").read_text())
        self.config = json.loads(run("skopeo", "inspect", "--config", "--raw", f"oci:{folder}/layout:image"))["config"]
        self.hosts = folder / "hosts"
        self.hosts.touch()
        self.publish({})
        run("ip", "-batch", "-", input=f"link set lo up\nlink add hub up type bridge\naddress add {GATEWAY}/24 dev hub\n")

    def publish(self, addresses):
        """Replaces the names that containers can resolve."""
        text = "".join(f"{address} {name}\n" for name, address in ({"localhost": "127.0.0.1"} | addresses).items())
        # The file is mounted, so it cannot be replaced; with a fixed size, it is never seen empty.
        with open(self.hosts, "r+") as file:
            file.write(text.ljust(4000, "\n"))

    def volume(self, name, path):
        """A folder that begins with the owner of that path of the image, as a volume of Docker does."""
        folder = self.folder / f"volume-{name}"
        if not folder.exists():
            folder.mkdir()
            covered = (self.root / path[1:]).stat()
            os.chown(folder, covered.st_uid, covered.st_gid)
        return folder

    def clear(self):
        """Kills and returns the containers since the last call."""
        containers, self.containers = self.containers, []
        for container in containers:
            container.kill()
        return containers


class Host:
    """A network namespace with an address that was never used."""

    def __init__(self, runtime, name):
        self.runtime, self.name = runtime, name
        number = next(runtime.numbers)
        self.address, self.link = f"198.18.0.{number}", f"host{number}"
        self.namespace = runtime.folder / self.link
        self.namespace.touch()
        run("unshare", f"--net={self.namespace}", "true")
        run("ip", "link", "add", self.link, "up", "master", "hub", "type", "veth", "peer", "eth0", "netns", self.namespace)
        commands = f"link set lo up\naddress add {self.address}/24 dev eth0\nlink set eth0 up\n"
        run("nsenter", f"--net={self.namespace}", "ip", "-batch", "-", input=commands)

    def remove(self):
        run("ip", "link", "delete", self.link)


class Container:
    """A process with a read-only root, a memory limit and no capabilities. Mounts are (source, target, is read-only)."""

    def __init__(self, host, entrypoint=None, arguments=None, variables=None, mounts=(), memory=MEMORY, folder=None, user=None):
        self.host, runtime = host, host.runtime
        self.id = f"bandera-{uuid.uuid4()}"
        self.bundle = runtime.folder / self.id
        self.bundle.mkdir()
        spec = copy.deepcopy(runtime.spec)
        process = spec["process"]
        variables = dict(line.split("=", 1) for line in process["env"]) | (variables or {})
        process |= {
            "args": (entrypoint or runtime.config["Entrypoint"]) + (arguments or []),
            "env": [f"{name}={value}" for name, value in variables.items()],
            "cwd": folder or process["cwd"],
            "user": user or process["user"],
            "terminal": False,
            "capabilities": {},
            "noNewPrivileges": True,
        }
        spec |= {"hostname": host.name, "root": {"path": str(runtime.root), "readonly": True}}
        spec["mounts"] = [mount for mount in spec["mounts"] if mount["destination"] not in runtime.config["Volumes"]] + [
            {"type": "bind", "source": str(source), "destination": target, "options": ["bind", "ro" if is_read_only else "rw"]}
            for source, target, is_read_only in [*mounts, (runtime.hosts, "/etc/hosts", True)]
        ]
        spec["linux"]["resources"]["memory"] = {"limit": memory}
        for namespace in spec["linux"]["namespaces"]:
            if namespace["type"] == "network":
                namespace["path"] = str(host.namespace)
        (self.bundle / "config.json").write_text(json.dumps(spec))
        with open(self.bundle / "log", "w") as log:
            command = [*runtime.runc, "run", "--bundle", self.bundle, self.id]
            self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        runtime.containers.append(self)

    def log(self):
        return (self.bundle / "log").read_text()

    def execute(self, *command):
        return subprocess.run([*self.host.runtime.runc, "exec", self.id, *command], capture_output=True, text=True, timeout=300)

    def bandera(self, command):
        return json.loads(run(*self.host.runtime.runc, "exec", self.id, "bandera", *command.split(), "--timeout", "60s"))

    def is_healthy(self):
        assert self.process.poll() is None, self.log()
        return self.execute(*self.host.runtime.config["Healthcheck"]["Test"][1:]).returncode == 0

    def stop(self, seconds=60):
        """Returns the exit status after SIGTERM, which runc passes on."""
        self.process.terminate()
        return self.process.wait(seconds)

    def kill(self):
        while self.process.poll() is None:
            subprocess.run([*self.host.runtime.runc, "kill", self.id, "KILL"], capture_output=True)
            time.sleep(0.05)
