internal import FlagStore
package import Flags

extension FlagStore {
    /// Warns if a command sets a rollout that is not the share of the users who get the flag.
    func percentageWarnings(about command: Command) -> [Phrase] {
        var flag: Flag?
        var warnings: [Phrase] = []
        switch command {
        case .updateFlag(let environment, let key, let patch):
            guard patch.rollout != nil, patch.fields.isDisjoint(with: [.rules, .weights]) else {
                break
            }
            flag = self.flag(environment, key)?.flag
        case .startRelease(let environment, let key, let plan):
            flag = self.flag(environment, key)?.flag
            let limits = flag?.targeting.rules.filter(\.isRolloutCondition).map(\.id) ?? []
            if !limits.isEmpty, plan.steps.contains(where: { $0.audience != nil }) {
                warnings = [.rolloutLimitedByRules(key, limits.joined(separator: ", "))]
            }
        default: break
        }
        return warnings + (flag?.definition.percentageWarnings ?? [])
    }
}

extension FlagDefinition {
    /// The warnings that other percentages than the rollout decide who gets the flag.
    package var percentageWarnings: [Phrase] {
        (self.hasPercentageInRules ? [.percentageInRules(self.key)] : [])
            + (self.importedOffWeight.map { [.percentageInWeights(self.key, $0)] } ?? [])
    }
}
