package import Flags

/// Companies as a table that ``CompanySheet`` reads back unchanged.
///
/// A column is written plainly if it is then read as it was. Otherwise its heading names its type.
package struct CompanyExport: Sendable {
    private typealias Column = (heading: String, cells: [String])

    package let headings: [String]
    package let rows: [[String]]

    /// Writes the fields of the companies, and as many of their most frequent attributes as a table can have.
    package init(_ companies: [Company]) {
        var counts: [String: Int] = [:]
        for attribute in companies.lazy.flatMap(\.attributes) {
            counts[attribute.name, default: 0] += 1
        }
        let fields = [
            Self.field("id", companies.map(\.id)), Self.field("name", companies.map(\.name)),
            Self.field("plan", companies.map(\.plan)),
            Self.field("region", companies.map(\.region)),
        ]
        let names = counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
            .prefix(SheetLimits.columnsMax - fields.count).map(\.key).sorted()
        let columns =
            fields
            + names.map { name in
                Self.attribute(name, companies.map { $0.attributes.value(named: name) })
            }
        self.headings = columns.map(\.heading)
        self.rows = companies.indices.map { row in columns.map { $0.cells[row] } }
    }

    private static func field(_ name: String, _ texts: [String]) -> Column {
        let values = texts.map { $0.isEmpty ? nil : Value.string($0) }
        guard Self.reads(texts, as: values, by: AttributeColumn(.exactText)) else {
            return ("\(name):json", values.map(Self.json))
        }
        let isDoubtful =
            name == "id"
            && texts.contains {
                CompanyRowReader.isTotal($0) || (try? SheetValue.id($0)) != $0
            }
        return (isDoubtful ? "id:text" : name, texts)
    }

    private static func attribute(_ name: String, _ values: [Value?]) -> Column {
        let isPlain =
            ColumnHeading(Self.saved(name)).name.isSame(as: name)
            && !CompanySheet.columns.contains { $0.isNamed(name) }
        let heading = isPlain ? name : Self.json(.string(name))
        let texts = values.map { $0?.description ?? "" }
        if Self.reads(
            texts,
            as: values,
            by: AttributeColumn(texts.map(Self.saved), decimalSign: nil)
        ) {
            return (heading, texts)
        }
        return Self.reads(texts, as: values, by: AttributeColumn(.exactText))
            ? ("\(heading):text", texts) : ("\(heading):json", values.map(Self.json))
    }

    /// Whether the cells of a column are read as these values.
    private static func reads(
        _ cells: [String],
        as values: [Value?],
        by column: AttributeColumn
    ) -> Bool {
        zip(cells.lazy.map(Self.saved), values).allSatisfy { cell, value in
            guard let value else { return true }
            return !cell.isEmpty && !cell.utf8.contains(0)
                && (try? column.value(cell, nil)) == value
        }
    }

    /// The cell that is read where a text was written.
    private static func saved(_ text: String) -> String { SheetWriter.guarded(text).asCell }

    /// JSON in which no-break spaces are escaped, because cells lose them.
    private static func json(_ value: Value?) -> String {
        (value?.json ?? "").unicodeScalars.reduce(into: "") { text, scalar in
            text += scalar == "\u{A0}" ? "\\u00a0" : String(scalar)
        }
    }
}
