internal import BanderaUsage
package import Flags

extension Retention {
    /// The retention of a new cluster: the panel's views up to 30 days are complete.
    package static let standard = Retention(
        historyDays: 0,
        usageMinutes: 60,
        usageHours: 168,
        usageDays: 90
    )

    /// The retention before format level 4: all history, and all usage for as long as its totals.
    package static let longest = Retention(
        historyDays: 0,
        usageMinutes: UsageResolution.minute.periodsKept,
        usageHours: UsageResolution.hour.periodsKept,
        usageDays: UsageResolution.day.periodsKept
    )

    /// The number of past periods whose usage is kept by company, plan, role and region.
    package func periods(of resolution: UsageResolution) -> UInt32 {
        switch resolution {
        case .minute: self.usageMinutes
        case .hour: self.usageHours
        case .day: self.usageDays
        }
    }

    /// Whether it deletes rows that `other` keeps.
    package func isShorter(than other: Retention) -> Bool {
        func days(_ kept: Retention) -> UInt32 { kept.historyDays == 0 ? .max : kept.historyDays }
        return days(self) < days(other)
            || UsageResolution.allCases.contains { self.periods(of: $0) < other.periods(of: $0) }
    }

    func validate() throws(FlagsError) {
        let daysMax = FlagStoreLimits.historyDaysMax
        guard self.historyDays <= daysMax else {
            throw FlagsError(.invalidDocument, .retentionOutOfRange("history_days", 0, daysMax))
        }
        for resolution in UsageResolution.allCases
        where !(1...resolution.periodsKept).contains(self.periods(of: resolution)) {
            let field = "usage_\(resolution.rawValue)s"
            throw FlagsError(
                .invalidDocument,
                .retentionOutOfRange(field, 1, resolution.periodsKept)
            )
        }
    }
}

/// A cluster's retention, and the usage that had expired when it was set.
package struct RetentionState: Documented, Hashable {
    package let setting: Retention
    /// The oldest periods that the previous setting still kept.
    ///
    /// Each node deletes expired rows at its own pace, so a longer retention must not bring them back.
    var floors: [UsageResolution: Timestamp] = [:]

    init(_ setting: Retention) { self.setting = setting }

    /// The first period whose usage by `dimension` is still kept at `now`.
    package func oldestKept(
        _ resolution: UsageResolution,
        by dimension: UsageDimension,
        at now: Timestamp
    ) -> Timestamp {
        guard dimension != .total else { return resolution.oldestKept(at: now) }
        let oldest = resolution.start(self.setting.periods(of: resolution), before: now)
        return max(oldest, self.floors[resolution] ?? oldest)
    }

    /// `setting`, and the floors as `minute`, `hour` and `day`.
    package var document: Value {
        .document([
            "setting": self.setting.document, "minute": .moment(self.floors[.minute]),
            "hour": .moment(self.floors[.hour]), "day": .moment(self.floors[.day]),
        ])
    }

    /// Reads `document`.
    package init(document: Value) throws(FlagsError) {
        let names = ["setting"] + UsageResolution.allCases.map(\.rawValue)
        let reader = try DocumentReader(document, "a cluster's retention", names)
        self.init(try reader.item("setting"))
        try self.setting.validate()
        for resolution in UsageResolution.allCases {
            self.floors[resolution] = try reader.momentIfAny(resolution.rawValue)
        }
    }
}

extension FlagStore {
    mutating func set(_ retention: Retention, _ stamp: CommandStamp) throws(Refusal) -> [Effect] {
        try Refusal.checking { () throws(FlagsError) in try retention.validate() }
        let before = self.cluster.retention
        guard retention != before.setting else { return [] }
        var after = RetentionState(retention)
        for resolution in UsageResolution.allCases {
            after.floors[resolution] = before.oldestKept(resolution, by: .company, at: self.time)
        }
        self.cluster.ownRetention = after
        var row = ObjectHistoryRow(
            organization: "",
            kind: .cluster,
            subject: "platform",
            revision: stamp.revision,
            time: self.time,
            actor: stamp.actor,
            action: .update,
            reason: stamp.reason,
            before: before.setting.document,
            after: retention.document,
            token: stamp.memberToken
        )
        row.newerKind = "retention"
        return [.cluster(self.cluster), .history(row)]
    }
}
