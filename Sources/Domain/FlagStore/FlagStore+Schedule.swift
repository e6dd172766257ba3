internal import BanderaReleases
package import Flags

extension FlagStore {
    /// What a leader should propose at `now`, earliest first, at most so many: dates of flags that
    /// have come, steps of releases that waited for time only, and change sets.
    ///
    /// Costs as much as there is due. A command that is proposed twice changes something once.
    package func due(now: Timestamp, limit: Int) -> [Command] {
        let early = self.earlyRecords(limit: limit)
        let due = self.agenda.due(at: now, limit: limit - early.count) {
            self.isWithinHours($0, at: now)
        }
        // Sets that are due together get a bounded number of revisions, so that other writes go between them.
        var parts = 0
        let set = self.changeSets.deadlines.prefix(limit - early.count - due.count) { deadline in
            defer { parts += self.changeSets[deadline.organization, deadline.id]?.set.count ?? 0 }
            return deadline.time <= now && parts < ChangeSetLimits.portionPartsMax
        }
        return early + due.compactMap { self.command(for: $0) }
            + set.map { .tenancy(TenancyCommand(kind: .runChangeSet($0.organization, $0.id))) }
    }

    /// False for a step whose approvals, evaluations or leader came after working hours.
    private func isWithinHours(_ item: Agenda.Item, at now: Timestamp) -> Bool {
        guard item.matter == .release,
            let id = self.flag(item.environment, item.flag)?.flag.release,
            let release = self.release(id, of: item.environment.organization),
            let hours = release.plan.hours(after: Int(release.step))
        else { return true }
        return hours.opening(from: now) == now
    }

    private func command(for item: Agenda.Item) -> Command? {
        guard let flag = self.flag(item.environment, item.flag)?.flag else { return nil }
        switch item.matter {
        case .start:
            return .recordSchedule(item.environment, item.flag, .start, date: item.time)
        case .end:
            return .recordSchedule(item.environment, item.flag, .end, date: item.time)
        case .release:
            let organization = item.environment.organization
            guard let id = flag.release, let release = self.release(id, of: organization) else {
                return nil
            }
            return .advanceRelease(item.environment, item.flag, release: id, step: release.step)
        }
    }

    /// When the first thing that only waits for time is due; `nil` when nothing does.
    package var nextDue: Timestamp? {
        [self.agenda.first, self.changeSets.deadlines.first?.time].compactMap(\.self).min()
    }

    /// By the leader: records that a date of a flag has come, once.
    mutating func recordSchedule(
        _ edge: ScheduleEdge,
        _ date: Timestamp,
        of key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let time = self.time
        let row = try self.change(key, in: environment, stamp, reason: stamp.reason) {
            (previous) throws(Refusal) in
            try previous.recording(edge, date, at: time)
        }
        guard let row else { return [] }
        guard row.action == .scheduleEnd, self.rules.releasesFollowDates else {
            return [.flag(row)]
        }
        return [.flag(row)] + self.followRelease(of: row, ending: .paused, stamp)
    }
}

extension Flag {
    /// The flag after the record of one of its dates.
    func recording(
        _ edge: ScheduleEdge,
        _ date: Timestamp,
        at time: Timestamp
    ) throws(Refusal) -> (flag: Flag, action: HistoryAction) {
        if let flag = self.withoutEarlyRecord(of: edge, date, at: time) {
            return (flag, .update)
        }
        let expected = edge == .start ? self.startToRecord : self.endToRecord
        guard expected == date else {
            throw Refusal(
                code: .stale,
                message: "the \(edge.rawValue) \(date.rfc3339) of flag \(self.key) has been "
                    + "recorded or changed"
            )
        }
        guard date <= time else {
            throw Refusal(
                code: .illegalTransition,
                message: "the \(edge.rawValue) \(date.rfc3339) of flag \(self.key) has not come"
            )
        }
        var flag = self
        switch edge {
        case .start: flag.recordedStart = date
        case .end: flag.recordedEnd = date
        }
        return (flag, edge == .start ? .scheduleStart : .scheduleEnd)
    }
}
