internal import BanderaReleases
package import Flags

/// Change sets: staged in portions, and then applied, proposed or scheduled by one entry.
extension FlagStore {
    /// A change set with its remaining parts; `nil` if there is none.
    package func changeSet(_ id: Revision, of organization: String) -> StoredChangeSet? {
        self.changeSets[organization, id]
    }

    /// The submitted change sets of an organization, newest first.
    package func changeSets(of organization: String) -> [ChangeSet] {
        (self.changeSets.sets[organization]?.sorted ?? []).reversed().map(\.set)
            .filter { $0.state != .staging }
    }

    /// The proposed and scheduled sets that change an object and can still run, oldest first.
    package func changeSets(changing object: ChangedObject, of organization: String) -> [ChangeSet]
    {
        let ids = self.changeSets.claims[organization]?.filter { $0.value.objects[object] != nil }
        return (ids?.map(\.key).sorted() ?? []).compactMap {
            self.changeSets[organization, $0]?.set
        }
    }

    /// The number of revisions that must be reserved right before the entry of a command.
    ///
    /// The last part of a change set has the revision of the entry, and the others have those before it.
    ///
    /// - Parameter actor: the caller, if it is known; an approval that cannot be the last reserves nothing.
    package func revisionsToReserve(
        for command: Command,
        isProposal: Bool = false,
        by actor: String? = nil
    ) -> Int {
        guard case .tenancy(let command) = command else { return 0 }
        let count: Int?
        // The list can be divided, or become so, by the time of the entry.
        let patchCount = SegmentDefinition.partCount + 1
        let own = { (stored: StoredChangeSet?, state: ChangeSet.State) -> Int? in
            guard let stored, stored.set.state == state, stored.set.conflict == nil else {
                return nil
            }
            return stored.isSegmentPatch
                ? patchCount : ((try? self.resolved(stored)) ?? stored).set.count
        }
        switch command.kind {
        case .submitChanges(let submission) where submission.at == nil && !isProposal:
            let last = submission.portion
            let isPatch = last.parts.first?.command.segmentPatch != nil
            count = isPatch ? patchCount : Int(last.offset) + last.parts.count
        case .runChangeSet(let organization, let id):
            count = own(self.changeSets[organization, id], .scheduled)
        case .decideProposal(let environment, let id, isApproved: true):
            guard let proposal = self.tenants[environment.organization]?.proposals[id],
                proposal.proposedBy != actor,
                proposal.approvals.count(where: { $0.actor != actor }) + 1
                    >= self.approvalsNeeded(for: proposal)
            else { return 0 }
            let stored = self.changeSets[environment.organization, id]
            count = stored?.set.at == nil ? own(stored, .proposed) : nil
        default: count = nil
        }
        return min(max(count ?? 0, 1), ChangeSetLimits.partsMax) - 1
    }

    /// Keeps a portion of a set that is not submitted yet; nobody sees it.
    mutating func stage(
        _ portion: ChangeSetPortion,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        let stored = try self.appending(portion, stamp)
        try self.checkRoom(for: stored.set)
        for part in portion.parts {
            try part.check(belongsTo: portion.organization)
            // The submission may be a proposal, and is checked again.
            try self.authorize(part.command, by: self.proposing(as: stamp.authority))
        }
        return self.keep(stored) + [.changeSetPortion(portion, of: stored.set.id)]
    }

