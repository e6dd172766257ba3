"""moto's S3 and STS on loopback, behind the checks of AWS that moto omits."""

import re
import threading
from base64 import b64encode
from hashlib import md5, sha256
from urllib.parse import parse_qsl

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.config import Config
from botocore.credentials import Credentials
from moto.server import create_backend_app
from werkzeug import Request, Response
from werkzeug.serving import make_server
from werkzeug.test import Client

REGION = "eu-west-1"
KEYS = {"AWS_ACCESS_KEY_ID": "KEY_ID", "AWS_SECRET_ACCESS_KEY": "SECRET"}


def error(status, code, message=""):
    return Response(f"<Error><Code>{code}</Code><Message>{message}</Message></Error>", status)


class AWS:
    """`faults` holds the next responses to S3 requests; `None` lets one pass."""

    def __init__(self):
        self.backends = {name: Client(create_backend_app(name)) for name in ("s3", "sts")}
        self.keys = {"KEY_ID": Credentials(*KEYS.values())}
        self.token, self.session_seconds = "first.token+/=", 3600
        self.sessions, self.ranges, self.faults = 0, [], []
        self.servers = [make_server("127.0.0.1", 0, Request.application(app), threaded=True) for app in (self.s3, self.sts)]
        self.s3_url, self.sts_url = (f"http://127.0.0.1:{server.port}" for server in self.servers)
        for server in self.servers:
            threading.Thread(target=server.serve_forever, daemon=True).start()
        self.client = boto3.Session(*KEYS.values(), region_name=REGION).client(
            "s3", endpoint_url=self.s3_url, config=Config(proxies={}, request_checksum_calculation="when_required")
        )
        self.client.create_bucket(Bucket="backups", CreateBucketConfiguration={"LocationConstraint": REGION})

    def close(self):
        # moto's state belongs to the process.
        self.faults = []
        if objects := self.client.list_objects_v2(Bucket="backups").get("Contents"):
            self.client.delete_objects(Bucket="backups", Delete={"Objects": [{"Key": item["Key"]} for item in objects]})
        self.client.delete_bucket(Bucket="backups")
        for server in self.servers:
            server.shutdown()

    def forward(self, name, request, body):
        headers = [header for header in request.headers if header[0] != "Content-Length"]
        target = request.environ["RAW_URI"]
        return self.backends[name].open(target, base_url=request.host_url, method=request.method, headers=headers, data=body)

    def is_signed(self, request):
        """Compares the signature with botocore's."""
        pattern = r"AWS4-HMAC-SHA256 Credential=(\w+)/\S+, SignedHeaders=(\S+), Signature=(\w+)"
        key, names, signature = re.fullmatch(pattern, request.headers["Authorization"]).groups()
        headers = {name: request.headers[name] for name in names.split(";")}
        copy = AWSRequest(request.method, self.s3_url + request.environ["RAW_URI"], headers)
        copy.context["timestamp"] = headers["x-amz-date"]
        signer = S3SigV4Auth(self.keys[key], "s3", REGION)
        return (
            signature == signer.signature(signer.string_to_sign(copy, signer.canonical_request(copy)), copy)
            and headers["x-amz-content-sha256"] == sha256(request.get_data()).hexdigest()
            and headers.get("x-amz-security-token") == self.keys[key].token
        )

    def s3(self, request):
        body = request.get_data()
        if not self.is_signed(request):
            return error(403, "SignatureDoesNotMatch")
        if "partNumber" in request.args and request.headers.get("Content-MD5") != b64encode(md5(body).digest()).decode():
            return error(400, "InvalidRequest", "Content-MD5 is required with Object Lock")
        if "Range" in request.headers:
            self.ranges.append(request.range.ranges[0][0])
        return (self.faults and self.faults.pop(0)) or self.forward("s3", request, body)

    def sts(self, request):
        body = request.get_data()
        token = dict(parse_qsl(body.decode()))["WebIdentityToken"]
        if token != self.token or request.mimetype != "application/x-www-form-urlencoded":
            return error(400, "InvalidIdentityToken", f"{token} is unknown")
        response = self.forward("sts", request, body + f"&DurationSeconds={self.session_seconds}".encode())
        values = [re.search(f"<{name}>(.*?)<", response.text)[1] for name in ("AccessKeyId", "SecretAccessKey", "SessionToken")]
        self.keys[values[0]] = Credentials(*values)
        self.sessions += 1
        return response
