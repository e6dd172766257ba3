"""Random valid flags and segments, and awkward contexts. Both draw from small pools, so that clauses often match."""

import random

FIELDS = ["targetingKey", "company", "plan", "role", "region"]
ALGORITHMS = ["murmur3", "murmur3_modulo", "murmur3_signed", "murmur3_cbor", "murmur3_cbor_pair", "sha1", "fnv1a", "fnv1a_twice"]
LONG = 2**53

# Case folding, normalization, UTF-16 and the names of JavaScript's objects each change some of these.
TEXTS = [
    *"a ab abc ABC b ba a.b a_1 42 7 -0 0 1.5 1e+16 1.5e-05 true false null __proto__ constructor PREMIUM premium MX".split(),
    *"ana@acme.com Ana.Luz@ACME.com maximilianhernandez@partner.com josé JOSÉ jose\u0301 straße STRASSE STRAẞE".split(),
    *"İ i ı I ΟΔΟΣ οδος οδοσ \u212a k ſ s ǅ ǆ 😀 a😀b 𐐀 𐐨 ٣ \uffee".split(),
    *["a b", str(LONG), str(LONG + 1), "x" * 30],
]
OTHER_TEXTS = ["", " ", "a\n", "a\nb", "\nab", "a\r\n", "a\tb", "a\u2028b", "a\u00a0b", "a\x00", "ab" * 150]
NUMBERS = [0, -0.0, 1, -1, 7, 42, 42.0, 1.5, 0.1, 0.0001, 1.5e-5, 1e15, 1e16, 1e21, 123456.789, -2.5e-7, LONG - 1, float(LONG), 5e-324]
OTHER_NUMBERS = [
    *[LONG, LONG + 1, -LONG, 2**63 - 1, 2**63, -(2**63), 10**30, 1.7976931348623157e308],
    *["42", "+42", "042", "1.50", ".5", "7.", "1e3", "1E-2", "1e999", " 7", "7\n", "0x10", "1_0", "NaN", "Infinity", "٣"],
]
TIMES = [
    *["2024-01-01", "2024-01-01T00:00:00Z", "2023-12-31T18:00:00-06:00", "2024-01-01T00:00:00.001Z", "2024-02-29T12:00:00+05:30"],
    *["1969-12-31T23:59:59.999Z", "0001-01-01T00:00:00Z", "9999-12-31T23:59:59Z", 0, -1, 1704067200000, 1704067199999],
]
OTHER_TIMES = [
    *["2024-01-01t00:00:00z", "2024-01-01 00:00:00Z", "2023-12-31T23:59:60Z", "2024-01-01T00:00:00.0009999Z", "0000-01-01"],
    *["2024-01-01T00:00:00", "2023-02-29", "2024-13-01", "2024-1-1", "2024-01-01T24:00:00Z", "2024-01-01T00:00Z", "2024-01-01\n"],
    *["2024-01-01T00:00:00+24:00", "2024-01-01T00:00:00+0100", "0000-01-01T00:00:00+01:00", "2024-01-01T00:00:00.Z"],
    *["٢٠٢٤-01-01", "1704067200000", 1704067200000.9, -0.5, 1e18],
]
VERSIONS = [
    *"0.0.0 1.9.3 1.10.0 2.0.0 2.0.0+build.5 2.0.0-rc.1 2.0.0-rc.2 2.0.0-rc.10 2.0.0-rc 2.0.0-RC 2.0.0-1 2.0.0-a-b".split(),
    *["2.1.0", f"{2**64}.0.0", f"{2**64 + 1}.0.0", f"2.0.0-{2**64}"],
]
LOOSE_VERSIONS = ["v2.0.0", "V2", "2", "2.1", "v2-rc.1", "2.1+b", 2, 2.1]
OTHER_VERSIONS = [*LOOSE_VERSIONS, "02.0.0", "2.0.0-01", "2.0.0-", "2.0.0+", "2.0.0.0", "vv2", "2.", "2.0.0\n", "٢.0.0", 1e16]
NETWORKS = [
    *"10.0.0.0/8 10.1.2.3 10.1.2.3/31 192.168.1.77/24 0.0.0.0/0 ::/0 ::1 2001:db8::/32 2001:DB8::1/127".split(),
    *["::ffff:10.0.0.0/104", "fe80::/10"],
]
ADDRESSES = [
    *"10.1.2.3 10.1.2.2 11.0.0.0 192.168.1.1 255.255.255.255 ::1 :: 2001:db8::1 2001:0DB8:0:0:0:0:0:0 fe80::1".split(),
    *"::ffff:10.1.2.3 ::ffff:a01:203 ::10.1.2.3 1:2:3:4:5:6:7:: 010.1.2.3 10.1.2 10.1.2.256 fe80::1%eth0 1::2::3".split(),
    *["1:2:3:4::5:6:7:8", "00001::", "10.1.2.3/32", "10.1.2.3\n", "[::1]"],
]
ATOMS = [*"a b c A s k é ß σ 😀 𐐀 @ 4 . . \\. \\d \\w \\s \\D \\W \\S \\n".split(), *"[a-c] [^a] [A-Z0-9] [[:alpha:]] [à-ÿ]".split()]
ANCHORS = ["^", "$", "\\b", "\\B", "\\A", "\\z", "\\Z"]

