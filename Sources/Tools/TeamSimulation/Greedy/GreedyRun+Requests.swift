internal import Drills
internal import FlagStore
internal import Flags
internal import VirtualCluster

/// The requests of the greedy tenant. Sizes are at their limits; some counts are lower, to keep a run short.
extension GreedyRun {
    /// Sequences of requests that can run in any order.
    var episodes: [() throws -> Void] {
        [
            self.matchPatterns, self.growFlags, self.growSegments, self.mergeSchedules,
            self.makeLargeSets, self.release, self.reportUsage, self.managePeople,
        ]
    }

    func found() throws {
        try self.send("putOrganization", [Self.organization], ["name": self.text(256)])
        for name in ["production", "staging"] {
            try self.send("putEnvironment", [], ["name": self.text(256)], in: name)
        }
        try self.send(
            "updateEnvironment",
            [],
            ["web_origins": Self.list(32) { "https://\($0).example" }]
        )
        try self.send("putEventSettings", [], ["days": 3_660])
        try self.create("plain")
    }

    /// Calls every operation that reads and has not been called, with large pages and long periods.
    func readEverything() throws {
        let names = [
            "getFlag": ["large"], "history": ["large"], "getSegment": ["list"],
            "compareEnvironments": ["staging"], "fitReleasePlan": ["plain", "long"],
            "waitForRelease": ["released"], "getCompany": ["bank"], "getPlan": ["pro"],
            "getMember": ["ana@greedy.example"], "getToken": ["spare"],
        ]
        let queries = [
            "breakdown": ["metrics=sum(order)", "by=company", "flag=tested"],
            "waitForRelease": ["timeout=1s"],
        ]
        let past = self.cluster.now.advanced(by: -30 * 86_400_000).rfc3339
        let soon = self.cluster.now.advanced(by: 3_600_000).rfc3339
        let values = [
            "since": past, "from": past, "until": soon, "to": soon, "resolution": "hour",
            "limit": "1000",
        ]
        for (id, route) in self.routes.sorted(by: { $0.key < $1.key })
        where route.method == "GET" && self.tallies[id]?.sent == 0 {
            let query = route.parameters.filter {
                $0["in"].text == "query"
                    && ($0["required"] == .bool(true) || $0["name"].text == "limit")
            }.map { "\($0["name"].text)=\(values[$0["name"].text] ?? "")" }
            try self.send(id, names[id] ?? [], query: query + queries[id, default: []])
        }
    }

    func leave() throws {
        for (operation, name) in [
            ("removeCompany", "bank"), ("removePlan", "pro"), ("removeCodeScan", "shop"),
            ("removeMetric", "orders"), ("removeReleasePlan", "long"), ("removeChannel", "team"),
            ("revokeToken", "spare"), ("revokePlatformToken", "spare"),
        ] { try self.send(operation, [name]) }
        try self.send("removeEnvironment", query: ["confirm=greedy/staging"], in: "staging")
        try self.send(
            "removeOrganization",
            query: ["confirm=greedy"],
            token: VirtualCluster.operatorToken
        )
    }

    private func matchPatterns() throws {
        try self.create("slow", ["rules": GreedyLoad.slowRules])
        try self.create("wide", ["rules": GreedyLoad.wideRules()], cost: .high)
        try self.create(
            "wider",
            ["rules": GreedyLoad.wideRules(patterns: FlagsLimits.patternsMax)],
            cost: .excessive
        )
        var cost = Cost.unknown
        let production = EnvironmentID(organization: Self.organization, environment: "production")
        if let view = try self.cluster.store().view(of: production) {
            let context = try EvaluationContext(document: GreedyLoad.slowContext)
            let meter = WorkMeter(view, for: context, budget: FlagsLimits.loopWorkMax)
            if meter.evaluate(FlagKey("slow"), now: self.cluster.now) == nil { cost = .high }
        }
        let body: Value = ["context": GreedyLoad.slowContext]
        try self.send("evaluate", ["slow"], body, cost: cost)
        try self.send("evaluate", ["slow"], body.setting("explain", to: true), cost: cost)
        try self.send("evaluateAll", [], body, cost: cost)
        try self.send("eventsForContext", [], body, cost: cost)
    }

