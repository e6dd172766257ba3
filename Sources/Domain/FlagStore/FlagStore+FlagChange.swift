internal import Flags

extension FlagStore {
    /// Replaces a flag by what `changed` makes of it; does nothing when that is `nil`.
    ///
    /// `namesOthers` MUST be true when it may change which flags and segments the flag names,
    /// `mayBeArchived` when it takes the flag out of the archive. `settlesPhase` is false for a change by the
    /// flag's own experiment.
    mutating func change(
        _ key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp,
        reason: String,
        namesOthers: Bool = false,
        mayBeArchived: Bool = false,
        settlesPhase: Bool = true,
        _ changed: (Flag) throws(Refusal) -> (Flag, HistoryAction)?
    ) throws(Refusal) -> HistoryRow? {
        let time = self.time
        let rules = self.rules
        let experiment = self.runningExperiment(of: key, in: environment)
        // Within one access: each further look at the flag would hash its names again.
        let row = try self.states[environment]?
            .change(key, stamp, time, reason: reason, mayBeArchived) { (before) throws(Refusal) in
                guard case (var flag, let action)? = try changed(before) else { return nil }
                if flag.changesValueOfDraft(since: before, under: rules) {
                    try stamp.authority.demand(.release, in: environment)
                }
                if let experiment, settlesPhase {
                    try flag.settlePhase(
                        of: experiment,
                        since: before,
                        action,
                        at: stamp.revision,
                        rules: rules
                    )
                }
                return (flag, action)
            }
        if let row {
            self.noteChange(from: row.before, to: row.after, in: environment)
            if namesOthers || experiment != nil {
                self.states[environment]?.noteReferences(from: row.before, to: row.after)
            }
            return row
        }
        guard self.hasEnvironment(environment) else { throw Refusal.noEnvironment(environment) }
        return nil
    }

    /// Brings everything up to date that is found by what flags say, but for what they name.
    mutating func noteChange(from before: Flag?, to after: Flag, in environment: EnvironmentID) {
        self.noteDates(from: before, to: after, in: environment)
        self.count(
            unarchived: (after.isArchived ? 0 : 1) - (before?.isArchived == false ? 1 : 0),
            serving: (after.isServing ? 1 : 0) - (before?.isServing == true ? 1 : 0),
            in: environment
        )
    }

    /// Updates the agenda with the flag's dates.
    mutating func noteDates(from before: Flag?, to after: Flag, in environment: EnvironmentID) {
        self.agenda.move(
            .start,
            of: after.key,
            in: environment,
            from: before?.startToRecord,
            to: after.startToRecord
        )
        self.agenda.move(
            .end,
            of: after.key,
            in: environment,
            from: before?.endToRecord,
            to: after.endToRecord
        )
        self.noteEarlyDates(from: before, to: after, in: environment)
    }

    /// Adds to the counts of flags of an environment and of its organization.
    mutating func count(unarchived: Int, serving: Int, in environment: EnvironmentID) {
        guard serving != 0 || unarchived != 0 else { return }
        self.tenants[environment.organization]?.count(unarchived: unarchived, serving: serving)
        if unarchived != 0 { self.states[environment]?.unarchivedCount += unarchived }
    }
}

extension FlagStore.Tenant {
    /// Changes both counts in one access, because each access copies the tenant.
    fileprivate mutating func count(unarchived: Int, serving: Int) {
        self.flagCount += unarchived
        self.servingCount += serving
    }
}

extension FlagStore.EnvironmentState {
    fileprivate mutating func change(
        _ key: FlagKey,
        _ stamp: CommandStamp,
        _ time: Timestamp,
        reason: String,
        _ mayBeArchived: Bool,
        _ changed: (Flag) throws(Refusal) -> (Flag, HistoryAction)?
    ) throws(Refusal) -> HistoryRow? {
        let environment = self.environment.id
        return try Self.change(&self.flags[key]) { (stored) throws(Refusal) in
            guard let stored else {
                throw .missing(.flag(key), in: environment)
            }
            let before = stored.flag
            guard !before.isArchived || mayBeArchived else {
                throw Refusal(code: .illegalTransition, message: .flagArchived(key, environment))
            }
            try FlagStore.checkBase(
                stamp.basedOn,
                .flag(key),
                changedAt: before.revision,
                by: before.updatedBy,
                at: before.updatedAt
            )
            guard case (var flag, let action)? = try changed(before) else { return nil }
            flag.updatedAt = time
            flag.updatedBy = stamp.actor
            flag.revision = stamp.revision
            let row = HistoryRow(
                environment: environment,
                revision: stamp.revision,
                time: time,
                actor: stamp.actor,
                action: action,
                reason: reason,
                before: before,
                after: flag,
                token: stamp.memberToken
            )
            return (stored.changed(to: flag), row)
        }
    }

    private static func change(
        _ stored: inout FlagStore.StoredFlag?,
        _ body: (FlagStore.StoredFlag?) throws(Refusal) -> (FlagStore.StoredFlag, HistoryRow)?
    ) throws(Refusal) -> HistoryRow? {
        guard let (changed, row) = try body(stored) else { return nil }
        stored = changed
        return row
    }
}
