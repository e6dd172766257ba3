internal import Flags
internal import Gateway
internal import Markup
internal import Spreadsheets

/// The review of an import: how columns are read, the problems, and the first changes.
struct ImportPreview: PanelView {
    let context: PanelContext
    let found: CompanyImport
    let decimalSign: DecimalSign?

    var html: HTML {
        // With the revision, a later change of any imported company asks for a new review.
        let revision = self.found.items.compactMap(\.before?.revision).max() ?? .zero
        let tooMany = self.tell(
            "The file has too many errors to import any row. Check the columns, or correct the file.",
            "El archivo tiene demasiados errores para importar filas. Revisa las columnas o corrige el archivo."
        )
        let note = self.say(
            "Empty cells keep their current values. Companies that are not in the file do not change.",
            "Las celdas vacías conservan su valor. Las empresas que no están en el archivo no cambian."
        )
        return """
            <div class="importing" data-based-on="\(revision.description)">\(self.totals)
            \(each: self.found.problems.filter { $0.row == nil }, { .notice(.bad, "\(self.sentence(for: $0))") })
            \(if: self.found.hasTooManyProblems, .notice(.bad, tooMany))
            \(self.origin)\(self.plans)\(self.columns)\(self.rows)<p class="any">\(note)</p></div>
            """
    }

    /// The sheet of a workbook, and the reasons to check what was read.
    private var origin: HTML {
        let sheet = self.found.table.origin.sheet.map { name -> HTML in
            "<p class=\"any\">\(self.say("From the sheet “\(name)”.", "De la hoja “\(name)”."))</p>"
        }
        return
            "\(sheet ?? "")\(each: self.found.warnings, { .notice(.warn, "\(self.sentence(for: SheetProblem($0)))") })"
    }

    /// The offer to create the plans that the organization lacks.
    private var plans: HTML {
        guard !self.found.missingPlans.isEmpty else { return "" }
        let names = self.found.missingPlans.map {
            $0.id == $0.name ? $0.id : "\($0.name) (\($0.id))"
        }
        .joined(separator: ", ")
        let choices = [
            ("create", self.say("Create them with this import", "Crearlos con esta importación")),
            ("skip", self.say("Skip their rows", "Omitir sus filas")),
        ]
        let label = self.say(
            "These plans do not exist yet: \(names)",
            "Estos planes aún no existen: \(names)"
        )
        return .notice(
            .info,
            .choice(label, "plans", choices, chosen: self.found.createsPlans ? "create" : "skip")
        )
    }

    /// The counts, and the download of the rows with errors.
    var totals: HTML {
        let created = self.found.items.count { $0.before == nil }
        let counts = [
            (self.say("New", "Nuevas"), created),
            (self.say("Updated", "Actualizadas"), self.found.items.count - created),
            (self.say("Unchanged", "Sin cambios"), self.found.unchangedCount),
            (self.say("Skipped for errors", "Omitidas por errores"), self.found.skippedRows.count),
        ]
        return """
            <dl class="strip totals">\(each: counts, { "<div><dt>\($0.0)</dt><dd><b>\(self.format.whole($0.1))</b></dd></div>" })</dl>
            \(if: !self.found.skippedRows.isEmpty, self.errorsLink)
            """
    }

    /// The rows with errors, each with its messages.
    private var errors: [(row: SheetRow, text: String)] {
        let problems = Dictionary(grouping: self.found.problems, by: \.row)
        return self.found.table.rows.compactMap { row in
            problems[row.number].map { (row, $0.map(self.sentence(for:)).joined(separator: " ")) }
        }
    }

    /// The link contains the file, because the node does not keep the upload.
    private var errorsLink: HTML {
        let table = CSVTable(
            columns: [Sheet.errorHeadings.row] + self.found.table.headings.map(\.text) + [
                Sheet.errorHeadings.error
            ],
            rows: self.errors.map { [String($0.row.number)] + $0.row.cells + [$0.text] }
        )
        return """
            <a class="link" download="companies-errors.csv" href="data:text/csv;charset=utf-8,\(WebAddress.encode(table.text))">\
            \(icon: .fall)\(self.say("Download the rows with errors", "Descargar las filas con errores"))</a>
            """
    }

    // MARK: Columns