    /// Applies a change set, or keeps it until it is approved or its time has come.
    ///
    /// - Parameter answer: becomes the ID of the set, or of an equal one that waits already.
    mutating func submit(
        _ submission: ChangeSubmission,
        _ stamp: CommandStamp,
        answer: inout Revision
    ) throws(Refusal) -> [Effect] {
        var stored = try self.appending(submission.portion, stamp)
        try self.checkBase(ofPatch: stored.parts.first)
        (stored.set.source, stored.set.undoes) = (submission.source, submission.undoes)
        (stored.set.reason, stored.set.createdAt) = (stamp.reason, self.time)
        (stored.set.at, answer) = (submission.at, stored.set.id)
        (stored.set.sourceName, stored.set.intent) = (submission.sourceName, submission.intent)
        if stamp.isProposal || submission.at != nil {
            (stored.set.home, stored.set.isMergeable) = (submission.home, submission.isMergeable)
            stored.set.state = stamp.isProposal ? .proposed : .scheduled
            answer = self.waitingSet(equalTo: stored) ?? answer
        }
        guard submission.replaces != .zero, submission.replaces != answer else {
            return try self.accept(stored, endingWith: submission.portion, as: answer, stamp)
        }
        stored.set.succession = self.succession(
            of: submission.replaces,
            in: stored.set.organization,
            by: stored.parts,
            at: submission.at,
            isProposal: stamp.isProposal
        )
        let earlier = self.changeSets[stored.set.organization, submission.replaces]
        if stamp.isProposal, let earlier, self.isScheduledStop(earlier) {
            try earlier.set.checkMayEnd(stamp)
            stored.set.supersedes = earlier.set.id
            return try self.accept(stored, endingWith: submission.portion, as: answer, stamp)
        }
        if stamp.isProposal { stored.set.supersedes = earlier?.set.supersedes ?? .zero }
        var store = self
        let withdrawn = try store.withdraw(
            submission.replaces,
            of: stored.set.organization,
            for: answer,
            keepsDependents: stored.set.succession != nil,
            stamp
        )
        // The discussion goes on where it has the same readers.
        let old = self.storedProposal(submission.replaces, of: stored.set.organization)
        let comments = old.flatMap {
            Set(self.places(of: $0)).isSuperset(of: Mandate(of: stored.set).places)
                ? $0.comments : nil
        }
        let effects = try store.accept(
            stored,
            endingWith: submission.portion,
            as: answer,
            comments: comments ?? [],
            stamp
        )
        self = store
        return effects.appliedChangeSet == nil
            ? withdrawn + effects : effects.followed(by: withdrawn)
    }

    /// Applies or keeps a submitted set, or discards it if the set `id` is another, equal one.
    private mutating func accept(
        _ stored: StoredChangeSet,
        endingWith last: ChangeSetPortion,
        as id: Revision,
        comments: [Proposal.Comment] = [],
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard id == stored.set.id else { return self.discard(stored.set) }
        guard stored.set.isWaiting else {
            return try self.run(stored, as: stamp, isApproved: false)
        }
        try self.checkPostponing(stored, self.proposing(with: stamp))
        let portion = Effect.changeSetPortion(last, of: id)
        guard stamp.isProposal else {
            return self.keep(stored) + [portion, self.history(of: stored.set, .create, stamp)]
        }
        var proposal = Proposal(of: stored.set, stamp)
        proposal.comments = comments
        return try self.open(proposal, stamp) + self.keep(stored) + [portion]
    }

    /// Applies all parts, or throws before anything has changed.
    mutating func run(
        _ stored: StoredChangeSet,
        as author: CommandStamp,
        isApproved: Bool
    ) throws(Refusal) -> [Effect] {
        let stored = try self.resolved(self.confirming(stored))
        var (set, first) = (stored.set, author)
        guard set.count - 1 <= author.reserved else {
            throw Refusal(
                code: .limitExceeded,
                message: .revisionsNotReserved,
                retryAfterMilliseconds: 50
            )
        }
        first.revision = Revision(author.revision.rawValue - UInt64(set.count - 1))
        let (run, effects) = try self.trial(of: stored, first, checksBases: set.state == .staging)
        if !isApproved, let environment = run.environmentToAsk {
            throw self.approvalRefusal(in: environment)
        }
        let confirms =
            set.source == ChangeSet.confirmationSource && (set.hasConfirmedIDs || set.intent != nil)
        guard !effects.isEmpty || set.state != .staging || confirms else {
            return self.discard(set)
        }
        self = run.store
        set.firstRevision = first.revision
        set.finish(.applied, by: author.actor, at: self.time, author.revision)
        let forgotten = self.makeRoom(forConfirmationsOf: set)
        let kept = self.keep(StoredChangeSet(set))
        return effects + forgotten + kept + [self.history(of: set, .complete, author)]
    }

