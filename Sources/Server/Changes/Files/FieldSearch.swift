internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Merging

/// Finds the fields of one object that a schedule, a rollback or an undo protects from a file.
struct FieldSearch {
    static let rules = Flag.Field.rules.rawValue

    let wanted: ObjectFields
    let exported: Revision
    let isArchived: Bool
    /// The fields that differ, and that are not decided yet.
    var open: Set<String>
    /// The fields that are stored in rules which the file changes.
    var storedInRules: [String] = []
    var stops: StopSearch?
    /// The members of a flag before the rows so far, and the form in which they are compared.
    var history: (members: [String: Value], form: FileForm)?
    /// The schedules of a flag's lists that differ from the file's; `nil` for other objects.
    var scheduled: ScheduledElements?
    /// The fields whose last change was a rollback or an undo, with its revision.
    var takenBack: [String: Revision] = [:]
    /// The rollout that the file would give to more users, although it does not state it.
    var widenedShare: RolloutPercentage?
    /// The lists of that rollout's audience that a person has changed last, with the revision.
    var limited: [String: Revision] = [:]
    /// Whether the audience is a group to which the switch gave the flag while nobody had a share.
    var hasEarlyAccess = false
    var causes: [String: DriftCause] = [:]
    /// The rows of an undo so far, as one: each alone can only move a list to another field.
    var undo: ObjectRow?
    /// The schedule that creates the object, and the fields that it will not give the file's value.
    var creation: (set: ChangeSet, fields: Set<String>)?

    /// The fields that decide who gets a flag or is in a segment.
    private static let served = Set(
        FlagMerge.recipientFields.union([.enabled, .status, .start, .end]).inOrder.filter {
            $0 != .overrides
        }.map(\.rawValue)
            + [ObjectFields.included, ObjectFields.excluded]
    )

    /// What the file can fail to say about its fields, because no source has a record of them.
    var doubt: Protection.Doubt? {
        if let creation, !creation.fields.isEmpty, let at = creation.set.at {
            return .created(by: creation.set.id, at: at, fields: creation.fields.sorted())
        }
        let written = self.takenBack.filter {
            self.causes[$0.key] == nil && ObjectFields.isList($0.key)
        }
        return written.values.max().map { .takenBack($0, fields: written.keys.sorted()) }
    }

    var isOpen: Bool {
        !self.open.isEmpty || self.stops?.isOpen == true
    }

    /// Compares a flag and its history in the form of a file.
    mutating func begin(at flag: Flag) {
        let form = FileForm(of: self.wanted)
        self.history = (flag.document.fields, form)
        guard self.open.contains(Self.rules) else { return }
        if flag.hasGroupRules { self.storedInRules = ObjectFields.audienceNames }
        if flag.hasMovedLists {
            self.storedInRules.append(Flag.Field.targets.rawValue)
        }
        guard !self.storedInRules.isEmpty else { return }
        let differing = ObjectFields(form.listing(flag).definition.document).differing(
            from: self.wanted
        )
        self.open.formUnion(differing.intersection(self.storedInRules))
    }

    /// Protects the fields that a scheduled command gives the file's value.
    mutating func take(_ command: Command, of set: ChangeSet) {
        guard let (names, document) = command.statedFields else { return }
        let later = ObjectFields(document)
        // A removal says nothing about fields.
        let stated = document == .null ? [ObjectFields.existence] : names ?? Array(self.open)
        if names == nil, document != .null, self.open.contains(ObjectFields.existence),
            self.wanted[ObjectFields.existence] != nil
        {
            self.creation = (set, [])
        }
        for name in names ?? Array(Self.served)
        where self.creation != nil && Self.served.contains(name) {
            if later[name] == self.wanted[name] {
                self.creation?.fields.remove(name)
            } else if set.source == FilePlan.source {
                self.creation?.fields.insert(name)
            }
        }
        for name in stated where self.open.contains(name) {
            if later[name] == self.wanted[name] {
                self.decide(name, .scheduled(set.id))
            } else if ObjectFields.isList(name) {
                self.scheduled?.add(name, in: later, by: set)
            }
        }
    }

