package import Flags

extension FlagStore {
    /// Judges `command` and does it: the one way that anything changes.
    ///
    /// `stamp.revision` MUST be greater than `applied`; the revisions between them are reserved for the parts of a
    /// change set. In this order: the caller's right, the
    /// quota of writes, what the command is based on, the command itself, the size of its effects. A refused
    /// command changes nothing but its session and its organization's count of writes. A patch that leaves a flag
    /// as it was is done without an effect: the flag keeps its revision, and there is no history
    /// row and nothing to push.
    package mutating func apply(_ command: Command, stamp: CommandStamp) -> Applied {
        precondition(
            stamp.revision > self.applied,
            "revision \(stamp.revision) applied after \(self.applied)"
        )
        var stamp = stamp
        stamp.reserved = Int(clamping: stamp.revision.rawValue - self.applied.rawValue - 1)
        self.applied = stamp.revision
        self.time = max(self.time, stamp.time)
        var expired = self.expireIdleSessions()
        if case .openSession = command {
            do {
                try self.authorize(command, by: self.authority(of: stamp, for: command))
            } catch {
                return self.refused(error.code, error.phrase, expired)
            }
            return self.openSession(stamp, expired: expired)
        }

        guard let sessionStamp = stamp.session else {
            // Before `judged` is called: the command may correct the time.
            let judgement = self.perform(command, stamp)
            return self.judged(judgement, session: nil, expired)
        }
        guard let slot = self.sessions.slot(of: sessionStamp.id), var session = self.sessions[slot],
            session.actor == stamp.actor
        else {
            let message = "session \(sessionStamp.id) has expired or is another's: open a new one"
            return self.refused(.sessionExpired, .untranslated(message), expired)
        }
        if self.isIdle(session) {
            self.sessions.remove(session.id)
            expired.append(session.id)
            let message = "session \(session.id) was idle for too long: open a new one"
            return self.refused(.sessionExpired, .untranslated(message), expired)
        }
        guard sessionStamp.sequence >= session.lastSequence, sessionStamp.sequence > 0 else {
            let message =
                "sequence \(sessionStamp.sequence) came after \(session.lastSequence), "
                + "whose outcome is the only one remembered"
            return self.refused(.sequenceTooOld, .untranslated(message), expired)
        }
        session.lastUsedAt = self.time
        session.lastUsed = stamp.revision
        if sessionStamp.sequence == session.lastSequence, let outcome = session.lastOutcome {
            self.sessions.use(session, in: slot)
            return self.duplicate(outcome, session, expired)
        }
        let judgement = self.perform(command, stamp)
        // The command may have corrected the time.
        session.lastUsedAt = self.time
        if judgement.outcome.isFinal {
            session.lastSequence = sessionStamp.sequence
            session.lastOutcome = judgement.outcome
        }
        self.sessions.use(session, in: slot)
        return self.judged(judgement, session: session, expired)
    }

    /// A judgement with what it changed.
    struct Judgement {
        let outcome: Outcome
        let effects: [Effect]
    }

    mutating func perform(_ command: Command, _ stamp: CommandStamp) -> Judgement {
        // Counted even when the command is refused: a client that is always wrong uses it up too.
        var window: Effect?
        do throws(Refusal) {
            var authority = try self.authority(of: stamp, for: command)
            if stamp.isProposal || stamp.isApproved, ChangePart(command).isAllowed {
                authority = self.proposing(as: authority)
            }
            try self.authorize(command, by: authority)
            if !stamp.reason.isEmpty {
                try Refusal.checking { () throws(FlagsError) in
                    try Command.checkReason(stamp.reason)
                }
            }
            window = try self.countWrite(command)
            try self.rejectLostBase(stamp)
            var answer = stamp.revision
            let current = self.current(stamp, authority)
            let before = command.isAlwaysRecordable && !stamp.isProposal ? nil : self
            var effects = try self.approvedEffects(of: command, current, answer: &answer)
            self.addConsequences(to: &effects, of: command, stamp, current: current)
            if let before, let problem = self.limits.problem(recording: effects) {
                self = before
                guard let held = self.hold(command, because: problem.english, current) else {
                    throw Refusal(code: .limitExceeded, message: problem)
                }
                effects = held
            }
            if let window { effects.append(window) }
            return Judgement(outcome: .done(answer), effects: effects)
        } catch {
            return Judgement(outcome: .refused(error), effects: window.map { [$0] } ?? [])
        }
    }

