internal import BanderaClientProtocol

/// Rows in the text format that `COPY` of PostgreSQL and `TabSeparated` of ClickHouse share.
struct TabSeparatedText {
    private static let tab = UInt8(ascii: "\t")
    private static let newline = UInt8(ascii: "\n")
    private static let backslash = UInt8(ascii: "\\")
    /// The letters of the escapes, and their bytes.
    private static let escapes = Array(zip("btnvfr0".utf8, [8, 9, 10, 11, 12, 13, 0] as [UInt8]))

    private(set) var bytes: [UInt8] = []

    init(_ rows: [[String]] = []) {
        for row in rows {
            for cell in row { self.add(cell.storable.utf8) }
            self.endRow()
        }
    }

    mutating func add(_ cell: some Collection<UInt8>) {
        if cell.allSatisfy({ $0 > 13 && $0 != Self.backslash }) {
            self.bytes.append(contentsOf: cell)
        } else {
            for byte in cell {
                let letter = byte == Self.backslash ? byte : Self.escapes.first { $1 == byte }?.0
                if letter != nil { self.bytes.append(Self.backslash) }
                self.bytes.append(letter ?? byte)
            }
        }
        self.bytes.append(Self.tab)
    }

    /// Call it after at least one cell.
    mutating func endRow() { self.bytes[self.bytes.count - 1] = Self.newline }

    /// Visits the rows of a text.
    static func read(
        _ bytes: some Sequence<UInt8>,
        _ visit: ([String]) throws(EventError) -> Void
    ) throws(EventError) {
        var (row, cell, isEscaped) = ([String](), [UInt8](), false)
        for byte in bytes {
            if isEscaped {
                cell.append(Self.escapes.first { $0.0 == byte }?.1 ?? byte)
                isEscaped = false
            } else if byte == Self.backslash {
                isEscaped = true
            } else if byte == Self.tab || byte == Self.newline {
                row.append(String(decoding: cell, as: UTF8.self))
                cell.removeAll(keepingCapacity: true)
                guard byte == Self.newline else { continue }
                try visit(row)
                row.removeAll(keepingCapacity: true)
            } else {
                cell.append(byte)
            }
        }
    }
}
