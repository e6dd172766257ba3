internal import BanderaReleases
package import Flags

/// The state that a schedule starts from: a flag that is activated on Monday can be paused on Tuesday.
package struct Outlook: Sendable {
    /// A set that has run.
    private struct Run {
        let set: ChangeSet
        let changes: [ChangedObject: [Alteration]]
        let result: SharedStore
        /// The merge of its changes into the sets that were planned without it.
        var merge: WaitingMerge
    }

    /// A copy of the state after the earlier schedules, as if they were approved.
    package private(set) var shared: SharedStore
    /// Those schedules in the order in which they run, each with the first object that it contributes.
    package private(set) var sets: [(set: ChangeSet, object: ChangedObject)] = []
    /// A warning for each one that is left out because it would fail: it can become possible again.
    package private(set) var warnings: [Phrase] = []
    private let origin: SharedStore
    /// The parts that have run; each needs a revision of its own, which is also the ID of a release.
    private var count: UInt64 = 0
    private var runs: [Run] = []
    private var budget = MergeBudget()
    /// The IDs that patches have stored again, also those that are left out for it.
    private var storedIDs = 0

    /// Whether it leaves out edits of lists because they exceed `ChangeSetLimits.outlookIDsMax`.
    package var isCutShort: Bool { self.storedIDs > ChangeSetLimits.outlookIDsMax }

    /// The present state.
    package init(_ present: SharedStore) { (self.origin, self.shared) = (present, present) }

    /// The present state, which is copied once.
    package init(_ present: FlagStore) { self.init(SharedStore(present)) }

    /// The state in `shared`.
    package var store: FlagStore { self.shared.store }

    private var present: FlagStore { self.origin.store }

    /// Runs the parts of waiting sets that others depend on.
    ///
    /// - Parameter parts: the dependent ones; `nil` runs all.
    package init(
        _ present: FlagStore,
        after earlier: [StoredChangeSet],
        for parts: [ChangePart]?
    ) {
        self.init(present)
        var objects = Set(
            earlier.isEmpty ? [] : parts?.flatMap { $0.objectsRead + $0.segmentObjects } ?? []
        )
        let lists = parts?.allSatisfy { $0.object.kind == .segment } == true ? objects : []
        let relevant = earlier.reversed().map { stored in
            let own = stored.parts.reversed().filter { part in
                guard parts != nil else { return true }
                guard objects.contains(part.object) || present.reorders(lists, with: part) else {
                    return false
                }
                objects.formUnion(part.objectsRead + part.segmentObjects)
                return true
            }
            return (stored.set, Array(own.reversed()))
        }
        for (set, own) in relevant.reversed() {
            guard let first = own.first else { continue }
            let object = Claims(of: [first]).object(of: first)
            if self.run(own, of: set) != nil {
                self.sets.append((set, object))
            } else if !self.isCutShort {
                self.warnings.append(.earlierSetNotShown(set.id, object.phrase))
            }
        }
        if self.isCutShort {
            self.warnings.append(.tooManyListEdits(ChangeSetLimits.outlookIDsMax))
        }
    }

    /// A part that was written in the present state, as it will run after the earlier schedules.
    package func rebased(_ part: ChangePart, source: String) -> ChangePart {
        guard part.basedOn != nil, source.isEmpty, !self.sets.isEmpty else {
            return ChangePart(part.command)
        }
        guard part.object.kind == .segment, !self.runs.isEmpty else {
            let command = try? self.store.rebased(part.command, since: self.present, by: nil)
            return ChangePart(command ?? part.command)
        }
        // One schedule after the other, as the state machine does.
        let whole = Claims(of: [part]).object(of: part)
        var (command, before) = (part.command, self.origin)
        for run in self.runs {
            defer { before = run.result }
            guard run.changes[whole] != nil else { continue }
            command =
                (try? run.result.store.rebased(command, since: before.store, by: run.set))
                ?? command
        }
        return ChangePart(command)
    }

    /// Parts of a waiting set, as they will run after the earlier schedules.
    package func rebased(_ parts: [ChangePart], of set: ChangeSet) -> [ChangePart] {
        var outlook = self
        return outlook.merged(parts, of: set).parts.map { self.rebased($0, source: set.source) }
    }

    /// The same with the changes that a patch or an intent stands for by then.
    package func resolved(_ parts: [ChangePart], of set: ChangeSet) throws(Refusal) -> [ChangePart]
    {
        var outlook = self
        return try self.store.resolved(outlook.merged(parts, of: set)).parts.map {
            self.rebased($0, source: set.source)
        }
    }

    /// The waiting sets that conflict with a change that runs next; schedules have the edits of the earlier ones by then.
    package func conflicts(
        in organization: String,
        with effects: [Effect],
        from origin: ChangeOrigin
    ) -> Set<Revision> {
        var (outlook, store) = (self, self.store)
        let done = Set(self.sets.map(\.set.id))
        store.changeSets.remove(of: organization) { done.contains($0.id) }
        for stored in store.schedules(of: organization) {
            let merged = outlook.merged(Array(stored.parts), of: stored.set)
            guard !merged.parts.elementsEqual(stored.parts) || merged.set != stored.set else {
                continue
            }
            store.changeSets.replaceParts(of: merged)
        }
        return Set(
            store.consequences(in: organization, of: effects, planned: origin).conflicts.map(\.id)
        )
    }

    /// Parts of a set, with the edits of the earlier schedules that were added after it.
    private mutating func merged(_ parts: [ChangePart], of set: ChangeSet) -> StoredChangeSet {
        var stored = StoredChangeSet(set, portions: [parts])
        for index in self.runs.indices where set.lacksResults(of: self.runs[index].set) {
            guard !self.budget.isSpent else { break }
            let claims = Claims(of: stored.parts).joined
            let changes = claims.objects.keys.flatMap { self.runs[index].changes[$0] ?? [] }
            self.runs[index].merge.budget = self.budget
            _ = self.runs[index].merge.carry(changes, into: &stored, claims, keepsPatch: true)
            self.budget = self.runs[index].merge.budget
        }
        return stored
    }

    /// Runs parts of a set, and returns their effects; `nil` if they would fail.
    package mutating func run(_ parts: [ChangePart], of set: ChangeSet) -> [Effect]? {
        let next = Revision(self.present.applied.rawValue + self.count + 1)
        let stamp = CommandStamp(revision: next, time: self.present.time, actor: set.author)
        guard
            let author = try? self.present.stamp(under: Mandate(of: set), reason: set.reason, stamp)
        else {
            return nil
        }
        let cost = self.store.storedCount(byPatch: parts)
        self.storedIDs += cost
        guard cost == 0 || !self.isCutShort,
            let parts = try? Array(self.store.resolved(self.merged(parts, of: set)).parts)
        else { return nil }
        var run = ChangeSetRun(
            parts.count,
            of: set.organization,
            source: set.source,
            on: self.store,
            author
        )
        var all: [Effect] = []
        for part in parts {
            guard let effects = try? run.apply(self.rebased(part, source: set.source)) else {
                return nil
            }
            all += effects
        }
        guard set.isReviewed || run.environmentToAsk == nil else { return nil }
        self.shared = SharedStore(run.store)
        self.count += UInt64(parts.count)
        if self.present.rules.mergesWaitingChanges {
            self.runs.append(
                Run(
                    set: set,
                    changes: all.alterations(joiningSegments: true),
                    result: self.shared,
                    merge: WaitingMerge(in: run.store, by: set)
                )
            )
        }
        return all
    }
}

