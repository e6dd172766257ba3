"""The example services of the SDKs."""

import itertools
import socket
import subprocess

import requests

from cluster import PORT_BASE
from programs import HOST, PATIENCE, eventually, script

# A port that the system chose could go to another program while a service is being built.
PORT_OFFSETS = itertools.cycle(range(300, 400))


class Service:
    """The example service of an SDK, on a port of the suite. It listens inside a `with` block."""

    def __init__(self, language, variables):
        self.language = language
        self.port = PORT_BASE + next(PORT_OFFSETS)
        self.address = f"http://{HOST}:{self.port}"
        self.process = subprocess.Popen([script(language, "service")], env=variables | {"PORT": str(self.port)})

    def listens(self):
        assert self.process.poll() is None, f"the {self.language} service ended"
        with socket.socket() as connection:
            return connection.connect_ex((HOST, self.port)) == 0

    def search(self, user):
        return requests.get(f"{self.address}/search", params={"user": user}, timeout=PATIENCE)

    def stop(self):
        """Sends SIGTERM, and returns the exit status."""
        self.process.terminate()
        try:
            return self.process.wait(PATIENCE)
        finally:
            self.process.kill()

    def __enter__(self):
        try:
            eventually(self.listens, 5 * PATIENCE)
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, *_):
        self.stop()
