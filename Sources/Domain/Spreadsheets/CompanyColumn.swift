/// How a column of a table of companies is imported.
package enum CompanyColumn: String, CaseIterable, Sendable {
    case ignored, id, name, plan, region
    /// An attribute whose type follows from its cells.
    case attribute
    /// An attribute that is read as text.
    case text
    /// An attribute that is read as numbers.
    case number
    /// An attribute whose cells are JSON values.
    case json

    /// The use that a heading suggests.
    package init(_ heading: Sheet.Heading) {
        self =
            heading.column.flatMap(Self.init(rawValue:)) ?? ColumnHeading(heading.text).type
            ?? .attribute
    }

    /// Whether it is a field of a company, which only one column can set.
    var isField: Bool { [.id, .name, .plan, .region].contains(self) }
}

extension Sheet {
    /// The first and the last heading of a download of rows with errors.
    package static let errorHeadings = (row: "row", error: "error")

    /// The uses that the headings suggest; the columns that a download of errors adds are ignored.
    package var suggestedUses: [CompanyColumn] {
        var uses = self.headings.map { CompanyColumn($0) }
        if self.headings.first?.text == Self.errorHeadings.row,
            self.headings.last?.text == Self.errorHeadings.error
        {
            (uses[0], uses[uses.count - 1]) = (.ignored, .ignored)
        }
        return uses
    }
}
