package import Flags

/// Companies in a table: a row for each, with at least an id.
///
/// Cells that are empty, and columns that are missing, keep what a company has. Other columns are
/// attributes.
package struct CompanySheet: Sendable {
    /// A company's row.
    package struct Entry: Hashable, Sendable {
        package let row: Int
        package let id: String
        package fileprivate(set) var changes: CompanyChanges
    }

    /// The columns that are attributes, as they are named.
    package private(set) var attributes: [String] = []
    /// The rows without problems.
    package private(set) var entries: [Entry] = []
    /// What is wrong with the others.
    package private(set) var problems: [SheetProblem] = []
    private let source: (sheet: Sheet, uses: [CompanyColumn], decimalSign: DecimalSign?)

    private static let noRows = SheetProblem(.noRows)
    private static let unmatchedColumns = SheetProblem(.unmatchedColumns)

    /// The columns that are fields of a company.
    package static let columns = [
        SheetColumn(
            "id",
            "company id",
            "id company",
            "identifier",
            "code",
            "company code",
            "id empresa",
            "id de empresa",
            "id de la empresa",
            "identificador",
            "código",
            "código de empresa",
            "código de la empresa"
        ),
        SheetColumn(
            "name",
            "company",
            "company name",
            "display name",
            "nombre",
            "empresa",
            "nombre de empresa",
            "nombre de la empresa",
            "razón social"
        ),
        SheetColumn(
            "plan",
            "plan id",
            "id plan",
            "id del plan",
            "company plan",
            "plan de la empresa"
        ),
        SheetColumn("region", "company region", "región", "región de la empresa"),
    ]

    /// Reads a file; `ignored` are headings of columns that are left out, and `texts` those of
    /// attributes that are read as texts.
    package init(
        _ bytes: [UInt8],
        ignoring ignored: [String] = [],
        texts: [String] = [],
        decimalSign: DecimalSign? = nil
    ) throws(SheetProblem) {
        let sheet = try Sheet(bytes, columns: Self.columns)
        guard !sheet.rows.isEmpty else { throw Self.noRows }
        for name in ignored + texts
        where !sheet.headings.contains(where: { Self.isSame($0.text, name) }) {
            throw SheetProblem(.noColumn(name))
        }
        let uses = sheet.headings.map { heading -> CompanyColumn in
            if ignored.contains(where: { Self.isSame(heading.text, $0) }) { return .ignored }
            let isText = heading.column == nil && texts.contains { Self.isSame(heading.text, $0) }
            return isText ? .text : CompanyColumn(heading)
        }
        self.init(sheet, uses: uses, decimalSign: decimalSign)
    }

    /// Reads a table; `uses` has an element for each of its headings.
    package init(_ sheet: Sheet, uses: [CompanyColumn], decimalSign: DecimalSign?) {
        self.source = (sheet, uses, decimalSign)
        let fields = uses.filter(\.isField)
        guard !sheet.rows.isEmpty, fields.contains(.id), Set(fields).count == fields.count else {
            self.problems = [sheet.rows.isEmpty ? Self.noRows : Self.unmatchedColumns]
            return
        }
        let headings = zip(sheet.headings, uses).map { heading, use in
            Sheet.Heading(
                text: use == .ignored ? "" : heading.text,
                column: use.isField ? use.rawValue : nil
            )
        }
        let columns = uses.enumerated().map { index, use in
            use == .attribute ? AttributeColumn(sheet.rows.map { $0.cells[index] }) : .text
        }
        self.attributes = headings.filter { $0.column == nil && !$0.text.isEmpty }.map(\.text)
        var rows: [String: Int] = [:]
        for row in sheet.rows where self.problems.count < SheetLimits.problemsMax {
            var reader = CompanyRowReader(decimalSign: decimalSign)
            for (index, cell) in row.cells.enumerated() where !cell.isEmpty {
                reader.read(cell, headings[index], columns[index])
            }
            reader.finish(isLast: row == sheet.rows.last)
            if !reader.id.isEmpty, let first = rows.updateValue(row.number, forKey: reader.id) {
                reader.report(.duplicateCompany(reader.id, first))
            }
            self.problems += reader.problems.map { $0.at(row: row.number) }
            guard reader.problems.isEmpty else { continue }
            self.entries.append(Entry(row: row.number, id: reader.id, changes: reader.changes))
        }
    }

    /// Adapts plans, and the names and types of attributes, to those of an organization.
    package mutating func resolve(plans: [Plan], companies: some Collection<Company>) {
        let texts = self.texts(of: companies)
        if !texts.isEmpty {
            let (sheet, uses, decimalSign) = self.source
            let adapted = zip(sheet.headings, uses).map {
                $1 == .attribute && texts.contains($0.text) ? .text : $1
            }
            self = CompanySheet(sheet, uses: adapted, decimalSign: decimalSign)
        }
        self.resolve(plans: plans)
        self.resolve(attributesOf: companies)
    }

    /// The attributes that are texts in `companies`, though the file may have only numbers for them.
    package func texts(of companies: some Sequence<Company>) -> [String] {
        var texts: Set<String> = []
        for company in companies {
            for attribute in company.attributes {
                if case .string = attribute.value {
                    texts.insert(SheetColumn.folded(attribute.name))
                }
            }
        }
        return self.attributes.filter { texts.contains(SheetColumn.folded($0)) }
    }

    /// Calls attributes as `companies` do: `Seats` is the attribute `seats` if there is such.
    package mutating func resolve(attributesOf companies: some Sequence<Company>) {
        var known: Set<String> = []
        for company in companies { known.formUnion(company.attributes.map(\.name)) }
        var names: [String: String] = [:]
        for heading in self.attributes where !known.contains(heading) {
            let similar = known.filter { Self.isSame(heading, $0) }
            if similar.count == 1 { names[heading] = similar.first }
        }
        guard !names.isEmpty else { return }
        self.attributes = self.attributes.map { names[$0] ?? $0 }
        for index in self.entries.indices {
            self.entries[index].changes.attributes = self.entries[index].changes.attributes.map {
                Value.Field(name: names[$0.name] ?? $0.name, value: $0.value)
            }
        }
    }

    private static func isSame(_ heading: String, _ name: String) -> Bool {
        SheetColumn.folded(heading) == SheetColumn.folded(name)
    }

    /// Replaces the names of plans by their ids; a plan that does not exist is a problem.
    package mutating func resolve(plans: [Plan]) {
        for (index, entry) in self.entries.enumerated() {
            guard let name = entry.changes.plan, !plans.contains(where: { $0.id == name }) else {
                continue
            }
            let folded = SheetColumn.folded(name)
            let similar = plans.filter {
                SheetColumn.folded($0.id) == folded || SheetColumn.folded($0.name) == folded
            }
            if similar.count == 1 {
                self.entries[index].changes.plan = similar[0].id
            } else {
                let known = (similar.isEmpty ? plans : similar).map(\.id).sorted().prefix(20)
                    .joined(separator: ", ")
                let phrase: Phrase =
                    if !similar.isEmpty {
                        .ambiguousPlan(name, known)
                    } else if known.isEmpty {
                        .planToCreate(name)
                    } else {
                        .planExpected(name, known)
                    }
                self.problems.append(SheetProblem(phrase, row: entry.row))
            }
        }
    }
}
