package import BanderaReleases
package import Flags

/// The ends of change sets that wait: approval, their time, or cancellation.
extension FlagStore {
    /// The change set of a proposal; `nil` if it proposes a single change.
    package func changeSet(of proposal: Proposal) -> StoredChangeSet? {
        proposal.kind == ChangeSet.kind
            ? self.changeSets[proposal.environment.organization, proposal.id] : nil
    }

    /// The environments in which a reviewer of a proposal needs the permission to release.
    package func places(of proposal: Proposal) -> [EnvironmentID] {
        self.mandate(of: proposal).places
    }

    /// The number of approvals that a proposal needs.
    package func approvalsNeeded(for proposal: Proposal) -> Int {
        self.approvalsNeeded(in: self.places(of: proposal))
    }

    /// Applies an approved set, or lets it wait for its time, and ends the schedule that it supersedes.
    mutating func adopt(
        _ stored: StoredChangeSet,
        approvedAs proposal: Proposal,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let set = stored.set
        guard let old = self.superseded(by: set) else {
            return try self.accept(stored, approvedAs: proposal, stamp)
        }
        var store = self
        let withdrawn = try store.withdraw(
            old.id,
            of: set.organization,
            for: set.id,
            keepsDependents: set.succession != nil,
            stamp
        )
        let effects = try store.accept(stored, approvedAs: proposal, stamp)
        self = store
        return effects.followed(by: withdrawn)
    }

    private mutating func accept(
        _ stored: StoredChangeSet,
        approvedAs proposal: Proposal,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let reason = proposal.recordedReason
        guard let at = stored.set.at else {
            var author = try self.stamp(under: Mandate(of: stored.set), reason: reason, stamp)
            author.approvals = proposal.approvals
            return try self.run(stored, as: author, isApproved: true)
        }
        try Self.checkScheduling(at, now: self.time)
        var scheduled = stored
        (scheduled.set.state, scheduled.set.revision) = (.scheduled, stamp.revision)
        // The history must name the reviewers, even if the proposal is forgotten by then.
        (scheduled.set.reason, scheduled.set.isApproved) = (reason, true)
        if self.rules.checksMandates {
            scheduled.set.approvals = proposal.approvals.map {
                ChangeApproval(actor: $0.actor, token: $0.token, time: $0.time)
            }
        }
        return self.keep(scheduled)
    }

    /// Applies a scheduled set in its author's name, and carries its effects into the later ones.
    mutating func runSchedule(
        _ stored: StoredChangeSet,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let set = stored.set
        let author = try self.stamp(under: Mandate(of: set), reason: set.reason, stamp)
        let before = self
        let effects = try self.run(stored, as: author, isApproved: set.isApproved)
        return effects + self.rebaseSchedules(after: set, with: effects, since: before)
    }

    /// By the leader: runs a set whose time has come, or raises an alert that says why not.
    mutating func runChangeSet(
        _ id: Revision,
        of organization: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard let stored = self.changeSets[organization, id], let deadline = stored.set.deadline,
            deadline.time <= self.time
        else { throw Refusal(code: .stale, message: "change set \(id) is not due") }
        let set = stored.set
        guard set.state != .staging else { return self.discard(set) }
        // A merge can give the earlier one more parts than the leader has reserved revisions for.
        if self.rules.mergesWaitingChanges, let earlier = self.predecessor(of: set) {
            throw Refusal(
                code: .stale,
                message: "change set \(id) runs after change set \(earlier)",
                retryAfterMilliseconds: 50
            )
        }
        var problem = set.conflict?.phrase ?? .notApprovedInTime
        if set.state == .scheduled, set.conflict == nil {
            do {
                return try self.runSchedule(stored, stamp)
            } catch {
                guard error.retryAfterMilliseconds == 0 else { throw error }
                problem = error.phrase
            }
        }
        var stamp = stamp
        stamp.reason = String(problem.english.unicodeScalars.prefix(FlagsLimits.reasonBytesMax / 2))
        let alert = Alert(
            id: stamp.revision,
            environment: set.homeEnvironment,
            flag: FlagKey(set.flags.first ?? ChangeSet.kind),
            kind: .releaseStopped,
            message: Phrase.changeSetFailed(id, set.at?.rfc3339 ?? "", stamp.reason).english,
            raisedAt: stamp.time,
            raisedBy: stamp.actor,
            changeSet: id
        )
        return self.raise(alert, stamp) + self.end(set, as: .failed, stamp)
    }

