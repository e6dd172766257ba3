"""The client inside gunicorn with gevent, and inside uvicorn."""

import os
import signal
import socket
import subprocess
import sys
from contextlib import ExitStack, suppress
from urllib.request import urlopen

import pytest

from fakes import PATIENCE, TOKEN, flag

APPLICATION = f"""
import bandera
from bandera import _session, _uvicorn

# A loaded machine must not lose the last report.
_session._LAST_REPORT_TIMEOUT = _uvicorn._CLOSE_TIMEOUT = {PATIENCE}
flags = bandera.Client.from_environment(report_interval=3600)
flags.wait_until_ready({PATIENCE})

def wsgi(environ, start_response):
    flags.wait_for_revision(int(environ["QUERY_STRING"]), {PATIENCE})
    start_response("200 OK", [])
    return [str(flags.is_enabled("menu")).encode()]

async def asgi(scope, receive, send):
    await flags.wait_for_revision_async(int(scope["query_string"]), {PATIENCE})
    await send(dict(type="http.response.start", status=200))
    await send(dict(type="http.response.body", body=str(flags.is_enabled("menu")).encode()))
"""


class Server:
    """A server on a socket that it inherits. `{fd}` in an argument is its number."""

    def __init__(self, arguments, **options):
        with socket.create_server(("127.0.0.1", 0)) as listener:
            self.address, fd = listener.getsockname(), listener.fileno()
            command = [sys.executable, *(argument.format(fd=fd) for argument in arguments)]
            self.process = subprocess.Popen(command, pass_fds=[fd], start_new_session=True, **options)

    def value_at(self, revision):
        with urlopen(f"http://127.0.0.1:{self.address[1]}/?{revision}", timeout=PATIENCE) as response:
            return response.read()

    def begin_request(self, revision):
        connection = socket.create_connection(self.address, PATIENCE)
        connection.sendall(b"GET /?%d HTTP/1.0\r\n\r\n" % revision)
        return connection

    def kill(self):
        with suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()


@pytest.fixture
def serve(secure_node, certificate, tmp_path):
    variables = {"BANDERA_WEB": secure_node.url, "BANDERA_CA": str(certificate), "BANDERA_SDK_TOKEN": TOKEN}

    def serve(*arguments, prelude=""):
        (tmp_path / "app.py").write_text(prelude + APPLICATION)
        server = Server(arguments, cwd=tmp_path, env=os.environ | variables | {"BANDERA_ENVIRONMENT": "acme/production"})
        stack.callback(server.kill)
        return server

    with ExitStack() as stack:
        yield serve


@pytest.mark.parametrize("prelude", ["from gevent import monkey; monkey.patch_all()", ""], ids=["early patch", "late patch"])
def test_the_master_and_the_workers_of_gunicorn_stay_current_under_gevent(secure_node, serve, prelude):
    def subscribers_at(revision):
        streams = (each["stream"] for each in secure_node.acknowledgements("revision") if each["revision"] == revision)
        return {secure_node.subscriber_of(stream) for stream in streams}

    command = "-m gunicorn --preload --worker-class gevent --timeout 0 --no-control-socket --bind fd://{fd} app:wsgi"
    server = serve(*command.split(), prelude=prelude)
    with server.begin_request(2) as waiting:
        secure_node.wait(lambda: secure_node.acknowledgements("wanted"))
        # A greenlet that waits does not block the others.
        assert server.value_at(1) == b"True"
        secure_node.put(flag("menu", enabled=False), urgent=True)
        assert waiting.makefile("rb").read().endswith(b"False")
    secure_node.wait(lambda: len(subscribers_at(2)) == 2)
    server.process.send_signal(signal.SIGHUP)
    secure_node.wait(lambda: secure_node.count() == 2)
    assert server.value_at(1) == b"False"


@pytest.mark.parametrize(
    "arguments",
    [
        ["-m", "uvicorn", "--fd", "{fd}", "--lifespan", "off", "app:asgi"],
        ["-c", "import uvicorn, app; uvicorn.run(app.asgi, fd={fd}, lifespan='off')"],
        ["-c", "import uvicorn; uvicorn.Server(uvicorn.Config('app:asgi', fd={fd}, lifespan='off')).run()"],
    ],
    ids=["command", "client first", "server first"],
)
def test_uvicorn_ends_at_sigterm_after_the_last_report(secure_node, serve, arguments):
    server = serve(*arguments)
    assert server.value_at(1) == b"True"
    with server.begin_request(2):
        secure_node.wait(lambda: secure_node.acknowledgements("wanted"))
        server.process.terminate()
        secure_node.put(flag("other"))
        assert server.process.wait(PATIENCE) == -signal.SIGTERM
    assert (secure_node.count(), len(secure_node.acknowledgements("leaving"))) == (2, 1)
