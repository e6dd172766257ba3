internal import BanderaReleases
internal import FlagStore
internal import Flags

/// An object that a named source has changed since its last files.
struct SourceEdit: Sendable {
    var base: SourceRecord
    /// Empty if the object is pruned.
    let file: ObjectFields
    /// Whether it is a flag whose rules store groups.
    var hasGroups = false
    /// The lists whose elements are known, by name.
    var lists: [String: ListChange] = [:]
    /// The schedules to which the files leave a value, by the name of its field.
    var awaited: [String: Revision] = [:]

    /// The schedules on which the file's value of a field was planned, by its key.
    var stages: [String: Set<Revision>] = [:]

    /// The edit without the fields for which a schedule is only a stage on the way to the file's value.
    func leavingStage(_ set: Revision, before later: Set<Revision>) -> SourceEdit {
        var edit = self
        let names = Set(self.awaited.filter { later.contains($1) }.keys).union(
            self.stages.filter { $1.contains(set) }.keys
        )
        for name in names where Flag.Field(rawValue: name) != nil && !ObjectFields.isList(name) {
            edit.base.hashes[name] = SourceRecord.hash(of: name, in: self.file)
        }
        return edit
    }

    /// The object that the file leads to.
    private var result: ObjectFields {
        var result = self.file
        for (name, list) in self.lists {
            result.values[name] = list.after.isEmpty ? nil : Value.array(list.after).json
        }
        return result
    }

    /// Takes the document that the object will have; `nil` if it stays as it is.
    mutating func end(with document: Value?) {
        for (name, list) in self.lists {
            self.lists[name]?.after = document.map { $0[name].arrayItems ?? [] } ?? list.before
        }
    }

    /// A scheduled command with the edits of its lists, and whether they take an element from it; `nil` if nothing remains.
    func carried(
        into command: Command,
        of set: Revision
    ) throws(FlagsError) -> (Command?, isOverruled: Bool) {
        let isAwaited = { (name: String) in self.awaited[name] == set }
        var isOverruled = false
        var settled: FieldSet<Flag.Field> = []
        // Rules can store the targets and overrides of the files, and the reverse.
        let ids = Set(
            [Flag.Field.targets, .rules].compactMap { self.lists[$0.rawValue]?.edited }.joined()
        )
        func carrying(_ document: Value, _ isStated: (String) -> Bool) -> Value {
            var fields = document.fields
            for (name, change) in self.lists where isStated(name) {
                let isAudience = ObjectFields.audienceNames.contains(name)
                if isAudience, isAwaited(name) { continue }
                let stated = document[name].arrayItems ?? []
                var (list, loses) = change.carried(into: stated) { element in
                    element.id != nil && ids.contains(element.key)
                        || element.overrideName.map { !self.base.matches($0, in: self.file) }
                            == true
                }
                // An empty audience means everybody, so the files' edit replaces the schedule's.
                if isAudience,
                    !self.base.matches(name, in: self.file),
                    [stated, list, change.file, change.before].contains([])
                        || change.last.text.isEmpty
                {
                    (list, loses) = (change.after, true)
                }
                (fields[name], isOverruled) = (.array(list), isOverruled || loses)
                guard list == change.after, let field = Flag.Field(rawValue: name) else { continue }
                settled.insert(field)
            }
            return .object(of: fields)
        }
        switch command {
        case .putSegment(let place, let old):
            let segment = try SegmentDefinition(document: carrying(old.document) { _ in true })
            return (.putSegment(place, segment), isOverruled)
        case .updateFlag(let place, let key, var old):
            // Its rules store the audience or the share of earlier files as a group.
            let isEdited = { !self.base.matches($0, in: self.file) && !isAwaited($0) }
            let hasGroups = old.hasGroupRules || self.hasGroups && old.rules != nil
            let rollout = Flag.Field.rollout.rawValue
            // A share for more users than others have named ends their audience.
            let endsAudience = Flag.audienceFields.inOrder.contains {
                old.fields.contains($0) && self.base.sets[$0.rawValue] != set
            }
            let losesShare =
                self.base.sets[rollout] == set && isEdited(rollout) && (hasGroups || endsAudience)
            if losesShare || hasGroups && ObjectFields.audienceNames.contains(where: isEdited) {
                old.remove(Flag.audienceFields.union([.rules]))
                // Its rollout can be that of another group only because of that audience.
                if losesShare || self.base.sets[rollout] == nil { old.remove([.rollout]) }
                return (old.isEmpty ? nil : .updateFlag(place, key, old), true)
            }
            let names = old.fields.inOrder.map(\.rawValue)
            guard names.contains(where: { self.lists[$0] != nil }) else { return (command, false) }
            var patch = try FlagPatch(document: carrying(old.document, names.contains))
            if isOverruled { patch.remove(settled) }
            return (patch.isEmpty ? nil : .updateFlag(place, key, patch), isOverruled)
        default: return (command, false)
        }
    }

