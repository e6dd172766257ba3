internal import Advice
internal import FlagStore
package import Flags

/// The result that the audience of a flag gets now.
package enum FlagServing: Equatable {
    /// The flag's switch or status gives everybody the off variation.
    case off
    /// Everybody gets the off variation until the start.
    case scheduled(Timestamp)
    case ended(Timestamp)
    /// The percentage and the weights alone decide.
    case rollout
    /// Targeting comes first. The share of the audience that gets the feature is an estimate, or unknown.
    case targeted(share: Double?)
}

extension CallerView {
    private static let servingUsers = 500
    private static let servingCompaniesMax = 100
    /// Later flags of a list get no estimate.
    private static let servingTimeMax = Duration.milliseconds(250)

    /// Evaluates the flags of a list, on a smaller sample than that of `reach`.
    package func serving(
        of keys: [FlagKey],
        in environment: EnvironmentID
    ) -> [FlagKey: FlagServing] {
        guard let view = self.view(of: environment) else { return [:] }
        lazy var companies = self.sampleUsers(in: environment, limit: Self.servingCompaniesMax)
        let deadline = ContinuousClock.now + Self.servingTimeMax
        var found: [FlagKey: FlagServing] = [:]
        for compiled in keys.compactMap({ view.compiledFlag($0) }) {
            let flag = compiled.flag
            let targeting = compiled.flag.targeting
            let anybody = EvaluationContext(targetingKey: "user-1")
            if flag.isArchived
                || compiled.evaluate(anybody, now: self.now, in: view).reason == .disabled
            {
                found[flag.key] = self.closure(of: flag)
            } else if targeting.prerequisites.isEmpty, targeting.overrides.isEmpty,
                targeting.targets.isEmpty, targeting.rules.isEmpty
            {
                found[flag.key] = .rollout
            } else if .now > deadline {
                found[flag.key] = .targeted(share: nil)
            } else {
                let sample = UserSample(
                    for: [flag],
                    in: environment,
                    of: self,
                    size: Self.servingUsers,
                    companies: companies
                )
                found[flag.key] = .targeted(share: self.share(of: compiled, in: sample, view))
            }
        }
        return found
    }

    /// The cause for which a flag is disabled.
    private func closure(of flag: Flag) -> FlagServing {
        guard flag.enabled, flag.status == .active, !flag.isArchived else { return .off }
        if let start = flag.start, self.now < start { return .scheduled(start) }
        return flag.end.map(FlagServing.ended) ?? .off
    }

    /// `nil` if no user of the sample is in the audience, or the sample lacks an attribute.
    private func share(
        of compiled: CompiledFlag,
        in sample: UserSample,
        _ view: EnvironmentView
    ) -> Double? {
        var flag = compiled.flag
        guard sample.unknownAttributes(of: flag, in: self).isEmpty else { return nil }
        flag.targeting = Targeting()
        let audience = CompiledFlag(flag)
        let results = zip(sample.users, sample.evaluate(flag.key, in: self)).filter { user, _ in
            user.evaluate(audience, now: self.now, in: view).reason != .default
        }
        guard !results.isEmpty else { return nil }
        return Double(results.count { flag.givesFeature(variation: $0.1.variation) })
            / Double(results.count)
    }
}
