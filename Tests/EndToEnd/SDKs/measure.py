"""Times and sizes of the SDKs beside those of the Swift SDK, with the flags and contexts of bandera-bench."""

import contextlib
import json
import os
import time
import zlib
from concurrent.futures import ThreadPoolExecutor
from statistics import median

import pytest

from drivers import Driver, Program, encoded
from nodes import Organization, settings
from programs import LANGUAGES, PATIENCE, run
from test_conformance import EVALUATIONS, STREAMS

ROUNDS = 3
CHANGES = 100
VARIATIONS = [{"name": "on", "value": True}, {"name": "off", "value": False}, {"name": "blue", "value": True}]


def bench(command):
    return json.loads(run(os.environ["BANDERA_BENCH"], *command.split()))


def rule(name, *clauses):
    clauses = [{"attribute": attribute, "operator": operator, "values": values} for attribute, operator, *values in clauses]
    return {"id": name, "clauses": clauses, "serve": {"variation": "on"}}


def other_rule(index):
    clauses = [("region", "in", "BR", "CL"), ("email", "ends_with", "@globex.com"), ("seats", "number_less", 5)]
    return rule(f"rule-{index}", clauses[index % 3])


MATCHING_RULE = rule("rule", ("seats", "number_greater_or_equal", 10), ("version", "semver_greater", "1.9.3"))


def context(index):
    """As in EvaluationFixture.swift."""
    return {
        "targetingKey": f"user-{index}-0c6b6a4e",
        "company": f"company-{index % 7}",
        "plan": "ENTERPRISE" if index % 2 else "PREMIUM",
        "role": "ADMIN" if index % 3 else "OWNER",
        "region": ["CO", "MX", "AR"][index % 3],
        "email": f"user-{index}@acme.com",
        "seats": 10 + index,
        "version": f"2.{index}.0-rc.1",
    }


def realistic_flag(index):
    """As in BenchFlag.swift."""
    team = f"team-{index % 40}"
    flag = {
        "key": f"{team}.feature-{index}",
        "name": f"Feature {index} of team {index % 40}",
        "description": f"What feature {index} does, who asked for it, and when it goes.",
        "tags": [team],
        "owner": team,
        "variations": VARIATIONS,
        "off_variation": "off",
        "rollout_percentage": index * 1000 % 100_001 / 1000,
    }
    if index % 3 == 0:
        flag |= {"target_plans": ["PREMIUM"], "target_regions": ["CO", "MX"]}
    if index % 3 == 1:
        flag["rules"] = [other_rule(number) for number in range(index % 5 + 1)] + [MATCHING_RULE] * (index % 6 == 1)
    if index % 10 == 0:
        flag["targets"] = [{"variation": "blue", "values": [f"user-{index * 50 + number}-0c6b6a4e" for number in range(50)]}]
    if index % 20 == 0:
        flag["overrides"] = [{"level": "company", "subject": f"company-{number}", "variation": "on"} for number in range(5)]
    return flag


@contextlib.contextmanager
def new_organization():
    organization = Organization()
    try:
        yield organization
    finally:
        organization.remove()


def test_conformance_cases():
    cases = sum(len(json.loads(path.read_bytes())["cases"]) for path in EVALUATIONS)
    print(f"\nConformance: {cases:,} evaluations in {len(EVALUATIONS)} files, and {len(STREAMS)} scripts of the stream")


def swift_times():
    """The benchmark counts only the rollout, so the cost of that counting is added to the ten rules."""
    sdk = bench("sdk --rounds 5 --changes 1")
    rules = bench("evaluate --only ten_rules --rounds 50")["ten_rules_ns"]
    return {"rollout": sdk["evaluate_counted_ns"], "ten_rules": rules + sdk["evaluate_counted_ns"] - sdk["evaluate_ns"]}


def test_evaluation(sdks, organization, client):
    organization.create_flag("rollout", rollout_percentage=50)
    revision = organization.create_flag("ten_rules", rules=[*map(other_rule, range(1, 10)), MATCHING_RULE])
    sdks.connect(**settings(organization, client))
    sdks.reach(revision)
    user = {"targetingKey": "user-17-0c6b6a4e", "company": "company-3", "plan": "PREMIUM", "role": "ADMIN", "region": "MX"}
    kinds = {"rollout": ("SPLIT", [user] * 64), "ten_rules": ("TARGETING_MATCH", [context(index) for index in range(64)])}
    swift, answers = [], {}
    for _ in range(ROUNDS):
        swift.append(swift_times())
        for key, (reason, contexts) in kinds.items():
            for sdk in sdks:
                assert sdk.details(key, contexts[0])["reason"] == reason
                answers.setdefault((key, sdk), []).append(sdk.call("time", flag=key, contexts=contexts, seconds=1))
    print(f"\nAn evaluation, with counting (medians of {ROUNDS} turns)")
    for key in kinds:
        base = median(times[key] for times in swift)
        print(f"  {key:10} swift  {base:7.0f} ns")
        for sdk in sdks:
            nanoseconds = median(answer["nanoseconds"] for answer in answers[key, sdk])
            allocations = answers[key, sdk][-1].get("allocations")
            note = "" if allocations is None else f", {allocations:.3f} allocations"
            print(f"  {key:10} {sdk.language:6} {nanoseconds:7.0f} ns  {nanoseconds / base:5.1f} times Swift{note}")


