"""Random flags of flagd, and the engine of its Python provider, which has the third generation of the hash."""

import json

from openfeature.contrib.tools.flagd.core import FlagdCore
from openfeature.evaluation_context import EvaluationContext

from sources import FRAGMENTS, NUMBERS, PRERELEASES, TEXTS, VERSIONS, Source


class Flagd(Source):
    name = "flagd"
    heading = "flagd"
    options = ("--flagd-hash", "3")

    def variable(self, names, values):
        name = self.choice(names)
        return {"var": [name, self.choice(values)] if self.chance(0.2) else name}

    def comparison(self):
        text, size = self.variable(["text", "address.city", "plan"], TEXTS), self.variable(["size"], NUMBERS)
        version, order = self.variable(["version"], VERSIONS), self.choice(["<", "<=", ">", ">="])
        pair = self.choice([[text, self.choice(TEXTS)], [size, self.choice(NUMBERS)], [{"var": "beta"}, self.chance(0.5)]])
        return self.choice([
            {self.choice(["==", "!=", "===", "!=="]): pair[:: self.choice([1, -1])]},
            {"in": [text, self.some(TEXTS)]}, {"in": [self.choice(FRAGMENTS), text]},
            {self.choice(["starts_with", "ends_with"]): [text, self.choice(FRAGMENTS)]},
            {order: [size, self.choice(NUMBERS)][:: self.choice([1, -1])]}, {self.choice(["<", "<="]): [0, size, 12]},
            {"sem_ver": [version, self.choice(["=", "!=", "^", "~", order]), self.choice([*VERSIONS, *PRERELEASES, "v1.2"])]},
            {"var": self.choice(["beta", "size", "text"])}, {"missing": ["text", "beta"]},
        ])

    def condition(self, evaluators, depth=0):
        if depth >= 2 or self.chance(0.6):
            return {"$ref": self.choice(evaluators)} if evaluators and self.chance(0.15) else self.comparison()
        operator = self.choice(["and", "or", "!", "!!"])
        return {operator: self.several(lambda: self.condition(evaluators, depth + 1), 1, 1 if "!" in operator else 3)}

    def fractional(self, names):
        served = self.some(names) if self.chance(0.8) else self.choices(names, k=3)
        weights = self.shares(len(served), self.choice([100, 100, 7, 1000]))
        shares = [[name] for name in served] if self.chance(0.2) else [list(pair) for pair in zip(served, weights)]
        subjects = [{"var": "email"}, {"cat": [{"var": "$flagd.flagKey"}, {"var": "email"}]}, {"cat": ["a", {"var": "targetingKey"}, "z"]}]
        return {"fractional": [self.choice(subjects), *shares] if self.chance(0.4) else shares}

    def targeting(self, names, evaluators, depth=0):
        if self.chance(0.3):
            return self.fractional(names)
        if depth >= 2 or (depth and self.chance(0.7)):
            return self.choice([*names, None])
        branches = self.several(lambda: [self.condition(evaluators), self.targeting(names, evaluators, depth + 1)], 1, 2)
        otherwise = self.several(lambda: self.targeting(names, evaluators, depth + 1), 0, 1)
        return {"if": [part for branch in branches for part in branch] + otherwise}

    def flag(self, evaluators):
        if self.chance(0.15):
            variants, targeting = {"true": True, "false": False}, self.condition(evaluators)
            return {"state": "ENABLED", "variants": variants, "defaultVariant": "false", "targeting": {"!!": [targeting]}}
        variants = self.choice([{"on": True, "off": False}, {"a": "x", "b": "y", "c": "x"}, {"low": 1, "high": 2.5}, {"p": {"a": 1}, "q": {}}])
        names = list(variants)
        return {"state": "ENABLED", "variants": variants, "defaultVariant": self.choice(names), "targeting": self.targeting(names, evaluators)}

    def payload(self, keys):
        evaluators = {name: self.condition([]) for name in ("staff", "early_adopters")}
        # The engine cannot load an evaluator with a letter beyond ASCII.
        evaluators = json.loads(json.dumps(evaluators, ensure_ascii=False).replace("Ñ", "N"))
        return {"flags": {key: self.flag(list(evaluators)) for key in keys}, "$evaluators": evaluators}

    def context(self, is_plain):
        optional = {
            "text": self.choice(TEXTS), "address": {"city": self.choice(TEXTS)}, "plan": self.choice(TEXTS if is_plain else [""]),
            "version": self.choice([*VERSIONS, *PRERELEASES, "1.2", "v2", "new"]),
        }
        needed = {"targetingKey": self.unit(), "email": self.unit(), "size": self.choice(NUMBERS), "beta": self.chance(0.5)}
        return self.thinned(optional) | self.thinned(needed, 1 if is_plain else 0.6)

    def engine(self, path):
        core, flags = FlagdCore(), json.loads(path.read_text())["flags"]
        core.set_flags(path.read_text())
        getters = {bool: core.resolve_boolean_value, str: core.resolve_string_value, int: core.resolve_float_value, dict: core.resolve_object_value}

        def answer(key, context):
            variants = flags[key]["variants"]
            result = getters[type(next(iter(variants.values())))](key, None, EvaluationContext(context.get("targetingKey"), context))
            return {"value": variants[result.variant], "variation": result.variant}

        return answer

    def agrees(self, answer, value, variant):
        return super().agrees(answer, value, variant) and variant == answer["variation"]
