/// How a column of a table of companies is imported.
package enum CompanyColumn: String, CaseIterable, Sendable {
    case ignored, id, name, plan, region
    /// An attribute whose type follows from its cells.
    case attribute
    /// An attribute that is read as text.
    case text

    /// The use that a heading suggests.
    package init(_ heading: Sheet.Heading) {
        self = heading.column.flatMap(Self.init(rawValue:)) ?? .attribute
    }

    /// Whether it is a field of a company, which only one column can set.
    var isField: Bool { [.id, .name, .plan, .region].contains(self) }
}