    /// Stops the sets whose time has passed: the changes that a recovery lost may have stopped them.
    mutating func stopOverdueSets(_ stamp: CommandStamp) -> [Effect] {
        let overdue = self.changeSets.sets.values.flatMap(\.values).filter {
            $0.set.state == .scheduled && $0.set.conflict == nil
                && $0.set.at ?? self.time <= self.time
        }
        return overdue.sorted { $0.set.id < $1.set.id }.flatMap { stored in
            var stopped = stored
            stopped.set.conflict = ChangeConflict(
                kind: ChangeConflict.recovery,
                environment: "",
                subject: "",
                actor: stamp.actor,
                revision: stamp.revision
            )
            return self.keep(stopped)
        }
    }

    /// Ends a set that waits.
    mutating func cancelChangeSet(
        _ id: Revision,
        of organization: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let own = stamp.authority.organization
        guard own.isEmpty || own == organization, let set = self.changeSets[organization, id]?.set,
            set.state != .staging || set.author == stamp.actor
        else { throw .missing(.changeSet(id), in: organization) }
        guard set.state != .staging else { return self.discard(set) }
        try set.checkMayEnd(stamp)
        guard set.state != .cancelled else {
            if self.rules.mergesWaitingChanges { try self.checkSuccessors(of: set) }
            return []
        }
        guard set.isWaiting else {
            let message: Phrase = set.state == .applied ? .changeSetApplied : .changeSetEnded
            throw Refusal(code: .illegalTransition, message: message(id))
        }
        return self.end(set, as: .cancelled, stamp)
    }

    /// The set under whose ID the changes of another went on last; that set itself if none has replaced it.
    package func lastSuccessor(of set: ChangeSet) -> ChangeSet {
        self.changeSets(of: set.organization).reversed().reduce(set) { $1.replaces($0) ? $1 : $0 }
    }

    /// Refuses to confirm the end of a set whose changes go on under another ID.
    private func checkSuccessors(of cancelled: ChangeSet) throws(Refusal) {
        let last = self.lastSuccessor(of: cancelled)
        guard last.isWaiting && last.conflict == nil || last.state == .applied else { return }
        let message: Phrase =
            last.isWaiting
            ? .successorWaits(cancelled.id, last.id, "bandera schedule cancel \(last.id)")
            : .successorHasRun(cancelled.id, last.id)
        throw Refusal(code: .illegalTransition, message: message)
    }

    /// Cancels a proposal or a schedule for the set that replaces it.
    package mutating func withdraw(
        _ id: Revision,
        of organization: String,
        for successor: Revision,
        keepsDependents: Bool,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        var stamp = stamp.withoutBase
        stamp.reason = Phrase.replacedBy(successor).english
        if let set = self.changeSets[organization, id]?.set, set.isWaiting {
            try set.checkMayEnd(stamp)
            return self.redirectProposals(from: set, to: successor)
                + (keepsDependents
                    ? self.close(set, as: .cancelled, stamp) : self.end(set, as: .cancelled, stamp))
        }
        guard let proposal = self.tenants[organization]?.proposals[id], proposal.state == .open
        else {
            throw Refusal(code: .stale, message: .noLongerWaits(id))
        }
        return try self.decide(id, in: proposal.environment, isApproved: false, stamp)
    }

