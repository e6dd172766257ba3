"""The image alone, and as the services of the Compose file."""

import json
import re
import socket
import ssl
import statistics
import time
from urllib.parse import urlsplit

import yaml

from runtime import PAGE, ROOT, Container, Host, package, request, run, sign_in, tool, wait_until

DATA = "/var/lib/bandera"


def link(container, pattern):
    return urlsplit(wait_until(lambda: re.search(pattern, container.log()))[0])


def test_both_archives_have_the_same_image(runtime, tmp_path):
    run("skopeo", "copy", f"docker-archive:{package('docker.tar')}", f"dir:{tmp_path}")
    docker, oci = (
        run("skopeo", "inspect", "--config", "--raw", f"{kind}-archive:{package(kind + '.tar')}") for kind in ("docker", "oci")
    )
    assert docker == oci
    version = runtime.config["Labels"]["org.opencontainers.image.version"]
    assert yaml.safe_load((ROOT / "cluster/chart/Chart.yaml").read_text())["appVersion"] == version
    assert runtime.spec["process"]["user"]["uid"] != 0
    assert len(ssl.create_default_context(cafile=runtime.root / "etc/ssl/certs/ca-certificates.crt").get_ca_certs()) > 100
    size = sum(path.lstat().st_size for path in runtime.root.rglob("*") if path.is_file())
    print(f"\nimage: {package('oci.tar').stat().st_size / 1e6:.0f} MB, unpacked {size / 1e6:.0f} MB")


def test_without_settings_it_is_a_single_node_for_other_hosts(runtime):
    host, volume = Host(runtime, "3f2a9c1b7d4e"), runtime.volume("single", DATA)
    node = Container(host, mounts=[(volume, DATA, False)])
    assert link(node, r"https://\S+/panel/\S+").netloc == "localhost:7201"
    wait_until(node.is_healthy)
    assert "memory_limit=512 MiB" in node.log()
    tls = ssl.create_default_context(cafile=volume / "single/pki/ca.pem")
    tls.wrap_socket(socket.create_connection((host.address, 7201)), server_hostname="localhost").close()
    socket.create_connection((host.address, 7001)).close()
    node.bandera("organization put acme --time-zone America/Mexico_City")
    assert node.stop() == 0

    variables = dict(re.findall(r"-e (BANDERA__\w+)=(\S+)", PAGE.read_text()))
    node = Container(host, variables=variables, mounts=[(volume, DATA, False)])
    sign_in(host.address, 7201, link(node, r"http://\S+/panel/\S+"))
    assert request(host.address, 7201, "/panel/_manual/es/Operations/Containers.md")[0] == 200
    assert "America/Mexico_City" in json.dumps(node.bandera("organization list"))


def test_a_crash_prints_function_names_and_no_memory(runtime):
    node = Container(Host(runtime, "crashing"), mounts=[(runtime.volume("crashing", DATA), DATA, False)])
    wait_until(node.is_healthy)
    run(*runtime.runc, "kill", node.id, "ABRT")
    wait_until(lambda: "Backtrace took" in node.log())
    assert "SelectableEventLoop.run" in node.log() and "Registers" not in node.log()
    node.kill()


def test_the_time_until_a_new_node_is_ready(runtime):
    seconds = []
    for number in range(9):
        host, volume = Host(runtime, "new"), runtime.volume(f"new-{number}", DATA)
        start = time.monotonic()
        node = Container(host, variables={"BANDERA__PROBES__ADDRESS": "0.0.0.0:7301"}, mounts=[(volume, DATA, False)])
        wait_until(lambda: request(host.address, 7301, "/readyz")[0] == 200, pause=0.01)
        seconds.append(time.monotonic() - start)
        assert node.stop() == 0
    print(f"\nfrom run to ready: {statistics.median(seconds):.2f} s ({min(seconds):.2f} to {max(seconds):.2f})")


def test_the_compose_file_starts_three_regions_with_the_example(runtime):
    file = ROOT / "cluster/container/compose.yaml"
    services = json.loads(run(tool("docker-compose"), "-f", file, "config", "--format", "json"))["services"]
    nodes = {name: service for name, service in services.items() if "ports" in service}

    def start(name):
        service = services[name]
        mounts = [
            (runtime.volume(volume["source"], volume["target"]), volume["target"], volume.get("read_only"))
            for volume in service["volumes"]
        ]
        words = service["entrypoint"], service["command"]
        return Container(hosts[name], *words, service.get("environment"), mounts, folder=service.get("working_dir"))

    # The second round is 'down' and 'up': the same volumes, and other addresses.
    for name in ("first", "second"):
        hosts = {name: Host(runtime, service.get("hostname", "3f2a9c1b7d4e")) for name, service in services.items()}
        runtime.publish({name: host.address for name, host in hosts.items()})
        published = {
            int(port["published"]): (hosts[name].address, port["target"]) for name in nodes for port in nodes[name]["ports"]
        }
        begin = time.monotonic()
        assert start("certificates").process.wait(180) == 0
        running = [start(name) for name in nodes]
        example = start("example")
        assert example.process.wait(300) == 0, example.log()
        print(f"\ncompose, {name} start until the links: {time.monotonic() - begin:.1f} s")
        panel, shop = link(example, r"http://\S+/panel/\S+"), link(example, r"http://\S+/shop/\S+")
        sign_in(*published[panel.port], panel)
        assert request(*published[shop.port], shop.path)[0] == 200
        assert [node["region"] for node in running[0].bandera("cluster status")["nodes"]] == ["MX", "CO", "AR"]
        running[1].bandera("flag rollout crm_advanced_features 50")
        for node in running:
            wait_until(node.is_healthy)
        assert [node.stop() for node in running] == [0, 0, 0]
