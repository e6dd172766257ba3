package import FlagStore
package import Flags

/// Flags and segments.
extension CallerView {
    package func view(of environment: EnvironmentID) -> EnvironmentView? {
        self.store(.readFlags, in: environment)?.view(of: environment)
    }

    package func flag(_ environment: EnvironmentID, _ key: FlagKey) -> Flag? {
        self.store(.readFlags, in: environment)?.flag(environment, key)?.flag
    }

    package func flags(affectedBy changes: [Change], in environment: EnvironmentID) -> [FlagKey] {
        self.store(.readFlags, in: environment)?.flags(affectedBy: changes, in: environment) ?? []
    }

    /// The other flags that require a flag, directly or not.
    package func dependents(of key: FlagKey, in environment: EnvironmentID) -> [FlagKey] {
        let store = self.store(.readFlags, in: environment)
        return (store?.flags(reachedFrom: [.flag(key.rawValue)], in: environment) ?? [])
            .filter { $0 != key }
    }

    package func segments(in environment: EnvironmentID) -> [Segment] {
        self.view(of: environment)?.segments() ?? []
    }

    package func segment(_ environment: EnvironmentID, _ key: String) -> Segment? {
        self.store(.readFlags, in: environment)?.segment(environment, key)
    }
}
