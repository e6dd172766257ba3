/// Writes tables as files for spreadsheets (RFC 4180).
package enum SheetWriter {
    /// The text, with a byte order mark: without it, Excel does not read UTF-8.
    package static func text(_ rows: [[String]]) -> String {
        rows.reduce(into: "\u{FEFF}") { $0 += Self.line($1) }
    }

    /// One row with its line break; the cells at `numbers` hold the program's own numbers.
    package static func line(_ row: [String], numbers: Set<Int> = []) -> String {
        row.enumerated().map { numbers.contains($0) ? $1 : Self.cell($1) }.joined(separator: ",")
            + "\r\n"
    }

    /// The text, after an apostrophe if a spreadsheet would run it as a formula.
    static func guarded(_ text: String) -> String {
        let isFormula = text.utf8.first { $0 > 0x20 }.map("=+-@".utf8.contains) ?? false
        return isFormula ? "'" + text : text
    }

    private static func cell(_ text: String) -> String {
        let safe = self.guarded(text)
        guard safe.utf8.contains(where: ",;\"\r\n\t".utf8.contains) else { return safe }
        let doubled = safe.utf8.flatMap { $0 == UInt8(ascii: "\"") ? [$0, $0] : [$0] }
        return "\"\(String(decoding: doubled, as: UTF8.self))\""
    }
}