    private func growFlags() throws {
        // JSON takes six bytes for each of these characters.
        let value = String(repeating: "\u{1}", count: self.many(60_000))
        func variations(_ round: Int) -> Value {
            let names = ["on", "off", "a", "b"]
            return [
                "variations": Self.list(4) {
                    ["name": .string(names[$0]), "value": "\(names[$0])\(round)\(value)"]
                }
            ]
        }
        let labels: Value = ["description": self.text(4_096), "tags": self.texts(64, of: 64)]
        let first = try self.create("large", .document(variations(0), and: labels))
        try self.send(
            "updateFlag",
            ["large"],
            variations(1),
            query: ["reason=" + String(repeating: "r", count: 1_024)]
        )
        try self.send("restoreFlag", ["large"], ["revision": first["revision"]])
        let proposal = [
            try self.send("updateFlag", ["large"], variations(2), query: ["proposal"])["revision"]
                .text
        ]
        for _ in 0..<self.many(20) {
            try self.send("commentOnProposal", proposal, ["body": self.text(1_024)])
        }
        try self.send("getProposal", proposal)
        try self.send("decideProposal", proposal, ["approve": false])

        let lists: Value = [
            "enabled": true, "status": "active",
            "overrides": Self.list(self.many(999)) {
                ["level": "user", "subject": self.text(128, $0), "variation": "on"]
            },
            "targets": [["variation": "on", "values": self.texts(self.many(10_000), of: 8)]],
        ]
        try self.send("putFlag", ["listed"], lists)
        try self.send(
            "setOverride",
            ["listed"],
            ["level": "user", "subject": "ana", "variation": "off"]
        )
        try self.send("removeOverride", ["listed"], query: ["level=user", "subject=ana"])
        try self.send(
            "switchFlag",
            ["plain"],
            ["on": true, "users": self.texts(self.many(1_000), of: 64)]
        )
        try self.send("cloneFlag", ["large"], ["new_key": "clone"])
        try self.send(
            "promoteFlags",
            [],
            ["from": "production", "to": "staging", "flags": ["large", "listed"]]
        )
        try self.send("archiveFlag", ["clone"])
        try self.send("deleteFlag", ["clone"])
        let file = try self.send("exportFile", in: "staging")
        try self.send("applyFile", [], file, query: ["source_name=git"], in: "staging", cost: .high)
    }

    private func growSegments() throws {
        // Many small clauses make the most JSON, and the history row has both versions.
        for attribute in ["a", "b"] {
            let clause: Value = [
                "attribute": .string(attribute), "operator": "in",
                "values": [false, false, false, false],
            ]
            let rule: Value = ["clauses": Self.list(100) { _ in clause }]
            try self.send(
                "putSegment",
                ["dense"],
                ["rules": Self.list(self.many(200)) { _ in rule }]
            )
        }
        try self.send("removeSegment", ["dense"])
        try self.send("addToSegment", ["list"], ["ids": self.ids(50_000)], cost: .high)
        try self.send("excludeFromSegment", ["list"], ["ids": self.ids(10_000)], cost: .high)
        try self.send("removeFromSegment", ["list"], ["ids": self.ids(10_000)], cost: .high)
    }

    /// Schedules that run are merged into a set that waits, which grows without a request.
    private func mergeSchedules() throws {
        let keys = (0..<3).map { "merged-\($0)" }
        func schedule(_ segment: Value) throws -> Value {
            let changes = Self.list(keys.count) {
                .document(
                    segment,
                    and: [
                        "operation": "putSegment", "environment": "greedy/production",
                        "key": .string(keys[$0]),
                    ]
                )
            }
            return try self.send("makeChanges", [], ["changes": changes], query: ["at=30d"])
        }
        var base = Value.null
        for key in keys {
            base = try self.send("putSegment", [key], ["included": ["ana"]])["revision"]
        }
        let later = [try schedule(["included": ["ana", "luis"], "based_on": base])["id"].text]
        for key in keys {
            try self.send("putSegment", [key], ["included": self.ids(16_300)], query: ["at=4s"])
        }
        self.cluster.advance(by: .seconds(5))
        try self.send("getChangeSet", later)
        try self.send("resubmit", later, query: ["at=60d"], cost: .high)
        try self.send("cancelChangeSet", [try schedule(["excluded": ["ana"]])["id"].text])
    }

    private func makeLargeSets() throws {
        let changes = Self.list(self.many(2_000)) {
            .document(
                GreedyLoad.flag("f\($0)"),
                and: ["operation": "createFlag", "environment": "greedy/staging"]
            )
        }
        let set = try self.send("makeChanges", [], ["changes": changes], cost: .high)
        try self.send("undo", [set["id"].text], cost: .high)
        try self.send("putPlan", ["pro"], ["description": self.text(4_096)])
        let attributes = (0..<64).reduce(Value.object([])) {
            $0.setting("a\($1)", to: self.text(240))
        }
        try self.send("putCompany", ["bank"], ["plan": "pro", "attributes": attributes])
        try self.send("putCompany", ["shop"], [:])
        try self.send("undoLast")
    }

    private func release() throws {
        let audience: Value = ["companies": self.texts(self.many(38), of: 256)]
        let plan: Value = [
            "steps": Self.list(100) {
                ["rollout_percentage": .whole($0 + 1), "manual": true, "audience": audience]
            },
            "guardrails": Self.guardrails, "hours": "Mon-Sun 00:00-24:00",
        ]
        try self.create("released", ["rollout_percentage": 0])
        try self.send("previewRelease", ["released"], plan)
        try self.send("startRelease", ["released"], plan)
        try self.send(
            "changeGuardrails",
            ["released"],
            ["guardrails": Self.guardrails, "require_proof": true]
        )
        try self.send("controlRelease", ["released", "pause"], ["step": 0])
        let alert = try self.send("emergencyRollback", ["released"])["revision"]
        try self.send("acknowledgeAlert", [alert.text])
        try self.send("retryRelease", ["released"])
        let steps = Self.list(100) { ["rollout_percentage": .whole($0 + 1), "hold": "366d"] }
        try self.send("saveReleasePlan", ["long"], ["plan": ["steps": steps]])
    }