    /// Takes the next older change of the object.
    mutating func take(_ row: ObjectRow) {
        self.stops?.take(row)
        if self.history != nil, let whole = self.undo?.joined(with: row) {
            self.undo = whole
            return
        }
        if let undo = self.undo.take() { self.compare(undo) }
        if row.source == UndoRequest.source { self.undo = row } else { self.compare(row) }
    }

    /// Takes the end of the rows.
    mutating func finish() {
        self.stops?.finish()
        if let row = self.undo.take() { self.compare(row) }
    }

    /// Protects the fields that were taken back last, if the file has one of their earlier values.
    ///
    /// Any earlier value counts, because people often try a fix before they roll back.
    private mutating func compare(_ row: ObjectRow) {
        guard !self.open.isEmpty else { return }
        let (before, after) = self.versions(in: row)
        var names = before.written(by: after)
        // A flag leaves the archive disabled, and can return to an earlier revision with that.
        if names.contains(ObjectFields.existence) {
            names.subtract([Flag.Field.enabled, .status].map(\.rawValue))
        }
        let rollout = Flag.Field.rollout.rawValue
        for name in names.intersection(self.open) {
            if ObjectFields.audienceNames.contains(name), row.source == ChangeSet.switchSource,
                before[name] == nil, before[rollout] == Value.number(0).json,
                names.contains(rollout)
            {
                self.hasEarlyAccess = true
            }
            // Leaving the archive is recorded as a rollback too.
            let takesBack =
                row.source == UndoRequest.source
                || row.action == .rollback && name != ObjectFields.existence
            let isNew = row.revision > self.exported
            if self.takenBack[name] == nil, self.limited[name] == nil, takesBack, isNew {
                self.takenBack[name] = row.revision
            }
            if let revision = self.takenBack[name] {
                if self.hadWanted(name, in: before) { self.decide(name, .rollback(revision)) }
            } else if self.widenedShare != nil, ObjectFields.audienceNames.contains(name), isNew,
                row.source != FilePlan.source
            {
                self.takeAudience(name, changedAt: row.revision, from: before)
            } else {
                let isByHand = name == ObjectFields.existence && row.source != FilePlan.source
                self.decide(name, self.isArchived && isByHand ? .archived : nil)
            }
        }
    }

    /// Whether a field had the file's value before the last row, apart from the stops that the file lacks.
    private func hadWanted(_ name: String, in before: ObjectFields) -> Bool {
        guard before[name] != self.wanted[name] else { return true }
        guard ObjectFields.isList(name), let file = self.stops?.other,
            let (members, form) = self.history, let earlier = try? Flag(members: members)
        else { return false }
        let rest = earlier.without(Set(earlier.stops.keys).subtracting(file.stops.keys))
        return ObjectFields(form.listing(rest).definition.document)[name] == self.wanted[name]
    }

    /// Protects a list that people have replaced, if the users of the file's list had a smaller share then.
    private mutating func takeAudience(
        _ name: String,
        changedAt revision: Revision,
        from before: ObjectFields
    ) {
        let last = self.limited[name] ?? revision
        self.limited[name] = last
        guard before[name] == self.wanted[name], let share = self.widenedShare else { return }
        let earlier = try? Flag(members: self.history?.members ?? [:])
        self.decide(name, earlier?.rollout ?? .none < share ? .turnedOff(last) : nil)
    }

    /// The fields that a row changes, in the form of the file.
    private mutating func versions(in row: ObjectRow) -> (ObjectFields, ObjectFields) {
        guard let (later, form) = self.history else {
            return (ObjectFields(row.before), ObjectFields(row.after))
        }
        let earlier = later.merging(row.before.fields) { $1 }
        self.history?.members = earlier
        let hasRules = [earlier, later].contains { $0[Self.rules]?.arrayItems?.isEmpty == false }
        let documents = zip([row.before, row.after], [earlier, later]).map { document, members in
            guard hasRules, document != .null, let flag = try? Flag(members: members) else {
                return document
            }
            let arranged = form.listing(flag).document
            var fields = document.fields
            for field in FlagMerge.recipientFields.inOrder {
                fields[field.rawValue] = arranged[field.rawValue]
            }
            return .object(of: fields)
        }
        return (ObjectFields(documents[0]), ObjectFields(documents[1]))
    }

    private mutating func decide(_ name: String, _ cause: DriftCause?) {
        self.open.remove(name)
        self.causes[name] = cause
    }
}
