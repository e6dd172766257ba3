"""The time of an evaluation in the Python SDKs of Bandera, LaunchDarkly and Unleash, in one process and in turns.

The time is CPU time of all threads, so it includes counting and reporting. Bandera reports to the cluster, and the others to
a sink on the loopback interface. The test runs this file as a program, in an environment that has the other two SDKs.
"""

import json
import sys
import tempfile
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from statistics import median

ROUNDS = 5
PASSES = 5
CONTEXTS = [
    {
        "targetingKey": f"user-{index}-0c6b6a4e",
        "company": f"company-{index % 7}",
        "plan": "ENTERPRISE" if index % 2 else "PREMIUM",
        "role": "ADMIN" if index % 3 else "OWNER",
        "region": ["CO", "MX", "AR"][index % 3],
        "email": f"user-{index}@acme.com",
        "seats": 10 + index,
        "version": f"2.{index}.0-rc.1",
    }
    for index in range(1000)
]
# An attribute, its operator in Bandera, LaunchDarkly and Unleash, and values. Only the last rule matches.
MISSES = [
    [("region", "in", "in", "IN", ["BR", "CL"])],
    [("email", "ends_with", "endsWith", "STR_ENDS_WITH", ["@globex.com"])],
    [("seats", "number_less", "lessThan", "NUM_LT", [5])],
]
MATCH = [
    ("seats", "number_greater_or_equal", "greaterThanOrEqual", "NUM_GTE", [10]),
    ("version", "semver_greater", "semVerGreaterThan", "SEMVER_GT", ["1.9.3"]),
]
RULES = [*MISSES * 3, MATCH]


class Sink(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(202)
        self.end_headers()

    def log_message(self, *_):
        pass


def test_python_is_faster_than_other_sdks(organization, variables):
    from programs import ROOT, run

    rules = [
        {
            "id": f"rule-{index}",
            "clauses": [{"attribute": name, "operator": operator, "values": values} for name, operator, _, _, values in rule],
            "serve": {"variation": "on"},
        }
        for index, rule in enumerate(RULES)
    ]
    organization.create_flag("rollout", rollout_percentage=50)
    revision = organization.create_flag("ten_rules", rollout_percentage=0, rules=rules)
    requirements = Path(__file__).with_name("measure_python_requirements.txt")
    setup = 'source "$1" && python_environment "$2"'
    environment = run("bash", "-c", setup, "bash", ROOT / "Tests/SDK/Python/environment.sh", requirements).strip()
    with ThreadingHTTPServer(("127.0.0.1", 0), Sink) as sink:
        threading.Thread(target=sink.serve_forever, daemon=True).start()
        command = f"{environment}/bin/python", __file__, f"http://127.0.0.1:{sink.server_port}", str(revision)
        times = json.loads(run(*command, env=variables | {"PYTHONPATH": str(ROOT / "Sources/SDK/Python/src")}))
        sink.shutdown()
    print(f"\nAn evaluation in Python, with counting (CPU time, medians of {ROUNDS} turns)")
    for key, by_sdk in times.items():
        for name, microseconds in by_sdk.items():
            print(f"  {key:10} {name:13} {microseconds:6.1f} µs  {microseconds / by_sdk['Bandera']:4.1f} times Bandera")
    assert all(min(by_sdk, key=by_sdk.get) == "Bandera" for by_sdk in times.values())


def open_bandera(revision):
    """Like the next two functions, returns the function that evaluates, its contexts, and the function that reports."""
    import bandera

    client = bandera.Client.from_environment()
    client.wait_for_revision(revision, 120)
    return client.is_enabled, CONTEXTS, client.flush


def open_launchdarkly(sink):
    from ldclient import Config, Context, LDClient
    from ldclient.feature_store import InMemoryFeatureStore
    from ldclient.versioned_data_kind import FEATURES

    def flag(key, **members):
        return {"key": key, "version": 1, "on": True, "salt": key, "variations": [True, False], "offVariation": 1} | members

    halves = {"variations": [{"variation": index, "weight": 50_000} for index in range(2)]}
    rules = [
        {
            "variation": 0,
            "clauses": [{"attribute": name, "op": operator, "values": values} for name, _, operator, _, values in rule],
        }
        for rule in RULES
    ]
    flags = [flag("rollout", fallthrough={"rollout": halves}), flag("ten_rules", fallthrough={"variation": 1}, rules=rules)]
    store = InMemoryFeatureStore()
    store.init({FEATURES: {each["key"]: each for each in flags}})
    addresses = {"base_uri": sink, "events_uri": sink, "stream_uri": sink}
    client = LDClient(Config("key", feature_store=store, use_ldd=True, diagnostic_opt_out=True, **addresses))
    # Its contexts are objects, whose construction is not timed.
    contexts = [Context.from_dict({"kind": "user", "key": each["targetingKey"]} | each) for each in CONTEXTS]

    def flush():
        client.flush()
        client._event_processor._wait_until_inactive()

    return lambda key, context: client.variation(key, context, False), contexts, flush


def open_unleash(sink, folder):
    from UnleashClient import UnleashClient
    from UnleashClient.cache import FileCache

    def constraint(name, _bandera, _launchdarkly, operator, values):
        operands = {"values": values} if operator in ("IN", "STR_ENDS_WITH") else {"value": str(values[0])}
        return {"contextName": name, "operator": operator} | operands

    half = {"name": "flexibleRollout", "parameters": {"rollout": "50", "stickiness": "userId", "groupId": "rollout"}}
    rules = [{"name": "default", "constraints": [constraint(*clause) for clause in rule]} for rule in RULES]
    features = [{"name": key, "enabled": True, "strategies": each} for key, each in [("rollout", [half]), ("ten_rules", rules)]]
    cache = FileCache("measure", directory=folder)
    cache.bootstrap_from_dict({"version": 2, "features": features})
    client = UnleashClient(sink, "measure", cache=cache, disable_registration=True, metrics_interval=5)
    client.initialize_client(fetch_toggles=False)
    contexts = [{"userId": each["targetingKey"], "properties": each} for each in CONTEXTS]
    return client.is_enabled, contexts, lambda: None


def measure(key, is_enabled, contexts, flush):
    """Returns the microseconds of one evaluation."""
    start, enabled = time.process_time(), 0
    for context in contexts * PASSES:
        enabled += is_enabled(key, context)
    flush()
    count = len(contexts) * PASSES
    assert enabled == count if key == "ten_rules" else 0.4 < enabled / count < 0.6
    return (time.process_time() - start) / count * 1e6


def main(sink, revision):
    with tempfile.TemporaryDirectory() as folder:
        sdks = {
            "Bandera": open_bandera(int(revision)),
            "LaunchDarkly": open_launchdarkly(sink),
            "Unleash": open_unleash(sink, folder),
        }
        times = {}
        for key in "rollout", "ten_rules":
            turns = [{name: measure(key, *sdk) for name, sdk in sdks.items()} for _ in range(ROUNDS)]
            times[key] = {name: median(turn[name] for turn in turns) for name in sdks}
    print(json.dumps(times))


if __name__ == "__main__":
    main(*sys.argv[1:])