extension FlagStore {
    /// The sets that can still run at or before a time, in the order in which they run.
    package func schedules(
        of organization: String,
        until time: Timestamp = FlagsLimits.timestampMax
    ) -> [StoredChangeSet] {
        // Sets are large values, so only their keys are sorted.
        (self.changeSets.claims[organization] ?? [:]).keys
            .compactMap { id in self.changeSets[organization, id]?.set.at.map { (at: $0, id: id) } }
            .filter { $0.at <= time }.sorted(by: <)
            .compactMap { self.changeSets[organization, $0.id] }
    }

    /// Whether a part can take one of some segments out of a flag, or put users ahead of it.
    fileprivate func reorders(_ segments: Set<ChangedObject>, with part: ChangePart) -> Bool {
        guard !segments.isEmpty, case .updateFlag(let place, let key, let patch) = part.command,
            patch.rules != nil || patch.targets != nil, let flag = self.flag(place, key)?.flag
        else { return false }
        return flag.targeting.segmentKeys.contains {
            segments.contains(ChangedObject(.segment, $0, in: place.environment))
        }
    }

    /// The state that some parts of a waiting set start from.
    package func outlook(for parts: [ChangePart], of set: ChangeSet) -> Outlook {
        guard let at = set.at else { return Outlook(self) }
        let earlier = self.schedules(of: set.organization, until: at)
        return Outlook(self, after: earlier.filter { $0.set.runsBefore(set) }, for: parts)
    }

