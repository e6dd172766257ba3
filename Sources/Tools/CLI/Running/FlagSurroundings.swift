internal import Administration
internal import Advice
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import TimeZones

/// The prerequisites and schedules that decide who gets some flags, and the names and the zone to say it with.
struct FlagSurroundings {
    /// Further companies are shown by their IDs, because each name costs a call.
    private static let companiesMax = 50

    private(set) var zone = TimeZoneRules.utc
    private var flags: [FlagKey: Flag] = [:]
    private var companies: [String: String] = [:]
    /// The time of each flag's next scheduled change.
    private var changes: [String: Timestamp] = [:]

    /// The changes of the one flag that is shown with its exceptions, newest first.
    private var history: [HistoryRow] = []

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
        var named: Set<String> = []
        for flag in flags {
            for row in flags.count == 1 ? flag.listedRecipients : flag.recipientRows {
                _ = row.phrase { attribute, ids in
                    if attribute == "company", named.count < Self.companiesMax {
                        named.formUnion(ids)
                    }
                    return ids
                }
            }
        }
        self.companies = await session.names(ofCompanies: named, in: place.organization)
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
        self.sentence(about: flag).phrase.english
            + (self.nextChange(of: flag.key).map { "; \($0)" } ?? "")
    }

    /// Reads who made the exceptions of a flag, if the caller may.
    mutating func readHistory(
        of flag: Flag,
        in place: EnvironmentID,
        _ session: ClusterSession
    ) async {
        guard flag.recipientRows.contains(where: \.isException) else { return }
        let request = HistoryRequest(
            environment: place,
            key: flag.key,
            limit: RecipientRow.historyRowsMax,
            before: .zero
        )
        self.history = (try? await session.client.call(request).rows) ?? []
    }

    /// A line for each group and exception of a flag, or the sentence if there is at most one group.
    func lines(about flag: Flag) -> [String] {
        let (all, rows) = (self.sentence(about: flag), flag.listedRecipients)
        guard flag.isServing, all.reason == nil,
            rows.count > 1 || rows.contains(where: \.isException)
        else {
            return [self.recipients(of: flag)]
        }
        let lines = zip(rows, rows.changes(in: self.history)).map { row, change in
            let origin = change.map {
                let reason = RecordedReason($0.reason).text
                return
                    " (\($0.actor), \(FlagRendering.age(of: $0.time))\(reason.isEmpty ? "" : ": \(reason)"))"
            }
            let line = row.line(names: self.names)
            return (row.isException ? line : all.qualifying(line)).english + (origin ?? "")
        }
        return (all.isNobody ? [all.phrase.english] : []) + lines
            + [self.nextChange(of: flag.key)].compactMap(\.self)
    }

    private func names(_ attribute: String, _ ids: [String]) -> [String] {
        attribute == "company" ? ids.map { self.companies[$0] ?? $0 } : ids
    }

    private func sentence(about flag: Flag) -> Recipients {
        let source = FlagSource(
            at: SystemClock.now,
            flag: { self.flags[$0] },
            segment: { _ in nil }
        )
        return Recipients(of: flag, in: source, names: self.names) { self.zone.text($0) }
    }
}

extension ClusterSession {
    /// The names of the companies that have one, and that the caller may read, by ID.
    fileprivate func names(
        ofCompanies ids: Set<String>,
        in organization: String
    ) async -> [String: String] {
        await withTaskGroup(of: Company?.self) { [client = self.client] group in
            for id in ids {
                group.addTask {
                    var request = TenancyRequest(organization: organization)
                    request.company = id
                    return try? await client.call(request).companies.first
                }
            }
            return await group.reduce(into: [:]) { names, company in
                if let company, !company.name.isEmpty { names[company.id] = company.name }
            }
        }
    }
}
