internal import Flags
internal import SQLite

/// Runs one prepared statement for many rows, whose values it gathers in memory that it keeps.
///
/// A batch has tens of thousands of values, so its JSON is written once and SQLite reads it in place.
struct RowStatement: ~Copyable {
    private enum Value {
        case null
        case integer(Int64)
        case real(Double)
        /// A range of what `writer` has written.
        case text(start: Int, count: Int)
    }

    private let database: Database
    private let statement: Statement
    /// What is run with the same values when `statement` changed no row.
    private let alternative: Statement?
    private var values: [Value] = []
    private var writer: JSONWriter

    init(_ database: Database, sql: String, otherwise alternative: String? = nil) throws {
        let statement = try database.cachedStatement(sql: sql)
        let other = try alternative.map { try database.cachedStatement(sql: $0) }
        self.database = database
        self.statement = statement
        self.alternative = other
        self.writer = JSONWriter(reservingBytes: 4_096)
    }

    mutating func null() { self.values.append(.null) }

    mutating func integer(_ value: Int64) { self.values.append(.integer(value)) }

    mutating func integer(_ value: Int64?) {
        if let value { self.integer(value) } else { self.null() }
    }

    mutating func integer(_ value: Bool) { self.integer(value ? 1 : 0) }

    mutating func integer(_ revision: Revision) {
        self.integer(Int64(bitPattern: revision.rawValue))
    }

    mutating func integer(_ moment: Timestamp) { self.integer(moment.milliseconds) }

    mutating func real(_ value: Double) { self.values.append(.real(value)) }

    mutating func text(_ text: String) { self.json { $0.verbatim(text) } }

    /// A text that `write` writes.
    mutating func json(_ write: (inout JSONWriter) -> Void) {
        let start = self.writer.count
        self.writer.beginText()
        write(&self.writer)
        self.values.append(.text(start: start, count: self.writer.count - start))
    }

    /// Gives another text in the place of the one that was given as value number `index`.
    mutating func replaceText(at index: Int, by bytes: [UInt8]) {
        let start = self.writer.count
        self.writer.verbatim(bytes)
        self.values[index] = .text(start: start, count: bytes.count)
    }

    /// The bytes of all texts that have been given.
    var bytes: [UInt8] { _read { yield self.writer.bytes } }

    /// Where in `bytes` the text is that was given as value number `index`.
    func text(at index: Int) -> Range<Int> {
        guard case .text(let start, let count) = self.values[index] else {
            preconditionFailure("value \(index) is no text")
        }
        return start..<(start + count)
    }

    /// Runs the statement with the values since the last run, given in its parameters' order.
    mutating func run() throws {
        try self.run(self.statement)
        if let alternative, self.database.changesCount == 0 { try self.run(alternative) }
        self.values.removeAll(keepingCapacity: true)
        self.writer.removeAll()
    }

    private func run(_ statement: Statement) throws {
        // Unsafe: SQLite reads the texts where they are, and only while the statement runs.
        try unsafe self.writer.bytes.withUnsafeBufferPointer { bytes in
            for value in self.values {
                switch value {
                case .null: statement.bind(.null)
                case .integer(let number): statement.bind(number)
                case .real(let number): statement.bind(.real(number))
                case .text(let start, let count):
                    unsafe statement.bind(borrowing: bytes.extracting(start..<start + count))
                }
            }
            while try statement.step() {}
        }
    }
}
