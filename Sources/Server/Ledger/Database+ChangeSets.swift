internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import SQLite

extension ChangeSet: StoredObject {
    static let table = "change_sets"
    static let columns = ["id", "organization", "home", "state", "author", "revision"]
    static let keyCount = 1

    var values: [DatabaseValue] {
        [
            self.id.stored, self.organization.databaseValue, self.home.databaseValue,
            self.state.rawValue.databaseValue, self.author.databaseValue, self.revision.stored,
        ]
    }
}

/// The tables `change_sets` and `change_set_portions`.
extension Database {
    func write(changeSet set: ChangeSet) throws {
        try self.write(set)
        if set.isFinished { try self.removePortions(of: set.id) }
    }

    /// Writes a portion as one row or, if merged schedules have made it too large, as one row for each part.
    ///
    /// All rows of a portion contain its offset, so it is loaded as one again.
    func write(_ portion: ChangeSetPortion, of id: Revision) throws {
        let first = Int(portion.offset)
        try self.cachedStatement(
            sql:
                "DELETE FROM change_set_portions WHERE change_set = ? AND first_part BETWEEN ? AND ?"
        ).execute(arguments: [id.stored, first, first + portion.parts.count - 1])
        do {
            try self.insert(portion, of: id, firstPart: first)
        } catch let error as DatabaseError where error.kind == .tooBig {
            for (index, part) in portion.parts.enumerated() {
                var single = portion
                single.parts = [part]
                try self.insert(single, of: id, firstPart: first + index)
            }
        }
    }

    private func insert(_ portion: ChangeSetPortion, of id: Revision, firstPart: Int) throws {
        let write = WriteRequest(command: .tenancy(TenancyCommand(kind: .stageChanges(portion))))
        try self.cachedStatement(sql: "INSERT INTO change_set_portions VALUES (?, ?, ?)")
            .execute(arguments: [id.stored, firstPart, DatabaseValue.blob(write.encode())])
    }

    func remove(changeSet id: Revision) throws {
        try self.remove(ChangeSet.self, id)
        try self.removePortions(of: id)
    }

    /// Removes the sets that meet an SQL condition.
    func removeChangeSets(where condition: String, _ arguments: StatementArguments) throws {
        let sets = "FROM change_sets WHERE \(condition)"
        for sql in [
            "DELETE FROM change_set_portions WHERE change_set IN (SELECT id \(sets))",
            "DELETE \(sets)",
        ] { try self.execute(sql: sql, arguments: arguments) }
    }

    /// All sets with their remaining parts, sorted by ID.
    func changeSets() throws -> [StoredChangeSet] {
        var portions: [Revision: [UInt32: [ChangePart]]] = [:]
        let rows = try self.cursor(sql: "SELECT * FROM change_set_portions ORDER BY 1, 2")
        while let row = try rows.next() {
            let id = try row.revision("change_set")
            guard case DatabaseValue.blob(let bytes) = try row.decode("portion"),
                case .tenancy(let command)? = try? WriteRequest.decode(bytes).command,
                case .stageChanges(let portion) = command.kind,
                try row.integer("first_part") == Int(portion.offset)
                    + (portions[id]?[portion.offset]?.count ?? 0)
            else { throw Self.invalidPortion }
            portions[id, default: [:]][portion.offset, default: []] += portion.parts
        }
        let sets = try self.objects(ChangeSet.self).map { set in
            let byOffset = portions.removeValue(forKey: set.id) ?? [:]
            return StoredChangeSet(set, portions: byOffset.sorted { $0.key < $1.key }.map(\.value))
        }
        // A set that lacks a portion would run differently than on the other nodes.
        guard portions.isEmpty, sets.allSatisfy(\.isWhole) else { throw Self.invalidPortion }
        return sets
    }

    private func removePortions(of id: Revision) throws {
        try self.cachedStatement(sql: "DELETE FROM change_set_portions WHERE change_set = ?")
            .execute(arguments: [id.stored])
    }

    private static var invalidPortion: DatabaseError {
        DatabaseError.corrupt(
            "change_set_portions does not match change_sets"
        )
    }
}

extension StoredChangeSet {
    /// Whether it has exactly the parts that its state and its counts call for.
    fileprivate var isWhole: Bool {
        guard !self.set.isFinished else { return self.portions.isEmpty }
        return !self.parts.isEmpty && self.parts.count == self.set.count
            && self.set.bytes <= ChangeSetLimits.bytesMax
    }
}