# For each kind of operator: the attributes that suit it, the values of clauses, and further values of contexts.
KINDS = {
    "text": (["email", "país", "pai\u0301s", "__proto__", "/org/tier", "/org/a~1b~0"], TEXTS, OTHER_TEXTS),
    "number": (["seats", "/org/size"], NUMBERS, OTHER_NUMBERS),
    "time": (["joined"], TIMES, OTHER_TIMES),
    "version": (["app"], VERSIONS, OTHER_VERSIONS),
    "network": (["ip"], NETWORKS, ADDRESSES),
}
ORDERS = ["equal", "less", "less_or_equal", "greater", "greater_or_equal"]
OPERATORS = {
    **dict.fromkeys(["in", "starts_with", "ends_with", "contains", "matches", "exists", "segment", "position"], "text"),
    **{f"number_{order}": "number" for order in ORDERS},
    **{f"semver_{order}": "version" for order in ORDERS},
    **{"before": "time", "after": "time", "cidr": "network"},
}
ATTRIBUTES = [*FIELDS, *(name for names, _, _ in KINDS.values() for name in names)]
ODD_ATTRIBUTES = ["org", "/org", "/plan", "/plan/x", "/email/0", "/email/length", "/org/constructor", "toString", "Email", "/", "//tier"]
# The first of these are the most frequent in fields and lists.
UNITS = ["ana", "42", "josé", "7", "true", "1.5", "1e+16", str(LONG), str(LONG + 1), "0", "😀", "__proto__", str(2**63)]
SCALARS = [True, False, *TEXTS, *OTHER_TEXTS, *NUMBERS, *OTHER_NUMBERS]
VARIATION_VALUES = [
    [True, False, True, False],
    ["a", "", "é😀", '</script>"\\\n\u2028'],
    [0, -3, 7, LONG - 1],
    [0.5, -1e-7, 3, 1e300],
    [{}, {"a": [1, {"b": True}]}, {"__proto__": {"x": 1}}, {"é": "😀"}],
]


