"""nginx as a reverse proxy, and a relay that counts bytes."""

import contextlib
import select
import socket
import socketserver
import subprocess
import threading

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
        listen {address} {options};
        {server}
    }}
}}
"""


class Proxy:
    """An nginx process with its own configuration, folder and port."""

    def __init__(self, folder, http, server, port=None, options=""):
        self.port = port or free_port()
        address = f"{HOST}:{self.port}"
        self.address = f"http://{address}"
        text = CONFIGURATION.format(http=http, server=server, address=address, options=options)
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


class FatalRelay(socketserver.ThreadingTCPServer):
    """Relays connections to a node's client port. Kills the node when a connection has carried so many bytes in one direction."""

    daemon_threads = True

    def __init__(self, node, sent=float("inf"), received=float("inf")):
        super().__init__((HOST, 0), None)
        self.node, self.limits = node, (sent, received)
        self.address = f"{HOST}:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, client, _):
        host, port = self.node.client.split(":")
        with contextlib.suppress(ConnectionError), socket.create_connection((host, int(port))) as server:
            room = dict(zip((client, server), self.limits))
            while min(room.values()) > 0:
                source = select.select(room, [], [])[0][0]
                if not (data := source.recv(1 << 16)):
                    return
                (server if source is client else client).sendall(data)
                room[source] -= len(data)
            self.node.kill()

    def server_close(self):
        self.shutdown()
        super().server_close()


def free_port():
    with socket.create_server((HOST, 0)) as server:
        return server.getsockname()[1]