    private func trial(
        of stored: StoredChangeSet,
        _ stamp: CommandStamp,
        checksBases: Bool
    ) throws(Refusal) -> (ChangeSetRun, [Effect]) {
        let set = stored.set
        var run = ChangeSetRun(set.count, of: set.organization, source: set.source, on: self, stamp)
        var effects: [Effect] = []
        effects.reserveCapacity(stored.set.count)
        for part in stored.parts {
            effects += try run.apply(checksBases ? part : ChangePart(part.command))
        }
        return (run, effects)
    }

    /// Refuses to keep a set for later that could not be applied now.
    func checkPostponing(_ stored: StoredChangeSet, _ stamp: CommandStamp) throws(Refusal) {
        let set = stored.set
        if let at = set.at { try Self.checkScheduling(at, now: self.time) }
        // Only the plan tries earlier schedules, which takes too long for the log; the run checks everything again.
        let followsOthers =
            set.at.map { !self.schedules(of: set.organization, until: $0).isEmpty } ?? false
        let trial: (run: ChangeSetRun, effects: [Effect])?
        do {
            trial = try self.trial(of: self.resolved(stored), stamp, checksBases: true)
        } catch {
            guard followsOthers, ![.stale, .permissionDenied].contains(error.code) else {
                throw error
            }
            trial = nil
        }
        guard self.hasEnvironment(set.homeEnvironment) else {
            throw .noEnvironment(set.homeEnvironment)
        }
        // A set for later may undo one that runs before it, although it changes nothing today.
        guard trial?.effects.isEmpty == false || set.at != nil else {
            throw Refusal(code: .invalid, message: .nothingToPropose)
        }
        if !stamp.isProposal, let environment = trial?.run.environmentToAsk, !followsOthers {
            throw self.approvalRefusal(in: environment)
        }
        for part in stored.parts where trial == nil {
            try part.check(belongsTo: set.organization)
            try self.authorize(part.command, by: stamp.authority)
        }
        try self.checkRoom(for: set)
    }

    /// Refuses a time in the past, or too far ahead; `text` writes the times of the message.
    package static func checkScheduling(
        _ time: Timestamp,
        now: Timestamp,
        text: (Timestamp) -> String = { $0.rfc3339 }
    ) throws(Refusal) {
        guard time > now else {
            throw Refusal(code: .invalid, message: .scheduledInPast(text(time), text(now)))
        }
        let days = ChangeSetLimits.scheduleDaysMax
        guard time <= now.advanced(by: days * 86_400_000) else {
            throw Refusal(code: .invalid, message: .scheduledTooLate(text(time), days))
        }
    }

    /// The set of a portion, with the portion.
    func appending(
        _ portion: ChangeSetPortion,
        _ stamp: CommandStamp
    ) throws(Refusal) -> StoredChangeSet {
        var stored = StoredChangeSet(
            ChangeSet(
                id: stamp.revision,
                organization: portion.organization,
                state: .staging,
                author: stamp.actor,
                authorToken: stamp.token ?? "",
                createdAt: self.time,
                revision: stamp.revision
            )
        )
        if portion.id != .zero, let staged = self.changeSets[portion.organization, portion.id] {
            stored = staged
        }
        guard stored.set.state == .staging, stored.set.author == stamp.actor,
            stored.set.count == portion.offset, !portion.parts.isEmpty
        else { throw Refusal(code: .stale, message: .stagingLost) }
        if self.rules.mergesWaitingChanges {
            stored.set.summarizeLists(in: portion.parts, after: stored.portions.last?.last)
        }
        stored.append(portion.parts)
        stored.set.summarize(portion.parts)
        stored.set.bytes += UInt64(portion.bytes)
        stored.set.revision = stamp.revision
        try Self.checkSize(parts: stored.set.count, bytes: stored.set.bytes)
        return stored
    }

