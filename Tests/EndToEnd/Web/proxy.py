"""nginx as a reverse proxy."""

import socket
import subprocess

from cluster import HOST, wait_until

CONFIGURATION = """
daemon off;
user root;
worker_processes 1;
pid nginx.pid;
error_log errors.log;
events {{}}
http {{
    access_log off;
    client_body_temp_path bodies;
    proxy_temp_path answers;
    {http}
    server {{
        listen {address};
        {server}
    }}
}}
"""


class Proxy:
    """An nginx process with its own configuration, folder and port."""

    def __init__(self, folder, http, server):
        self.port = free_port()
        address = f"{HOST}:{self.port}"
        self.address = f"http://{address}"
        text = CONFIGURATION.format(http=http, server=server, address=address)
        (folder / "nginx.conf").write_text(text)
        command = ["nginx", "-p", folder, "-e", "errors.log", "-c", "nginx.conf"]
        self.process = subprocess.Popen(command)
        wait_until(self.listens)

    def listens(self):
        assert self.process.poll() is None, "nginx ended"
        with socket.socket() as connection:
            return connection.connect_ex((HOST, self.port)) == 0

    def stop(self):
        self.process.terminate()
        self.process.wait(timeout=10)

    def close_port(self):
        """Stops nginx and reserves its port, so that connections are refused."""
        self.stop()
        self.closed = socket.socket()
        self.closed.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.closed.bind((HOST, self.port))


def free_port():
    with socket.create_server((HOST, 0)) as server:
        return server.getsockname()[1]
