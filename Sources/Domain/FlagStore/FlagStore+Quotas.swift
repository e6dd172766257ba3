package import Flags

extension FlagStore {
    /// How much of everything an organization may have; `nil` when there is no such.
    package func quotas(of organization: String) -> Quotas? {
        self.tenants[organization]?.organization.quotas
    }

    /// Keeps count of the organizations whose writes are counted.
    mutating func noteWriteQuota(_ before: Quotas?, _ after: Quotas) {
        if (before?.writesPerSecond ?? 0) > 0 { self.writeQuotaCount -= 1 }
        if after.writesPerSecond > 0 { self.writeQuotaCount += 1 }
    }

    /// Counts a write of an organization that has a quota of them, or refuses it.
    ///
    /// Seconds are those of the replicated clock. What the cluster itself does, and what takes a
    /// flag away from everybody, is never refused for a quota.
    mutating func countWrite(_ command: Command) throws(Refusal) -> Effect? {
        guard self.writeQuotaCount > 0, command.isCountedAsWrite else { return nil }
        let organization = command.organization
        guard var window = try self.openWindow(of: organization, at: self.time) else { return nil }
        window.count += 1
        self.tenants[organization]?.window = window
        return .writeWindow(organization, window)
    }

    /// Refuses a write that the quota of its organization would not let through now, as far as this
    /// state says.
    ///
    /// The node that takes the write asks, so that a flood over the quota costs neither log nor disks.
    /// What it lets through is judged when it is applied. A repetition of the last write of a session
    /// is let through: what came of it may be known.
    package func checkWriteQuota(
        of command: Command,
        session: Revision,
        sequence: UInt64,
        now: Timestamp
    ) throws(Refusal) {
        guard self.writeQuotaCount > 0, command.isCountedAsWrite else { return }
        if let session = self.session(session), sequence <= session.lastSequence { return }
        _ = try self.openWindow(of: command.organization, at: max(now, self.time))
    }

    /// The writes of the second, with room for another; `nil` when they are not counted.
    private func openWindow(
        of organization: String,
        at time: Timestamp
    ) throws(Refusal) -> WriteWindow? {
        guard let tenant = self.tenants[organization] else { return nil }
        let quota = tenant.organization.quotas.writesPerSecond
        guard quota > 0 else { return nil }
        let milliseconds = time.milliseconds
        let second = (milliseconds - (milliseconds < 0 ? 999 : 0)) / 1_000
        var window = tenant.window ?? WriteWindow()
        if window.second != second { window = WriteWindow(second: second) }
        guard window.count < quota else {
            throw Refusal(
                code: .quotaExceeded,
                message: .writeQuotaExceeded(organization, quota),
                retryAfterMilliseconds: UInt32(clamping: (second + 1) * 1_000 - milliseconds)
            )
        }
        return window
    }

    func checkCompanyQuota(of organization: String, _ count: Int) throws(Refusal) {
        guard count < FlagsLimits.companiesPerOrganizationMax else {
            throw .tooMany(.companiesOf(organization), FlagsLimits.companiesPerOrganizationMax)
        }
        try self.checkQuota(of: organization, .companies, count, \.companies)
    }

    func checkFlagQuota(of organization: String) throws(Refusal) {
        let count = self.tenants[organization]?.flagCount ?? 0
        try self.checkQuota(of: organization, .unarchivedFlags, count, \.flags)
    }

    private func checkQuota(
        of organization: String,
        _ what: @autoclosure () -> Phrase,
        _ count: Int,
        _ quota: KeyPath<Quotas, UInt32>
    ) throws(Refusal) {
        guard let most = self.tenants[organization]?.organization.quotas[keyPath: quota], most > 0,
            count >= Int(most)
        else { return }
        throw Refusal(
            code: .quotaExceeded,
            message: .quotaExceeded(organization, count, what(), most)
        )
    }
}

extension Command {
    /// Whether it uses up its organization's writes of a second.
    fileprivate var isCountedAsWrite: Bool {
        switch self {
        case .openSession, .putOrganization, .emergencyRollback, .recordSchedule, .advanceRelease,
            .recordUsage:
            false
        case .tenancy(let command):
            switch command.kind {
            case .pruneHistory, .pruneUsage, .steer, .stageChanges, .runChangeSet, .cancelChangeSet:
                false
            case .signOutMember: false
            case .changeResources(let change): change.isRecorded
            default: true
            }
        default:
            true
        }
    }
}
