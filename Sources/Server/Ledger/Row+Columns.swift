internal import Flags
internal import SQLite

/// Columns by type; a value of another type throws.
extension Row {
    /// The environment that the row's thing lives in.
    var environment: EnvironmentID {
        get throws {
            EnvironmentID(
                organization: try self.text("organization"),
                environment: try self.text("environment")
            )
        }
    }

    /// The `old_value` of a row of history in full.
    var oldValue: String {
        get throws {
            let new = try self.text("new_value")
            guard
                let old = SharedText.whole(
                    try self.text("old_value").utf8.span,
                    beside: new.utf8.span
                )
            else {
                throw DatabaseError.corrupt("an old_value is damaged")
            }
            return String(decoding: old, as: UTF8.self)
        }
    }

    func text(_ column: String) throws -> String {
        try self.decode(column)
    }

    func textIfAny(_ column: String) throws -> String? {
        try self.decode(column)
    }

    func integer(_ column: String) throws -> Int64 {
        try self.decode(column)
    }

    func integerIfAny(_ column: String) throws -> Int64? {
        try self.decode(column)
    }

    func number(_ column: String) throws -> Double {
        try self.decode(column)
    }

    func flag(_ column: String) throws -> Bool {
        try self.decode(column)
    }

    func revision(_ column: String) throws -> Revision {
        Revision(UInt64(bitPattern: try self.integer(column)))
    }

    func revisionIfAny(_ column: String) throws -> Revision? {
        try self.integerIfAny(column).map { Revision(UInt64(bitPattern: $0)) }
    }

    func timestamp(_ column: String) throws -> Timestamp {
        Timestamp(milliseconds: try self.integer(column))
    }

    func timestampIfAny(_ column: String) throws -> Timestamp? {
        try self.integerIfAny(column).map { Timestamp(milliseconds: $0) }
    }
}
