"""Every method against every role, on the binary protocol, gRPC and HTTP."""

import re
import socket
import ssl
import struct

import pytest
from google.protobuf import message_factory

from cluster import Client
from operated import Cluster
from rpc import MODULES, ROOT, Code, channel, grpc

wire, options = MODULES["wire"], MODULES["options"]
SAMPLES = ROOT / "Tests/Programs/FuzzTests/Corpus/client-request"
METHODS = {
    f"{service.name}/{method.name}": method
    for module in MODULES.values()
    if module.DESCRIPTOR.package == "bandera.v1" and module is not MODULES["watches"]
    for service in module.DESCRIPTOR.services_by_name.values()
    for method in service.methods
}
ROLES = ["client_sdk", "server_sdk", "viewer", "developer", "release_manager", "organization_admin"]
# The first of ROLES that may call a method. It keeps the doors from agreeing on nonsense.
LEAST = {
    "Flags/Evaluate": "client_sdk",
    "Flags/Watch": "server_sdk",
    "Flags/History": "viewer",
    "Relays/List": "viewer",
    "Subscribers/List": "viewer",
    "Subscribers/Exchange": None,
    "Events/List": "viewer",
    "Events/Export": "viewer",
    "Events/Breakdown": "viewer",
    "Flags/ScanKeys": "developer",
    "Flags/Write": "release_manager",
    "Events/SaveMetric": "release_manager",
    "Events/PutSettings": "organization_admin",
    "Events/Erase": "organization_admin",
    "Channels/List": "organization_admin",
    "Cluster/CheckRemoval": None,
    "Cluster/Revocations": None,
    "Events/ReadLocal": None,
    "Events/HandOver": None,
}
# Addresses that the method itself does not declare, or that need a number.
ADDRESSES = {
    "Cluster/CheckRemoval": "GET /cluster/nodes/1/removal",
    "Flags/Write": "POST /environments/{environment}/flags/a/emergency-rollback",
    "Flags/Watch": "GET /environments/{environment}/events",
}
# What HTTP needs to read a request, which it does before it checks the permission.
FIRST, LAST = "2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z"
QUERIES = {
    "Flags/Stale": {"days": 1},
    "Flags/RemovalList": {"days": 1},
    "Flags/CallCounts": {"since": FIRST, "until": LAST},
    "Usage/Query": {"from": FIRST, "to": LAST, "resolution": "hour"},
}
BODIES = {
    "Channels/Put": {"kind": "email"},
    "Events/SaveMetric": {"definition": "conversion"},
    "ReleasePlans/Save": {"plan": {"steps": [{"rollout_percentage": 100}]}},
}
# Fields that need more than the method's permission, that make a call wait, or whose samples gRPC refuses as malformed.
CLEARED = {"explain", "as_of", "time_ms", "at_least", "context", "has_basis", "strict", "access", "client", "units"}
REFUSALS = {Code.UNAUTHENTICATED.value[0]: 401, Code.PERMISSION_DENIED.value[0]: 403}


def place(message, organization):
    """Moves a sample into an organization."""
    for field, value in message.ListFields():
        if field.message_type:
            for part in value if field.is_repeated else [value]:
                place(part, organization)
        elif field.name in ("organization", "environment") and isinstance(value, str):
            setattr(message, field.name, organization if field.name == "organization" else "production")


def request(name, organization):
    kind = message_factory.GetMessageClass(METHODS[name].input_type)
    if name == "Flags/Write":
        message = kind(emergency_rollback={"environment": {"organization": "a", "environment": "a"}, "key": "a"})
    else:
        message = kind.FromString((SAMPLES / f"sample-{kind.__name__}-0").read_bytes()[2:])
    for field in CLEARED & set(kind.DESCRIPTOR.fields_by_name):
        message.ClearField(field)
    place(message, organization)
    return message.SerializeToString()