class Generator(random.Random):
    def chance(self, probability):
        return self.random() < probability

    def some(self, population, most=3):
        return self.sample(population, self.randint(1, min(most, len(population))))

    def maybe(self, probability, **members):
        """Members of an object, each with this probability. A function makes the value."""
        return {name: make() for name, make in members.items() if self.chance(probability)}

    # Contexts

    def value(self, kind):
        _, usual, others = KINDS[kind]
        if self.chance(0.1):
            return [self.value(kind) for _ in range(self.randrange(4))]
        if self.chance(0.1):
            return self.choice([None, {}, {"a": 1}, self.choice(SCALARS), self.choice(SCALARS)])
        if kind == "text" and self.chance(0.02):
            return self.choice(["a" * 8192, "a" * 8193, "é" * 4097])
        return self.choice(others if self.chance(0.9 if kind == "network" else 0.35) else usual)

    def field(self):
        if self.chance(0.25):
            return self.choice([True, None, "", ["ana"], {"a": 1}, 42, 7, LONG + 1, self.choice(NUMBERS), self.choice(TEXTS)])
        return self.choice(UNITS[: self.choice([3, len(UNITS)])])

    def context(self):
        context = {name: self.field() for name in FIELDS if self.chance(0.85)}
        if self.chance(0.6):
            context["targetingKey"] = self.choice(["user-", "josé-", "😀", "x" * 20, "y" * 245]) + str(self.getrandbits(20))
        for kind, (names, _, _) in KINDS.items():
            context |= {name: self.value(kind) for name in names if name[0] != "/" and self.chance(0.9)}
        # A node's JSON parser rejects an object with both spellings.
        context.pop(self.choice(["país", "pai\u0301s"]), None)
        if self.chance(0.9):
            context["org"] = {"tier": self.value("text"), "a/b~": self.value("text"), "size": self.value("number")}
        return context

    # Clauses

    def pattern(self, depth=0):
        def part():
            if self.chance(0.2):
                return self.choice(ANCHORS)
            atom = f"({self.pattern(depth + 1)})" if depth < 2 and self.chance(0.2) else self.choice(ATOMS)
            return atom + self.choice(["", "", "", "*", "+", "?", "+?", "{2}", "{1,3}"])

        branches = ("".join(part() for _ in range(self.randint(1, 3))) for _ in range(self.choice([1, 1, 2])))
        return ("" if depth else self.choice(["", "", "", "(?i)", "(?m)", "(?s)"])) + "|".join(branches)

    def percentage(self):
        return self.randrange(100_001) / 1000

    def hashing(self):
        return {"algorithm": self.choice(ALGORITHMS)} | self.maybe(
            0.6,
            prefix=lambda: self.choice(TEXTS),
            suffix=lambda: self.choice(TEXTS),
            positions=lambda: self.choice([1, 3, 100, 1000, 10_000, 99_991, 100_000]),
        )

    def seeded_hashing(self):
        hashing = self.hashing()
        seeds = [1, 86028157, 2**32 - 1]
        return hashing | self.maybe(0.5 * hashing["algorithm"].startswith("murmur3"), seed=lambda: self.choice(seeds))

    def position(self):
        start, end = sorted(self.sample(range(100_001), 2))
        return {"hashing": self.seeded_hashing(), "from": start / 1000, "to": end / 1000}

    def attribute(self, kind="text"):
        if self.chance(0.2):
            return self.choice(ATTRIBUTES + ODD_ATTRIBUTES)
        return self.choice(KINDS[kind][0] + FIELDS[1:3] * (kind == "text"))

    def unit_attribute(self):
        return self.choice(["targetingKey", "targetingKey", "company", "seats", self.attribute()])

    def clause(self, segments):
        operator = self.choice([*OPERATORS, "in", "in", "matches", "matches", "cidr", "position", "segment", "segment"])
        if operator == "segment":
            if not segments:
                return self.clause(segments)
            return {"operator": operator, "values": self.some(segments, 2), "negate": self.chance(0.3)}
        kind = OPERATORS[operator]
        clause = {"attribute": self.attribute(kind), "operator": operator, "negate": self.chance(0.3)}
        is_text = operator in ("in", "starts_with", "ends_with", "contains", "matches")
        is_lenient = (is_text or kind in ("number", "version")) and self.chance(0.35)
        clause |= self.maybe(is_lenient, lenient=lambda: True) | self.maybe(0.4 * is_text, ignore_case=lambda: True)
        if operator == "exists":
            return clause | {"attribute": self.choice(ATTRIBUTES + ODD_ATTRIBUTES)}
        if operator == "position":
            return clause | {"attribute": self.unit_attribute(), "values": [self.position() for _ in range(self.randint(1, 2))]}
        if operator == "matches":
            return clause | {"values": [self.pattern() for _ in range(self.randint(1, 2))]}
        if is_text and self.chance(0.3):
            clause["attribute"] = self.choice(["seats", "company"])
        pool = KINDS[kind][1] + (LOOSE_VERSIONS if is_lenient and kind == "version" else [])
        if operator == "in" or is_text and is_lenient:
            pool = pool + NUMBERS + [True, False]
        return clause | {"values": self.some(pool, 30 if operator == "in" else 8 if is_text else 2)}

    def clauses(self, segments):
        return [self.clause(segments) for _ in range(self.choice([1, 1, 2, 3]))]

    # Segments and flags

    def segment(self, segments):
        """A segment that can name these."""
        rules = [{"clauses": self.clauses(segments)} for _ in range(self.randrange(4))]
        lists = self.maybe(0.5, attribute=self.unit_attribute, included=lambda: self.some(UNITS))
        others = [unit for unit in UNITS if unit not in lists.get("included", [])]
        return {"rules": rules} | lists | self.maybe(0.5, excluded=lambda: self.some(others))

    def weights(self, names):
        names = self.some(names, 4)
        cuts = [0, *sorted(self.choice([0, *self.choices(range(100_001), k=5)]) for _ in names[1:]), 100_000]
        return [{"variation": name, "weight": (end - start) / 1000} for name, start, end in zip(names, cuts, cuts[1:])]

    def rule(self, number, names, segments):
        if self.chance(0.6):
            serve = {"variation": self.choice(names)}
        else:
            serve = {"weights": self.weights(names)} | self.maybe(0.4, bucket_by=self.unit_attribute, hashing=self.seeded_hashing)
        return {"id": f"rule-{number}", "clauses": self.clauses(segments), "serve": serve}

    def overrides(self, names):
        places = [(level, unit) for level in ("plan", "company", "user") for unit in UNITS[:4]]
        places = self.some(places, 6) + [(level, "") for level in ("platform", "organization") if self.chance(0.1)]
        return [
            {"level": level, "subject": subject, "variation": self.choice(names), "locked": self.chance(0.3)}
            for level, subject in places
        ]

    def probe(self, key, segments):
        """A flag whose variant shows the result of one clause."""
        rule = {"id": "only", "clauses": [self.clause(segments)], "serve": {"variation": "on"}}
        return {"key": key, "enabled": True, "status": "active", "rules": [rule]}

    def flag(self, key, flags, segments):
        """A flag that can name these flags and segments."""
        if self.chance(0.5):
            return self.probe(key, segments)
        names = ["on", "off", "__proto__", "ñ"][: self.randint(2, 4)]
        flag = {
            "key": key,
            "enabled": self.chance(0.96),
            "status": "active" if self.chance(0.97) else "draft",
            "variations": [{"name": name, "value": value} for name, value in zip(names, self.choice(VARIATION_VALUES))],
            "rollout_percentage": self.choice([0, 100, 100, self.percentage(), self.percentage(), self.percentage()]),
            "rules": [self.rule(number, names, segments) for number in range(self.randrange(4))],
        }
        flag |= self.maybe(
            0.3,
            on_variation=lambda: self.choice(names),
            off_variation=lambda: self.choice(names),
            salt=lambda: self.choice(TEXTS),
            bucket_by=self.unit_attribute,
            weights=lambda: self.weights(names),
            hashing=self.seeded_hashing,
            weights_hashing=self.seeded_hashing,
            overrides=lambda: self.overrides(names),
            targets=lambda: [
                {"attribute": self.unit_attribute(), "values": self.some(UNITS), "variation": name} for name in self.some(names)
            ],
        )
        if flags and self.chance(0.3):
            flag["prerequisites"] = [{"flag": other, "variations": self.some(["on", "off"])} for other in self.some(flags[-20:], 2)]
        audiences = ("target_plans", "target_roles", "target_companies", "target_regions")
        flag |= self.maybe(0.07, **dict.fromkeys(audiences, lambda: self.some(UNITS, 10)))
        past, future = ["2001-01-01T00:00:00Z", "2002-01-01T00:00:00.5Z"], ["2201-01-01T00:00:00Z", "2202-01-01T00:00:00Z"]
        start, end = self.choice([past, future, *[(past[0], future[1])] * 4])
        return flag | self.maybe(0.15, start_date=lambda: start, end_date=lambda: end)
