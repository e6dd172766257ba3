package import BanderaClientProtocol
package import Changes
package import Experiments
internal import FlagStore
package import Flags
internal import Measurement
internal import Service

extension CallerView {
    /// The built-in release plans, and then those that the environment's organization has saved.
    package func releasePlans(in environment: EnvironmentID) -> [NamedReleasePlan] {
        guard self.hasEnvironment(environment) else { return [] }
        return self.store(.readReleases, in: environment)?
            .releasePlans(in: environment, at: self.now) ?? []
    }
}

extension CallerView {
    /// The saved metrics of the environment's organization.
    package func metricDefinitions(in environment: EnvironmentID) -> SavedMetrics {
        self.store(.readUsage, in: environment)?.metricDefinitions(of: environment.organization)
            ?? SavedMetrics([])
    }
}

extension CallerView {
    package func names(in environment: EnvironmentID, language: Language) -> NameDirectory {
        let store = self.store(.readFlags, in: environment)
        let organization = environment.organization
        let readsTenancy = self.caller.authority.permits(.readTenancy, organization: organization)
        return NameDirectory(
            tenancy: readsTenancy ? store : nil,
            view: store?.view(of: environment),
            organization: organization,
            language: language,
            members: {
                self.members(of: organization).map(\.name)
                    + self.members(who: AccessQuestion(.prepare, environment))
            }
        )
    }
}
