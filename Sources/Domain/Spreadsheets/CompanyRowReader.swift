internal import Flags

/// Reads the cells of a company's row, and collects what is wrong with them.
struct CompanyRowReader {
    let decimalSign: DecimalSign?
    var id = ""
    var changes = CompanyChanges()
    private(set) var problems: [SheetProblem] = []

    mutating func report(_ phrase: Phrase) {
        self.problems.append(SheetProblem(phrase))
    }

    mutating func read(_ cell: String, _ heading: Sheet.Heading, _ column: AttributeColumn) {
        do throws(SheetProblem) {
            switch heading.column {
            case "id": self.id = try Self.id(cell)
            case "name": self.changes.name = try SheetValue.text(cell)
            case "plan": self.changes.plan = try SheetValue.text(cell)
            case "region": self.changes.region = try SheetValue.text(cell)
            default:
                guard !heading.text.isEmpty else { return }
                let value = try column.value(cell, self.decimalSign)
                self.changes.attributes.append(Value.Field(name: heading.text, value: value))
            }
        } catch {
            self.report(.inColumn(heading.text, error.phrase))
        }
    }

    /// Checks the company as a whole, unless a cell is wrong.
    mutating func finish(isLast: Bool) {
        guard self.problems.isEmpty else { return }
        let fields = [self.changes.name, self.changes.plan, self.changes.region]
        let isTotal = ["total", "totales", "totals", "sum", "suma"].contains(self.id.lowercased())
        guard !isLast || !isTotal || fields.contains(where: { $0 != nil }) else {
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

    private static func id(_ cell: String) throws(SheetProblem) -> String {
        let id = try SheetValue.text(cell)
        guard !SheetValue.isScientific(id), !SheetValue.isFormattedNumber(id) else {
            throw SheetProblem(.idFormatted(id))
        }
        return id
    }
}
