internal import BanderaReleases
internal import Flags

/// The replicated time, put right after wrong clocks had moved it ahead.
///
/// Whatever remembers a moment goes by this rule afterwards: no moment later than the time is waited
/// for. History, and who did what when, stays as it was recorded.
extension FlagStore {
    /// Makes the time that of the command; does nothing when it is not ahead of it.
    ///
    /// - Holds of releases that began or were paused later than that begin anew.
    /// - Dates that were recorded and have not come are recorded again when they come.
    /// - Sessions that were used later than that end as if they had been idle.
    ///
    /// Steps that were begun too early stay, and so does what was forgotten for its age.
    mutating func correctTime(_ stamp: CommandStamp) -> [Effect] {
        guard stamp.time < self.time else { return [] }
        self.time = stamp.time
        for (environment, state) in self.states {
            for stored in state.flags.values {
                self.noteEarlyDates(of: stored.flag, in: environment)
            }
        }
        let unfinished = self.tenants.values.flatMap { tenant in
            tenant.releases.values.map(\.release).filter(\.isUnfinished)
        }
        var effects: [Effect] = []
        // The floors may lie ahead now. Record stores delete all expired rows before the time goes back.
        if !self.cluster.retention.floors.isEmpty {
            self.cluster.ownRetention?.floors = [:]
            effects.append(.cluster(self.cluster))
        }
        for before in unfinished.sorted(by: { $0.id < $1.id }) {
            var release = before
            release.restartHold(ifAfter: self.time)
            self.letStart(&release)
            guard release != before else { continue }
            _ = self.store(release)
            effects.append(.release(release))
        }
        return effects
    }
}

// MARK: - Dates that were recorded too early

extension FlagStore {
    /// Remembers the dates of a flag that are recorded although they have not come.
    ///
    /// There are none unless the time was corrected.
    mutating func noteEarlyDates(of flag: Flag, in environment: EnvironmentID) {
        guard !flag.isArchived else { return }
        for (matter, date) in [
            (Agenda.Matter.start, flag.recordedStart), (.end, flag.recordedEnd),
        ] {
            guard let date, date > self.time else { continue }
            self.earlyDates.insert(
                Agenda.Item(time: date, environment: environment, flag: flag.key, matter: matter)
            )
        }
    }

    /// Follows a change of a flag.
    mutating func noteEarlyDates(
        from before: Flag?,
        to after: Flag,
        in environment: EnvironmentID
    ) {
        guard let before, self.earlyDates.first != nil else { return }
        for (matter, date) in [
            (Agenda.Matter.start, before.recordedStart), (.end, before.recordedEnd),
        ] {
            guard let date else { continue }
            self.earlyDates.remove(
                Agenda.Item(time: date, environment: environment, flag: after.key, matter: matter)
            )
        }
        self.noteEarlyDates(of: after, in: environment)
    }

    /// What a leader should propose to have the records of such dates withdrawn.
    func earlyRecords(limit: Int) -> [Command] {
        guard self.earlyDates.first != nil else { return [] }
        let early = self.earlyDates.prefix(.max) { _ in true }.lazy.filter { $0.time > self.time }
        return early.prefix(limit).map { item in
            let edge: ScheduleEdge = item.matter == .start ? .start : .end
            return .recordSchedule(item.environment, item.flag, edge, date: item.time)
        }
    }
}

extension Flag {
    /// Withdraws the record of a date that is later than `time`; `nil` when that date is not recorded.
    func withoutEarlyRecord(
        of edge: ScheduleEdge,
        _ date: Timestamp,
        at time: Timestamp
    ) -> Flag? {
        guard date > time else { return nil }
        var flag = self
        switch edge {
        case .start where flag.recordedStart == date: flag.recordedStart = nil
        case .end where flag.recordedEnd == date: flag.recordedEnd = nil
        default: return nil
        }
        return flag
    }
}
