internal import BanderaReleases
internal import Flags

extension FlagStore {
    mutating func startRelease(
        _ plan: ReleasePlan,
        of key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        try Refusal.checking { () throws(FlagsError) in try plan.validate() }
        var started = Release.start(
            plan,
            of: key,
            in: environment,
            revision: stamp.revision,
            by: stamp.actor,
            with: stamp.memberToken,
            at: self.time,
            evaluations: self.evaluations(of: key, in: environment)
        )
        if self.rules.checksMandates, !stamp.isApproved || !stamp.approvals.isEmpty {
            started.release.countsApprovals = true
            started.release.startApprovals = stamp.approvals
        }
        var experiment: Experiment?
        if started.release.isGuarded {
            try self.checkRoomForExperiment(of: environment.organization)
            experiment = self.newExperiment(
                ExperimentPlan(
                    share: .all,
                    guardrails: plan.guardrails,
                    serversOnly: plan.serversOnly
                ),
                of: key,
                in: environment,
                stamp
            )
            experiment?.releaseSteps = UInt32(plan.steps.count)
            experiment?.waivesProof = self.rules.measuresSlices && !plan.requireProof
        }
        let (time, phase) = (self.time, experiment?.currentPhase(under: self.rules))
        let (comparesBytes, movesGroups) = (self.equality.comparesBytes, self.rules.movesGroups)
        let row = try self.change(key, in: environment, stamp, reason: stamp.reason) {
            (previous) throws(Refusal) in
            try previous.checkIdle()
            try previous.checkServing()
            try plan.checkSteps(of: previous, at: time, movesGroups: movesGroups)
            var flag = previous
            started.effect.apply(to: &flag, comparesBytes: comparesBytes, movesGroups: movesGroups)
            if movesGroups, phase != nil {
                flag.prepareMeasurement(joinsLists: plan.keepsAudience)
            }
            flag.release = started.release.id
            flag.phase = phase
            return (flag, .releaseStart)
        }
        guard let row else { return [] }
        let effects = [.flag(row)] + self.keep(started.release, since: nil, .releaseStart, stamp)
        guard var experiment else { return effects }
        self.beginPhase(of: &experiment, with: row.after)
        return effects + self.begin(experiment, stamp)
    }

    mutating func control(
        _ key: FlagKey,
        in environment: EnvironmentID,
        _ action: ReleaseAction,
        step: UInt32,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let before = try self.runningRelease(of: key, in: environment)
        try Self.checkBase(stamp.basedOn, .releaseOf(key), changedAt: before.revision)
        if action == .resume, let flag = self.flag(environment, key)?.flag {
            try flag.checkServing()
        }
        let evaluations = self.evaluations(of: key, in: environment)
        var after = self.current(before)
        if action == .resume, self.lapse(of: before) != nil {
            try self.renewMandate(of: &after, stamp)
        }
        let effect = try Refusal.releasing { () throws(ReleasesError) in
            try after.control(
                action,
                step: step,
                by: stamp.actor,
                with: stamp.memberToken,
                at: self.time,
                evaluations: evaluations,
                revision: stamp.revision,
                identities: self
            )
        }
        let historyAction: HistoryAction =
            switch action {
            case .approve: .releaseApprove
            case .pause: .releasePause
            case .resume: .releaseResume
            case .skip: after.state == .completed ? .releaseComplete : .releaseSkip
            case .abort: .releaseAbort
            }
        return try self.proceed(from: before, to: after, effect, historyAction, stamp)
    }

    /// By the leader: begins the next step, or ends the release.
    ///
    /// Judged again here: proposed twice, or after a pause, it is refused.
    mutating func advance(
        _ id: Revision,
        of key: FlagKey,
        in environment: EnvironmentID,
        step: UInt32,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let before = try self.runningRelease(of: key, in: environment)
        guard before.id == id else {
            throw Refusal(
                code: .illegalTransition,
                message: .anotherReleaseRuns(key, before.id, id)
            )
        }
        if step == before.step, let held = self.hold(before, stamp) { return held }
        return try self.advance(before, from: step, stamp)
    }