    /// Carries the effects of a command into experiments and waiting changes.
    mutating func addConsequences(
        to effects: inout [Effect],
        of command: Command,
        _ stamp: CommandStamp,
        current: CommandStamp
    ) {
        // The parts of a change set are followed one by one.
        if !self.openExperimentHomes.isEmpty, effects.appliedChangeSet == nil {
            effects += self.followPhase(after: effects, current)
            effects += self.noteDisruptions(after: effects, stamp)
        }
        effects += self.followWaitingChanges(of: command.organization, after: effects, stamp)
    }

    /// The stamp as every further check sees it: with what who asked may do now.
    ///
    /// At the first format level with what they could do when the command was taken in, as nodes of release
    /// 591e845 see it.
    func current(_ stamp: CommandStamp, _ authority: Authority) -> CommandStamp {
        guard self.rules.usesCurrentRights else { return stamp }
        var current = stamp
        current.authority = authority
        if let token = stamp.token, ActorID.isMember(stamp.actor) { current.memberToken = token }
        return current
    }

}

extension FlagStore {
    private mutating func openSession(_ stamp: CommandStamp, expired: [Revision]) -> Applied {
        var expired = expired
        // Nobody takes the room of others: whoever opens many ends their own.
        while self.sessions.count(of: stamp.actor) >= self.limits.sessionsPerActorMax,
            let oldest = self.sessions.leastRecentlyUsed(of: stamp.actor)
        {
            self.sessions.remove(oldest.id)
            expired.append(oldest.id)
        }
        while self.sessions.count >= self.limits.sessionsMax,
            let oldest = self.sessions.leastRecentlyUsed
        {
            self.sessions.remove(oldest.id)
            expired.append(oldest.id)
        }
        let session = Session(
            id: stamp.revision,
            actor: stamp.actor,
            openedAt: self.time,
            lastUsedAt: self.time,
            lastUsed: stamp.revision
        )
        self.sessions.insert(session)
        let opened = Judgement(outcome: .done(stamp.revision), effects: [])
        return self.judged(opened, session: session, expired)
    }

    /// Ends sessions from the longest idle on, up to the limit of one command; the rest end later.
    private mutating func expireIdleSessions() -> [Revision] {
        var expired: [Revision] = []
        while expired.count < self.limits.sessionsExpiredPerCommandMax,
            let oldest = self.sessions.leastRecentlyUsed, self.isIdle(oldest)
        {
            self.sessions.remove(oldest.id)
            expired.append(oldest.id)
        }
        return expired
    }

    private func isIdle(_ session: Session) -> Bool {
        let (idle, isOver) = self.time.milliseconds.subtractingReportingOverflow(
            session.lastUsedAt.milliseconds
        )
        // Used later than now: the time was ahead then, and was corrected.
        return isOver || idle < 0 || idle >= self.limits.sessionIdleMilliseconds
    }

    private func judged(
        _ judgement: Judgement,
        session: Session?,
        _ expired: [Revision]
    ) -> Applied {
        Applied(
            outcome: judgement.outcome,
            isDuplicate: false,
            effects: judgement.effects,
            session: session,
            expiredSessions: expired,
            time: self.time
        )
    }

    private func duplicate(
        _ outcome: Outcome,
        _ session: Session,
        _ expired: [Revision]
    ) -> Applied {
        Applied(
            outcome: outcome,
            isDuplicate: true,
            effects: [],
            session: session,
            expiredSessions: expired,
            time: self.time
        )
    }

    private func refused(
        _ code: Refusal.Code,
        _ message: Phrase,
        _ expired: [Revision]
    ) -> Applied {
        let refusal = Refusal(code: code, message: message)
        let judgement = Judgement(outcome: .refused(refusal), effects: [])
        return self.judged(judgement, session: nil, expired)
    }
}