    private func reportUsage() throws {
        let sdk = try self.send(
            "createToken",
            [],
            ["id": "sdk", "role": "server_sdk", "environment": "production"]
        )["secret"].text
        try self.create("tested", ["rollout_percentage": 0])
        try self.send(
            "startExperiment",
            ["tested"],
            [
                "hypothesis": self.text(1_000), "goal": ["event": "order"],
                "guardrails": Self.guardrails,
            ]
        )
        let usage = Self.list(self.many(200)) { number in
            let name = self.text(256, number)
            return [
                "flag": "plain", "variant": "on", "company": name, "plan": name, "role": name,
                "region": name, "counts": ["evaluations": .number(0x1p50)],
            ]
        }
        let users: Value = [["flag": "plain", "variant": "on", "keys": self.ids(10_000)]]
        let start = Value.whole(self.cluster.now.milliseconds)
        try self.send(
            "report",
            [],
            ["id": "1", "start": start, "usage": usage, "users": users],
            token: sdk
        )
        let flags = Self.list(self.many(500)) { _ in
            ["key": "plain", "variant": "on", "counts": ["evaluations": 1]]
        }
        try self.send(
            "reportUsage",
            [],
            ["context": ["targetingKey": "ana"], "flags": flags, "wait_for_commit": true],
            token: sdk
        )
        let event: Value = ["name": "order", "value": 1e12, "metadata": ["m": self.text(256)]]
        let units = self.ids(1_000).items.map { key -> Value in
            [
                "context": ["targetingKey": key],
                "exposures": [["flag": "tested", "variant": "on"]], "events": [event],
            ]
        }
        try self.send(
            "reportObservations",
            [],
            ["units": .array(units), "wait_for_commit": true],
            token: sdk
        )
        try self.send("acknowledge", [], ["stream": "1", "revision": 1], token: sdk)
        try self.send("eraseEvents", [], ["users": self.ids(100)])
        try self.send("stopExperiment", ["tested"], [:])
        try self.send(
            "saveMetric",
            ["orders"],
            ["definition": "sum(order)", "description": self.text(256)]
        )
        let locations = Self.list(self.many(100)) { ["path": self.text(1_024, $0), "line": 1] }
        let found = Self.list(7) { ["key": "f\($0)", "count": 100, "locations": locations] }
        try self.send("putCodeScan", ["shop"], ["commit": "abc1234", "flags": found])
    }

    private func managePeople() throws {
        let leaver = "luis@greedy.example"
        for name in ["ana@greedy.example", leaver] {
            try self.send(
                "putMember",
                [name],
                ["role": "developer", "display_name": self.text(256)]
            )
        }
        try self.send("createToken", [], ["id": "spare", "role": "viewer"])
        try self.send("createPlatformToken", [], ["id": "spare", "role": "viewer"])
        try self.send("invite", [leaver], [:])
        for operation in ["withdrawInvitation", "signOutMember", "removeMember"] {
            try self.send(operation, [leaver])
        }
        try self.send("erasePerson", [], ["name": .string(leaver)])
        let channel: Value = [
            "kind": "webhook",
            "url": .string("https://hooks.example/" + String(repeating: "h", count: 2_000)),
            "secret": "whsec_c2VjcmV0LW9mLXRoZS1zaW11bGF0ZWQtdGVhbQ==",
        ]
        try self.send("putChannel", ["team"], channel)
        try self.send("testChannel", ["team"])
        try self.send("publish")
    }

    @discardableResult
    private func create(
        _ key: String,
        _ members: Value = [:],
        cost: Cost = .unknown
    ) throws -> Value {
        let flag = members.members.reduce(GreedyLoad.flag(key)) {
            $0.setting($1.name, to: $1.value)
        }
        return try self.send("createFlag", [], flag, cost: cost)
    }

    private static var guardrails: Value { Self.list(10) { ["metric": ["event": "e\($0)"]] } }

    private static func list(_ count: Int, _ item: (Int) -> Value) -> Value {
        .array((0..<count).map(item))
    }

    private func texts(_ count: Int, of bytes: Int) -> Value {
        Self.list(count) { self.text(bytes, $0) }
    }

    /// IDs of the length of UUIDs.
    private func ids(_ count: Int) -> Value {
        Self.list(self.many(count)) {
            .string(String(repeating: "0", count: 36 - "\($0)".count) + "\($0)")
        }
    }
}
