import BanderaUsage
import FlagStore
import Flags
import Ledger
import Testing

@Suite struct UsageRetentionTests {
    private static let minute: Int64 = 60_000
    private static let stored = "SELECT count(*) FROM feature_usage WHERE resolution = 'minute'"

    @Test func rowsByCompanyReachAPlateauAndTotalsStay() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.withFlag(isUpgraded: false)
        for _ in 0..<100 {
            log.reportMinute()
            try log.record(in: ledger)
        }
        // The last 60 minutes and the current one, for three companies.
        #expect(try folder.count(Self.stored) == 100 + 61 * 3)
        let companies = try ledger.usage(.minutes(by: .company))
        #expect(companies.rows.count == 61 * 3 && companies.hasExpired)
        #expect(try ledger.visitUsage(.minutes(by: .company), rowsMax: 1_000) { _ in })
        let totals = try ledger.usage(.minutes(by: .total))
        #expect(totals.rows.count == 100 && !totals.hasExpired)
        var hours = UsageSelection.minutes(by: .company)
        hours.resolution = .hour
        let page = try ledger.usage(hours)
        #expect(page.rows.reduce(0) { $0 + $1.counts.evaluations } == 300 && !page.hasExpired)
    }

    @Test func anUpgradeDeletesNothing() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.withFlag(isUpgraded: true)
        for _ in 0..<100 { log.reportMinute() }
        try log.record(in: ledger)
        #expect(try ledger.usage(.minutes(by: .company)).rows.count == 300)
        #expect(try ledger.load().cluster.retention.setting == .longest)
    }

    /// One node still has expired rows when the retention gets longer, and when the time goes back.
    @Test func nodesThatDeleteAtTheirOwnPaceStayEqual() throws {
        var limits = LedgerLimits()
        limits.usageForgottenMin = 2
        let folders = [try TemporaryFolder(), try TemporaryFolder()]
        let (slow, quick) = (try folders[0].open(limits: limits), try folders[1].open())
        var log = RecordedLog.withFlag(isUpgraded: false)
        func rowsAfterRecording() throws -> Int {
            try slow.record(log.pending, applied: log.store.applied)
            try log.record(in: quick)
            #expect(try slow.digest() == (try quick.digest()))
            #expect(try slow.stateHash() == log.store.stateHash())
            #expect(
                try slow.usage(.minutes(by: .company)) == (try quick.usage(.minutes(by: .company)))
            )
            return try slow.usage(.minutes(by: .company)).rows.count
        }
        for _ in 0..<30 { log.reportMinute() }
        #expect(try rowsAfterRecording() == 90)
        log.keep(minutes: 9)
        #expect(try rowsAfterRecording() == 30)
        #expect(try folders.map { try $0.count(Self.stored) } == [118, 60])
        log.keep(minutes: 60)
        #expect(try rowsAfterRecording() == 30)
        #expect(try folders[0].count(Self.stored) == 116)
        log.apply(.cluster(.correctTime), after: -1_000 * Self.minute)
        #expect(try rowsAfterRecording() == 30)
        log.reportMinute()
        #expect(try rowsAfterRecording() == 33)
    }

    @Test func aReportOfAnExpiredMinuteCountsInItsHour() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.withFlag(isUpgraded: false)
        log.keep(minutes: 1)
        try log.record(in: ledger)
        log.reportMinute(age: 5 * Self.minute)
        try log.record(in: ledger)
        #expect(try folder.count(Self.stored) == 1)
        #expect(
            try folder.count("SELECT count(*) FROM feature_usage WHERE resolution = 'hour'") == 4
        )
    }

    @Test func aRemovedEnvironmentTakesOnlyItsOwnUsage() throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.withFlag(isUpgraded: false)
        let staging = EnvironmentID(organization: "acme", environment: "staging")
        log.apply(.putEnvironment(Environment(id: staging, name: "")))
        log.apply(.createFlag(staging, FlagDefinition(key: FlagKey("a"))))
        for place in [staging, RecordedLog.production, staging] { log.reportMinute(in: place) }
        try log.record(in: ledger)
        log.apply(.tenancy(TenancyCommand(kind: .removeEnvironment(staging))))
        try log.record(in: ledger)
        let rows = "SELECT count(*) FROM feature_usage WHERE environment"
        #expect(try folder.count("\(rows) = 'staging'") == 0)
        #expect(try folder.count("\(rows) = 'production'") == 12)
    }
}

extension RecordedLog {
    /// A cluster at the newest format level; an upgraded one had its organization before.
    fileprivate static func withFlag(isUpgraded: Bool) -> RecordedLog {
        var log = RecordedLog()
        let tenant: [Command] = [
            .putOrganization(Organization(id: "acme", name: "")),
            .putEnvironment(Environment(id: Self.production, name: "")),
            .createFlag(Self.production, FlagDefinition(key: FlagKey("a"))),
        ]
        let raises = Command.formatRaises
        for command in isUpgraded ? tenant + raises : raises + tenant { log.apply(command) }
        return log
    }

    /// Lets a minute pass, and reports one evaluation for each of three companies, and their total.
    fileprivate mutating func reportMinute(
        in place: EnvironmentID = Self.production,
        age: Int64 = 0
    ) {
        var counts = UsageCounts()
        counts.evaluations = 1
        let start = UsageResolution.minute.start(of: self.store.time.advanced(by: 60_000 - age))
        let rows = ["", "x", "y", "z"].map { company in
            UsageRow(
                environment: place,
                flag: FlagKey("a"),
                variation: "on",
                dimension: company.isEmpty ? .total : .company,
                value: company,
                start: start,
                counts: counts
            )
        }
        self.apply(.recordUsage(UsageBatch(node: 1, rows: rows)), after: 60_000)
    }

    fileprivate mutating func keep(minutes: UInt32) {
        var retention = Retention.standard
        retention.usageMinutes = minutes
        self.apply(.tenancy(TenancyCommand(kind: .setRetention(retention))))
    }
}

extension UsageSelection {
    fileprivate static func minutes(by dimension: UsageDimension) -> UsageSelection {
        UsageSelection(
            environment: RecordedLog.production,
            from: Timestamp(milliseconds: .min),
            to: Timestamp(milliseconds: .max),
            resolution: .minute,
            dimension: dimension
        )
    }
}
