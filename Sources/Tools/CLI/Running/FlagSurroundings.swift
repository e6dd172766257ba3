internal import Administration
internal import Advice
internal import BanderaClient
internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import TimeZones

/// The prerequisites and schedules that decide who gets some flags, and the zone in which times are shown.
struct FlagSurroundings {
    private(set) var zone = TimeZoneRules.utc
    private var flags: [FlagKey: Flag] = [:]
    /// The time of each flag's next scheduled change.
    private var changes: [String: Timestamp] = [:]

    /// Those of flags that need nothing but each other.
    init(of flags: [Flag]) {
        for flag in flags { self.flags[flag.key] = flag }
    }

    /// Reads those of some flags from the cluster.
    init(of flags: [Flag], in place: EnvironmentID, _ session: ClusterSession) async throws {
        self.init(of: flags)
        var open = flags.filter(\.isServing).flatMap(\.targeting.prerequisites)
        while let key = open.popLast()?.flag {
            guard self.flags[key] == nil else { continue }
            let flag = try await session.client.getFlag(key, in: place).flag
            self.flags[key] = flag
            open += flag.targeting.prerequisites
        }
        var request = ChangeSetsRequest(organization: place.organization)
        request.environment = place.environment
        // The token of an SDK may read flags, but no schedules.
        for set in (try? await session.client.call(request).changeSets) ?? []
        where set.state == .scheduled && set.problem.isEmpty && set.conflict == nil {
            for key in set.flags {
                self.changes[key] = [self.changes[key], set.at].compactMap(\.self).min()
            }
        }
        if !self.changes.isEmpty || flags.contains(where: { $0.start != nil || $0.end != nil }) {
            self.zone = await session.displayZone(of: place.organization)
        }
    }

    /// The sentence that says who gets a flag.
    func recipients(of flag: Flag) -> String {
        let source = FlagSource(
            at: SystemClock.now,
            flag: { self.flags[$0] },
            segment: { _ in nil }
        )
        let text = Recipients(of: flag, in: source, show: self.zone.text).phrase.english
        return text
            + (self.changes[flag.key.rawValue].map { "; changes at \(self.zone.text($0))" } ?? "")
    }
}
