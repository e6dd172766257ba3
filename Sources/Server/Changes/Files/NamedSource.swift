internal import Advice
internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import FlagStore
package import Flags
internal import Service

/// The source that a request names: the merge with its last files, its open proposal, and its schedules.
struct NamedSource: Sendable {
    let name: String
    private(set) var merge: SourceMerge
    /// The proposal that the files replace; `nil` if there is none.
    let replaced: Revision?
    /// The schedules that the files overrule.
    private(set) var amendments: [ScheduleAmendment] = []
    /// Its schedules that do not run before the files.
    private let schedules: [StoredChangeSet]
    private let sets: SourceSets
    /// The objects whose edits it sends again, each with the schedule that has lost them.
    private let resent: [ChangedObject: Revision]
    /// The flags that the files turn off once more; only files without a time decide that.
    private(set) var offs = RepeatedOffs()
    private let owner: String

    /// `nil` if the request names no source.
    init?(
        of plan: FilePlan,
        owner: String,
        protected: DriftCauses,
        earlyAccess: Set<ChangedObject>,
        in context: PlanningContext
    ) throws(Status) {
        let request = plan.request
        guard !request.sourceName.isEmpty, !owner.isEmpty else { return nil }
        let files = plan.files.merged
        // The records decide what the source's next files overwrite, even if these change nothing.
        if !request.comparesOnly {
            for place in files.places { try context.demand(.release, in: place) }
            if !files.tenants.isEmpty {
                try context.demand(
                    .manageTenancy,
                    in: EnvironmentID(organization: owner, environment: "")
                )
            }
        }
        let store = context.store
        let time = try ScheduledTime(request.terms.at, of: owner, in: context)
        var sets = SourceSets(named: request.sourceName, of: owner, at: time, in: context)
        // Files for a later time build on the schedules before it.
        let earlier = (time.map { store.schedules(of: owner, until: $0.time) } ?? [])
            .filter { !sets.hasSameTime($0.set) }
        let anticipated = Set(earlier.map(\.set.id))
        self.name = request.sourceName
        self.owner = owner
        let records = SourceRecords(of: owner, in: store)
        var resent: [ChangedObject: Revision] = [:]
        func compared() -> SourceMerge {
            resent = [:]
            return SourceMerge(
                plan,
                records: records,
                protected: protected,
                earlyAccess: earlyAccess,
                anticipated: earlier,
                store: store
            ) { id, hasValue in
                guard let set = store.changeSet(id, of: owner)?.set
                else { return true }
                return set.state == .applied || anticipated.contains(id)
                    || hasValue && sets.hasSuccessor(set)
            } isOwed: { id, object, field in
                guard let set = store.changeSet(id, of: owner)?.set,
                    sets.isOwed(field, of: object, by: set)
                else { return false }
                if set.isLostSchedule { resent[object] = set.id }
                return true
            }
        }
        var merge = compared()
        if !merge.hasEdits,
            sets.all.contains(where: {
                $0.state == .scheduled && $0.isApproved && sets.hasSameTime($0)
            })
        {
            sets.keepsApprovals = true
            merge = compared()
        }
        if sets.all.contains(where: \.isLostSchedule) {
            sets.isRescheduling = time != nil && merge.isRepetition
            sets.launched = Set(
                plan.steps.compactMap { Launch($0.change, of: owner, in: store) }.filter {
                    merge.edits(Launch.fields, of: $0.object)
                }
                .flatMap { [$0.object] + $0.blocklists }
            )
            if sets.isRescheduling || !sets.launched.isEmpty { merge = compared() }
        }
        // The jobs of several environments can share a name.
        let environments = Set((files.places + files.environments.map(\.id)).map(\.environment))
        let own = sets.all.filter { set in
            set.isWaiting && environments.isSuperset(of: set.environments)
                && !(set.environments.isEmpty && files.tenants.isEmpty)
        }
        var replaced = own.first { $0.state == .proposed && sets.hasSameTime($0) }?.id
        if time != nil, replaced == nil, let open = own.first(where: { $0.at == nil }),
            merge.reverts(open.id) || merge.isRepetition && own.count == 1
        {
            (sets.overtaken, replaced) = (open.id, open.id)
            merge = compared()
        }
        self.schedules = store.schedules(of: owner).filter { stored in
            let set = stored.set
            return set.sourceName == request.sourceName && set.id != replaced
                && !anticipated.contains(set.id)
        }.map { stored in
            // They are compared with the state that the files start from.
            let parts = store.merging(Array(stored.parts), of: stored.set, until: time?.time)
            return StoredChangeSet(stored.set, portions: [parts])
        }
        (self.merge, self.sets) = (merge, sets)
        (self.replaced, self.resent) = (replaced, resent)
    }

