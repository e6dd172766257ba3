"""Random flags, delivered by a real node, give each SDK the results that the node computes."""

import json
import os
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

from drivers import comparable
from generator import Generator
from nodes import Organization, settings

CASES = int(os.environ.get("BANDERA_FUZZ_CASES", 10_000))
SEED = int(os.environ.get("BANDERA_FUZZ_SEED", 1))
FLAGS = ["__proto__", "constructor", *(f"flag-{number}" for number in range(248))]
SEGMENTS = ["__proto__", *(f"segment-{number}" for number in range(19))]
CONTEXTS_PER_RULESET = 100
REASONS = {"STATIC", "TARGETING_MATCH", "SPLIT", "DEFAULT", "DISABLED", "PREREQUISITE_FAILED", "TARGETING_KEY_MISSING"}


class Round(Organization):
    """An organization with a random ruleset."""

    def __init__(self, generator, sdks):
        super().__init__()
        self.generator, self.sdks = generator, sdks
        self.revision = 0

    def write(self, method, path, body):
        response = self.operator.request(method, f"{self.environment}/{path}", json=body)
        assert response.ok, f"{response.text}\n{json.dumps(body)}"
        self.revision = max(self.revision, response.json()["revision"])

    def put_segment(self, number):
        # A segment names only those of lower tiers, which limits the depth.
        self.write("PUT", f"segments/{SEGMENTS[number]}", self.generator.segment(SEGMENTS[: number // 4 * 4]))

    def create_flags(self, numbers):
        for number in numbers:
            self.write("POST", "flags", self.generator.flag(FLAGS[number], FLAGS[: number // 25 * 25], SEGMENTS))

    def fill(self):
        """Creates the ruleset. The clients get half of it in a snapshot, and half in changes."""
        for number in range(len(SEGMENTS)):
            self.put_segment(number)
        self.create_flags(range(len(FLAGS) // 2))
        self.sdks.connect(**settings(self, self.client()))
        self.create_flags(range(len(FLAGS) // 2, len(FLAGS)))

    def change(self):
        """Changes what other flags depend on, after the clients have evaluated them."""
        for number in self.generator.sample(range(len(SEGMENTS)), 8):
            self.put_segment(number)
        for key in self.generator.sample(FLAGS, 20):
            self.write("PATCH", f"flags/{key}", {"rollout_percentage": self.generator.percentage()})
        self.write("POST", f"flags/{FLAGS[-1]}/archive", {})

    def expected(self, context):
        answer = self.operator.change("POST", f"{self.environment}/evaluation", {"context": context, "at_least": self.revision})
        results = {result["key"]: result for result in answer["flags"]}
        missing = {"value": None, "variant": None, "reason": "ERROR", "error_code": "FLAG_NOT_FOUND"}
        return [[results.get(key, missing)[name] for name in missing] for key in FLAGS]

    def compare(self, count):
        """Compares all flags for so many contexts, and returns the number of each reason or error."""
        self.sdks.reach(self.revision)
        contexts = [self.generator.context() for _ in range(count)]
        expected = [result for context in contexts for result in self.expected(context)]
        cases = [(key, text) for text in map(json.dumps, contexts) for key in FLAGS]
        commands = [f'{{"do": "details", "flag": "{key}", "context": {text}}}\n'.encode() for key, text in cases]
        with ThreadPoolExecutor() as pool:
            answers = list(pool.map(lambda sdk: sdk.call_many(commands), self.sdks))
        differences = []
        for sdk, results in zip(self.sdks, answers):
            for (key, context), wanted, result in zip(cases, expected, results, strict=True):
                got = [result.get("value"), result.get("variant") or None, result["reason"], result.get("error") or None]
                if got != wanted or comparable(got[0]) != comparable(wanted[0]):
                    differences.append((sdk, key, context, got, wanted))
        assert not differences, self.describe(differences)
        return Counter(error or reason for _, _, reason, error in expected)

    def describe(self, differences):
        lines = [f"seed {SEED}: {Counter(sdk for sdk, *_ in differences)} differences"]
        for sdk, key, context, got, wanted in {difference[0]: difference for difference in differences}.values():
            flag = self.operator.get(f"{self.flags}/{key}").text
            lines += [f"{sdk} gives {got}, and the node {wanted}", f"  context: {context[:2000]}", f"  flag: {flag}"]
        return "\n".join(lines)


def test_fuzzed_evaluations(sdks, capsys):
    generator, reasons = Generator(SEED), Counter()
    while (missing := CASES - reasons.total()) > 0:
        half = -(-min(CONTEXTS_PER_RULESET * len(FLAGS), missing) // (2 * len(FLAGS)))
        ruleset = Round(generator, sdks)
        try:
            ruleset.fill()
            reasons += ruleset.compare(half)
            ruleset.change()
            reasons += ruleset.compare(half)
        finally:
            for sdk in sdks:
                sdk.reset()
            ruleset.remove()
    with capsys.disabled():
        print(f"\nSeed {SEED}: 0 differences in {reasons.total():,} evaluations for each of {sdks}")
        print(", ".join(f"{reason} {count / reasons.total():.1%}" for reason, count in reasons.most_common()))
    assert REASONS <= set(reasons)