def time_change(organization, program, number):
    """The milliseconds from sending a write until the program says that it has it."""
    with ThreadPoolExecutor(1) as pool:
        arrival = pool.submit(lambda: program.output.readline() and time.perf_counter())
        start = time.perf_counter()
        organization.change_flag("changed", rollout_percentage=number % 100)
        return (arrival.result() - start) * 1000


def test_change_to_evaluation():
    """Each subscriber has its own organization, and they take turns. Swift's is `bandera flag watch`, which the SDK serves."""
    with contextlib.ExitStack() as stack:
        subscribers = {}
        for language in ["swift", *LANGUAGES]:
            organization = stack.enter_context(new_organization())
            organization.create_flag("changed")
            if language == "swift":
                command = ["bandera", "flag", "watch", "-e", f"{organization.name}/production", "-o", "json", "--region", "MX"]
                program = stack.enter_context(Program(command, os.environ))
                program.output.readline()
            else:
                program = stack.enter_context(Driver(language))
                program.start(**settings(organization, organization.client(), region="MX"))
                program.ready()
            subscribers[language] = organization, program, []
        for number in range(CHANGES):
            for language, (organization, program, times) in subscribers.items():
                if language != "swift":
                    program.send("revision", revision=program.status()["revision"] + 1, timeout_ms=PATIENCE * 1000)
                times.append(time_change(organization, program, number))
    print(f"\nFrom a write over HTTP until the client has the change (medians of {CHANGES} turns)")
    for language, (_, _, times) in subscribers.items():
        print(f"  {language:6} {median(times):6.2f} ms  {median(times) / median(subscribers['swift'][2]):4.2f} times Swift")


def snapshot_sizes(organization, client):
    """The bytes of a stream up to the end of its snapshot: plain, and on the wire with gzip."""
    headers = {"Bandera-Level": "2", "Accept-Encoding": "gzip"}
    text, compressed, decompressor = bytearray(), 0, zlib.decompressobj(wbits=31)
    with client.get(f"{organization.environment}/events", headers=headers, stream=True) as response:
        while chunk := response.raw.read1(1 << 16, decode_content=False):
            compressed += len(chunk)
            text += decompressor.decompress(chunk)
            if text.endswith(b"\n\n") and b"\nid: " in text:
                return len(text), compressed


def start(language, settings, keys):
    """Milliseconds until the first value, and MiB of growth then and after every flag was evaluated."""
    with Driver(language) as sdk:
        before, started = sdk.memory("VmRSS"), time.perf_counter()
        sdk.start(**settings)
        assert sdk.ready() == "live" and sdk.value(keys[-1]) is not None
        milliseconds, ready = (time.perf_counter() - started) * 1000, sdk.memory("VmRSS")
        sdk.call_many([encoded("details", flag=key, context=context(1)) for key in keys])
        return milliseconds, ready - before, sdk.memory("VmRSS") - before


@pytest.mark.parametrize("count", [1000, 10_000])
def test_start_and_memory(count):
    flags = [realistic_flag(index) | {"enabled": True, "status": "active"} for index in range(count)]
    with new_organization() as organization:
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda flag: organization.operator.change("POST", organization.flags, flag), flags))
        client = organization.client()
        plain, compressed = snapshot_sizes(organization, client)
        print(f"\n{count:,} flags: a snapshot has {plain:,} bytes, and {compressed:,} with gzip ({plain / compressed:.0f} to 1)")
        swift = bench(f"ruleset --flags {count} --segments 1")
        print(f"  swift  compiles them in {swift['compile_ms']:.0f} ms, to {swift['memory_bytes'] / 2**20:.1f} MiB")
        for language in LANGUAGES:
            rounds = [start(language, settings(organization, client), [flag["key"] for flag in flags]) for _ in range(ROUNDS)]
            milliseconds, ready, used = map(median, zip(*rounds))
            print(f"  {language:6} starts in {milliseconds:.0f} ms and grows by {ready:.1f} MiB; {used:.1f} MiB when all were used")
