internal import FlagStore
internal import Flags
internal import Service

/// The flags of an environment that the parameters of an address select, last changed first.
struct FlagFilter {
    /// The value of `state` for archived flags, which no other value includes.
    static let archived = "archived"

    private(set) var keys: [FlagKey] = []
    /// How many flags each value of `state` would select; the empty one stands for all.
    private(set) var counts: [String: Int] = [:]
    /// What the filters can be set to.
    private(set) var plans: Set<String> = []
    private(set) var regions: Set<String> = []
    private(set) var owners: Set<String> = []

    init(_ context: PanelContext) {
        guard let view = context.store.view(of: context.environment) else { return }
        let search = TextSearch(context.parameter("q"))
        let (plan, region) = (context.parameter("plan"), context.parameter("region"))
        let (owner, wanted) = (context.parameter("owner"), context.parameter("state"))
        var found: [(revision: UInt64, key: FlagKey)] = []
        for stored in view.unsortedFlags {
            let flag = stored.flag
            let (audience, labels) = (flag.audience, flag.labels)
            self.plans.formUnion(audience.plans)
            self.regions.formUnion(audience.regions)
            if !labels.owner.isEmpty { self.owners.insert(labels.owner) }
            guard Self.admits(audience.plans, plan),
                Self.admits(audience.regions, region),
                owner.isEmpty || labels.owner == owner,
                search.matches(
                    [flag.key.rawValue, flag.name, labels.owner] + labels.tags
                )
            else { continue }
            let state = flag.isArchived ? Self.archived : flag.status.rawValue
            self.counts[state, default: 0] += 1
            if wanted.isEmpty ? !flag.isArchived : wanted == state {
                found.append((flag.revision.rawValue, flag.key))
            }
        }
        self.counts[""] = self.counts.filter { $0.key != Self.archived }.values.reduce(0, +)
        self.keys = found.sorted { $0.revision > $1.revision }.map(\.key)
    }

    private static func admits(_ list: [String], _ value: String) -> Bool {
        value.isEmpty || list.isEmpty || list.contains(value)
    }
}
