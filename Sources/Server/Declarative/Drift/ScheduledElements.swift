internal import BanderaReleases
internal import FlagStore
package import Flags
internal import Merging

/// The lists of a flag that schedules will change, so that files without a source make none of those edits early.
package struct ScheduledElements: Sendable {
    private let present: Flag
    /// In the order in which their sets run.
    private var lists: [(field: Flag.Field, items: [Value], set: Revision, isOfFiles: Bool)] = []

    package init(of flag: Flag) { self.present = flag }

    /// Adds a list that a schedule states.
    package mutating func add(_ name: String, in stated: ObjectFields, by set: ChangeSet) {
        guard let field = Flag.Field(rawValue: name) else { return }
        self.lists.append((field, stated.lists[name] ?? [], set.id, set.source == FilePlan.source))
    }

    /// Takes the scheduled edits out of the flag of a file, and returns the schedule of each list that had some.
    package func leave(in flag: inout FlagDefinition) -> [String: DriftCause] {
        guard !self.lists.isEmpty else { return [:] }
        var seen = self.present.definition
        seen.audience = self.present.rolloutAudience
        let stored = ObjectFields(seen.document)
        var causes: [String: DriftCause] = [:]
        for (field, items, set, isOfFiles) in self.lists {
            let name = field.rawValue
            var members = flag.document.fields
            let (file, present) = (members[name]?.arrayItems ?? [], stored.lists[name] ?? [])
            guard file != present else { continue }
            if file == items, !Flag.audienceFields.contains(field) {
                flag.take(field, from: self.present.definition)
            } else if isOfFiles, let rest = self.rest(of: file, present, besides: items, in: field)
            {
                members[name] = .array(rest)
                guard let edited = try? FlagDefinition(document: .object(of: members)) else {
                    continue
                }
                flag.take(field, from: edited)
            } else {
                continue
            }
            causes[name] = causes[name] ?? .scheduled(set)
        }
        guard causes[Flag.Field.rules.rawValue] != nil else { return causes }
        // The rules that stay can store the audience that the file replaces.
        var result = self.present.with(flag)
        result.replaceMovedAudience(since: self.present.audience)
        flag = result.definition
        return causes
    }

    /// A file's list without the edits that a schedule makes too; `nil` if there are none that can be left out.
    private func rest(
        of file: [Value],
        _ present: [Value],
        besides scheduled: [Value],
        in field: Flag.Field
    ) -> [Value]? {
        let (own, old) = (ListElement.all(in: file), ListElement.all(in: present))
        let later = ListElement.all(in: scheduled)
        let awaited = later.keys(differingFrom: old).subtracting(later.keys(differingFrom: own))
        // The rules that store groups and moved lists mean something only together with other fields.
        guard !awaited.isEmpty,
            !(own + old).contains(where: { awaited.contains($0.key) && $0.isGenerated })
        else { return nil }
        let rest = ListElement.list(of: own.merged(with: old, since: old, yielding: awaited))
        guard Flag.audienceFields.contains(field) else { return rest }
        // An empty audience has not lost its entries, but means everybody.
        return [file, present, scheduled].contains([]) ? nil : rest.isEmpty ? present : rest
    }
}