    private var columns: HTML {
        let indices = self.found.uses.indices.filter { !self.found.table.headings[$0].text.isEmpty }
        let table: HTML = """
            <table class="small map"><thead><tr><th>\(self.say("Column", "Columna"))</th>\
            <th>\(self.say("First values", "Primeros valores"))</th><th>\(self.say("Imported as", "Se importa como"))</th>\
            <th>\(self.say("Type", "Tipo"))</th></tr></thead>
            <tbody>\(each: indices, self.column)</tbody></table>
            """
        let warnings = zip(self.found.table.headings, self.found.types).compactMap {
            heading,
            type -> HTML? in
            guard let text = type?.warning?.text(in: self.format.language) else { return nil }
            return .notice(.warn, "<code>\(String(heading.name.prefix(60)))</code>: \(text).")
        }
        let signs = [
            ("", self.say("Detect", "Detectar")),
            ("point", self.say("Point: 1,234.5", "Punto: 1,234.5")),
            ("comma", self.say("Comma: 1.234,5", "Coma: 1.234,5")),
        ]
        return """
            \(HTML.scrolling(self.say("Columns", "Columnas"), table))\(warnings)
            <div class="acts"><label>\(self.say("Decimal sign", "Signo decimal")) \
            <select name="decimal">\(HTML.options(signs, chosen: self.decimalSign?.rawValue ?? ""))</select></label>
            <button class="button" name="_again" value="1">\(self.say("Update the preview", "Actualizar la vista previa"))</button></div>
            """
    }

    private func column(_ index: Int) -> HTML {
        let heading = String(self.found.table.headings[index].text.prefix(60))
        let values = self.found.table.rows.prefix(3).map { $0.cells[index].prefix(40) }.filter {
            !$0.isEmpty
        }
        let type = self.found.types.dropFirst(index).first ?? nil
        let choices = CompanyColumn.allCases.map { ($0.rawValue, self.name($0)) }
        return """
            <tr><th scope="row"><code>\(heading)</code></th><td class="any clip">\(values.joined(separator: ", "))</td>
            <td><select name="column-\(index)" aria-label="\(heading)">\
            \(HTML.options(choices, chosen: self.found.uses[index].rawValue))</select></td>
            <td>\(type?.name.text(in: self.format.language) ?? "")</td></tr>
            """
    }

    private func name(_ use: CompanyColumn) -> String {
        switch use {
        case .ignored: self.say("Ignore", "Ignorar")
        case .text: self.say("Attribute, as text", "Atributo, como texto")
        case .number: self.say("Attribute, as number", "Atributo, como número")
        case .json: self.say("Attribute, as JSON", "Atributo, como JSON")
        default: FieldWords(context: self.context).label(use.rawValue)
        }
    }

    // MARK: Rows

    private var rows: HTML {
        let (errors, limit) = (self.errors, PanelLimits.importPreviewRowsMax)
        guard let id = self.found.uses.firstIndex(of: .id),
            errors.count + self.found.items.count > 0
        else { return "" }
        let difference = DifferenceView(context: self.context)
        var rows = errors.prefix(limit).map { row, text in
            Self.row(
                row.number,
                String(row.cells[id].prefix(40)),
                "<span class=\"error\">\(icon: .bad)\(text)</span>"
            )
        }
        rows += self.found.items.prefix(limit).map { item in
            let before =
                item.before
                ?? Company(
                    organization: item.after.organization,
                    id: item.after.id,
                    name: "",
                    plan: "",
                    region: ""
                )
            // A plan that the import creates has no name in the store yet.
            var after = item.after
            after.plan = self.found.newPlans.first { $0.id == item.after.plan }?.name ?? after.plan
            let kind = item.before == nil ? self.say("New", "Nueva") : self.say("Update", "Cambio")
            return Self.row(
                item.row,
                item.after.id,
                "<b>\(kind)</b>\(difference.lines(before.document, after.document))"
            )
        }
        let rest = errors.count + self.found.items.count - rows.count
        let table: HTML = """
            <table class="small results"><thead><tr><th class="r">\(self.say("Row", "Fila"))</th><th>ID</th>\
            <th>\(self.say("Result", "Resultado"))</th></tr></thead><tbody>\(rows)</tbody></table>
            """
        return
            "\(HTML.scrolling(self.say("Rows", "Filas"), table))\(if: rest > 0, "<p>\(self.more(rest))</p>")"
    }

    private static func row(_ number: Int, _ id: String, _ result: HTML) -> HTML {
        "<tr><td class=\"r num\">\(number)</td><td>\(id)</td><td><div>\(result)</div></td></tr>"
    }
}
