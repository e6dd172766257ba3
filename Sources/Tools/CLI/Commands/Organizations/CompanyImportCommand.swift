internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Changes
internal import Declarative
internal import Flags
internal import Spreadsheets

/// The command `bandera company import`.
struct CompanyImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Create and update companies from a CSV or Excel file.",
        discussion: """
            The file has a header with the column id. The columns name, plan and region are fields \
            of the company; all others are attributes. Headings can be in English or Spanish.

              bandera company import companies.csv --dry-run
              bandera company import companies.csv --ignore Notes

            The command prints the type of each column to standard error before it changes anything. \
            --text and --number choose another type, as does a heading such as 'zip:text'.

            Empty cells and missing columns keep the current values. Companies that are not in the \
            file are not changed. The import is one change set: if a row has an error, nothing is \
            changed.

            The separator can be a comma, a semicolon, a tab or '|', the encoding UTF-8, UTF-16 or \
            Windows-1252. Limits: \(SheetLimits.rowsMax) rows, \(SheetLimits.columnsMax) columns, \
            \(SheetLimits.bytesMax >> 20) MiB.

            JSON fields: as for 'bandera apply'.
            """
    )

    @Argument(help: "The CSV file.", completion: .file(extensions: ["csv", "tsv", "txt"]))
    var file: String

    @Option(
        help: ArgumentHelp("Leave out a column. May be repeated.", valueName: "column")
    )
    var ignore: [String] = []

    @Option(
        name: .customLong("text"),
        help: ArgumentHelp(
            "Read an attribute as text, not as numbers. May be repeated.",
            valueName: "column"
        )
    )
    var texts: [String] = []

    @Option(
        name: .customLong("number"),
        help: ArgumentHelp(
            "Read an attribute as numbers, not as text. May be repeated.",
            valueName: "column"
        )
    )
    var numbers: [String] = []

    @Option(
        name: .customLong("decimal-sign"),
        help: ArgumentHelp(
            "The sign before decimals: point or comma. Needed only for numbers such as 1.234.",
            valueName: "sign"
        ),
        completion: .list(DecimalSign.allCases.map(\.rawValue))
    )
    var decimalSign: String?

    @ArgumentParser.Flag(help: "Create the plans that the file names and the organization lacks.")
    var createPlans = false

    @ArgumentParser.Flag(help: "Store countries in the column region by their codes: México as MX.")
    var countryCodes = false

    @ArgumentParser.Flag(
        help: "Print every change, also if there are more than \(ProgramLimits.changesPrintedMax)."
    )
    var verbose = false

    @OptionGroup var owner: OrganizationOption
    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        var sheet = try self.sheet()
        if self.countryCodes { sheet.useCountryCodes() }
        let doing = Texts.cannot("import", self.file)
        try await ClusterSession.run(self.connection, doing: doing, limiting: .bulk) { session in
            let owner = try self.owner.id(session.settings)
            var desired = DesiredState()
            desired.companies = sheet.entries.map { Company(new: $0.id, of: owner) }
            let current = try await CurrentState(for: desired, from: session.client)
            let plans = Array(current.plans.values)
            if self.createPlans { desired.plans = sheet.plans(besides: plans, of: owner) }
            sheet.resolve(plans: plans + desired.plans, companies: current.companies.values)
            try self.check(sheet)
            Self.printTypes(of: sheet)
            desired.companies = sheet.entries.map { entry in
                let known = current.companies["\(owner)/\(entry.id)"]
                return entry.changes.applied(to: known ?? Company(new: entry.id, of: owner))
            }
            let steps = try ApplyPlan.steps(from: current, to: desired, isPruning: false)
            var run = ApplyRun(
                steps,
                in: owner,
                from: current,
                source: "import",
                on: self.why.terms
            )
            try await run.carryOut(in: session, isVerbose: self.verbose)
        }
    }

    /// Reads the file.
    func sheet() throws(CommandFailure) -> CompanySheet {
        let decimalSign = try self.decimalSign.map { text throws(CommandFailure) in
            guard let sign = DecimalSign(rawValue: text) else {
                let allowed = DecimalSign.allCases.map(\.rawValue)
                throw .usage(Texts.invalidChoice(text, option: "--decimal-sign", allowed))
            }
            return sign
        }
        guard let bytes = try Files.read(self.file) else {
            throw .unreadable(self.file, "the file does not exist")
        }
        do throws(SheetProblem) {
            return try CompanySheet(
                bytes,
                ignoring: self.ignore,
                texts: self.texts,
                numbers: self.numbers,
                decimalSign: decimalSign
            )
        } catch {
            throw .unreadable(self.file, error.description)
        }
    }

    /// Prints the sheet and the type of each column, and the reasons to check them.
    private static func printTypes(of sheet: CompanySheet) {
        if let name = sheet.origin.sheet {
            StandardStreams.error("sheet: \(Table.printable(name))\n")
        }
        for warning in sheet.warnings { StandardStreams.warn(warning.english) }
        let columns = zip(sheet.headings, sheet.types).compactMap { heading, type in
            type.map { (name: Table.printable(heading.name), type: $0) }
        }
        let types = columns.map { "\($0.name) (\($0.type.name))" }.joined(separator: ", ")
        StandardStreams.error("columns: \(types); change them with --text, --number or --ignore\n")
        for column in columns {
            guard let warning = column.type.warning else { continue }
            StandardStreams.warn("column '\(column.name)' is \(warning)")
        }
    }

    /// Refuses a file with errors, and lists them all.
    private func check(_ sheet: CompanySheet) throws(CommandFailure) {
        guard !sheet.problems.isEmpty else { return }
        let lines = sheet.problems.sorted { $0.row ?? 0 < $1.row ?? 0 }.map { "\n  \($0)" }.joined()
        throw .usage(
            "\(self.file) has errors; nothing was changed\(lines)",
            next:
                "correct these rows and import the file again; --ignore leaves out a column, --text "
                + "reads one as text, --create-plans adds missing plans, --country-codes reads México as MX"
        )
    }
}
