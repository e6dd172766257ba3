internal import FlagStore
internal import Flags

/// The contents of the team's changes.
extension Team {
    func creation(of id: FlagID) -> Call {
        Call(
            .createFlag,
            "POST",
            "\(id.environmentPath)/flags",
            self.definition(of: id).setting("key", to: .string(id.key)),
            flag: id
        )
    }

    func definition(of id: FlagID) -> Value {
        var flag: Value =
            self.chance(65)
            ? ["enabled": true, "status": "active", "rollout_percentage": self.percentage()] : [:]
        if id.key == "text" { flag = flag.setting("variations", to: self.variations(off: "old")) }
        if self.chance(25) { flag = flag.setting("rules", to: self.rules()) }
        if self.chance(4) { flag = flag.setting("off_variation", to: "on") }
        return flag
    }

    func patch(of id: FlagID) -> Value {
        let flag = self.world.present.flag(id)
        if flag?.isServing == false, self.chance(55) {
            return flag?.status == .rolledBack
                ? ["status": "draft"] : ["status": "active", "enabled": true]
        }
        let served: Value =
            id.key == "text"
            ? ["variations": self.variations(off: self.pick(["old", "old", "older"]))]
            : ["enabled": false]
        let prerequisites: Value =
            id.key == "pay" || self.chance(30)
            ? [] : [["flag": "pay", "variations": [self.variation()]]]
        let patches: [Value] = [
            ["rollout_percentage": self.percentage()], ["rollout_percentage": self.percentage()],
            ["rollout_percentage": self.percentage()],
            served, served,
            ["status": self.pick(["paused", "paused", "completed", "rolled_back"])],
            ["target_plans": self.plans()],
            ["rules": self.chance(70) ? self.rules() : []],
            ["targets": [["variation": self.variation(), "values": self.users()]]],
            ["prerequisites": prerequisites],
            ["off_variation": self.pick(["off", "off", "on"])],
            ["owner": .string(self.pick(Self.people))],
            self.pick([
                ["target_companies": self.pick([[], ["bank", "shop"]])],
                ["on_variation": self.variation()],
            ]),
            [self.pick(["start_date", "end_date"]): self.pick([.null, "$+2", "$+30"])],
        ]
        return self.pick(patches)
    }

    func parts(beginningWith id: FlagID) -> Value {
        let other = self.pick(FlagID.all.filter { $0 != id && $0.key != "moved" })
        return .array(
            [id, other].map { id in
                .document(
                    self.patch(of: id),
                    and: [
                        "operation": "updateFlag", "environment": "\(id.environment)",
                        "key": .string(id.key),
                    ]
                )
            }
        )
    }

    func switching() -> Value {
        var body: Value = self.pick([
            [:], [:], ["users": self.users()], ["companies": ["bank"]], ["plans": ["PRO"]],
            ["plans": ["FREE"]], ["condition": "device = phone"],
        ])
        guard self.chance(75) else { return body.setting("on", to: false) }
        if self.chance(30) { body = body.setting("rollout_percentage", to: self.percentage()) }
        if self.chance(10) { body = body.setting("only", to: true) }
        return body.setting("on", to: true).setting("after_rollback", to: .bool(self.chance(70)))
    }

    /// Starts and ends of the access of single customers, in any order, and then a change of one of them.
    func timedAccess(to id: FlagID) -> [Call] {
        let isGuarded = self.world.present.store.approvals(of: id.environment) > 0
        let switches = (0..<self.pick([3, 4])).map { _ in
            let whom: Value =
                self.chance(70)
                ? ["companies": [self.pick(["bank", "shop", "farm"])]] : ["users": self.users()]
            let side: Value = self.pick([
                ["on": true], ["on": true], ["on": false], ["on": false],
                ["on": false, "remove_exception": true],
            ])
            let body = Value.object(of: whom.fields.merging(side.fields) { $1 })
            let call =
                self.chance(20)
                ? Call(
                    .setOverride,
                    "PUT",
                    "\(id.path)/overrides",
                    self.override().setting("locked", to: false),
                    flag: id
                )
                : Call(.switchFlag, "POST", "\(id.path)/switch", body, flag: id)
            return isGuarded ? call.adding("proposal") : call
        }
        let set =
            "\(Self.organizationPath)/change-sets/$\(self.step + self.queue.count + self.pick([1, 2])).id"
        var move = Call(.resubmit, "POST", "\(set)/resubmit").adding("at=\(self.pick([1, 4]))h")
        if isGuarded { move = move.adding("proposal") }
        return switches.dropLast().map { $0.adding("at=\(self.pick([1, 2, 3]))h") }
            + [
                self.pick(
                    switches.suffix(1) + [move, Call(.cancelChangeSet, "POST", "\(set)/cancel")]
                )
            ]
    }

    func override() -> Value {
        let subject: Value = self.pick([
            ["level": "company", "subject": "bank"], ["level": "plan", "subject": "PRO"],
            ["level": "user", "subject": "u1"],
        ])
        return .document(
            subject,
            and: ["variation": self.variation(), "locked": .bool(self.chance(40))]
        )
    }

    func releasePlan() -> Value {
        let shares: [[Value]] = [[20, 100], [50, 100], [5, 50, 100]]
        let gates: [Value] = [
            [:], ["hold": "1h"], ["hold": "24h"], ["approvals": 1], ["approvals": 2],
            ["approvals": 1, "hold": "24h"], ["manual": true],
            ["hold": "1h", "audience": ["plans": ["PRO"]]],
        ]
        var plan: Value = [
            "steps": .array(
                self.pick(shares).map {
                    ($0 == 100 ? [:] : self.pick(gates)).setting("rollout_percentage", to: $0)
                }
            )
        ]
        if self.chance(20) { plan = plan.setting("guardrails", to: self.guardrails()) }
        if self.chance(10) { plan = plan.setting("hours", to: "Mon-Fri 09:00-17:00") }
        return plan
    }

    func guardrails() -> Value {
        let metric: Value = ["event": "latency", "aggregation": "mean", "lower_is_better": true]
        return [["metric": metric, "threshold": self.pick([200, 300, 500])]]
    }

    func segment() -> Value {
        let inMexico: Value = ["attribute": "country", "operator": "in", "values": ["MX"]]
        return self.chance(70)
            ? ["included": self.users()]
            : ["excluded": self.users(), "rules": [["clauses": [inMexico]]]]
    }

    func users() -> Value { self.pick([["u1"], ["u1", "u2"], ["u3", "u4", "u5"]]) }

    func percentage() -> Value { self.pick([0, 20, 50, 80, 100]) }

    func plans() -> Value { self.pick([[], ["PRO"], ["FREE", "PRO"], ["PRO", "TEAM"]]) }

    func variations(off value: Value) -> Value {
        let off: Value = ["name": "off", "value": value]
        let on: Value = ["name": "on", "value": self.pick(["new", "newer"])]
        return self.chance(70) ? [on, off] : [off, on]
    }

    private func variation() -> Value { self.pick(["on", "on", "off"]) }

    private func rules() -> Value {
        let clause: Value =
            self.chance(65)
            ? ["attribute": "device", "operator": "in", "values": ["phone"]]
            : ["operator": "segment", "values": ["beta"]]
        let halves: Value = [
            ["variation": "on", "weight": 50_000], ["variation": "off", "weight": 50_000],
        ]
        let serve: Value =
            self.chance(80) ? ["variation": self.variation()] : ["weights": halves]
        let pilots: Value = ["id": "pilots", "clauses": [clause], "serve": serve]
        return self.chance(25) ? [LaunchFile.block, pilots] : [pilots]
    }
}
