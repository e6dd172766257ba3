"""Random flags of LaunchDarkly, and its Python SDK without a connection."""

from ldclient import Config, Context, LDClient
from ldclient.integrations import Files

from sources import FRAGMENTS, KEYS, NUMBERS, PATTERNS, PRERELEASES, TEXTS, TIMES, VERSIONS, Source

MOMENTS = [*TIMES, 1767225600000, "2026-01-01T07:30:00-05:00"]
OPERANDS = {
    ("in",): (["text", "size", "list", "/address/city", "key", "plan"], [*TEXTS, *NUMBERS, *KEYS[:4], True]),
    ("startsWith", "endsWith", "contains"): (["text", "list", "name", "size"], FRAGMENTS),
    ("matches",): (["text", "list"], PATTERNS),
    ("lessThan", "lessThanOrEqual", "greaterThan", "greaterThanOrEqual"): (["size", "list", "text"], NUMBERS),
    ("before", "after"): (["time"], MOMENTS),
    ("semVerEqual", "semVerLessThan", "semVerGreaterThan"): (["version"], [*VERSIONS, *PRERELEASES, "2", "1.2"]),
}


class LaunchDarkly(Source):
    name = "launchdarkly"
    heading = "LaunchDarkly"
    unavoidable = ("fail a prerequisite",)

    def kind(self):
        return self.choice(["user", "user", "user", "org"])

    def clause(self, segments):
        clause = {"negate": self.chance(0.3), "contextKind": self.kind()}
        if segments and self.chance(0.2):
            return clause | {"attribute": "", "op": "segmentMatch", "values": self.some(segments, 2)}
        if self.chance(0.1):
            attribute, values = self.choice([("kind", ["user", "org"]), ("anonymous", [True, False])])
            return clause | {"attribute": attribute, "op": "in", "values": self.some(values)}
        operators, (attributes, values) = self.choice(list(OPERANDS.items()))
        return clause | {"attribute": self.choice(attributes), "op": self.choice(operators), "values": self.some(values)}

    def serve(self, count):
        if self.chance(0.5):
            return {"variation": self.randrange(count)}
        order = list(range(count)) if self.chance(0.8) else self.several(lambda: self.randrange(count), 2, 4)
        shares = self.shares(len(order), self.choice([100_000, 100_000, 99_000]))
        rollout = {"variations": [{"variation": index, "weight": weight} for index, weight in zip(order, shares)]}
        extras = {"bucketBy": self.choice(["name", "size"]), "seed": self.getrandbits(20), "kind": "experiment"}
        return {"rollout": rollout | {"contextKind": self.kind()} | self.thinned(extras, 0.2)}

    def segment(self, key, others):
        def rule():
            share = {"weight": self.choice([0, self.randint(0, 100_000)]), "rolloutContextKind": self.kind()}
            return {"id": "r", "clauses": self.several(lambda: self.clause(others), 1, 2)} | (share if self.chance(0.4) else {})

        lists = {name: [{"contextKind": "org", "values": self.some(KEYS)}] for name in ("includedContexts", "excludedContexts")}
        segment = {"key": key, "version": 1, "salt": "s", "included": self.some(KEYS), "excluded": self.some(KEYS, 6)}
        return segment | {"rules": self.several(rule, 0, 2)} | self.thinned(lists, 0.3)

    def flag(self, key, others, segments):
        variations = self.choice([[True, False], ["a", "b", "c"], [1, 2.5, 3, 4], [{"a": [1]}, {"b": "é"}]])
        count = len(variations)

        def rule():
            return {"id": f"{self.getrandbits(32):x}", "clauses": self.several(lambda: self.clause(segments), 1, 2)} | self.serve(count)

        users = [{"variation": index, "values": self.some(KEYS)} for index in self.sample(range(count), self.randint(0, 2))]
        kinds = [{"contextKind": "org", "variation": self.randrange(count), "values": self.some(KEYS)}]
        kinds += [{"contextKind": "user", "variation": target["variation"], "values": []} for target in users]
        self.shuffle(kinds)
        needed = self.some(others, 2) if others and self.chance(0.3) else []
        return {
            "key": key, "version": 1, "on": self.chance(0.9), "salt": f"{self.getrandbits(32):x}", "variations": variations,
            "offVariation": self.randrange(count), "targets": users, "contextTargets": kinds if self.chance(0.3) else [],
            "prerequisites": [{"key": other, "variation": self.randrange(2)} for other in needed],
            "rules": self.several(rule, 0, 3), "fallthrough": self.serve(count),
        }

    def payload(self, keys):
        names = [f"segment-{number}" for number in range(8)]
        return {
            "segments": {name: self.segment(name, names[: index // 4 * 4]) for index, name in enumerate(names)},
            "flags": {key: self.flag(key, keys[: min(index // 10, 2) * 10], names) for index, key in enumerate(keys)},
        }

    def context(self, is_plain):
        def attributes():
            values = {
                "text": self.choice([*TEXTS, 12, True]), "size": self.choice([*NUMBERS, "12"]), "name": self.choice(KEYS),
                "list": self.sample([*TEXTS, *NUMBERS], self.randint(0, 3)), "address": {"city": self.choice(TEXTS)},
                "time": self.choice([*MOMENTS, "2026-02-01", "soon"]), "anonymous": self.chance(0.5),
                "version": self.choice([*VERSIONS, *PRERELEASES, "2", "1.2", "v1.2.3", 2, "new"]),
                "plan": self.choice(TEXTS if is_plain else [12, TEXTS]),
            }
            return {"key": self.unit()} | self.thinned(values)

        kinds = self.choice([["user"], ["user"], ["user", "org"], ["user", "org"], ["org"]])
        return {"kind": kinds[0]} | attributes() if len(kinds) == 1 else {"kind": "multi"} | {kind: attributes() for kind in kinds}

    def engine(self, path):
        source = Files.new_data_source(paths=[str(path)])
        client = LDClient(Config("unused", update_processor_class=source, send_events=False, diagnostic_opt_out=True))

        def answer(key, context):
            detail = client.variation_detail(key, Context.from_dict(context), None)
            return {"value": detail.value, "variation": detail.variation_index}

        return answer
