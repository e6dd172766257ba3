internal import Advice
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
    /// Those of them that come from a newer export, whose values can be older than the cluster's.
    package private(set) var newlyExported: Set<ChangedObject> = []
    /// The documents of the objects in which the lists of both sides were merged.
    package private(set) var merged: [ChangedObject: Value] = [:]
    /// The earlier sets to whose values the files return.
    package private(set) var resumed: Set<Revision> = []
    let request: ApplyRequest
    let current: CurrentState
    let exportedSegments: Set<ChangedObject>
    private let exportRevisions: [ChangedObject: Revision]
    private let earlyAccess: Set<ChangedObject>
    /// The schedules that run before the files.
    private let anticipated: Set<Revision>
    /// All schedules that wait, and the other proposals.
    private let waiting: (schedules: Set<Revision>, proposals: Set<Revision>)
    /// The flags of the files as they are before those schedules.
    private var today: [ChangedObject: Flag] = [:]
    /// The resources of all sources' records, by the name of the record.
    private let resources: [String: [Resource]]
    /// Those records.
    var stored: [String: SourceRecord]
    /// The new records, each with the keys of the fields that are written.
    private var sent: [String: (record: SourceRecord, written: Set<String>)] = [:]
    /// The records of objects that are gone from both the files and the cluster.
    var obsolete: Set<String> = []
    /// The objects that differ from the last files.
    private var edited: [ChangedObject: SourceEdit] = [:]
    /// The objects that the files write.
    private var written: Set<ChangedObject> = []

    /// - Parameters:
    ///   - protected: the differences that rollbacks and schedules explain.
    ///   - earlyAccess: the flags whose audience is a group that somebody has added.
    ///   - anticipated: the schedules that run before the files, in order.
    ///   - store: the state without them.
    package init(
        _ plan: FilePlan,
        records: SourceRecords,
        protected: DriftCauses,
        earlyAccess: Set<ChangedObject>,
        anticipated: [StoredChangeSet],
        store: FlagStore,
        hasRun: HasRun,
        isOwed: IsOwed
    ) {
        self.request = plan.request
        (self.current, self.exportedSegments) = (plan.current, plan.exportedSegments)
        (self.exportRevisions, self.earlyAccess) = (plan.exportRevisions, earlyAccess)
        self.anticipated = Set(anticipated.map(\.set.id))
        let sets = plan.desired.owners.prefix(1).flatMap(store.changeSets).filter {
            $0.isWaiting && $0.conflict == nil
        }
        self.waiting = (
            Set(sets.filter { $0.at != nil }.map(\.id)), Set(sets.filter { $0.at == nil }.map(\.id))
        )
        self.resources = records.resources
        self.stored = self.resources.compactMapValues(records.record)
        for item in anticipated.isEmpty ? [] : plan.desired.flags {
            self.today[item.object] = store.flag(item.environment, item.definition.key)?.flag
        }
        for item in plan.desired.segments {
            self.joinRecords(of: item)
            self.forgetPruning(of: item, hasRun)
        }
        let changes = Dictionary(plan.steps.map(\.change).map { ($0.object, $0) }) { $1 }
        for change in changes.values { self.forgetCreation(before: change, hasRun, isOwed) }
        let objects =
            plan.desired.objects
            + plan.steps.filter(\.isRemoval).map { ($0.change.object, ObjectFields(.null)) }
        // The files of a source are about one organization.
        let flags = Dictionary(plan.current.flags.map { ($0.environment, $1) }) { $1 }
        let items = Dictionary(plan.desired.flags.map { ($0.object, $0) }) { $1 }
        let definitions = Dictionary(
            plan.steps.compactMap { step in step.definition.map { (step.change.object, $0) } }
        ) { $1 }
        let segments = Dictionary(
            grouping: objects.filter { $0.kind == .segment && !$1.values.isEmpty },
            by: \.0.environment
        )
        for (object, fields) in objects {
            var causes = protected[object] ?? [:]
            // Its IDs would be lost, whereas the archive keeps the drift of a flag.
            if object.kind == .segment, fields.values.isEmpty, causes.isEmpty,
                self.own(SourceRecord.name(of: object))?.lacksIDs(
                    of: ObjectFields(changes[object]?.before ?? .null),
                    among: segments[object.environment]?.map(\.1) ?? []
                ) == true
            {
                causes[ObjectFields.existence] = .merged
            }
            let flag =
                object.kind == .flag ? flags[object.environment]?[FlagKey(object.subject)] : nil
            self.merge(
                object,
                fields,
                changes[object],
                flag,
                self.view(of: flag, for: items[object], wanted: definitions[object], hasRun),
                causes,
                hasRun,
                isOwed
            )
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
        self.obsolete.formUnion(
            self.stored.keys.filter { name in
                !present.contains(name) && self.own(name) != nil
                    && folders.contains { name.hasPrefix($0) }
            }
        )
    }

    /// Whether the files differ from those that the source has sent last.
    package var hasEdits: Bool { !self.edited.isEmpty }

    /// The objects in which they do.
    package var editedObjects: Set<ChangedObject> { Set(self.edited.keys) }

    /// Whether they do not, and write nothing.
    package var isRepetition: Bool { !self.hasEdits && self.written.isEmpty }

    /// The flags that the files newly disable, and that they need not change for that.
    package var repeatedOffs: [ChangedObject] {
        let name = Flag.Field.enabled.rawValue
        return self.edited.filter { object, edit in
            edit.file[name] == Value.bool(false).json && !edit.base.matches(name, in: edit.file)
                && self.sent[SourceRecord.name(of: object)]?.written.contains(name) == false
        }.keys.sorted { ($0.environment, $0.subject) < ($1.environment, $1.subject) }
    }

    /// Whether the files have changed one of some fields of a flag that the source has sent before.
    package func edits(_ fields: [Flag.Field], of flag: ChangedObject) -> Bool {
        guard let edit = self.edited[flag] else { return false }
        return fields.contains { !edit.base.matches($0.rawValue, in: edit.file) }
    }

    /// Whether the files take back a value that the source has sent in a change set.
    package func reverts(_ set: Revision) -> Bool {
        self.sent.contains { name, new in
            guard let old = self.own(name) else { return false }
            return old.sets.contains { key, id in
                id == set && new.record.hashes[key] != old.hashes[key]
                    && new.record.hashes[key] == old.earlier[key]
            }
        }
    }

    /// The number of the organization's records afterwards.
    package var recordCount: Int {
        Set(self.stored.keys).union(self.sent.keys).subtracting(self.obsolete).reduce(0) {
            $0 + (self.resources[$1]?.count ?? 1)
        }
    }

    /// Takes the values that the files have changed out of the source's schedules.
    ///
    /// - Parameters:
    ///   - schedules: those that do not run before the files, in order.
    ///   - plan: the complete one, which also has the stops that stay in the lists.
    ///   - isMerged: whether the cluster carries a change of an object into a set.
    package mutating func amend(
        _ schedules: [StoredChangeSet],
        after plan: FilePlan,
        isMerged: (ChangedObject, ChangeSet) -> Bool,
        hasSameTime: (ChangeSet) -> Bool
    ) throws(FlagsError) -> [ScheduleAmendment] {
        guard !schedules.isEmpty else { return [] }
        let results = Dictionary(plan.steps.map { ($0.change.object, $0.change.after) }) { $1 }
        for object in self.edited.keys { self.edited[object]?.end(with: results[object]) }
        var unsettled = Set(
            self.causes.filter { object, causes in
                causes.keys.contains { self.edited[object]?.lists[$0] == nil }
            }.keys
        )
        var amendments: [ScheduleAmendment] = []
        for (index, stored) in schedules.enumerated() {
            // No step prunes an object that a schedule has yet to create.
            for part in self.obsolete.isEmpty ? [] : self.current.joining(Array(stored.parts)) {
                let id = SourceRecord.name(of: part.object)
                guard self.obsolete.contains(id), let base = self.own(id) else { continue }
                self.edited[part.object] = SourceEdit(base: base, file: ObjectFields(.null))
            }
            let amendment = try ScheduleAmendment(
                of: stored,
                in: self.current,
                after: self.edited,
                before: Set(schedules[(index + 1)...].map(\.set.id)),
                settled: { !unsettled.contains($0) },
                resent: hasSameTime(stored.set) ? self.written : [],
                isMerged: { self.request.terms.at.isEmpty && isMerged($0, stored.set) }
            )
            let rest = amendment?.rest.map { ChangePart($0) } ?? Array(stored.parts)
            unsettled.formUnion(self.current.joining(rest).map(\.object))
            guard let amendment else { continue }
            amendments.append(amendment)
            for object in amendment.redefined {
                let id = SourceRecord.name(of: object)
                guard self.sent[id] == nil, let edit = self.edited[object] else { continue }
                var record = SourceRecord(
                    source: self.request.sourceName,
                    edit.file,
                    after: edit.base
                )
                (record.sets, record.earlier) = (edit.base.sets, edit.base.earlier)
                record.stages = edit.base.stages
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
        let changed = Set(self.sent.keys).union(successors.isEmpty ? [] : Array(self.stored.keys))
        return self.obsolete.sorted().flatMap { self.edits(of: $0, to: [:]) }
            + changed.subtracting(self.obsolete).sorted().flatMap { name -> [ResourceEdit] in
                guard var record = self.sent[name]?.record ?? self.own(name) else { return [] }
                record.follow(successors)
                for key in self.sent[name]?.written ?? [] { record.sets[key] = waiting }
                record.trim()
                return self.edits(of: name, to: record.documents(named: name))
            }
    }

    /// The edits that give a record the resources with some documents.
    private func edits(of record: String, to documents: [String: Value]) -> [ResourceEdit] {
        let present = Dictionary((self.resources[record] ?? []).map { ($0.name, $0.unrecorded) }) {
            $1
        }
        return Set(present.keys).union(documents.keys).filter { present[$0] != documents[$0] }
            .sorted(by: >).map { name in
                ResourceEdit(
                    resource: Resource(
                        kind: Resource.sourceKind,
                        name: name,
                        unrecorded: documents[name] ?? .null
                    ),
                    isRemoval: documents[name] == nil,
                    isUnconditional: true
                )
            }
    }

    private func view(
        of flag: Flag?,
        for item: DesiredState.PlacedFlag?,
        wanted: FlagDefinition?,
        _ hasRun: HasRun
    ) -> FlagView? {
        guard let flag, let item, !self.request.overwrites,
            let base = self.own(SourceRecord.name(of: item.object))
        else { return nil }
        // Files that keep a flag's groups can equal it, although they have another audience than the last.
        if wanted == nil {
            guard !flag.targeting.rules.isEmpty, case let file = item.fields,
                !ObjectFields.audienceNames.allSatisfy({ base.matches($0, in: file) })
            else { return nil }
        }
        return FlagView(
            of: flag,
            for: item,
            wanted: wanted ?? flag.definition,
            after: base,
            hasEarlyAccess: self.earlyAccess.contains(item.object),
            hasRun: hasRun
        )
    }

    private mutating func merge(
        _ object: ChangedObject,
        _ file: ObjectFields,
        _ change: ObjectChange?,
        _ flag: Flag?,
        _ view: FlagView?,
        _ protected: [String: DriftCause],
        _ hasRun: HasRun,
        _ isOwed: IsOwed
    ) {
        let id = SourceRecord.name(of: object)
        let base = self.own(id)
        let last = base ?? self.adoption(of: object, in: file, change)
        let recorded = self.resources[id]?.map(\.revision).max()
        func compared(in view: FlagView?) -> ObjectMerge {
            ObjectMerge(
                object,
                in: file,
                after: last,
                recordedAt: recorded ?? .zero,
                change: change,
                of: flag,
                view: view,
                for: self.request,
                protected: protected,
                waiting: self.waiting,
                hasRun: hasRun,
                isOwed: isOwed
            )
        }
        var merge = compared(in: view)
        if view != nil, merge.merged == nil { merge = compared(in: nil) }
        if base != nil { self.known.insert(object) }
        if !merge.causes.isEmpty { self.causes[object] = merge.causes }
        (self.edited[object], self.merged[object]) = (merge.edit, merge.merged)
        self.warnings += merge.warnings
        self.resumed.formUnion(merge.resumed)
        guard !merge.isLeftOut else { return }
        if base == nil, let other = self.stored[id] {
            self.warnings.append(.takenFromSource(other.source, object.phrase(naming: [])))
        }
        if !merge.written.isEmpty { self.written.insert(object) }
        var record = merge.record
        if let base {
            record.keep(self.anticipated, of: base, written: merge.written)
        } else if let flag = self.today[object] ?? flag {
            record.begin(at: flag, writing: merge.written, in: FileForm(of: file))
        }
        // A record without an export is at least as new as those before its last write.
        let seen = base.flatMap { $0.exported ?? recorded }
        if let revision = self.exportRevisions[object], revision > seen ?? .zero {
            record.exported = revision
            if base != nil { self.newlyExported.insert(object) }
        }
        self.sent[id] = (record, merge.written)
    }

    /// An edit that a schedule already makes is not written, and takes effect only with that schedule.
    private mutating func noteValues(setBy stored: StoredChangeSet, _ hasRun: HasRun) {
        var commands = self.current.joining(Array(stored.parts)).flatMap(\.command.singleChanges)
        // The state has the result of a patch.
        if let patch = commands.first?.segmentPatch,
            let segment = self.current.segments[patch.environment]?[patch.key]
        {
            commands = [.putSegment(patch.environment, segment.definition)]
        }
        for command in commands {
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
