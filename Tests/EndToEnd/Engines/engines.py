"""The stores of raw events, as servers on loopback with their files in a temporary folder."""

import contextlib
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

import psutil
import requests

from cluster import HOST, PORT_BASE, wait_until

ZOOKEEPER = "/usr/share/java/zookeeper.jar"


class Embedded:
    """No engine, and what all engines share."""

    storage = "embedded"
    # The member `events` of the nodes' configuration.
    settings = {}
    user = None
    # The indexes of the servers that hold rows.
    holders = []
    # How many of them hold each row.
    copies = 1

    def __init__(self):
        self.folder = Path(tempfile.mkdtemp())
        self.backup = self.folder.with_suffix(".backup")
        # Those that run, by their index in `commands`.
        self.processes = {}

    def commands(self):
        return []

    def answers(self):
        return True

    def start(self):
        """Starts the servers that do not run."""
        for index, command in enumerate(self.commands()):
            self.launch(index, command)
        self.wait_for(self.answers)

    def launch(self, index, command):
        if index not in self.processes:
            with open(self.folder / "log", "a") as log:
                self.processes[index] = subprocess.Popen(command, cwd=self.folder, user=self.user, stdout=log, stderr=log)

    def wait_for(self, condition):
        def is_ready():
            assert all(process.poll() is None for process in self.processes.values()), (self.folder / "log").read_text()[-2000:]
            with contextlib.suppress(OSError, subprocess.CalledProcessError):
                return condition()

        wait_until(is_ready, 180)

    def signal(self, number, *indexes):
        """Signals these servers, or all, and their children, and returns the processes."""
        family = []
        for process in map(self.processes.get, indexes or self.processes):
            if process.poll() is None:
                # A stopped server starts no further child.
                process.send_signal(signal.SIGSTOP)
                family += [psutil.Process(process.pid), *psutil.Process(process.pid).children()]
        for member in family:
            with contextlib.suppress(psutil.NoSuchProcess):
                member.send_signal(number)
        return family

    def kill(self, *indexes):
        family = self.signal(signal.SIGKILL, *indexes)
        # PostgreSQL does not start while a child of the former server holds its memory.
        wait_until(lambda: all(map(is_halted, family)), 60)
        for index in indexes or list(self.processes):
            self.processes.pop(index).wait()

    def back_up(self):
        """Takes a snapshot of all servers' disks."""

        def copy():
            shutil.rmtree(self.backup, ignore_errors=True)
            return subprocess.run(["cp", "-a", self.folder, self.backup]).returncode == 0

        family = self.signal(signal.SIGSTOP)
        wait_until(lambda: all(is_halted(member, psutil.STATUS_STOPPED) for member in family), 60)
        wait_until(copy, 60)
        self.signal(signal.SIGCONT)

    def restore(self):
        self.kill()
        shutil.rmtree(self.folder)
        self.backup.rename(self.folder)
        self.start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()
        for folder in (self.folder, self.backup):
            shutil.rmtree(folder, ignore_errors=True)


def is_halted(process, *other_states):
    try:
        return process.status() in (psutil.STATUS_ZOMBIE, *other_states)
    except psutil.NoSuchProcess:
        return True


class Postgres(Embedded):
    storage = "postgresql"
    port = str(PORT_BASE + 300)
    settings = {"engine": f"postgresql://bandera@{HOST}:{port}/events"}
    holders = [0]
    # The server refuses to run as root.
    user = "postgres" if os.geteuid() == 0 else None

    def __init__(self):
        super().__init__()
        self.programs = max(Path("/usr/lib/postgresql").glob("*/bin"))
        if self.user:
            shutil.chown(self.folder, self.user)
        command = [self.programs / "initdb", "--no-sync", "-A", "trust", "-U", "postgres", "-E", "UTF8", "--locale=C.UTF-8", "data"]
        subprocess.run(command, cwd=self.folder, user=self.user, check=True, stdout=subprocess.DEVNULL)
        # The nodes own the database and have no other right, as at a provider.
        setup = b"CREATE ROLE bandera LOGIN\nCREATE DATABASE events OWNER bandera\n"
        command = [self.programs / "postgres", "--single", "-D", "data", "postgres"]
        subprocess.run(command, input=setup, cwd=self.folder, user=self.user, check=True, capture_output=True)

    def commands(self):
        # System V memory of a killed server is reused by the next; files in /dev/shm would stay.
        options = ["-h", HOST, "-p", self.port, "-k", "", "-c", "dynamic_shared_memory_type=mmap"]
        return [[self.programs / "postgres", "-D", "data", *options]]

    def answers(self):
        return self.sql("SELECT 1")

    def sql(self, statements, user="postgres"):
        command = [self.programs / "psql", "-XAtq", "-h", HOST, "-p", self.port, "-U", user, "-d", "events", "-c", statements]
        variables = os.environ | {"PGOPTIONS": "-c search_path=bandera,public"}
        return subprocess.run(command, env=variables, check=True, capture_output=True, text=True, timeout=600).stdout.splitlines()

    def run(self, program, *arguments):
        """Runs pg_dump or pg_restore on the database."""
        subprocess.run([self.programs / program, "-h", HOST, "-p", self.port, "-U", "postgres", "-d", "events", *arguments], check=True)

    def counts(self, condition):
        """The rows that each server holds."""
        return [int(self.sql(f"SELECT count(*) FROM feature_usage WHERE {condition}")[0])]

    def size(self):
        self.sql("VACUUM ANALYZE feature_usage")
        return int(self.sql("SELECT pg_total_relation_size('feature_usage')")[0])


