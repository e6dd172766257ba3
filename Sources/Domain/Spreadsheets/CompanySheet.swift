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
    /// The types of the columns, in the order of the headings; `nil` for those that are ignored.
    package private(set) var types: [AttributeColumn?] = []
    /// The rows without problems.
    package private(set) var entries: [Entry] = []
    /// What is wrong with the others.
    package private(set) var problems: [SheetProblem] = []
    /// The reasons to check what was read.
    package private(set) var warnings: [Phrase]
    private let source: (sheet: Sheet, uses: [CompanyColumn], decimalSign: DecimalSign?)

    /// The headings of the table.
    package var headings: [Sheet.Heading] { self.source.sheet.headings }

    /// Where the table is in its file.
    package var origin: SheetSource.Origin { self.source.sheet.origin }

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

    /// Reads a file; `ignored` are headings of columns that are left out, and `texts` and `numbers` those
    /// of attributes that are read as such.
    package init(
        _ bytes: [UInt8],
        ignoring ignored: [String] = [],
        texts: [String] = [],
        numbers: [String] = [],
        decimalSign: DecimalSign? = nil
    ) throws(SheetProblem) {
        let sheet = try Sheet(bytes, columns: Self.columns)
        guard !sheet.rows.isEmpty else { throw Self.noRows }
        for name in ignored + texts + numbers
        where !sheet.headings.contains(where: { Self.isSame($0.name, name) }) {
            throw SheetProblem(.noColumn(name))
        }
        let uses = zip(sheet.headings, sheet.suggestedUses).map { heading, use -> CompanyColumn in
            func isAmong(_ names: [String]) -> Bool {
                names.contains { Self.isSame(heading.name, $0) }
            }
            if isAmong(ignored) { return .ignored }
            return use.isField ? use : isAmong(texts) ? .text : isAmong(numbers) ? .number : use
        }
        self.init(sheet, uses: uses, decimalSign: decimalSign)
    }

    /// Reads a table; `uses` has an element for each of its headings.
    package init(_ sheet: Sheet, uses: [CompanyColumn], decimalSign: DecimalSign?) {
        self.init(sheet, uses: uses, decimalSign: decimalSign, known: [:])
    }

    /// - Parameter known: the types that companies have for attributes, by their folded names.
    private init(
        _ sheet: Sheet,
        uses: [CompanyColumn],
        decimalSign: DecimalSign?,
        known: [String: Set<Value.Kind?>]
    ) {
        self.source = (sheet, uses, decimalSign)
        self.warnings = sheet.origin.warnings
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
        let signs = uses.indices.map { index in
            sheet.decimalSign(of: index) ?? decimalSign
                ?? DecimalSign(shownBy: sheet.rows.lazy.map { $0.cells[index] })
        }
        let columns = uses.indices.map {
            self.column(
                $0,
                decimalSign: signs[$0],
                known: known[SheetColumn.folded(headings[$0].name)]
            )
        }
        self.types = zip(headings, columns).map { $0.text.isEmpty ? nil : $1 }
        self.attributes = headings.filter { $0.column == nil && !$0.text.isEmpty }.map(\.name)
        var rows: [String: Int] = [:]
        for (position, row) in sheet.rows.enumerated()
        where self.problems.count < SheetLimits.problemsMax {
            var reader = CompanyRowReader()
            for (index, cell) in row.cells.enumerated() where !cell.isEmpty {
                reader.read(cell, headings[index], columns[index], signs[index])
            }
            reader.finish(isLast: row.endsTable(before: sheet.rows[(position + 1)...].first))
            if !reader.id.isEmpty, let first = rows.updateValue(row.number, forKey: reader.id) {
                reader.report(.duplicateCompany(reader.id, first))
            }
            self.problems += reader.problems.map { $0.at(row: row.number) }
            guard reader.problems.isEmpty else { continue }
            self.entries.append(Entry(row: row.number, id: reader.id, changes: reader.changes))
        }
    }

    /// The type of a column: the one that was chosen, that companies have, or that its cells suggest.
    private func column(
        _ index: Int,
        decimalSign: DecimalSign?,
        known: Set<Value.Kind?>?
    ) -> AttributeColumn {
        let (sheet, uses, _) = self.source
        let heading = ColumnHeading(sheet.headings[index].text)
        let stated = heading.type
        switch uses[index].isField ? stated ?? uses[index] : uses[index] {
        case .json: return AttributeColumn(.json)
        case .text: return AttributeColumn(stated == .text ? .exactText : .text)
        case .number where !uses[index].isField: return AttributeColumn(.number)
        case .attribute where known != [.string]:
            let cells = sheet.rows.map { $0.cells[index] }
            return AttributeColumn(
                cells,
                decimalSign: decimalSign,
                wasNumber: known == [.number],
                isVersion: heading.namesVersion
            )
        default: return AttributeColumn(.text)
        }
    }

    /// Reads the table again with other regions; call it before `resolve`.
    package mutating func replaceRegions(by replacement: (String) -> String) {
        let (_, uses, decimalSign) = self.source
        var sheet = self.source.sheet
        guard let index = uses.firstIndex(of: .region) else { return }
        sheet.replace(column: index, by: replacement)
        self = CompanySheet(sheet, uses: uses, decimalSign: decimalSign)
    }

    /// Adapts plans, and the names and types of attributes, to those of an organization.
    package mutating func resolve(plans: [Plan], companies: some Collection<Company>) {
        var kinds: [String: Set<Value.Kind?>] = [:]
        for attribute in companies.lazy.flatMap(\.attributes) {
            kinds[attribute.name, default: []].insert(attribute.value.kind)
        }
        if !kinds.isEmpty {
            let known = Dictionary(kinds.map { (SheetColumn.folded($0), $1) }) { $0.union($1) }
            let (sheet, uses, decimalSign) = self.source
            self = CompanySheet(sheet, uses: uses, decimalSign: decimalSign, known: known)
        }
        self.resolve(plans: plans)
        self.resolve(attributesOf: companies)
        self.checkLetterCase(among: Set(companies.lazy.map(\.id)))
    }

    /// Warns of the first new company whose ID another one has in another letter case.
    private mutating func checkLetterCase(among ids: Set<String>) {
        let unnamed = ids.subtracting(self.entries.lazy.map(\.id))
        let known = Dictionary(unnamed.map { ($0.lowercased(), $0) }, uniquingKeysWith: min)
        for entry in self.entries where !ids.contains(entry.id) {
            guard let other = known[entry.id.lowercased()] else { continue }
            return self.warnings.append(
                SheetProblem(.companyInOtherCase(entry.id, other), row: entry.row).placed
            )
        }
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
