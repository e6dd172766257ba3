internal import BanderaReleases
package import FlagStore
package import Flags
internal import Service

/// The flags of an environment that named parameters select, last changed first.
package struct FlagSelection {
    /// The value of `state` for archived flags, which no other value includes.
    package static let archived = "archived"
    /// The value of `state` for active flags that are turned off.
    package static let off = "off"
    /// The value of `state` for stale flags.
    package static let stale = "stale"
    /// The names of its parameters.
    package static let parameters = ["q", "plan", "region", "owner", "tag", "state", "days"]

    package private(set) var keys: [FlagKey] = []
    /// How many flags each value of `state` would select; the empty one stands for all.
    package private(set) var counts: [String: Int] = [:]
    /// What the filters can be set to.
    package private(set) var plans: Set<String> = []
    package private(set) var regions: Set<String> = []
    package private(set) var owners: Set<String> = []
    package private(set) var tags: Set<String> = []
    /// The latest change of the selected flags.
    package private(set) var revision = Revision.zero

    /// - Parameter stale: the stale flags, if `state` asks for them.
    package init(
        _ view: EnvironmentView?,
        stale: [FlagKey: StaleFlag],
        parameter: (String) -> String
    ) {
        guard let view else { return }
        var query = FlagQuery(search: parameter("q"))
        query.plan = parameter("plan")
        query.region = parameter("region")
        query.owner = parameter("owner")
        query.tags = [parameter("tag")].filter { !$0.isEmpty }
        // A row does not show the description, so nobody would see why it matches.
        query.searchesDescriptions = false
        let wanted = parameter("state")
        var found: [(revision: UInt64, key: FlagKey)] = []
        for stored in view.unsortedFlags {
            let flag = stored.flag
            let audience = flag.overallAudience
            let labels = flag.labels
            self.plans.formUnion(audience.plans)
            self.regions.formUnion(audience.regions)
            self.tags.formUnion(labels.tags)
            if !labels.owner.isEmpty { self.owners.insert(labels.owner) }
            guard query.admits(flag) else { continue }
            let isOff = flag.status == .active && !flag.enabled
            let state = flag.isArchived ? Self.archived : isOff ? Self.off : flag.status.rawValue
            self.counts[state, default: 0] += 1
            if wanted.isEmpty ? !flag.isArchived : wanted == state || stale[flag.key] != nil {
                self.revision = max(self.revision, flag.revision)
                found.append((flag.revision.rawValue, flag.key))
            }
        }
        self.counts[""] = self.counts.filter { $0.key != Self.archived }.values.reduce(0, +)
        self.keys = found.sorted { $0.revision > $1.revision }.map(\.key)
    }
}
