"""The HTTP interface of ClickHouse, as far as a node uses it, in front of chdb: shim.py PORT FOLDER."""

import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

from chdb.session import Session

session = Session(sys.argv[2])
turn = threading.Lock()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        sql = self.rfile.read(int(self.headers["Content-Length"])).decode()
        settings = dict(parse_qsl(urlsplit(self.path).query))
        # An option of the HTTP server; all others are settings, which the engine must know.
        settings.pop("wait_end_of_query", None)
        try:
            with turn:
                for name, value in settings.items():
                    session.query(f"SET {name} = {value}")
                status, body = 200, session.query(sql, "TabSeparated").bytes()
        except RuntimeError as error:
            status, body = 500, str(error).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
