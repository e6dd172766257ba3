"""Random features of Unleash, and the engine of its SDKs."""

from yggdrasil_engine.engine import UnleashEngine

from sources import FRAGMENTS, KEYS, NUMBERS, PATTERNS, PRERELEASES, TEXTS, TIMES, VERSIONS, Source

NETWORKS = ["10.0.0.0/8", "192.168.1.7", "2001:db8::/32", "nowhere"]
LISTS = {
    ("IN", "NOT_IN"): (["text", "userId", "plan", "appName"], [*TEXTS, *KEYS[:4]]),
    ("STR_STARTS_WITH", "STR_ENDS_WITH", "STR_CONTAINS"): (["text", "plan"], FRAGMENTS),
    ("IN_CIDR",): (["remoteAddress"], NETWORKS),
}
SINGLES = {
    ("NUM_EQ", "NUM_LT", "NUM_LTE", "NUM_GT", "NUM_GTE"): (["size", "text"], [str(number) for number in NUMBERS]),
    ("DATE_BEFORE", "DATE_AFTER"): (["time", "currentTime"], TIMES),
    ("SEMVER_EQ", "SEMVER_LT", "SEMVER_LTE", "SEMVER_GT", "SEMVER_GTE"): (["version"], [*VERSIONS, *PRERELEASES]),
    ("REGEX",): (["text"], PATTERNS),
}


class Unleash(Source):
    name = "unleash"
    heading = "Unleash"

    def constraint(self):
        table = self.choice([LISTS, SINGLES])
        operators, (fields, values) = self.choice(list(table.items()))
        operand = {"values": self.some(values)} if table is LISTS else {"value": self.choice(values)}
        options = {"inverted": self.chance(0.3), "caseInsensitive": self.chance(0.3)}
        return {"contextName": self.choice(fields), "operator": self.choice(operators)} | options | operand

    def variants(self, has_payloads, **others):
        names = self.some(["blue", "green", "red", "on"])
        variants = [{"name": name, "weight": weight} | others for name, weight in zip(names, self.shares(len(names), self.choice([1000, 3, 77])))]
        return [variant | ({"payload": {"type": "string", "value": self.choice(TEXTS)}} if has_payloads else {}) for variant in variants]

    def stickiness(self):
        return self.choice(["default", "default", "userId", "sessionId", "tenant"])

    def strategy(self, key, has_variants, has_payloads):
        group, percent = self.choice([key, "shared"]), str(self.choice([0, 100, self.randint(1, 99), self.randint(1, 99)]))
        flexible = ("flexibleRollout", {"rollout": percent, "groupId": group, "stickiness": self.stickiness()})
        name, parameters = self.choice([
            flexible, flexible, flexible, ("default", {}), ("userWithId", {"userIds": ", ".join(self.some(KEYS, 6))}),
            ("gradualRolloutUserId", {"percentage": percent, "groupId": group}),
            ("gradualRolloutSessionId", {"percentage": percent, "groupId": group}),
            ("remoteAddress", {"IPs": ",".join(self.some(NETWORKS))}),
        ])
        return {
            "name": name, "parameters": parameters, "constraints": self.several(self.constraint, 0, 2),
            "segments": self.some(range(5), 2) if self.chance(0.3) else [],
            "variants": self.variants(has_payloads) if has_variants and self.chance(0.6) else [],
        }

    def feature(self, key, parents):
        has_variants, has_payloads = self.chance(0.4), self.chance(0.3)
        variants = self.variants(has_payloads, stickiness=self.stickiness()) if has_variants and self.chance(0.5) else []
        for variant in variants:
            variant["overrides"] = [{"contextName": "userId", "values": self.some(KEYS)}] if self.chance(0.3) else []
        demands = [{}, {"enabled": True}, {"enabled": False}, {"variants": ["blue", "red"]}]
        return {
            "name": key, "enabled": self.chance(0.9), "variants": variants,
            "strategies": self.several(lambda: self.strategy(key, has_variants, has_payloads), 0, 3),
            "dependencies": [{"feature": self.choice(parents)} | self.choice(demands)] if parents and self.chance(0.3) else [],
        }

    def payload(self, keys):
        return {
            "version": 2,
            "features": [self.feature(key, keys[:20] if index >= 20 else []) for index, key in enumerate(keys)],
            "segments": [{"id": number, "constraints": self.several(self.constraint, 0, 2)} for number in range(5)],
        }

    def context(self, is_plain):
        properties = {
            "text": self.choice(TEXTS), "plan": self.choice(TEXTS), "size": self.choice([*map(str, NUMBERS), "1e1", "many"]),
            "time": self.choice([*TIMES, "2026-01-01T07:30:00-05:00", "soon"]),
            "version": self.choice([*VERSIONS, *PRERELEASES, "1.2", "v1.2.3"]),
        }
        fields = {"appName": self.choice(TEXTS), "remoteAddress": self.choice(["10.1.2.3", "192.168.1.7", "2001:db8::1", "::1", "here"])}
        keep = 1 if is_plain else 0.5
        needed = self.thinned({"userId": self.unit(), "sessionId": self.unit(), "currentTime": self.choice(TIMES)}, keep)
        return self.thinned(fields) | needed | {"properties": self.thinned(properties) | self.thinned({"tenant": self.unit()}, keep)}

    def engine(self, path):
        engine = UnleashEngine()
        assert not engine.take_state(path.read_text())

        def answer(key, context):
            variant = engine.get_variant(key, context).variant
            return {"value": engine.is_enabled(key, context).is_enabled, "variation": variant.name, "payload": variant.payload}

        return answer

    def agrees(self, answer, value, variant):
        if isinstance(value, dict):
            return [value["enabled"], value["name"], value.get("payload")] == list(answer.values())
        return value is answer["value"] and (variant == answer["variation"] or answer["variation"] == "disabled" and variant in ("on", "off", "on-2"))
