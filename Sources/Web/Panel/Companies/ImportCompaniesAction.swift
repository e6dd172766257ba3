internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Markup
internal import Spreadsheets
internal import Views

/// Creates and updates companies from a CSV or Excel file; rows with errors are skipped.
struct ImportCompaniesAction: PanelAction {
    static let name = "import-companies"
    static let right = AccessAction.manageTenancy

    let context: PanelContext

    /// The first step: choosing the file.
    var uploadDialog: HTML {
        let title = self.say("Import companies", "Importar empresas")
        let size = PanelLimits.formBytesMax / 1_000_000
        let hint = self.say(
            "Up to \(size) MB. Nothing is imported before you have seen the preview.",
            "Hasta \(size) MB. No se importa nada antes de que veas la vista previa."
        )
        return """
            <dialog id="import" class="broad" aria-labelledby="import-title">
            <form method="post" action="\(self.link(to: Self.self))" enctype="multipart/form-data"><h2 id="import-title">\(title)</h2>
            <label class="drop">\(icon: .page)<b>\(self.say("Drop a CSV or Excel file, or choose one", "Suelta un archivo CSV o Excel, o elige uno"))</b>\
            <small>\(hint)</small><input type="file" name="file" accept="\(SegmentListAction.fileTypes)" required></label>
            <div class="acts"><a class="button" href="\(self.link(.companies, query: [("download", "template")]))" download>\
            \(self.say("Download a template", "Descargar una plantilla"))</a>
            \(self.cancelButton(dialog: "import"))
            <button class="button go">\(self.say("Preview…", "Vista previa…"))</button></div></form></dialog>
            """
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        let table: Sheet
        do throws(SheetProblem) {
            table = try Sheet.guessingHeader(form.file("file"), columns: CompanySheet.columns)
        } catch {
            let row = error.row.map { self.say("Row \($0): ", "Fila \($0): ") } ?? ""
            throw InputError(row + self.sentence(for: error))
        }
        let uses = table.suggestedUses.enumerated().map {
            CompanyColumn(rawValue: form["column-\($0.offset)"]) ?? $0.element
        }
        let sign = DecimalSign(rawValue: form["decimal"])
        let found = CompanyImport(
            table,
            uses: uses,
            decimalSign: sign,
            // Where plans exist, an unknown one is more likely a mistake.
            createsPlans: form.has("plans")
                ? form["plans"] == "create"
                : self.store.plans(of: self.environment.organization).isEmpty,
            into: self.environment.organization,
            of: self.store
        )
        try self.checkQuota(adding: found.items.count { $0.before == nil })
        let preview = ImportPreview(context: self.context, found: found, decimalSign: sign)
        let companies = self.companyCount(found.items.count)
        let plans = found.newPlans.map { WriteRequest(command: .putPlan($0), basedOn: .zero) }
        var change = PanelChange(
            title: self.say("Import companies", "Importar empresas"),
            verb: self.inOrganization("Import \(companies)", "Importar \(companies)"),
            writes: plans
                + found.items.map {
                    WriteRequest(
                        command: .putCompany($0.after),
                        basedOn: $0.before?.revision ?? .zero
                    )
                },
            summary: preview.html,
            destination: { _ in self.link(.companies) },
            result: preview.totals,
            isUnordered: plans.isEmpty
        )
        var request = self.changeSet(of: change.writes)
        request?.source = "import"
        change.request = request
        if change.writes.count == 1 {
            change.undo = { ChangeUndoAction(context: self.context).button($0) }
        }
        return change
    }

    /// The dry run would refuse it too, but with the count of the row at which it stops.
    private func checkQuota(adding new: Int) throws {
        let quota = Int(self.context.organization?.quotas.companies ?? 0)
        let room = max(0, quota - self.store.size(of: self.environment.organization).companies)
        guard quota > 0, new > room else { return }
        let (added, left) = (self.companyCount(new), self.format.whole(room))
        throw InputError(
            self.say(
                "The file adds \(added), but the quota has room for \(left).",
                "El archivo agrega \(added), pero la cuota solo admite \(left) más."
            ),
            code: .resourceExhausted
        )
    }
}

extension PanelView {
    /// A problem of a table, in the reader's language.
    func sentence(for problem: SheetProblem) -> String {
        let text = problem.phrase.text(in: self.format.language)
        return
            "\(text.prefix(1).uppercased())\(text.dropFirst().prefix(PanelLimits.differenceLettersMax))."
    }
}