    /// Finds the schedules that the complete plan of the files overrules: its own, and those that would end its "offs".
    mutating func amendSchedules(after plan: FilePlan, in context: PlanningContext) throws(Status) {
        let store = context.store
        // A later schedule was planned on the result of the first, which can hide an edit of the present.
        let first = Dictionary(
            store.schedules(of: self.owner).flatMap { stored in
                stored.parts.filter { $0.object.kind == .flag }.map { ($0.object, stored.set.id) }
            }
        ) { first, _ in first }
        do throws(FlagsError) {
            self.amendments = try self.merge.amend(
                self.schedules,
                after: plan,
                isMerged: {
                    store.cluster.format >= FormatLevel.fifth && first[$0] ?? $1.id == $1.id
                },
                hasSameTime: self.sets.hasSameTime
            )
        } catch {
            throw .invalid(error.phrase)
        }
        guard self.merge.recordCount <= FlagStoreLimits.resourcesPerKindMax else {
            let message = Phrase.tooManySourceObjects(FlagStoreLimits.resourcesPerKindMax)
            throw Status(Refusal(code: .limitExceeded, message: message))
        }
        guard plan.request.terms.at.isEmpty else { return }
        self.offs = RepeatedOffs(
            self.merge.repeatedOffs,
            for: plan.request,
            of: self.owner,
            except: self.ended,
            in: context
        )
    }

    /// The waiting change sets that the files end.
    var ended: [Revision] { self.amendments.map(\.set.id) + [self.replaced].compactMap(\.self) }

    /// The refusal of files that repeat a waiting stage and would cancel the next: an old job looks like a revert.
    var repetitionFailure: FileFailure? {
        let stage = self.schedules.first {
            self.merge.resumed.contains($0.set.id) && self.sets.hasSameTime($0.set)
        }
        guard let first = stage?.set,
            let next = self.amendments.first(where: { first.runsBefore($0.set) })
        else { return nil }
        return .conflict(
            "nothing was changed: these files repeat change set \(first.id), and later files have scheduled change set \(next.set.id)",
            next:
                "if an old job has run again, do nothing; to take the later files back, apply these without --at"
        )
    }

    /// The warnings about overruled schedules, and about those that were planned on them.
    ///
    /// - Parameter withdraws: whether no change set replaces its proposal, whose plan would have such warnings.
    func scheduleWarnings(withdraws: Bool, in context: PlanningContext) -> [Phrase] {
        let dependents = { (command: Command) in
            context.store.dependentWarnings(about: command, to: context.caller.authority) {
                context.scheduledTime($0, of: self.owner)
            }
        }
        return self.amendments.flatMap { [$0.warning] + dependents($0.cancellation) }
            + (withdraws ? self.withdrawal.map(dependents) ?? [] : [])
    }

    /// The command that cancels the replaced proposal.
    private var withdrawal: Command? {
        self.replaced.map { .tenancy(TenancyCommand(kind: .cancelChangeSet(self.owner, $0))) }
    }

    /// Names the lost schedules whose edits return with the changes of some objects.
    func warnings(aboutWriting objects: @autoclosure () -> Set<ChangedObject>) -> [Phrase] {
        guard !self.resent.isEmpty, case let written = objects() else { return [] }
        return Dictionary(grouping: self.resent.filter { written.contains($0.key) }, by: \.value)
            .sorted { $0.key < $1.key }.map { set, own in
                .sendsScheduleAgain(
                    set,
                    FileTexts.printable(Set(own.map(\.key.subject)).firstNames)
                )
            }
    }

