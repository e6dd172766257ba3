internal import Flags

/// Reads the cells of a company's row, and collects what is wrong with them.
struct CompanyRowReader {
    let decimalSign: DecimalSign?
    var id = ""
    var changes = CompanyChanges()
    private(set) var problems: [SheetProblem] = []

    mutating func report(_ message: String, spanish: String) {
        self.problems.append(SheetProblem(message, spanish: spanish))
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
            self.report(
                "column '\(heading.text)': \(error.message)",
                spanish: "columna '\(heading.text)': \(error.spanish)"
            )
        }
    }

    /// Checks the company as a whole, unless a cell is wrong.
    mutating func finish(isLast: Bool) {
        guard self.problems.isEmpty else { return }
        let fields = [self.changes.name, self.changes.plan, self.changes.region]
        let isTotal = ["total", "totales", "totals", "sum", "suma"].contains(self.id.lowercased())
        guard !isLast || !isTotal || fields.contains(where: { $0 != nil }) else {
            self.report(
                "'\(self.id)' looks like the sum of the rows above: remove the row",
                spanish: "'\(self.id)' parece la suma de las filas anteriores: quita la fila"
            )
            return
        }
        guard !self.id.isEmpty else {
            self.report("the company has no id", spanish: "falta el ID de la empresa")
            return
        }
        do throws(FlagsError) {
            var company = self.changes.applied(to: Company(new: self.id, of: "sheet"))
            // A plan can be given by its name.
            company.plan = ""
            try company.validate()
        } catch {
            self.report(error.message, spanish: "valor no válido (\(error.message))")
        }
    }

    private static func id(_ cell: String) throws(SheetProblem) -> String {
        let id = try SheetValue.text(cell)
        guard !SheetValue.isScientific(id), !SheetValue.isFormattedNumber(id) else {
            throw SheetProblem(
                "'\(id)' is a number that the spreadsheet formatted: format the column as text, "
                    + "enter the id again, and save",
                spanish: "la hoja de cálculo dio formato de número a '\(id)': da a la columna "
                    + "formato de texto, escribe el ID de nuevo y guarda"
            )
        }
        return id
    }
}