class Binary:
    """A client of the binary protocol, as wire.proto describes it."""

    def __init__(self, cluster, token):
        context = ssl.create_default_context(cafile=cluster.folder / "ca.pem")
        context.set_alpn_protocols(["bandera/1"])
        host, port = cluster.nodes[0].client.split(":")
        self.socket = context.wrap_socket(socket.create_connection((host, int(port)), timeout=60), server_hostname=host)
        self.file, self.stream = self.socket.makefile("rb"), 0
        self.send(1, wire.Settings(protocol_major=1, session_token=token.encode()).SerializeToString())

    def send(self, kind, payload, flags=0, stream=None):
        self.socket.sendall(struct.pack(">IBBHI", len(payload), kind, flags, 0, self.stream if stream is None else stream) + payload)

    def code(self, name, body):
        self.stream += 1
        self.send(2, wire.Request(method=f"bandera.v1.{name}", credit=1, body=body).SerializeToString(), flags=name != "Flags/Watch")
        while True:
            length, kind, _, _, stream = struct.unpack(">IBBHI", self.file.read(12))
            payload = self.file.read(length)
            if kind == 7:
                self.send(8, payload, stream=0)
            elif (kind, stream) == (3, self.stream):
                self.send(5, b"")
                return 0
            elif (kind, stream) == (4, self.stream):
                return wire.End.FromString(payload).status


def grpc_code(connection, token, name, body):
    responses = connection.unary_stream(f"/bandera.v1.{name}")(body, metadata=[("x-api-key", token)], timeout=60)
    try:
        next(responses)
        return 0
    except grpc.RpcError as error:
        return error.code().value[0]
    finally:
        responses.cancel()


def http_status(cluster, client, name, organization):
    """`None` if the method has no address."""
    addresses = [ADDRESSES[name]] if name in ADDRESSES else METHODS[name].GetOptions().Extensions[options.http]
    if not addresses:
        return None
    verb, path = next((each for each in addresses if "{organization}" in each), addresses[0]).split()[:2]
    path = path.replace("{environment}", f"{organization}/production").replace("{organization}", organization)
    path, body = re.sub(r"\{\w+\}", "a", path), BODIES.get(name, {} if verb in ("POST", "PUT") else None)
    query = {"organization": organization} if name == "Relays/List" else QUERIES.get(name)
    with client.request(verb, cluster.api + path, params=query, json=body, stream=True, timeout=60) as response:
        return response.status_code


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with Cluster(tmp_path_factory.mktemp("rights"), 1) as cluster:
        cluster.start()
        for name in ("acme", "globex"):
            cluster.http.change("PUT", f"{cluster.api}/organizations/{name}", {})
            cluster.http.change("PUT", f"{cluster.api}/environments/{name}/production", {})
        yield cluster


@pytest.mark.parametrize("role", [*ROLES, "stranger"])
def test_every_door_refuses_the_same_calls(cluster, role):
    token = "unknown"
    if role in ROLES:
        fields = {"id": role, "role": role} | ({"environment": "production"} if role.endswith("_sdk") else {})
        token = cluster.http.change("POST", f"{cluster.api}/organizations/acme/tokens", fields)["secret"]
    binary, differences = Binary(cluster, token), []
    with binary.socket, binary.file, channel(cluster.nodes[0].web) as connection, Client(token) as client:
        for organization in ("acme", "globex"):
            for name in METHODS:
                body = request(name, organization)
                codes = {"binary": binary.code(name, body), "gRPC": grpc_code(connection, token, name, body)}
                verdicts = {door: REFUSALS.get(code, "allowed") for door, code in codes.items()}
                if status := http_status(cluster, client, name, organization):
                    verdicts["HTTP"] = status if status in REFUSALS.values() else "allowed"
                if role not in ROLES:
                    verdicts["table"] = 401
                elif name in LEAST:
                    is_allowed = organization == "acme" and LEAST[name] in ROLES[: ROLES.index(role) + 1]
                    verdicts["table"] = "allowed" if is_allowed else 403
                if len(set(verdicts.values())) > 1:
                    differences.append(f"{name} in {organization}: {verdicts}")
    assert not differences, "\n".join(differences)
