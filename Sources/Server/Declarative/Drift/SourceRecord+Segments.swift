internal import Flags

/// People fill the segments that files declare, so a source removes only the IDs that it has sent.
extension SourceRecord {
    private static let idLists = [ObjectFields.included, ObjectFields.excluded]

    /// The record that the first files of a segment follow: they replace all but its IDs; `nil` if those are of another attribute.
    init?(source: String, adopting live: ObjectFields, for file: ObjectFields) {
        guard live[ObjectFields.existence] != nil, file[ObjectFields.existence] != nil,
            live["attribute"] == file["attribute"]
        else { return nil }
        self.init(source: source, live, after: nil)
        for name in Self.idLists { self.hashes[name] = nil }
    }

    /// Whether a segment has other IDs than any that the source has sent for it, or now has in another.
    func lacksIDs(of live: ObjectFields, among files: [ObjectFields]) -> Bool {
        let ids = { (fields: ObjectFields) in Self.idLists.map { Set(fields.lists[$0] ?? []) } }
        let isEdited = Self.idLists.contains { name in
            guard !self.matches(name, in: live) else { return false }
            let present = Set(ListDigest(of: live.lists[name] ?? []).entries.map(\.key))
            return !self.versions(of: name).contains { Set($0.entries.map(\.key)) == present }
        }
        let counts = { (fields: ObjectFields) in Self.idLists.map { fields.lists[$0]?.count } }
        return isEdited && !files.contains { counts($0) == counts(live) && ids($0) == ids(live) }
    }
}
