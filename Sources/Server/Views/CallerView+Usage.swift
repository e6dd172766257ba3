package import BanderaUsage
internal import FlagStore
package import Flags

/// Usage and code references.
extension CallerView {
    package func totals(_ environment: EnvironmentID, _ key: FlagKey) -> UsageTotals? {
        self.store(.readUsage, in: environment)?.totals(environment, key)
    }

    /// Whether an application has evaluated any flag of an environment.
    package func hasEvaluations(in environment: EnvironmentID) -> Bool {
        guard let store = self.store(.readUsage, in: environment) else { return false }
        return store.view(of: environment)?.unsortedFlags.contains {
            store.totals(environment, $0.flag.key)?.evaluations ?? 0 > 0
        } ?? false
    }

    /// The metrics of a flag without the estimates of users, which are most of their cost.
    package func eventMetrics(_ environment: EnvironmentID, _ key: FlagKey) -> FeatureMetrics? {
        guard let store = self.store(.readUsage, in: environment),
            var totals = store.totals(environment, key),
            let flag = store.flag(environment, key)?.flag
        else { return nil }
        for index in totals.variations.indices { totals.variations[index].registers = [] }
        return FeatureMetrics(totals, of: flag)
    }

    package func uncountedEvents(in environment: EnvironmentID) -> [EventCount] {
        self.store(.readUsage, in: environment)?.uncountedEvents(in: environment) ?? []
    }

    package func codeScans(in environment: EnvironmentID) -> [CodeScan] {
        self.store(.readUsage, in: environment)?.codeScans(in: environment) ?? []
    }
}