    /// The part of a scheduled command that the edit does not contradict.
    func remainder(of command: Command) -> Command? {
        guard let (names, document) = command.statedFields else { return command }
        let stated = ObjectFields(document)
        guard !self.overrules(ObjectFields.existence, in: stated) else { return nil }
        let overruled = (names ?? []).filter { self.overrules($0, in: stated) }
        guard !overruled.isEmpty else { return command }
        guard case .updateFlag(let place, let key, var patch) = command else { return nil }
        patch.remove(FieldSet(overruled.compactMap(ObjectFields.field)))
        return patch.isEmpty ? nil : .updateFlag(place, key, patch)
    }

    /// Scheduled commands that state the whole object, with the edited fields; `nil` for other commands.
    ///
    /// - Parameters:
    ///   - isSettled: whether the object matches the file without them.
    ///   - isOverruled: whether they have lost an element already.
    func redefining(
        _ commands: [Command],
        isSettled: Bool,
        isOverruled: Bool
    ) throws(FlagsError) -> [Command]? {
        func edited<Object: Documented>(
            _ object: Object,
            mayEnd: Bool = true,
            _ write: (Object) throws(FlagsError) -> [Command]
        ) throws(FlagsError) -> [Command] {
            var stated = ObjectFields(object.document)
            let names = stated.differing(from: self.result).filter {
                self.overrules($0, in: stated)
            }
            guard !names.isEmpty || isOverruled else { return commands }
            for name in names { stated.values[name] = self.value(name) }
            if isSettled, mayEnd, stated.differing(from: self.result).isEmpty { return [] }
            return try write(try Object(document: stated.document()))
        }
        guard !self.file.values.isEmpty else { return nil }
        switch commands.first {
        case .createFlag(let place, var flag):
            for case .updateFlag(_, _, let patch) in commands { patch.fill(&flag) }
            return try edited(flag) { $0.creation(in: place) }
        case .restoreFlag(let place, let key, let restored, _):
            // A flag leaves the archive with the fields that it had, so the edits follow.
            var flag = restored
            for case .updateFlag(_, _, let patch) in commands { patch.fill(&flag) }
            return try edited(flag, mayEnd: false) { stated throws(FlagsError) in
                var wanted = Flag(unstored: stated)
                wanted.replaceMovedAudience(since: flag.audience)
                return commands.prefix(1) + commands.dropFirst().compactMap(self.remainder)
                    + [.updateFlag(place, key, try FlagPatch(from: flag, to: wanted.definition))]
            }
        case .putSegment(let place, let item): return try edited(item) { [.putSegment(place, $0)] }
        case .putCompany(let item): return try edited(item) { [.putCompany($0)] }
        case .putPlan(let item): return try edited(item) { [.putPlan($0)] }
        case .putEnvironment(let item): return try edited(item) { [.putEnvironment($0)] }
        case .putOrganization(let item): return try edited(item) { [.putOrganization($0)] }
        default: return nil
        }
    }

    private func overrules(_ name: String, in stated: ObjectFields) -> Bool {
        self.lists[name] == nil && stated[name] != self.value(name)
            && !self.base.matches(name, in: self.file)
    }

    private func value(_ name: String) -> String? {
        self.file[name] == Value.null.json ? nil : self.file[name]
    }
}
