internal import Gateway

/// A table as a file for spreadsheets (RFC 4180).
struct CSVTable {
    let columns: [String]
    let rows: [[String]]

    /// The text, with a byte order mark: without it, Excel does not read UTF-8.
    var text: String {
        ([self.columns] + self.rows).reduce(into: "\u{FEFF}") { text, row in
            text += row.map(Self.cell).joined(separator: ",") + "\r\n"
        }
    }

    /// The table as the file `NAME.csv`.
    func download(as name: String) -> WebResponse {
        .download("\(name).csv", type: "text/csv; charset=utf-8", Array(self.text.utf8))
    }

    /// An apostrophe keeps spreadsheets from running a cell as a formula.
    private static func cell(_ text: String) -> String {
        let isFormula = text.utf8.first { $0 > 0x20 }.map("=+-@".utf8.contains) ?? false
        let safe = isFormula ? "'" + text : text
        guard safe.utf8.contains(where: ",;\"\r\n\t".utf8.contains) else { return safe }
        let doubled = safe.utf8.flatMap { $0 == UInt8(ascii: "\"") ? [$0, $0] : [$0] }
        return "\"\(String(decoding: doubled, as: UTF8.self))\""
    }
}
