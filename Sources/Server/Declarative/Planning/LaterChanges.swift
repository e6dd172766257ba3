internal import BanderaClientProtocol
internal import Flags

/// Changes that others made after a file was exported, and that applying the file would undo.
struct LaterChanges: Equatable, Sendable {
    /// An object and its changes, the earliest first.
    struct Item: Equatable, Sendable {
        /// The full name.
        let name: String
        let rows: [AuditRow]
    }

    var items: [Item] = []

    /// The error that lists the changes; `nil` if there are none.
    func failure(
        _ path: String,
        _ origin: ExportOrigin?
    ) -> FileFailure? {
        guard let origin, let last = self.items.flatMap(\.rows).map(\.revision).max() else {
            return nil
        }
        return .conflict(
            "cannot apply \(path): since it was exported at revision \(origin.revision), others "
                + self.listing,
            next: "export again and repeat your edits; to overwrite these changes, set 'revision' "
                + "under 'exported' in the file to \(last)"
        )
    }

    /// The same for a file that was exported from `source`, and names the environment `target`.
    func failure(
        _ path: String,
        from source: EnvironmentID?,
        to target: EnvironmentID
    ) -> FileFailure? {
        guard !self.items.isEmpty else { return nil }
        return .conflict(
            "cannot apply \(path): it was exported from \(source?.description ?? "another environment"), "
                + "and in \(target) others " + self.listing,
            next:
                "\(FileTexts.promotion(from: source, to: target)); to overwrite these changes, remove "
                + "'exported' from the file"
        )
    }

    private var listing: String {
        let listed = self.items.prefix(Int(FileLimits.staleRowsMax))
        let lines = listed.flatMap { [$0.name] + $0.rows.map(\.line) }
        let rest = self.items.count - listed.count
        let objects = self.items.count == 1 ? "1 object" : "\(self.items.count) objects"
        return "changed \(objects) that it would change back; nothing was changed\n"
            + (lines + (rest > 0 ? ["and \(rest) more"] : [])).joined(separator: "\n")
    }
}

extension Difference {
    /// Whether it changes a field that the change in `row` changed, too.
    func touches(_ row: AuditRow) -> Bool {
        // What cannot be read may have changed anything.
        guard let other = try? Difference(row) else { return true }
        var fields = Set(other.fields)
        // Only the start and the end of an experiment change the salt. A winner makes temporary
        // values permanent without changing them, and an export does not contain those.
        if fields.contains(Flag.Field.salt.rawValue[...]) {
            fields.formUnion(Flag.experimentFields.map { $0.rawValue[...] })
        }
        if let theirs = other.editedIDs, self.editedIDs?.isDisjoint(with: theirs) == true {
            return false
        }
        return self.fields.contains { $0.isEmpty || fields.contains($0) || fields.contains("") }
    }

    /// The IDs that a segment gains or loses, if that is all that changes.
    private var editedIDs: Set<Value>? {
        guard self.entries.count == 1, let entry = self.entries.first,
            entry.path == ObjectFields.included
        else { return nil }
        let ids = Set(entry.before.arrayItems ?? []).symmetricDifference(
            entry.after.arrayItems ?? []
        )
        return ids.isEmpty ? nil : ids
    }

    /// The members of the object that differ; an empty name stands for the whole object.
    private var fields: [Substring] {
        self.entries.map { $0.path.prefix { $0 != "/" && $0 != "[" } }
    }
}
