internal import BanderaReleases
internal import BanderaUsage
internal import FlagStore
internal import Flags

extension FlagStoreContents {
    /// A reason why no store can have had the contents of a file.
    enum Fault: String {
        case duplicate = "it has duplicate rows"
        case stranger = "it has rows of an organization or environment that does not exist"
        case newer = "it has rows that are newer than its revision"
    }

    /// The fault of a file's outline, if any; `LargeTableCheck` checks the other tables.
    ///
    /// An index that lies gives rows twice, or in another order; the tables' keys forbid it.
    var fault: Fault? {
        guard Self.ascend(self.organizations, { [$0.id] }),
            Self.ascend(self.environments, { [$0.id.organization, $0.id.environment] }),
            Self.ascend(self.plans, { [$0.organization, $0.id] }),
            Self.ascend(self.members, { [$0.organization, $0.name] }),
            Self.ascend(self.tokens, { [$0.organization, $0.id] }),
            Self.ascend(self.signIns, { [$0.sha256] }),
            Self.ascend(self.resources, \.path),
            Self.ascend(self.codeScans, \.primaryKey),
            Self.ascend(self.windows, { [$0.organization] }),
            Self.ascend(self.uncounted, { Self.path($0.environment, "") }),
            Self.ascend(self.removals, { Self.path($0.environment, "") }),
            zip(self.marks, self.marks.dropFirst()).allSatisfy({ $0.marks.place < $1.marks.place }),
            Self.ascend(self.releases.map(\.id)), Self.ascend(self.alerts.map(\.id)),
            Self.ascend(self.proposals.map(\.id)), Self.ascend(self.changeSets.map(\.set.id)),
            Self.ascend(self.sessions.map(\.id)), Self.ascend(self.cluster.epochs.map(\.start))
        else { return .duplicate }
        if self.hasStrangers { return .stranger }
        return self.revisions.allSatisfy { $0 <= self.applied } ? nil : .newer
    }

    /// Whether something belongs to an organization or environment that is not there.
    private var hasStrangers: Bool {
        let organizations = Set(self.organizations.map(\.id))
        let environments = Set(self.environments.map(\.id))
        let owners: [[String]] = [
            self.environments.map(\.id.organization), self.plans.map(\.organization),
            self.members.map(\.organization),
            // A super admin's token belongs to the platform.
            self.tokens.map(\.organization).filter { !$0.isEmpty },
            self.resources.map(\.organization).filter { !$0.isEmpty },
            self.windows.map(\.organization), self.marks.map(\.marks.organization),
        ]
        let places: [[EnvironmentID]] = [
            self.releases.map(\.environment), self.alerts.map(\.environment),
            self.proposals.map(\.environment),
            self.codeScans.map(\.environment), self.experiments.map(\.experiment.environment),
            self.uncounted.map(\.environment), self.removals.map(\.environment),
            // A set without a home can be about to create its organization.
            self.changeSets.filter { !$0.set.home.isEmpty }.map(\.set.homeEnvironment),
        ]
        return !owners.joined().allSatisfy(organizations.contains)
            || !places.joined().allSatisfy(environments.contains)
    }

    private var revisions: [Revision] {
        let revisions: [[Revision]] = [
            self.organizations.map(\.revision), self.environments.map(\.revision),
            self.plans.map(\.revision),
            self.members.map(\.revision), self.tokens.map(\.revision),
            self.releases.map(\.revision),
            self.releases.map(\.id), self.alerts.map(\.id), self.sessions.map(\.id),
            self.proposals.map(\.revision), self.proposals.map(\.id),
            self.codeScans.map(\.revision), self.experiments.map(\.experiment.revision),
            self.sessions.map(\.lastUsed), self.cluster.epochs.map(\.start),
            self.marks.map(\.marks.revision), self.changeSets.map(\.set.id),
            self.changeSets.map(\.set.revision), self.resources.map(\.revision),
            self.removals.map(\.revision),
        ]
        return Array(revisions.joined())
    }

    private static func ascend(_ ids: [Revision]) -> Bool {
        zip(ids, ids.dropFirst()).allSatisfy { $0 < $1 }
    }

    private static func ascend<Item>(_ items: [Item], _ key: (Item) -> [String]) -> Bool {
        zip(items, items.dropFirst()).allSatisfy { Self.precedes(key($0), key($1)) }
    }

    /// Compares two keys byte by byte, as SQLite orders them.
    static func precedes(_ earlier: [String], _ later: [String]) -> Bool {
        for (lesser, greater) in zip(earlier, later) where !lesser.isSame(as: greater) {
            return lesser.utf8.lexicographicallyPrecedes(greater.utf8)
        }
        return false
    }

    static func path(_ environment: EnvironmentID, _ key: String) -> [String] {
        [environment.organization, environment.environment, key]
    }
}
