internal import CSQLite

/// The values of one row of a scan; valid until the visitor returns.
package struct ScannedRow {
    fileprivate let values: UnsafeMutableBufferPointer<OpaquePointer?>

    package func integer(_ column: Int) -> Int64 { sqlite3_value_int64(self.values[column]) }

    /// The bytes of a text.
    package func bytes(_ column: Int) -> UnsafeBufferPointer<UInt8> {
        // As a blob, because a text would be copied for its final NUL.
        let start = sqlite3_value_blob(self.values[column])?.assumingMemoryBound(to: UInt8.self)
        return UnsafeBufferPointer(
            start: start,
            count: Int(sqlite3_value_bytes(self.values[column]))
        )
    }
}

extension Database {
    private typealias Visitor = (ScannedRow) -> Bool

    /// Visits rows in any order until `visit` returns false, and tells whether it has seen all.
    ///
    /// The visitor runs as an aggregate function, so SQLite does not leave its loop for each row.
    package func scan(
        _ columns: String,
        from source: String,
        _ visit: (ScannedRow) -> Bool
    ) throws -> Bool {
        let connection = try self.connection
        let step:
            @convention(c) (OpaquePointer?, Int32, UnsafeMutablePointer<OpaquePointer?>?) -> Void =
                { context, count, values in
                    let visit = sqlite3_user_data(context).assumingMemoryBound(to: Visitor.self)
                    if !visit.pointee(ScannedRow(values: .init(start: values, count: Int(count)))) {
                        sqlite3_result_error_code(context, SQLITE_ABORT)
                    }
                }
        return try withoutActuallyEscaping(visit) { visit in
            var visitor: Visitor = visit
            return try withUnsafeMutablePointer(to: &visitor) { pointer in
                try self.check(
                    sqlite3_create_function(
                        connection,
                        "visit",
                        -1,
                        SQLITE_UTF8,
                        pointer,
                        nil,
                        step
                    ) { _ in }
                )
                defer {
                    sqlite3_create_function(
                        connection,
                        "visit",
                        -1,
                        SQLITE_UTF8,
                        nil,
                        nil,
                        nil,
                        nil
                    )
                }
                let code = sqlite3_exec(
                    connection,
                    "SELECT visit(\(columns)) FROM \(source)",
                    nil,
                    nil,
                    nil
                )
                if code != SQLITE_ABORT { try self.check(code) }
                return code == SQLITE_OK
            }
        }
    }
}
