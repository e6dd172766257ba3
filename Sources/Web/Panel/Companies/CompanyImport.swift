internal import Changes
internal import Flags
internal import Spreadsheets
internal import Views

/// A table of companies, compared with those that an organization has.
struct CompanyImport {
    /// A row that creates or changes a company.
    struct Item {
        let row: Int
        let before: Company?
        let after: Company
    }

    let table: Sheet
    let uses: [CompanyColumn]
    /// The types of the columns; empty if they do not make up a company.
    private(set) var types: [AttributeColumn?] = []
    private(set) var items: [Item] = []
    private(set) var unchangedCount = 0
    /// The plans that the table names and the organization lacks; empty if they are too many.
    private(set) var missingPlans: [Plan] = []
    /// Whether the import creates them; if not, their rows are skipped.
    let createsPlans: Bool
    /// By row; if one concerns the whole file, there are no items.
    private(set) var problems: [SheetProblem] = []
    let warnings: [Phrase]

    init(
        _ table: Sheet,
        uses: [CompanyColumn],
        decimalSign: DecimalSign?,
        createsPlans: Bool,
        into organization: String,
        of store: CallerView
    ) {
        self.table = table
        self.uses = uses
        self.createsPlans = createsPlans
        var known: [Company] = []
        store.visitCompanies(of: organization) { known.append($0) }
        var sheet = CompanySheet(table, uses: uses, decimalSign: decimalSign)
        let plans = store.plans(of: organization)
        sheet.useCountryCodes(except: Set(known.map(\.region)))
        self.missingPlans = sheet.plans(besides: plans, of: organization)
        sheet.resolve(plans: plans + (createsPlans ? self.missingPlans : []), companies: known)
        (self.types, self.warnings) = (sheet.types, sheet.warnings)
        self.problems = Array(
            sheet.problems.sorted { $0.row ?? 0 < $1.row ?? 0 }.prefix(SheetLimits.problemsMax)
        )
        guard !self.hasTooManyProblems else { return }
        let skipped = self.skippedRows
        for entry in sheet.entries where !skipped.contains(entry.row) {
            let before = store.company(entry.id, of: organization)
            let after = entry.changes.applied(
                to: before ?? Company(new: entry.id, of: organization)
            )
            if after == before {
                self.unchangedCount += 1
            } else {
                self.items.append(Item(row: entry.row, before: before, after: after))
            }
        }
    }

    /// The plans to create before the companies.
    var newPlans: [Plan] {
        let used = Set(self.items.map(\.after.plan))
        return self.missingPlans.filter { used.contains($0.id) }
    }

    /// Whether the reader stopped before the end of the file.
    var hasTooManyProblems: Bool { self.problems.count >= SheetLimits.problemsMax }

    /// The numbers of the rows that have a problem.
    var skippedRows: Set<Int> { Set(self.problems.compactMap(\.row)) }
}
