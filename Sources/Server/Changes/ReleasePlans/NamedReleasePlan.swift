package import BanderaClientProtocol
internal import BanderaUsage
internal import Experiments
internal import FlagStore
package import Flags

extension NamedReleasePlan {
    /// The saved plans of an organization.
    package static let countMax = 50
    /// The characters of a name.
    package static let nameLengthMax = 60
    /// The bytes of a plan as JSON.
    static let bytesMax = 16 << 10

    /// The plan of a release that names none.
    package static let defaultName = "guarded"
    /// For how long the latencies of one flag suggest that the environment reports them for all.
    fileprivate static let latencyMemoryMilliseconds: Int64 = 86_400_000

    /// The plans that every organization has.
    static let builtIn = [
        // The step at 90 % keeps a control group until the last hold, to tell an outage from harm.
        Self.builtIn(
            Self.defaultName,
            [(5, 30, 0), (25, 60, 0), (50, 60, 0), (90, 30, 0), (100, 0, 0)],
            guardrails: [Guardrail(metric: .errorRate, threshold: 0.02)]
        ),
        Self.builtIn("careful", [(5, 1_440, 0), (25, 1_440, 1), (50, 2_880, 0), (100, 0, 0)]),
        Self.builtIn("quick", [(10, 30, 0), (50, 60, 0), (100, 0, 0)]),
    ]

    private static func builtIn(
        _ name: String,
        _ steps: [(percent: UInt32, minutes: Int64, approvals: UInt32)],
        guardrails: [Guardrail] = []
    ) -> NamedReleasePlan {
        let steps = steps.map {
            ReleaseStep(
                rollout: RolloutPercentage(thousandths: $0.percent * 1_000),
                holdMilliseconds: $0.minutes * 60_000,
                approvals: $0.approvals
            )
        }
        return NamedReleasePlan(
            name: name,
            plan: ReleasePlan(steps: steps, guardrails: guardrails),
            isBuiltIn: true
        )
    }

    /// Whether it has this name, in any letter case.
    package func isNamed(_ name: String) -> Bool { self.name.lowercased() == name.lowercased() }

    /// `nil` if a later release wrote a plan that this one cannot read.
    init?(_ resource: Resource) {
        guard let reader = try? DocumentReader(opening: resource.content, "a release plan"),
            let name = try? reader.text("name"),
            let plan = try? ReleasePlan(document: reader.value("plan"))
        else { return nil }
        self.init(name: name, plan: plan)
    }

    var content: Value { .document(["name": .string(self.name), "plan": self.plan.document]) }

    /// The name with percent-encoding, because resources have ASCII names.
    var resourceName: String {
        self.name.utf8.map { byte in
            byte < 0x80 && byte != UInt8(ascii: "%")
                ? String(UnicodeScalar(byte)) : "%" + String(byte, radix: 16, uppercase: true)
        }.joined()
    }

    /// Checks the name, and the plan as that of a release.
    func validate() throws(FlagsError) {
        try TextRules.checkDisplayName(self.name, .releasePlanName)
        // Clients remove the names `.` and `..` from an address.
        guard self.name.count <= Self.nameLengthMax, !self.name.allSatisfy({ $0 == "." }),
            self.name.first?.isWhitespace == false, self.name.last?.isWhitespace == false
        else { throw FlagsError(.invalidText, .invalidReleasePlanName(Self.nameLengthMax)) }
        try self.plan.validate()
        guard self.plan.steps.last?.approvals == 0 else {
            throw FlagsError(.invalidPlan, .lastStepHasApprovals)
        }
        guard self.plan.document.json.utf8.count <= Self.bytesMax else {
            throw FlagsError(.limitExceeded, .releasePlanTooLarge(Self.bytesMax >> 10))
        }
    }
}

extension FlagStore {
    /// The built-in release plans, and then the saved ones by name.
    package func releasePlans(of organization: String) -> [NamedReleasePlan] {
        let saved = self.resources(NamedReleasePlan.kind, of: organization)
            .compactMap { NamedReleasePlan($0) }
        // A plan that was saved before a built-in one got its name stays in use.
        return NamedReleasePlan.builtIn.filter { own in !saved.contains { $0.isNamed(own.name) } }
            + saved.sorted { $0.name.lowercased() < $1.name.lowercased() }
    }

    /// The same for an environment: the default plan also guards latency if that is reported.
    ///
    /// A guardrail whose event never comes would hold the first step.
    package func releasePlans(
        in environment: EnvironmentID,
        for key: FlagKey? = nil,
        at now: Timestamp
    ) -> [NamedReleasePlan] {
        var plans = self.releasePlans(of: environment.organization)
        let latency = try? Guardrail(text: "p95(latency) margin=25%")
        let lately = now.advanced(by: -NamedReleasePlan.latencyMemoryMilliseconds)
        if let latency, self.cluster.format >= FormatLevel.fourth,
            let index = plans.firstIndex(where: {
                $0.isBuiltIn && $0.name == NamedReleasePlan.defaultName
            }),
            key.flatMap({ self.totals(environment, $0) })?.hasLatencies == true
                || self.hasLatencies(in: environment, since: lately)
        {
            plans[index].plan.guardrails.append(latency)
        }
        return plans
    }
}