    /// An earlier schedule that has yet to prepare an object for a set.
    func predecessor(of set: ChangeSet) -> Revision? {
        guard let claims = self.changeSets.claims[set.organization],
            let own = claims[set.id]?.joined
        else { return nil }
        let earlier = self.changeSets.deadlines.prefix(.max) { $0.id != set.id }
        return earlier.first { deadline in
            self.changeSets[set.organization, deadline.id]?.set.state == .scheduled
                && claims[deadline.id].flatMap { own.reliance(on: $0.joined, under: self.rules) }
                    != nil
        }?.id
    }

    /// The later schedules that were planned on the results of a set, and whether they must not run without it.
    ///
    /// Reviewers approved what they saw: an activation after a reduction to 1 % must not reach everybody.
    package func dependents(
        of earlier: StoredChangeSet
    ) -> [(set: ChangeSet, object: ChangedObject, mustStop: Bool)] {
        let organization = earlier.set.organization
        guard earlier.set.at != nil else { return [] }
        let own = self.changeSets.claims[organization]?[earlier.set.id] ?? Claims(of: earlier.parts)
        let joins = self.rules.mergesWaitingChanges
        let joined = { (claims: Claims) in joins ? claims.joined : claims }
        let whole = joined(own)
        return self.schedules(of: organization).compactMap { later in
            // Plans leave out a set from the moment of its conflict.
            guard earlier.set.runsBefore(later.set), !later.isSegmentPatch,
                later.set.canRely(on: earlier.set),
                earlier.set.conflict.map({ later.set.id < $0.revision }) ?? true,
                let claims = self.changeSets.claims[organization]?[later.set.id],
                let (object, isShaped) = joined(claims).reliance(on: whole, under: self.rules),
                self.wasShown(earlier.set, in: later.set)
            else { return nil }
            return (
                later.set, object,
                isShaped && later.set.isReviewed || self.repeats(earlier, with: own, in: later)
            )
        }
    }

    /// Whether the author or a reviewer of a set can have seen a plan with the results of an earlier one.
    private func wasShown(_ earlier: ChangeSet, in later: ChangeSet) -> Bool {
        // Before level 4, approvals have no times.
        guard self.rules.stopsExactDependents, !later.isApproved || !later.approvals.isEmpty else {
            return true
        }
        let proposal = self.storedProposal(later.id, of: later.organization)
        let times = later.approvals.map(\.time) + (proposal?.approvals.map(\.time) ?? [])
        return (times + [later.createdAt]).contains {
            $0 >= earlier.plannedAt
        }
    }

    /// Stops the schedules whose results depend on a set that ends without running.
    mutating func stopDependents(of set: ChangeSet, _ stamp: CommandStamp) -> [Effect] {
        guard let earlier = self.changeSets[set.organization, set.id] else { return [] }
        return self.dependents(of: earlier).filter(\.mustStop)
            .flatMap { later -> [Effect] in
                guard var stored = self.changeSets[set.organization, later.set.id] else {
                    return []
                }
                stored.set.revision = stamp.revision
                stored.set.conflict = ChangeConflict(
                    kind: ChangeSet.kind,
                    environment: later.object.environment,
                    subject: set.id.description,
                    actor: stamp.actor,
                    revision: stamp.revision
                )
                return self.keep(stored)
            }
    }
}

extension ChangeSet {
    /// Whether it is proposed, or was approved.
    package var isReviewed: Bool { self.state == .proposed || self.isApproved }

    /// Whether its results can depend on an earlier schedule; one with an intent needs only what its reviewers saw of the value.
    fileprivate func canRely(on earlier: ChangeSet) -> Bool {
        self.intent.map { $0.isOn && self.isReviewed && !earlier.isSwitch } ?? true
    }

    package func runsBefore(_ other: ChangeSet) -> Bool {
        (self.at ?? self.createdAt, self.id) < (other.at ?? other.createdAt, other.id)
    }
}

extension ChangePart {
    /// Its object, and the segments and prerequisites that it names.
    package var objectsRead: [ChangedObject] {
        var (segments, prerequisites): ([String], [Prerequisite]) = ([], [])
        switch self.command {
        case .updateFlag(_, _, let patch):
            (segments, prerequisites) = (
                patch.values.targeting.segmentKeys, patch.prerequisites ?? []
            )
        case .createFlag(_, let flag), .restoreFlag(_, _, let flag, _):
            (segments, prerequisites) = (flag.targeting.segmentKeys, flag.targeting.prerequisites)
        case .putSegment(_, let segment): segments = segment.segmentKeys
        default: break
        }
        let place = self.command.environment
        return [self.object] + segments.map { ChangedObject(.segment, $0, in: place) }
            + prerequisites.map { ChangedObject(.flag, $0.flag.rawValue, in: place) }
    }
}
