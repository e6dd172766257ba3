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
        await self.init(
            schedulesOf: place,
            showsTimes: flags.contains { $0.start != nil || $0.end != nil },
            session
        )
        for flag in flags { self.flags[flag.key] = flag }
        var open = flags.filter(\.isServing).flatMap(\.targeting.prerequisites)
        while let key = open.popLast()?.flag {
            guard self.flags[key] == nil else { continue }
            let flag = try await session.client.getFlag(key, in: place).flag
            self.flags[key] = flag
            open += flag.targeting.prerequisites
        }
    }

    /// Reads only the schedules, and the zone if there are any, or if other times are shown.
    init(schedulesOf place: EnvironmentID, showsTimes: Bool, _ session: ClusterSession) async {
        var request = ChangeSetsRequest(organization: place.organization)
        request.environment = place.environment
        // The token of an SDK may read flags, but no schedules.
        for set in (try? await session.client.call(request).changeSets) ?? []
        where set.state == .scheduled && set.problem.isEmpty && set.conflict == nil {
            for key in set.flags {
                self.changes[key] = [self.changes[key], set.at].compactMap(\.self).min()
            }
        }
        if !self.changes.isEmpty || showsTimes {
            self.zone = await session.displayZone(of: place.organization)
        }
    }

    /// Such as `changes at 2027-03-01 09:00 UTC`; `nil` without a schedule.
    func nextChange(of key: FlagKey) -> String? {
        self.changes[key.rawValue].map { "changes at \(self.zone.text($0))" }
    }

    /// The sentence that says who gets a flag.
    func recipients(of flag: Flag) -> String {
        let source = FlagSource(
            at: SystemClock.now,
            flag: { self.flags[$0] },
            segment: { _ in nil }
        )
        let text = Recipients(of: flag, in: source, show: self.zone.text).phrase.english
        return text + (self.nextChange(of: flag.key).map { "; \($0)" } ?? "")
    }
}