    /// Names the schedules of others for the objects whose edit the files need not write: no plan compares those.
    func reminders(
        besides written: Set<ChangedObject>,
        in context: PlanningContext
    ) -> [(Revision, Phrase)] {
        let adopted = self.merge.editedObjects.subtracting(written).filter {
            self.merge.causes[$0] == nil
        }.sorted {
            ($0.environment, $0.subject) < ($1.environment, $1.subject)
        }
        return adopted.flatMap { object in
            context.store.changeSets(changing: object, of: self.owner).compactMap { set in
                guard let at = set.at, set.sourceName != self.name else { return nil }
                let time = context.scheduledTime(at, of: self.owner)
                return (
                    set.id,
                    .changesAdopted(set.id, object.phrase, time, Phrase.cancelCommand(set.id))
                )
            }
        }
    }

    /// The context without the overruled schedules; refuses a caller who may not cancel them.
    func withoutSchedules(_ context: PlanningContext) throws(Status) -> PlanningContext {
        guard !self.amendments.isEmpty else { return context }
        var store = context.store
        for amendment in self.amendments {
            let stamp = WriteRequest(command: amendment.cancellation)
                .stamp(after: store, by: context.caller, at: context.now)
            _ = try context.advising { () throws(Refusal) in
                try store.withdraw(
                    amendment.set.id,
                    of: self.owner,
                    for: stamp.revision,
                    keepsDependents: false,
                    stamp
                )
            }
        }
        return context.with(store)
    }

    /// Cancels the replaced proposal, for files that need no change set.
    func withdraw(reason: String, in context: ServiceContext) async throws(Status) {
        guard let command = self.withdrawal else { return }
        _ = try await context.commit(WriteRequest(command: command, reason: reason), answer: nil)
    }

    /// Amends the schedules and records the files, after their change set was accepted.
    ///
    /// In this order, a failure in between loses no change: the next files have it again.
    func record(
        _ answer: inout ChangeResponse,
        reason: String,
        in context: ServiceContext
    ) async throws(Status) {
        var successors: [Revision: Revision] = [:]
        // A replacement is the last set of its time, and must not be planned on one that is to follow it.
        var cancelled: Set<Revision> = []
        for (earlier, later) in zip(self.amendments, self.amendments.dropFirst())
        where earlier.set.at == later.set.at {
            guard try await later.cancel(reason: reason, in: context) else { continue }
            cancelled.insert(later.set.id)
        }
        for amendment in self.amendments {
            successors[amendment.set.id] = try await amendment.commit(
                reason: reason,
                isCancelled: cancelled.contains(amendment.set.id),
                warnings: &answer.warnings,
                in: context
            )
        }
        for write in self.offs.confirmations { _ = try await context.commit(write, answer: nil) }
        let isWaiting = [.proposed, .scheduled].contains(ChangeSet.State(rawValue: answer.state))
        let waiting = isWaiting ? answer.id : nil
        if !successors.isEmpty {
            let store = try await context.host.state()
            answer.rescheduled = successors.values.sorted().compactMap {
                store.changeSet($0, of: self.owner)?.set.seen(by: context.caller.authority)
            }
        }
        let entries = try await context.host.compute(.plan(of: self.owner)) {
            [successors] () throws(Status) in
            var entries: [[ResourceEdit]] = []
            var room = 0
            for edit in self.merge.edits(waiting: waiting, successors: successors) {
                if room <= 0 || entries.last?.count == ChangeSetLimits.portionPartsMax {
                    entries.append([])
                    room = ChangeSetLimits.portionBytes
                }
                entries[entries.count - 1].append(edit)
                room -= edit.resource.document.json.utf8.count
            }
            return entries
        }
        for edits in entries {
            let change = ResourceChange(organization: self.owner, edits: edits)
            try await context.host.commit(WriteRequest(change, reason: "")).get()
        }
    }
}

extension ApplyRequest {
    /// The reason why a text cannot name a source; `nil` if it can.
    package static func problem(ofSourceName name: String) -> Phrase? {
        let isValid =
            name.utf8.count <= ChangeLimits.sourceNameBytesMax
            && name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-/".contains($0)) }
        return isValid ? nil : .invalidSourceName(ChangeLimits.sourceNameBytesMax)
    }

    /// Refuses a source's name that is invalid, or that the cluster cannot keep yet.
    func checkSourceName(at format: UInt32) throws(Status) {
        guard !self.sourceName.isEmpty else { return }
        guard self.format <= format else { throw .formatTooLow }
        guard !self.isImport, self.system.isEmpty else { throw .invalid(.importHasNoSource) }
        if let problem = Self.problem(ofSourceName: self.sourceName) { throw .invalid(problem) }
    }
}
