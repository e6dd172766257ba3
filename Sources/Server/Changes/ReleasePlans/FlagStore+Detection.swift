internal import BanderaReleases
internal import Experiments
internal import FlagStore
internal import Flags

extension FlagStore {
    /// The share with the feature at which a step proves the smallest failure, in thousandths of a percent.
    private static let mostTellingShare = 37_000

    /// Says which failure the guardrails of a plan can detect with the traffic of a flag.
    ///
    /// Empty if no step for everybody has a control group, or the caller may not read usage.
    func detectionWarnings(
        about plan: ReleasePlan,
        of key: FlagKey,
        in environment: EnvironmentID,
        for authority: Authority
    ) -> [Phrase] {
        guard plan.guardrails.contains(where: { $0.metric != nil }),
            authority.permits(.readUsage, in: environment),
            let flag = self.flag(environment, key)?.flag
        else { return [] }
        func distance(_ step: ReleasePreview) -> Int {
            abs(Int(step.rollout.thousandths) - Self.mostTellingShare)
        }
        let steps = plan.preview(from: flag, startingAt: self.time).filter {
            $0.rollout.thousandths > 0 && $0.rollout != .all && $0.audience.isEverybody
        }
        guard let step = steps.min(by: { distance($0) < distance($1) }) else { return [] }
        let isByCompany = flag.bucketBy == "company"
        guard isByCompany || flag.bucketBy == Flag.targetingKeyName else { return [] }
        let organization = environment.organization
        let own = self.metrics(environment, key)?.users ?? 0
        let users = Int(clamping: own > 0 ? own : self.users(of: organization))
        guard users > 0 else { return [.noTrafficYet(key)] }
        let units = isByCompany ? self.size(of: organization).companies : users
        // The organization keeps its companies elsewhere.
        guard units > 0 else { return [] }
        let noun: Phrase = isByCompany ? .companyUnits : .userUnits
        let share = AlarmBudget(guardrails: plan.guardrails.count, comparisons: plan.steps.count)
            .detectableShare(
                units: min(units, Int(ExperimentLimits.unitsMax)),
                share: Double(step.rollout.thousandths) / 100_000
            )
        guard let share else { return [.detectsNothing(units, noun)] }
        // Fewer errors than all guardrails allow are no breach.
        let allowed = plan.guardrails.map {
            $0.metric == .errorRate && !$0.relative ? $0.threshold ?? $0.margin ?? 0 : 0
        }
        let permille = UInt32((min(1, max(share, allowed.min() ?? 0)) * 1_000).rounded(.up))
        let percent = RolloutPercentage(
            thousandths: permille < 100 ? permille * 100 : (permille + 9) / 10 * 1_000
        )
        return [.detects(units, noun, step.step + 1, percent ?? .all)]
    }
}
