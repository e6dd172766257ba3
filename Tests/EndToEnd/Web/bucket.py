"""An S3 bucket in memory that checks signatures, for tests of scheduled backups."""

import hmac
import re
import secrets
import threading
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, quote, urlencode, urlsplit


class Bucket(ThreadingHTTPServer):
    """Lists one key per page, and fails the first attempt of each upload."""

    def __init__(self, secret):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/backups"
        self.secret = secret
        self.objects, self.uploads = {}, {}
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def answer(self, verb, key, query, body):
        upload = query.get("uploadId")
        if verb == "GET":
            after = query.get("continuation-token", "")
            keys = [key for key in sorted(self.objects) if key.startswith(query["prefix"]) and key > after]
            text = "".join(f"<Contents><Key>{key}</Key></Contents>" for key in keys[:1])
            if keys[1:]:
                text += f"<IsTruncated>true</IsTruncated><NextContinuationToken>{keys[0]}</NextContinuationToken>"
            return 200, text
        if "uploads" in query:
            return 200, f"<UploadId>{secrets.token_hex(8)}+/=</UploadId>"
        if verb == "DELETE":
            (self.uploads if upload else self.objects).pop(upload or key, None)
            return 200, ""
        if upload not in self.uploads:
            self.uploads[upload] = {}
            return 503, "<Code>SlowDown</Code>"
        if verb == "PUT":
            self.uploads[upload][query["partNumber"], sha256(body).hexdigest()] = body
            return 200, ""
        parts = re.findall(r'<PartNumber>(\d+)</PartNumber><ETag>"(\w+)"</ETag>', body.decode())
        self.objects[key] = b"".join(self.uploads[upload][part] for part in parts)
        return 200, "<ETag>complete</ETag>"


class Handler(BaseHTTPRequestHandler):
    def is_signed(self, path, query, digest):
        pattern = r"AWS4-HMAC-SHA256 Credential=\w+/(\S+), SignedHeaders=(\S+), Signature=(\w+)"
        scope, names, signature = re.fullmatch(pattern, self.headers["Authorization"]).groups()
        headers = "".join(f"{name}:{self.headers[name]}\n" for name in sorted(names.split(";")))
        request = "\n".join([self.command, path, urlencode(sorted(query.items()), quote_via=quote), headers, names, digest])
        text = "\n".join(["AWS4-HMAC-SHA256", self.headers["X-Amz-Date"], scope, sha256(request.encode()).hexdigest()])
        key = f"AWS4{self.server.secret}".encode()
        for step in [*scope.split("/"), text]:
            key = hmac.digest(key, step.encode(), "sha256")
        return key.hex() == signature

    def respond(self):
        url = urlsplit(self.path)
        query = dict(parse_qsl(url.query, keep_blank_values=True))
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        digest = sha256(body).hexdigest()
        status, text = 403, "<Code>SignatureDoesNotMatch</Code>"
        if self.is_signed(url.path, query, digest):
            status, text = self.server.answer(self.command, url.path.removeprefix("/backups/"), query, body)
        self.send_response(status)
        self.send_header("ETag", f'"{digest}"')
        self.end_headers()
        self.wfile.write(f"<Result>{text}</Result>".encode())

    do_GET = do_PUT = do_POST = do_DELETE = respond

    def log_message(self, *_):
        pass
