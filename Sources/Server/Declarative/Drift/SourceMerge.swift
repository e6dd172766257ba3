internal import BanderaClientProtocol
package import FlagStore
package import Flags

/// Compares the files of a named source three ways: with the cluster, and with the files that it sent last.
package struct SourceMerge: Sendable {
    /// Whether a field that the source sent in a change set must be sent again.
    package typealias IsOwed = (_ set: Revision, ChangedObject, Flag.Field?) -> Bool
    /// Whether a change set has made its changes, given whether the cluster has one of its values.
    package typealias HasRun = (_ set: Revision, _ hasValue: Bool) -> Bool

    /// The differences that are not written.
    package private(set) var causes: DriftCauses = [:]
    /// The warnings about values and objects that the files take over.
    package private(set) var warnings: [Phrase] = []
    /// The objects that the source has sent before.
    package private(set) var known: Set<ChangedObject> = []
    private let request: ApplyRequest
    /// The records of all sources, by name.
    private let stored: [String: SourceRecord]
    /// The new records, each with the keys of the fields that are written.
    private var sent: [String: (record: SourceRecord, written: [String])] = [:]
    /// The records of objects that are gone from both the files and the cluster.
    private var obsolete: [String] = []
    /// The objects that differ from the last files.
    private var edited: [ChangedObject: SourceEdit] = [:]
    /// The objects that the files write.
    private var written: Set<ChangedObject> = []

    /// - Parameters:
    ///   - protected: the differences that rollbacks and schedules explain.
    ///   - anticipated: the schedules that run before the files, in order.
    package init(
        _ plan: FilePlan,
        records: [Resource],
        protected: DriftCauses,
        anticipated: [StoredChangeSet],
        hasRun: HasRun,
        isOwed: IsOwed
    ) {
        self.request = plan.request
        self.stored = records.reduce(into: [:]) { $0[$1.name] = SourceRecord($1) }
        let changes = Dictionary(plan.steps.map(\.change).map { ($0.object, $0) }) { $1 }
        let objects =
            plan.desired.objects
            + plan.steps.filter(\.isRemoval).map { ($0.change.object, ObjectFields(.null)) }
        for (object, fields) in objects {
            self.merge(object, fields, changes[object], protected[object] ?? [:], hasRun, isOwed)
        }
        for stored in anticipated { self.noteValues(setBy: stored, hasRun) }
        for item in plan.desired.flags { self.noteIgnoredEdits(of: item, in: plan.current) }
        guard self.request.prune else { return }
        // A pruned flag keeps its record, and so its drift if it returns.
        let archived = plan.current.flags.flatMap { place, flags in
            flags.values.filter(\.isArchived).map {
                ChangedObject(.flag, $0.key.rawValue, in: place.environment)
            }
        }
        let present = Set((objects.map(\.0) + archived).map(SourceRecord.name))
        let folders =
            plan.desired.flagPlaces.map { SourceRecord.folder(.flag, in: $0.environment) }
            + plan.desired.segmentPlaces.map { SourceRecord.folder(.segment, in: $0.environment) }
        self.obsolete = self.stored.keys.filter { name in
            !present.contains(name) && self.own(name) != nil
                && folders.contains { name.hasPrefix($0) }
        }
    }

    /// The number of the organization's records afterwards.
    package var recordCount: Int {
        Set(self.stored.keys).union(self.sent.keys).count - self.obsolete.count
    }

    /// Takes the values that the files have changed out of the source's schedules.
    ///
    /// - Parameter schedules: those that do not run before the files, in order.
    package mutating func amend(
        _ schedules: [StoredChangeSet],
        hasSameTime: (ChangeSet) -> Bool
    ) throws(FlagsError) -> [ScheduleAmendment] {
        let obsolete = Set(self.obsolete)
        var unsettled = Set(self.causes.keys)
        var amendments: [ScheduleAmendment] = []
        for stored in schedules {
            // No step prunes an object that a schedule has yet to create.
            for part in stored.parts where !obsolete.isEmpty {
                let id = SourceRecord.name(of: part.object)
                guard obsolete.contains(id), let base = self.own(id) else { continue }
                self.edited[part.object] = SourceEdit(base: base, file: ObjectFields(.null))
            }
            let amendment = try ScheduleAmendment(
                of: stored,
                after: self.edited,
                settled: { !unsettled.contains($0) },
                resent: hasSameTime(stored.set) ? self.written : []
            )
            let commands = amendment?.rest ?? stored.parts.map(\.command)
            unsettled.formUnion(commands.map { ChangePart($0).object })
            guard let amendment else { continue }
            amendments.append(amendment)
            for object in amendment.redefined {
                let id = SourceRecord.name(of: object)
                guard self.sent[id] == nil, let edit = self.edited[object] else { continue }
                var record = SourceRecord(source: self.request.sourceName, edit.file)
                (record.sets, record.earlier) = (edit.base.sets, edit.base.earlier)
                self.sent[id] = (record, [])
            }
        }
        return amendments
    }

    /// The edits that record the files.
    ///
    /// - Parameters:
    ///   - waiting: their change set, unless it was applied at once.
    ///   - successors: the replacements of amended schedules.
    package func edits(waiting: Revision?, successors: [Revision: Revision]) -> [ResourceEdit] {
        let edit = { (name: String, record: SourceRecord?) in
            ResourceEdit(
                resource: Resource(
                    kind: Resource.sourceKind,
                    name: name,
                    unrecorded: record?.document ?? .null
                ),
                isRemoval: record == nil,
                isUnconditional: true
            )
        }
        return self.obsolete.sorted().map { edit($0, nil) }
            + Set(self.sent.keys).union(successors.isEmpty ? [] : Array(self.stored.keys))
            .subtracting(self.obsolete).sorted().compactMap { name -> ResourceEdit? in
                guard var record = self.sent[name]?.record ?? self.own(name) else { return nil }
                record.sets = record.sets.mapValues { successors[$0] ?? $0 }
                for key in self.sent[name]?.written ?? [] { record.sets[key] = waiting }
                record.earlier = record.earlier.filter { record.sets[$0.key] != nil }
                return record == self.stored[name] ? nil : edit(name, record)
            }
    }

    private func own(_ name: String) -> SourceRecord? {
        self.stored[name].flatMap { $0.source == self.request.sourceName ? $0 : nil }
    }

    private mutating func merge(
        _ object: ChangedObject,
        _ file: ObjectFields,
        _ change: ObjectChange?,
        _ protected: [String: DriftCause],
        _ hasRun: HasRun,
        _ isOwed: IsOwed
    ) {
        let id = SourceRecord.name(of: object)
        let base = self.own(id)
        var record = SourceRecord(source: self.request.sourceName, file)
        // If its pruning is rejected and the object returns to the files, its fields have not changed.
        if file.values.isEmpty, let base {
            record.hashes = base.hashes.filter { $0.key != ObjectFields.existence }
        }
        if base != nil { self.known.insert(object) }
        if let base, base.hashes != record.hashes {
            self.edited[object] = SourceEdit(base: base, file: file)
        }
        let live = ObjectFields(change?.before ?? .null)
        var written: [String] = []
        var contested: [String] = []
        for name in live.written(by: ObjectFields(change?.after ?? .null)).sorted() {
            let key = SourceRecord.key(name)
            let isWhole = name == ObjectFields.existence
            let field = ObjectFields.field(of: name)
            var cause = protected[name]
            let present = SourceRecord.hash(of: name, in: live)
            // The last value of the source that took effect.
            var settled = base.map { $0.hashes[key] } ?? present
            if let base, let set = base.sets[key], !hasRun(set, base.hashes[key] == present) {
                settled = base.earlier[key]
            }
            record.earlier[key] = settled
            if let base {
                if isWhole ? base.hashes == record.hashes : base.matches(name, in: file) {
                    if let set = base.sets[key], isOwed(set, object, field) {
                        if cause?.isLater(than: set) != true { cause = nil }
                    } else if cause == nil || cause == .archived || cause?.isStop == true {
                        cause = .unchanged
                    }
                    record.sets[key] = base.sets[key]
                } else if !isWhole, record.hashes[key] == settled {
                    // A revert only withdraws an edit that never took effect.
                    cause = cause ?? .unchanged
                } else if !isWhole {
                    // A new value is a decision after a rollback; one that is scheduled only anticipates the schedule.
                    if cause?.isSchedule != true { cause = nil }
                    // Without the file's rules, its share would go to another group; it stays owed.
                    if cause == nil, field == .rollout, !self.request.overwrites, let change,
                        base.matches(Flag.Field.rules.rawValue, in: file),
                        change.before["rules"] != change.after["rules"],
                        change.before.hasOtherRolloutGroup(than: change.after)
                    {
                        (cause, record.hashes[key]) = (.unchanged, base.hashes[key])
                        self.warnings.append(.rolloutHasOtherGroup(object.phrase(naming: [name])))
                    }
                    if cause == nil, present != settled { contested.append(name) }
                }
            } else if file[name] == nil, isWhole || field == .overrides {
                // A source removes only the objects and overrides that it has sent.
                cause = cause ?? .unchanged
            }
            guard let cause, !self.request.overwrites else {
                written.append(key)
                continue
            }
            self.causes[object, default: [:]][name] = cause
            // The edits of an object that is left out remain to be written.
            if isWhole { return }
        }
        if !contested.isEmpty {
            self.warnings.append(.changedOnBothSides(object.phrase(naming: contested)))
        }
        if base == nil, let other = self.stored[id] {
            self.warnings.append(.takenFromSource(other.source, object.phrase(naming: [])))
        }
        if !written.isEmpty { self.written.insert(object) }
        self.sent[id] = (record, written)
    }

    /// An edit that a schedule already makes is not written, and takes effect only with that schedule.
    private mutating func noteValues(setBy stored: StoredChangeSet, _ hasRun: HasRun) {
        for command in stored.parts.flatMap(\.command.singleChanges) {
            let object = ChangePart(command).object
            let id = SourceRecord.name(of: object)
            guard let edit = self.edited[object], let (names, document) = command.statedFields,
                case (var record, let written)? = self.sent[id]
            else { continue }
            let stated = ObjectFields(document)
            for name in names ?? Array(stated.values.keys)
            where stated[name] == edit.file[name] && !edit.base.matches(name, in: edit.file) {
                let key = SourceRecord.key(name)
                guard !written.contains(key), record.sets[key] == nil else { continue }
                let isPending = edit.base.sets[key].map { !hasRun($0, false) } ?? false
                record.sets[key] = stored.set.id
                record.earlier[key] = isPending ? edit.base.earlier[key] : edit.base.hashes[key]
            }
            self.sent[id] = (record, written)
        }
    }

    private mutating func noteIgnoredEdits(
        of item: DesiredState.PlacedFlag,
        in current: CurrentState
    ) {
        guard !item.ignored.isEmpty, let base = self.own(SourceRecord.name(of: item.object)),
            let flag = current.flags[item.environment]?[item.definition.key]
        else { return }
        let file = item.fields
        for name in file.differing(from: ObjectFields(flag.definition.document))
        where ObjectFields.field(of: name).map(item.ignored.contains) == true
            && !base.matches(name, in: file)
        {
            self.causes[item.object, default: [:]][name] = .ignored
        }
    }
}
