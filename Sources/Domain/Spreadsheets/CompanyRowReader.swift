internal import Flags

/// Reads the cells of a company's row, and collects what is wrong with them.
struct CompanyRowReader {
    var id = ""
    var changes = CompanyChanges()
    private(set) var problems: [SheetProblem] = []
    private var mayBeTotal = false

    mutating func report(_ phrase: Phrase) {
        self.problems.append(SheetProblem(phrase))
    }

    mutating func read(
        _ cell: String,
        _ heading: Sheet.Heading,
        _ column: AttributeColumn,
        _ decimalSign: DecimalSign?
    ) {
        guard !SheetValue.isNull(cell) || column.kind == .exactText else { return }
        do throws(SheetProblem) {
            switch heading.column {
            case "id":
                self.id = try column.kind == .text ? SheetValue.id(cell) : Self.text(cell, column)
                self.mayBeTotal = column.kind == .text && Self.isTotal(self.id)
            case "name": self.changes.name = try Self.text(cell, column)
            case "plan": self.changes.plan = try Self.text(cell, column)
            case "region": self.changes.region = try Self.text(cell, column)
            default:
                guard !heading.text.isEmpty else { return }
                let value = try column.value(cell, decimalSign)
                self.changes.attributes.append(Value.Field(name: heading.name, value: value))
            }
        } catch {
            self.report(.inColumn(heading.text, error.phrase))
        }
    }

    /// Checks the company as a whole, unless a cell is wrong.
    mutating func finish(isLast: Bool) {
        guard self.problems.isEmpty else { return }
        let fields = [self.changes.name, self.changes.plan, self.changes.region]
        let isSum = self.mayBeTotal && (isLast || SheetColumn.folded(self.id) == "subtotal")
        guard !isSum || fields.contains(where: { $0 != nil }) else {
            self.report(.rowIsTotal(self.id))
            return
        }
        guard !self.id.isEmpty else {
            self.report(.companyWithoutID)
            return
        }
        do throws(FlagsError) {
            var company = self.changes.applied(to: Company(new: self.id, of: "sheet"))
            // A plan can be given by its name.
            company.plan = ""
            try company.validate()
        } catch {
            self.report(.invalidCompany(error.message))
        }
    }

    /// Whether an ID looks like the label of a sum.
    static func isTotal(_ id: String) -> Bool {
        ["total", "totales", "totals", "sum", "suma", "subtotal", "grand total", "total general"]
            .contains(id.lowercased())
    }

    /// Reads the cell of a field.
    static func text(_ cell: String, _ column: AttributeColumn) throws(SheetProblem) -> String {
        try column.kind == .json ? column.value(cell, nil).description : SheetValue.text(cell)
    }
}
