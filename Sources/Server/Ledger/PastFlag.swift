internal import Flags
internal import SQLite

/// A flag that is being taken back, row by row of its history, to what it was.
struct PastFlag {
    private var fields: [String: Value] = [:]
    /// The revision at which it is as far as it has been taken back.
    private(set) var revision: Revision

    /// Begins with the flag as it is.
    init(_ flag: Flag) {
        self.revision = flag.revision
        guard case .object(let members) = flag.document else {
            preconditionFailure("a flag's document is an object")
        }
        for member in members { self.fields[member.name] = member.value }
    }

    /// Begins with a flag that was deleted, as the row that tells of it says.
    init(deletedBy row: Row) throws {
        let members = try JSONReader.value(try row.oldValue)
        guard case .object(let members) = members else {
            throw DatabaseError.corrupt(
                "a deleted flag without fields"
            )
        }
        self.revision = try row.revision("previous_revision")
        for member in members { self.fields[member.name] = member.value }
    }

    /// Undoes the change of `row`, which made the flag what it is; answers whether there was one
    /// before.
    mutating func undo(_ row: Row) throws -> Bool {
        let old = try row.oldValue
        guard !old.isEmpty else { return false }
        let previous = try row.revision("previous_revision")
        guard previous < self.revision, case .object(let members) = try JSONReader.value(old) else {
            throw DatabaseError.corrupt(
                "the history row of revision \(self.revision) lacks the flag's previous state"
            )
        }
        for member in members { self.fields[member.name] = member.value }
        self.revision = previous
        return true
    }

    /// The flag, once `row`, whose change made it so, has said when and by whom.
    func flag(_ row: Row) throws -> Flag {
        var fields = self.fields
        fields[Flag.Field.updatedAt.rawValue] = .moment(try row.timestamp("time_ms"))
        fields[Flag.Field.updatedBy.rawValue] = .string(
            Principal(try row.text("actor")).actor
        )
        fields[Flag.Field.revision.rawValue] = .whole(self.revision.rawValue)
        return try Flag(document: .object(of: fields))
    }
}
