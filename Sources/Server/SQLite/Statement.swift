internal import CSQLite

/// A prepared statement: bind its parameters in order, then step through its rows.
///
/// These methods allocate nothing, for loops over many rows. ``cursor(arguments:)`` is more convenient.
package final class Statement {
    /// SQLite's storage classes, with its numbers.
    package enum ColumnType: Int32 {
        case integer = 1
        case real, text, blob, null
    }

    /// The parameters of the next run.
    private struct Bindings {
        var count: Int32 = 0
        var textBytes = 0
        /// The first failure, which `step` throws.
        var result = SQLITE_OK
    }

    private let raw: OpaquePointer
    /// A write binds dozens of values, and no access spans a call.
    @exclusivity(unchecked) private var bindings = Bindings()
    /// The bytes of bound texts; SQLite would allocate a copy of each.
    private let texts: UnsafeMutableBufferPointer<UInt8>

    init(sql: String, connection: OpaquePointer) throws(DatabaseError) {
        var raw: OpaquePointer?
        let (code, isSingle) = sql.withCString { text in
            var rest: UnsafePointer<CChar>?
            return (sqlite3_prepare_v2(connection, text, -1, &raw, &rest), rest?.pointee == 0)
        }
        guard let raw, isSingle else {
            defer { sqlite3_finalize(raw) }
            throw code == SQLITE_OK
                ? DatabaseError(SQLITE_MISUSE, "not exactly one statement: \(sql)")
                : DatabaseError(code, of: connection)
        }
        self.raw = raw
        self.texts = .allocate(capacity: 4_096)
    }

    deinit {
        sqlite3_finalize(self.raw)
        self.texts.deallocate()
    }

    // MARK: Parameters

    /// The SQL for a list of parameters, such as `?, ?, ?`.
    package static func placeholders(_ count: Int) -> String {
        repeatElement("?", count: count).joined(separator: ", ")
    }

    /// Sets the next parameter.
    package func bind(_ value: DatabaseValue) {
        switch value {
        case .null: self.bindNext { sqlite3_bind_null(self.raw, $0) }
        case .integer(let number): self.bind(number)
        case .real(let number): self.bindNext { sqlite3_bind_double(self.raw, $0, number) }
        case .text(let text): self.bind(text)
        case .blob(let bytes):
            self.bindNext {
                sqlite3_bind_blob64(self.raw, $0, bytes, UInt64(bytes.count), Self.transient)
            }
        }
    }

    package func bind(_ number: Int64) {
        self.bindNext { sqlite3_bind_int64(self.raw, $0, number) }
    }

    package func bind(_ text: String) {
        var text = text
        text.withUTF8 { self.bind($0.span) }
    }

    /// Sets the next parameter to a copy of a text.
    package func bind(_ text: Span<UInt8>) {
        text.withUnsafeBufferPointer { bytes in
            let start = self.bindings.textBytes
            guard start + bytes.count <= self.texts.count else {
                return self.bind(bytes, destructor: Self.transient)
            }
            let room = UnsafeMutableBufferPointer(rebasing: self.texts[start..<start + bytes.count])
            self.bindings.textBytes += room.initialize(fromContentsOf: bytes)
            self.bind(borrowing: UnsafeBufferPointer(room))
        }
    }

    /// Sets the next parameter to a text, whose bytes must stay valid until the run ends.
    package func bind(borrowing text: UnsafeBufferPointer<UInt8>) {
        self.bind(text, destructor: nil)
    }

    private func bind(_ text: UnsafeBufferPointer<UInt8>, destructor: sqlite3_destructor_type?) {
        // Without an address, an empty text would be NULL.
        let start = UnsafeRawPointer(text.baseAddress ?? UnsafePointer(self.texts.baseAddress))
        let characters = start?.assumingMemoryBound(to: CChar.self)
        self.bindNext {
            sqlite3_bind_text64(
                self.raw,
                $0,
                characters,
                UInt64(text.count),
                destructor,
                UInt8(SQLITE_UTF8)
            )
        }
    }

    private func bindNext(_ bind: (Int32) -> Int32) {
        var bindings = self.bindings
        bindings.count += 1
        if bindings.result == SQLITE_OK { bindings.result = bind(bindings.count) }
        self.bindings = bindings
    }

    /// The macro `SQLITE_TRANSIENT`, which makes SQLite copy the bytes.
    private static var transient: sqlite3_destructor_type {
        unsafeBitCast(-1, to: sqlite3_destructor_type.self)
    }

    // MARK: Running

    /// Moves to the next row; after the last one, and after an error, the statement takes new parameters.
    @discardableResult
    package func step() throws(DatabaseError) -> Bool {
        let bindings = self.bindings
        // A parameter of an earlier run may point at bytes that are gone.
        let isComplete = bindings.count == sqlite3_bind_parameter_count(self.raw)
        guard bindings.result == SQLITE_OK, isComplete else {
            self.reset()
            let code = isComplete ? bindings.result : SQLITE_RANGE
            throw DatabaseError(code, String(cString: sqlite3_errstr(code)))
        }
        let code = sqlite3_step(self.raw)
        if code == SQLITE_ROW { return true }
        defer { self.reset() }
        guard code == SQLITE_DONE else {
            throw DatabaseError(code, of: sqlite3_db_handle(self.raw))
        }
        return false
    }

    func reset() {
        sqlite3_reset(self.raw)
        self.bindings = Bindings()
    }

    // MARK: The current row

    /// The indexes of the columns.
    package var columns: Range<Int32> { 0..<sqlite3_column_count(self.raw) }

    /// The storage class of a value; ask before you read it as another.
    package func type(_ column: Int32) -> ColumnType {
        ColumnType(rawValue: sqlite3_column_type(self.raw, column)) ?? .null
    }

    package func integer(_ column: Int32) -> Int64 { sqlite3_column_int64(self.raw, column) }

    package func real(_ column: Int32) -> Double { sqlite3_column_double(self.raw, column) }

    package func text(_ column: Int32) -> String {
        String(decoding: self.bytes(column), as: UTF8.self)
    }

    /// The bytes of a text or a blob, or the digits of a number; valid until the next step.
    package func bytes(_ column: Int32) -> UnsafeBufferPointer<UInt8> {
        let start = sqlite3_column_text(self.raw, column)
        return UnsafeBufferPointer(start: start, count: Int(sqlite3_column_bytes(self.raw, column)))
    }

    func name(_ column: Int32) -> String { String(cString: sqlite3_column_name(self.raw, column)) }

    func copy(_ column: Int32) -> DatabaseValue {
        switch self.type(column) {
        case .integer: .integer(self.integer(column))
        case .real: .real(self.real(column))
        case .text: .text(self.text(column))
        case .blob: .blob(Array(self.bytes(column)))
        case .null: .null
        }
    }
}