    /// Ends a set without applying it, and stops the schedules that were approved on its results.
    mutating func end(
        _ set: ChangeSet,
        as state: ChangeSet.State,
        _ stamp: CommandStamp
    ) -> [Effect] {
        self.stopDependents(of: set, stamp) + self.close(set, as: state, stamp)
    }

    /// Ends a set, and its proposal if that is open; the stamp has the reason.
    private mutating func close(
        _ set: ChangeSet,
        as state: ChangeSet.State,
        _ stamp: CommandStamp
    ) -> [Effect] {
        var ended = set
        ended.problem = stamp.reason
        ended.finish(state, by: stamp.actor, at: self.time, stamp.revision)
        let effects =
            self.keep(StoredChangeSet(ended))
        guard set.state == .proposed, let before = self.tenants[set.organization]?.proposals[set.id]
        else { return effects + [self.history(of: ended, .revoke, stamp)] }
        var after = before
        after.revision = stamp.revision
        after.finish(.rejected, by: stamp.principal, at: self.time, reason: stamp.reason)
        return effects + self.keep(after, since: before, .revoke, stamp)
    }

    /// Adds a comment to a proposal.
    mutating func comment(
        _ message: String,
        on id: Revision,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        var proposal = try self.proposal(id, in: environment)
        try Refusal.checking { () throws(FlagsError) in try Command.checkReason(message) }
        guard message.contains(where: { !$0.isWhitespace }) else {
            throw Refusal(code: .invalid, message: .emptyComment)
        }
        guard proposal.comments.count < ChangeSetLimits.commentsMax else {
            throw .tooMany(.commentsOn(Phrase.proposal(id)), ChangeSetLimits.commentsMax)
        }
        let comment = Proposal.Comment(actor: stamp.actor, time: self.time, body: message)
        proposal.comments.append(comment)
        // Its revision stays: a comment must not refuse an approval that is under way.
        self.tenants[environment.organization]?.proposals.set(proposal, for: id)
        var stamp = stamp
        stamp.reason = message
        let row = self.history(
            .proposal,
            id.description,
            of: environment.organization,
            in: proposal.environment,
            .update,
            after: .document(["comment": comment.document]),
            stamp
        )
        return [.proposal(proposal), row]
    }
}

extension [ChangeSet] {
    /// For each of these sets that was moved or taken over, the one that has taken its place.
    package var successors: [Revision: ChangeSet] {
        let ended = self.filter { $0.state == .cancelled }
        guard !ended.isEmpty else { return [:] }
        let byReason = Dictionary(self.map { (Phrase.replacedBy($0.id).english, $0) }) { $1 }
        return Dictionary(ended.compactMap { old in byReason[old.problem].map { (old.id, $0) } }) {
            $1
        }
    }

    /// For each of those that was a schedule, the last ID of its changes; the newest set must come first.
    package func movedSchedules(by successors: [Revision: ChangeSet]) -> [Revision: Revision] {
        var last: [Revision: Revision] = [:]
        for set in self where set.at != nil && set.conflict == nil {
            guard let next = successors[set.id], next.at != nil || next.state == .applied else {
                continue
            }
            last[set.id] = last[next.id] ?? next.id
        }
        return last
    }
}

extension ChangeSet {
    /// Whether it has taken the place of another; files that amend their schedule submit the new one first.
    fileprivate func replaces(_ old: ChangeSet) -> Bool {
        guard old.state == .cancelled, self.id > old.id else { return false }
        return old.problem == Phrase.replacedBy(self.id).english
            || !old.sourceName.isEmpty && self.sourceName == old.sourceName && old.at != nil
                && self.at == old.at && self.environments == old.environments
                && self.id < old.revision
    }

    /// Refuses everybody but its author and those who could approve it.
    func checkMayEnd(_ stamp: CommandStamp) throws(Refusal) {
        guard self.author != stamp.actor else { return }
        for place in self.places.isEmpty ? [self.homeEnvironment] : self.places {
            try stamp.authority.demand(.release, in: place)
        }
    }
}
