"""Random features of GrowthBook, and its Python SDK without a connection."""

import json

from growthbook import GrowthBook as Client

from sources import FRAGMENTS, KEYS, NUMBERS, PATTERNS, PRERELEASES, TEXTS, TIMES, VERSIONS, Source

SCALARS = [*TEXTS, *NUMBERS, True, None]


class GrowthBook(Source):
    name = "growthbook"
    heading = "GrowthBook"
    unavoidable = ("fail a prerequisite",)

    def comparison(self):
        scalar, either = self.choice(["text", "size", "address.city", "plan"]), self.choice(["text", "list", "id"])
        attribute, operators, operand = self.choice([
            (scalar, ["$eq", "$ne"], self.choice(SCALARS)),
            (either, ["$in", "$nin", "$ini", "$nini"], self.some([*TEXTS, *NUMBERS, *KEYS[:4]], 5)),
            (either, ["$inGroup", "$notInGroup"], "testers"),
            (scalar, ["$lt", "$lte", "$gt", "$gte"], self.choice(NUMBERS)),
            ("time", ["$lt", "$lte", "$gt", "$gte"], self.choice(TIMES)),
            ("version", ["$veq", "$vne", "$vlt", "$vlte", "$vgt", "$vgte"], self.choice([*VERSIONS, *PRERELEASES, "1.2", "v2.0.0"])),
            (scalar, ["$regex", "$regexi", "$notRegex", "$notRegexi"], self.choice([*PATTERNS, *FRAGMENTS])),
            (either, ["$exists"], self.chance(0.5)),
            ("list", ["$all", "$alli"], self.some(TEXTS, 2)),
            ("list", ["$elemMatch"], self.choice([{"$eq": self.choice(TEXTS)}, {"$gt": 1}, {"$regex": "o"}])),
        ])
        test = {self.choice(operators): operand}
        return {attribute: test.get("$eq", test) if self.chance(0.8) else {"$not": test}}

    def condition(self, depth=0, groups=("regulars", "listed")):
        if depth >= 2 or self.chance(0.6):
            return self.comparison() | (self.comparison() if self.chance(0.2) else {})
        if groups and self.chance(0.2):
            return {"$savedGroup": {"id": self.choice(groups)}}
        operator = self.choice(["$or", "$and", "$nor", "$not"])
        parts = self.several(lambda: self.condition(depth + 1, groups), 1, 3)
        return {operator: parts[0] if operator == "$not" else parts}

    def range(self):
        return sorted(round(self.random(), self.choice([1, 2, 5])) for _ in range(2))

    def rule(self, values):
        hashing = {"hashAttribute": self.choice(["id", "id", "device"]), "hashVersion": self.choice([1, 2]), "seed": self.choice(["s", "ñ"])}
        rule = self.thinned(hashing, 0.6) | self.thinned({"condition": self.condition()}, 0.7)
        rule |= self.thinned({"filters": [{"seed": "layer", "ranges": self.several(self.range, 1, 2)}]}, 0.1)
        coverage = self.choice([0, 1, 0.3, 0.07, round(self.random(), 4)])
        if self.chance(0.6):
            return rule | {"force": self.choice(values)} | self.choice([{}, {"coverage": coverage}, {"range": self.range()}])
        count = self.randint(2, 3)
        ends = sorted(round(self.random(), 3) for _ in range(2 * count))
        options = {
            "key": "experiment", "coverage": coverage, "weights": [share / 100 for share in self.shares(count, 100)],
            "meta": [{"key": str(index), "passthrough": self.chance(0.2)} for index in range(count)],
        }
        rare = {"namespace": ["pricing", *self.range()], "ranges": list(zip(ends[::2], ends[1::2]))}
        variations = values[:count] if len(values) >= count and self.chance(0.7) else self.choices(values, k=count)
        return rule | {"variations": variations} | self.thinned(options, 0.6) | self.thinned(rare, 0.2)

    def feature(self, parents):
        values = self.choice([[True, False], [True, False], ["a", "b", "c"], [1, 2.5, 3], [{"a": 1}, {"b": [2]}]])
        rules = self.several(lambda: self.rule(values), 0, 3)
        if parents and values[0] is True and self.chance(0.4):
            demand = self.choice([True, {"$exists": True}, {"$ne": False}, {"$in": ["a", 1, True]}])
            rules.insert(0, {"parentConditions": [{"id": self.choice(parents), "condition": {"value": demand}, "gate": True}]})
        return {"defaultValue": self.choice(values), "rules": rules}

    def payload(self, keys):
        groups = {
            "testers": self.some([*KEYS, *TEXTS], 8), "regulars": {"type": "condition", "condition": self.condition(1, ())},
            "listed": {"type": "list", "attributeKey": "id", "values": self.some(KEYS, 8)},
        }
        return {"features": {key: self.feature(keys[: min(index // 10, 2) * 10]) for index, key in enumerate(keys)}, "savedGroups": groups}

    def context(self, is_plain):
        return self.thinned({
            "id": self.choice([self.unit(), self.unit(), self.getrandbits(30) + 1]), "device": self.unit(),
            "text": self.choice(SCALARS), "size": self.choice(NUMBERS), "address": {"city": self.choice(TEXTS)},
            "list": self.sample([*TEXTS, *NUMBERS], self.randint(0, 4)), "plan": self.choice(TEXTS if is_plain else [12, ""]),
            "time": self.choice(TIMES if is_plain else ["soon"]), "version": self.choice(VERSIONS if is_plain else ["1.2", "new"]),
        })

    def engine(self, path):
        payload = json.loads(path.read_text())
        client = Client(features=payload["features"], saved_groups=payload["savedGroups"])

        def answer(key, context):
            client.set_attributes(context)
            return {"value": client.eval_feature(key).value}

        return answer

    def agrees(self, answer, value, variant):
        return value is False if answer["value"] is None else super().agrees(answer, value, variant)