class PgBouncer(Postgres):
    """PostgreSQL behind a pool in transaction mode."""

    pool_port = PORT_BASE + 301
    settings = {"engine": f"postgresql://bandera@{HOST}:{pool_port}/events"}

    def commands(self):
        options = {
            "listen_addr": HOST,
            "listen_port": self.pool_port,
            "unix_socket_dir": "",
            "auth_type": "any",
            "pool_mode": "transaction",
            # Successive transactions of a node get different sessions.
            "default_pool_size": 4,
            "server_round_robin": 1,
            "server_login_retry": 1,
            "query_wait_timeout": 10,
        }
        lines = ["[databases]", f"events = host={HOST} port={self.port} user=bandera", "[pgbouncer]"]
        (self.folder / "pool.ini").write_text("\n".join(lines + [f"{name} = {value}" for name, value in options.items()]))
        return [*super().commands(), ["pgbouncer", "pool.ini"]]

    def answers(self):
        with socket.create_connection((HOST, self.pool_port)):
            return super().answers()


class Chdb(Embedded):
    """The current ClickHouse, as one server."""

    storage = "clickhouse"
    ports = [PORT_BASE + 310]
    holders = [0]
    table = "feature_usage"
    settings = {"engine": f"http://{HOST}:{ports[0]}/events"}

    def commands(self):
        return [[sys.executable, Path(__file__).with_name("shim.py"), str(self.ports[0]), "data"]]

    def answers(self):
        return self.sql("SELECT 1")

    def sql(self, statement, *indexes):
        """The answer of each of these servers, or of all."""
        ports = [self.ports[index] for index in indexes or self.holders]
        responses = [requests.post(f"http://{HOST}:{port}", data=statement.encode(), timeout=600) for port in ports]
        assert all(responses), [response.text for response in responses]
        return [response.text for response in responses]

    def counts(self, condition):
        return [int(text or 0) for text in self.sql(f"SELECT count() FROM events.{self.table} WHERE {condition}")]

    def size(self):
        self.sql(f"OPTIMIZE TABLE events.{self.table}")
        return sum(map(int, self.sql("SELECT sum(bytes_on_disk) FROM system.parts WHERE active AND database = 'events'")))


class Shards(Chdb):
    """Two servers of Debian's ClickHouse."""

    ports = [PORT_BASE + 320, PORT_BASE + 321]
    holders = [0, 1]
    shards = [[0], [1]]
    table = "feature_usage_local"
    servers = [f"http://{HOST}:{port}" for port in ports]
    settings = {"engine": f"{servers[0]}/events", "cluster": "pair", "servers": servers}
    internal_replication = "true"
    zookeeper = ""

    def commands(self):
        replicas = [f"<replica><host>{HOST}</host><port>{port + 10}</port></replica>" for port in self.ports]
        mode = f"<internal_replication>{self.internal_replication}</internal_replication>"
        shards = "".join(f"<shard>{mode}{''.join(replicas[index] for index in shard)}</shard>" for shard in self.shards)
        for port in self.ports:
            path = self.folder / f"{port}.xml"
            if not path.exists():
                path.write_text(f"""<yandex>
                    <logger><level>warning</level><console>1</console></logger>
                    <listen_host>{HOST}</listen_host><http_port>{port}</http_port><tcp_port>{port + 10}</tcp_port>
                    <interserver_http_host>{HOST}</interserver_http_host><interserver_http_port>{port + 20}</interserver_http_port>
                    <path>{self.folder}/{port}/</path><mark_cache_size>268435456</mark_cache_size>
                    <remote_servers><pair>{shards}</pair></remote_servers>{self.zookeeper}
                    <profiles><default/></profiles><quotas><default/></quotas>
                    <users><default>
                        <password/><networks><ip>{HOST}</ip></networks><profile>default</profile><quota>default</quota>
                    </default></users>
                </yandex>""")
            yield ["clickhouse-server", f"--config-file={path}"]


class Replicas(Shards):
    """Two shards with two replicas each, and ZooKeeper."""

    ports = [PORT_BASE + 322 + index for index in range(4)]
    holders = [0, 1, 2, 3]
    shards = [[0, 1], [2, 3]]
    copies = 2
    servers = [f"http://{HOST}:{port}" for port in ports]
    settings = {"engine": f"{servers[0]}/events", "cluster": "pair", "servers": servers}
    zookeeper_port = PORT_BASE + 350
    # A killed replica returns when its former session has expired. In a small table, its unfinished part can have most rows.
    zookeeper = f"""<zookeeper>
        <node><host>{HOST}</host><port>{zookeeper_port}</port></node><session_timeout_ms>6000</session_timeout_ms>
    </zookeeper><merge_tree><replicated_max_ratio_of_wrong_parts>1</replicated_max_ratio_of_wrong_parts></merge_tree>"""

    def start(self):
        if not self.zookeeper:
            return super().start()
        options = f"clientPortAddress={HOST} clientPort={self.zookeeper_port} dataDir=zookeeper tickTime=500 forceSync=no"
        (self.folder / "zoo.cfg").write_text("\n".join([*options.split(), "admin.enableServer=false", "preAllocSize=1024"]))
        java = ["java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", ZOOKEEPER]
        self.launch("zookeeper", [*java, "org.apache.zookeeper.server.ZooKeeperServerMain", "./zoo.cfg"])
        self.wait_for(self.zookeeper_answers)
        super().start()

    def zookeeper_answers(self):
        with socket.create_connection((HOST, self.zookeeper_port), timeout=2) as connection:
            connection.sendall(b"srvr")
            return b"Mode:" in connection.makefile("rb").read()


ENGINES = {"embedded": Embedded, "postgresql": Postgres, "pgbouncer": PgBouncer, "shards": Shards, "replicas": Replicas, "chdb": Chdb}