    /// Refuses a set that is too large.
    package static func checkSize(parts: Int, bytes: UInt64) throws(Refusal) {
        guard parts <= ChangeSetLimits.partsMax, bytes <= ChangeSetLimits.bytesMax else {
            throw Refusal(
                code: .limitExceeded,
                message: .changeSetTooLarge(
                    ChangeSetLimits.partsMax,
                    ChangeSetLimits.bytesMax >> 20
                )
            )
        }
    }

    private func checkRoom(for set: ChangeSet) throws(Refusal) {
        let others = self.changeSets.unfinished(of: set.organization).filter { $0.set.id != set.id }
        let (countMax, bytesMax) = (
            ChangeSetLimits.unfinishedMax, ChangeSetLimits.unfinishedBytesMax
        )
        guard others.count < countMax, others.reduce(set.bytes, { $0 + $1.set.bytes }) <= bytesMax
        else {
            throw Refusal(
                code: .limitExceeded,
                message: .tooManyChangeSets(set.organization, countMax, bytesMax >> 20)
            )
        }
    }

    /// The ID of a set by the same author or source, with the same changes for the same time, that can still run.
    private func waitingSet(equalTo new: StoredChangeSet) -> Revision? {
        self.changeSets.unfinished(of: new.set.organization).filter { old in
            old.set.state == new.set.state && old.set.conflict == nil
                && (old.set.author == new.set.author || !new.set.sourceName.isEmpty)
                && old.set.at == new.set.at && old.set.isMergeable == new.set.isMergeable
                && old.set.sourceName == new.set.sourceName && old.set.intent == new.set.intent
                && old.set.counts == new.set.counts && self.canStandIn(Mandate(of: old.set))
                && old.parts.elementsEqual(new.parts) { $0.command == $1.command }
        }.map(\.set.id).min()
    }

    /// Forgets a set that was never submitted.
    mutating func discard(_ set: ChangeSet) -> [Effect] {
        guard self.changeSets[set.organization, set.id] != nil else { return [] }
        self.changeSets.remove(of: set.organization) { $0.id == set.id }
        return [.changeSetForgotten(set.id)]
    }

    /// Stores a set, and forgets the oldest of too many that are finished.
    mutating func keep(_ stored: StoredChangeSet) -> [Effect] {
        let forgotten = self.changeSets.store(stored)
        return [.changeSet(stored.set)] + (forgotten.map { [.changeSetForgotten($0)] } ?? [])
    }

    /// The row of a set in the history; it follows the rows of the parts.
    func history(of set: ChangeSet, _ action: HistoryAction, _ stamp: CommandStamp) -> Effect {
        var row = ObjectHistoryRow(
            organization: set.organization,
            environment: set.environments.count == 1 ? set.environments[0] : "",
            kind: .proposal,
            subject: set.id.description,
            revision: stamp.revision,
            time: self.time,
            actor: stamp.actor,
            action: action,
            reason: stamp.reason,
            before: .null,
            after: set.abridged.document,
            token: stamp.memberToken
        )
        row.newerKind = ChangeSet.kind
        return .history(row)
    }
}

extension ChangeSet {
    mutating func finish(_ state: State, by actor: String, at time: Timestamp, _ revision: Revision)
    {
        self.intent = self.shortIntent
        (self.state, self.finishedBy, self.finishedAt, self.revision) = (
            state, actor, time, revision
        )
    }
}

extension Proposal {
    fileprivate init(of set: ChangeSet, _ stamp: CommandStamp) {
        self.init(
            id: set.id,
            environment: set.homeEnvironment,
            kind: ChangeSet.kind,
            subject: set.id.description,
            action: HistoryAction.update.rawValue,
            state: .open,
            reason: set.reason,
            proposedBy: stamp.actor,
            proposedWith: stamp.memberToken,
            proposedAt: set.createdAt,
            revision: stamp.revision
        )
    }
}
