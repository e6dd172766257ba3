"""Measures the failover of many Go clients over TLS. The script `failover` runs it."""

import argparse
import json
import os
import time
from contextlib import ExitStack
from pathlib import Path

from cluster import HOME
from drivers import Program
from operated import Cluster
from programs import script

REGIONS = {1: "MX", 2: "CO", 3: "AR"}
# With up to four connections for each client, a process stays below 10,000 open files.
CLIENTS_PER_PROCESS = 2_000
# A client opens its standby within 10 seconds.
SETTLING_SECONDS = 20
HALVES = ("with", "without")


def start(cluster):
    """Starts a node with HTTPS in each region, creates a flag, and returns a token."""
    for node in cluster.nodes:
        settings = json.loads(node.config.read_text())
        settings["web"] |= {name: settings["tls"][name] for name in ("certificate", "key")}
        for member in settings["members"]:
            member["region"] = REGIONS[member["id"]]
        node.config.write_text(json.dumps(settings))
    cluster.api = cluster.api.replace("http:", "https:")
    cluster.http.trust_env, cluster.http.verify = False, str(cluster.folder / "ca.pem")
    cluster.start()
    organization, environment = f"{cluster.api}/organizations/acme", f"{cluster.api}/environments/acme/production"
    cluster.http.change("PUT", organization, {})
    cluster.http.change("PUT", environment, {})
    token = cluster.http.change("POST", f"{organization}/tokens", {"id": "app", "role": "server_sdk", "environment": "production"})
    cluster.http.change("POST", f"{environment}/flags", {"key": "a"})
    cluster.wait_until_healthy()
    return token["secret"]


def answer(crowd):
    line = crowd.output.readline()
    assert line, "a process of clients has ended"
    return line


def open_files(node):
    return sum(1 for _ in Path(f"/proc/{node.process.pid}/fd").iterdir())


def processor_seconds(programs):
    """The user and system time that the programs have used so far."""
    rows = (Path(f"/proc/{program.process.pid}/stat").read_text().rpartition(")")[2].split() for program in programs)
    return sum(int(row[11]) + int(row[12]) for row in rows) / os.sysconf("SC_CLK_TCK")


def measure(clients, has_standby, kills_leader, is_idle):
    title = "with standby" if has_standby else "without standby"
    (folder := HOME / title).mkdir()
    with Cluster(folder, len(REGIONS)) as cluster, ExitStack() as stack:
        token = start(cluster)
        leader = int(cluster.http.get(f"{cluster.api}/cluster").json()["leader"])
        victim = next(node for node in cluster.nodes if (node.number == leader) == kills_leader)
        variables = cluster.variables | {
            "BANDERA_WEB": f"https://{victim.web}",
            "BANDERA_REGION": REGIONS[victim.number],
            "BANDERA_ENVIRONMENT": "acme/production",
            "BANDERA_SDK_TOKEN": token,
            "BANDERA_CA": cluster.http.verify,
        }
        crowds = []
        for first in range(0, clients, CLIENTS_PER_PROCESS):
            options = [f"-clients={min(CLIENTS_PER_PROCESS, clients - first)}", f"-standby={has_standby}", f"-idle={is_idle}"]
            crowds.append(stack.enter_context(Program([script("go", "crowd"), *options], variables)))
            answer(crowds[-1])
        time.sleep(SETTLING_SECONDS)

        files = [open_files(node) for node in cluster.nodes]
        for crowd in crowds:
            crowd.socket.sendall(b"\n")
        affected = sum(int(answer(crowd)) for crowd in crowds)
        print(f"{title}: killing node {victim.number} with {affected:,} of {clients:,} clients; the nodes have {files} open files")
        survivors = [node for node in cluster.nodes if node is not victim]
        nodes_before, crowds_before = processor_seconds(survivors), processor_seconds(crowds)
        killed_at = time.time()
        victim.kill()
        times = sorted(moment - killed_at for crowd in crowds for moment in json.loads(answer(crowd)))
        of_nodes, of_crowds = processor_seconds(survivors) - nodes_before, processor_seconds(crowds) - crowds_before
        half, most = times[affected // 2], times[affected * 99 // 100]
        print(f"  live again: half after {half:.2f} s, 99 % after {most:.2f} s, all after {times[-1]:.2f} s")
        print(f"  processor time until then: surviving nodes {of_nodes:.2f} s, clients {of_crowds:.2f} s", flush=True)


def main():
    parser = argparse.ArgumentParser("failover")
    parser.add_argument("--clients", type=int, default=10_000, help="the number of clients (10000)")
    parser.add_argument("--leader", action="store_true", help="kill the leader instead of a follower")
    parser.add_argument("--idle", action="store_true", help="the clients evaluate and report nothing")
    parser.add_argument("--only", choices=HALVES, help="measure only with or only without the standby")
    options = parser.parse_args()
    if options.clients < 1:
        parser.error("--clients must be at least 1")
    for half in [options.only] if options.only else HALVES:
        measure(options.clients, half == "with", options.leader, options.idle)


if __name__ == "__main__":
    main()
