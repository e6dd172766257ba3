"""The stores of raw events, as servers on loopback with their files in a temporary folder."""

import contextlib
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

import psutil
import requests

from cluster import HOST, PORT_BASE, wait_until


class Embedded:
    """No engine, and what all engines share."""

    storage = "embedded"
    # The member `events` of the nodes' configuration.
    settings = {}
    user = None

    def __init__(self):
        self.folder = Path(tempfile.mkdtemp())
        self.processes = []

    def commands(self):
        return []

    def answers(self):
        return True

    def start(self):
        with open(self.folder / "log", "a") as log:
            options = {"cwd": self.folder, "user": self.user, "stdout": log, "stderr": log}
            self.processes = [subprocess.Popen(command, **options) for command in self.commands()]

        def is_ready():
            assert all(process.poll() is None for process in self.processes), (self.folder / "log").read_text()[-2000:]
            with contextlib.suppress(requests.ConnectionError, subprocess.CalledProcessError):
                return self.answers()

        wait_until(is_ready, 120)

    def signal(self, number):
        """Signals the servers and their children, and returns these."""
        family = []
        for process in self.processes:
            # A stopped server starts no further child.
            process.send_signal(signal.SIGSTOP)
            family += [psutil.Process(process.pid), *psutil.Process(process.pid).children()]
        for member in family:
            with contextlib.suppress(psutil.NoSuchProcess):
                member.send_signal(number)
        return family

    def kill(self):
        self.processes = [process for process in self.processes if process.poll() is None]
        family = self.signal(signal.SIGKILL)
        # PostgreSQL does not start while a child of the former server holds its memory.
        wait_until(lambda: all(map(has_ended, family)), 60)
        for process in self.processes:
            process.wait()
        self.processes = []

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()
        shutil.rmtree(self.folder)


def has_ended(process):
    try:
        return process.status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


class Postgres(Embedded):
    storage = "postgresql"
    port = str(PORT_BASE + 300)
    settings = {"engine": f"postgresql://bandera@{HOST}:{port}/events"}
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
        return subprocess.run(command, check=True, capture_output=True, text=True, timeout=600).stdout.splitlines()

    def run(self, program, *arguments):
        """Runs pg_dump or pg_restore on the database."""
        subprocess.run([self.programs / program, "-h", HOST, "-p", self.port, "-U", "postgres", "-d", "events", *arguments], check=True)

    def counts(self, condition):
        """The rows that each server holds."""
        return [int(self.sql(f"SELECT count(*) FROM feature_usage WHERE {condition}")[0])]

    def size(self):
        self.sql("VACUUM ANALYZE feature_usage")
        return int(self.sql("SELECT pg_total_relation_size('feature_usage')")[0])


class Chdb(Embedded):
    """The current ClickHouse, as one server."""

    storage = "clickhouse"
    ports = [PORT_BASE + 310]
    table = "feature_usage"
    settings = {"engine": f"http://{HOST}:{ports[0]}/events"}

    def commands(self):
        return [[sys.executable, Path(__file__).with_name("shim.py"), str(self.ports[0]), "data"]]

    def answers(self):
        return self.sql("SELECT 1")

    def sql(self, statement):
        """The answer of each server."""
        responses = [requests.post(f"http://{HOST}:{port}", data=statement.encode(), timeout=600) for port in self.ports]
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
    table = "feature_usage_local"
    servers = [f"http://{HOST}:{port}" for port in ports]
    settings = {"engine": f"{servers[0]}/events", "cluster": "pair", "servers": servers}

    def commands(self):
        shards = "".join(f"<shard><replica><host>{HOST}</host><port>{port + 10}</port></replica></shard>" for port in self.ports)
        for port in self.ports:
            (self.folder / f"{port}.xml").write_text(f"""<yandex>
                <logger><level>warning</level><console>1</console></logger>
                <listen_host>{HOST}</listen_host><http_port>{port}</http_port><tcp_port>{port + 10}</tcp_port>
                <path>{self.folder}/{port}/</path><mark_cache_size>268435456</mark_cache_size>
                <remote_servers><pair>{shards}</pair></remote_servers>
                <profiles><default/></profiles><quotas><default/></quotas>
                <users><default>
                    <password/><networks><ip>{HOST}</ip></networks><profile>default</profile><quota>default</quota>
                </default></users>
            </yandex>""")
            yield ["clickhouse-server", f"--config-file={self.folder}/{port}.xml"]


ENGINES = {"embedded": Embedded, "postgresql": Postgres, "shards": Shards, "chdb": Chdb}