    /// The same, for a release whose mandate has been checked.
    mutating func advance(
        _ before: Release,
        from step: UInt32,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let evaluations = self.evaluations(of: before.flag, in: before.environment)
        var after = before
        let effect = try Refusal.releasing { () throws(ReleasesError) in
            try after.advance(
                from: step,
                at: self.time,
                evaluations: evaluations,
                revision: stamp.revision
            )
        }
        let action: HistoryAction = after.state == .completed ? .releaseComplete : .releaseStep
        return try self.proceed(from: before, to: after, effect, action, stamp)
    }

    /// Does to the flag and the release what a flag's change means for the release that ran.
    ///
    /// `alerts` is false when the command raises an alert of its own: there is one of a revision.
    mutating func followRelease(
        of row: HistoryRow,
        ending state: Release.State,
        alerts: Bool = true,
        _ stamp: CommandStamp
    ) -> [Effect] {
        guard let id = row.before?.release,
            let before = self.release(id, of: row.environment.organization)
        else { return [] }
        var after = before
        if row.after.release == nil {
            after.end(state, at: self.time, revision: stamp.revision)
            let action: HistoryAction = state == .rolledBack ? .rollback : .releaseAbort
            let effects = self.keep(after, since: before, action, stamp)
            guard alerts else { return effects }
            return effects
                + self.raise(
                    .releaseStopped,
                    of: row,
                    Alert.message(endingReleaseAt: before.number, by: row, stamp),
                    stamp
                )
        }
        guard before.state == .running else { return [] }
        guard row.after.isServing, !self.hasEnded(row.after) else {
            after.pause(at: self.time, revision: stamp.revision)
            return self.keep(after, since: before, .releasePause, stamp)
        }
        self.letStart(&after)
        guard after != before else { return [] }
        after.revision = stamp.revision
        return self.keep(after, since: before, .update, stamp)
    }

    /// Whether the end date of a flag has come, so that nobody would try a further step.
    ///
    /// Release 591e845 lets the release go on.
    private func hasEnded(_ flag: Flag) -> Bool {
        self.rules.releasesFollowDates && flag.hasEnded(at: self.time)
    }

    /// Lets a release wait for the start date of its flag.
    ///
    /// Release 591e845 lets it run to its end before: all nodes do so while one of its nodes judges
    /// the same commands.
    func letStart(_ release: inout Release) {
        guard self.rules.releasesFollowDates else { return }
        let flag = self.flag(release.environment, release.flag)?.flag
        release.waitForStart(flag?.start, now: self.time)
    }

    /// Keeps a release as it is now, and forgets the oldest of too many that have ended.
    mutating func keep(
        _ after: Release,
        since before: Release?,
        _ action: HistoryAction,
        _ stamp: CommandStamp
    ) -> [Effect] {
        var after = after
        self.letStart(&after)
        var effects: [Effect] = [.release(after)]
        if let forgotten = self.store(after) { effects.append(.releaseForgotten(forgotten)) }
        effects.append(
            self.history(
                .release,
                after.id.description,
                of: after.environment.organization,
                in: after.environment,
                action,
                before: before?.document ?? .null,
                after: after.document,
                stamp
            )
        )
        return effects
    }

    /// Makes a step's change to the flag, and keeps the release.
    private mutating func proceed(
        from before: Release,
        to after: Release,
        _ effect: StepEffect,
        _ action: HistoryAction,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        // The command is based on the release; its flag may have changed since.
        let unbased = stamp.withoutBase
        let (equality, movesGroups) = (self.equality, self.rules.movesGroups)
        // A step has its own data. So has a release that a guardrail paused: the old data would hold it forever.
        let experiment = self.runningExperiment(of: after.flag, in: after.environment)
        let wasStopped = experiment?.decisions.contains {
            $0.phase == experiment?.phase && ($0.action == .pause || $0.cause == .brokenSplit)
        }
        let beginsPhase =
            after.step != before.step || action == .releaseResume && wasStopped == true
        let row = try self.change(
            after.flag,
            in: after.environment,
            unbased,
            reason: stamp.reason
        ) { (previous) in
            var flag = previous
            effect.apply(to: &flag, comparesBytes: equality.comparesBytes, movesGroups: movesGroups)
            if !after.isUnfinished {
                flag.release = nil
            } else if beginsPhase {
                flag.phase?.id = stamp.revision
            }
            return equality.holds(flag, previous) ? nil : (flag, action)
        }
        let effects = self.keep(after, since: before, action, stamp)
        return row.map { [.flag($0)] + effects } ?? effects
    }
}
