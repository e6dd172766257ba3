internal import FlagStore
internal import Flags

/// An object that a named source has changed since its last files.
struct SourceEdit: Sendable {
    let base: SourceRecord
    /// Empty if the object is pruned.
    let file: ObjectFields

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
    /// - Parameter isSettled: whether the object matches the file without them.
    func redefining(_ commands: [Command], isSettled: Bool) throws(FlagsError) -> [Command]? {
        func edited<Object: Documented>(
            _ object: Object,
            mayEnd: Bool = true,
            _ write: (Object) throws(FlagsError) -> [Command]
        ) throws(FlagsError) -> [Command] {
            var stated = ObjectFields(object.document)
            let names = stated.differing(from: self.file).filter { self.overrules($0, in: stated) }
            guard !names.isEmpty else { return commands }
            for name in names { stated.values[name] = self.value(name) }
            if isSettled, mayEnd, stated.differing(from: self.file).isEmpty { return [] }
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
            return try edited(flag, mayEnd: false) { wanted throws(FlagsError) in
                commands.prefix(1) + commands.dropFirst().compactMap(self.remainder)
                    + [.updateFlag(place, key, try FlagPatch(from: flag, to: wanted))]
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
        stated[name] != self.value(name) && !self.base.matches(name, in: self.file)
    }

    private func value(_ name: String) -> String? {
        self.file[name] == Value.null.json ? nil : self.file[name]
    }
}
