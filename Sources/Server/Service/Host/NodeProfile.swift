package import FlagStore
package import Flags
package import Logging
package import PeerProtocol
internal import Raft
package import TimeZones

/// The identity of a node or relay, and the settings and limits that several features share.
package final class NodeProfile: Sendable {
    package let cluster: String
    package let local: Member
    package let access: AccessPolicy
    /// The format levels of the connected SDKs.
    package let clientLevels: ClientLevels
    /// Names the subscribers that a command cuts off.
    package let subscriberWarnings: @Sendable (Command, FlagStore, Timestamp) -> [Phrase]
    /// Finds a time zone by its IANA name.
    package let timeZone: @Sendable (String) -> TimeZoneRules?
    package let logger: Logger
    package let admission: GrowthAdmission
    private let allowsDrills: Bool

    let computations = ConcurrencyLimit(
        perOrganization: ServiceLimits.computationsPerOrganizationMax,
        refusal: .busy(.tooManyLists)
    )
    /// Apart from `computations`, so that visitors cannot use up those of an organization's team.
    let evaluations = ConcurrencyLimit(
        perOrganization: ServiceLimits.computationsPerOrganizationMax,
        total: ServiceLimits.costlyEvaluationsMax,
        refusal: .busy(.tooManyEvaluations)
    )
    let recordReads = ConcurrencyLimit(refusal: .busy(.tooManyRecordReads))

    package init(
        cluster: String,
        local: Member,
        access: AccessPolicy,
        clientLevels: ClientLevels,
        subscriberWarnings: @escaping @Sendable (Command, FlagStore, Timestamp) -> [Phrase] = {
            _,
            _,
            _ in []
        },
        admission: GrowthAdmission = GrowthAdmission(),
        allowsDrills: Bool = false,
        timeZone: @escaping @Sendable (String) -> TimeZoneRules? = { _ in nil },
        logger: Logger
    ) {
        self.cluster = cluster
        self.local = local
        self.access = access
        self.clientLevels = clientLevels
        self.subscriberWarnings = subscriberWarnings
        self.admission = admission
        self.allowsDrills = allowsDrills
        self.timeZone = timeZone
        self.logger = logger
    }

    package var id: UInt64 { self.local.id.rawValue }

    /// The ID of the running drill; a node that allows no drills does not look for one.
    package func drill(in store: FlagStore, at now: Timestamp) -> String? {
        self.allowsDrills ? store.drill(at: now) : nil
    }
}
