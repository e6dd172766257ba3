internal import BanderaClientProtocol
internal import Flags
internal import Importing
internal import Markup

/// Imports the flags and segments of another system into this environment.
struct FlagImportAction: PanelAction {
    static let name = "flag-import"
    static let right = AccessAction.prepare

    let context: PanelContext

    var button: HTML {
        self.opener(
            "\(icon: .up)\(self.say("Import…", "Importar…"))",
            dialog: Self.name,
            needs: Self.right
        )
    }

    var dialog: HTML {
        let size = PanelLimits.formBytesMax / 1_000_000
        let files = HTML.field(
            self.say("Files", "Archivos"),
            "file",
            "",
            "type=\"file\" accept=\".json,.yaml,.yml\" multiple required",
            hint: self.say(
                "Exports, answers of its API, or the payload of its SDKs; up to \(size) MB. The command bandera import takes more.",
                "Exportaciones, respuestas de su API o la carga de sus SDK; hasta \(size) MB. El comando bandera import admite más."
            )
        )
        let source = HTML.field(
            self.say("Environment in the files", "Entorno en los archivos"),
            "source",
            hint: self.say(
                "Only if they have several, and none is named like this one.",
                "Solo si tienen varios y ninguno se llama como este."
            )
        )
        let options = ImportSystem.allCases.flatMap(self.choices)
        return """
            <dialog id="\(Self.name)" class="broad" aria-labelledby="\(Self.name)-title">
            <form method="post" action="\(self.link(to: Self.self))" enctype="multipart/form-data">
            <h2 id="\(Self.name)-title">\(self.say("Import flags", "Importar flags"))</h2>
            <label class="field">\(self.say("System", "Sistema"))<select name="system">\
            \(each: options, { "<option value=\"\($0.0)\">\($0.1)</option>" })</select></label>\(files)\(source)
            <label><input type="checkbox" name="partial"> \(self.partialLabel)</label>
            <label><input type="checkbox" name="overwrite"> \(self.say("Overwrite what was edited here", "Sobrescribir lo editado aquí"))</label>
            <div class="acts">\(self.cancelButton(dialog: Self.name))
            <button class="button go">\(self.say("Preview…", "Vista previa…"))</button></div></form></dialog>
            """
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let found = try self.read(form)
        let system = found.options.system.name
        var change = PanelChange(
            title: self.say("Import flags from \(system)", "Importar flags de \(system)"),
            verb: self.here("Import", "Importar"),
            writes: [],
            effect: self.text(found.counts),
            destination: { _ in self.link(.flags) }
        )
        guard form.has("partial") || found.losses.isEmpty else {
            let advice = self.say(
                "Nothing can be imported until you go back and choose “\(self.partialLabel)”.",
                "No se puede importar nada hasta que vuelvas y elijas «\(self.partialLabel)»."
            )
            change.summary =
                "\(HTML.notice(.warn, "\(advice)"))\(Self.list(self.lines(found.losses)))"
            return change
        }
        change.request = found.request(
            overwrites: form.has("overwrite"),
            isPartial: form.has("partial"),
            terms: ChangeTerms()
        )
        change.preface = """
            \(each: found.warnings, { .notice(.warn, "\(self.text($0))") })
            \(Self.list(self.lines(found.entries.filter { $0.fidelity != .exact })))
            <details><summary>\(self.say("Contexts and assumptions", "Contextos y supuestos"))</summary>
            \(Self.list((found.mapping + found.assumptions).map(self.text)))</details>
            """
        return change
    }

    private var partialLabel: String {
        self.say(
            "Partial: leave out what cannot be imported",
            "Parcial: omitir lo que no se pueda importar"
        )
    }

    /// The values and labels of a system in the form; a second word says how it places users.
    private func choices(_ system: ImportSystem) -> [(String, String)] {
        let plain = (system.rawValue, system.name)
        return switch system {
        case .flagd:
            (1...3).map {
                (
                    "flagd \($0)",
                    self.say("flagd, hash generation \($0)", "flagd, hash de generación \($0)")
                )
            }
        case .growthbook:
            [
                plain,
                (
                    "growthbook inclusive",
                    self.say("GrowthBook, inclusive coverage", "GrowthBook, cobertura inclusiva")
                ),
            ]
        case .launchdarkly, .unleash: [plain]
        }
    }

    private func read(_ form: PanelForm) throws -> Import {
        let words = form["system"].split(separator: " ").map(String.init)
        guard let system = ImportSystem(rawValue: words.first ?? "") else {
            throw InputError(self.text(ImportSystem.unknown(form["system"])))
        }
        var options = ImportOptions(system, to: self.environment)
        (options.source, options.flagdHash) = (form["source"], words.last.flatMap { Int($0) } ?? 0)
        options.inclusiveCoverage = words.last == "inclusive"
        let files = form.files("file").enumerated().map {
            FileText(name: self.say("file \($0 + 1)", "archivo \($0 + 1)"), content: $1)
        }
        do throws(ImportFailure) {
            return try Import(files, options, isOnNode: true)
        } catch {
            throw InputError(self.text(error.message))
        }
    }

    /// A sentence for each entry, up to a limit.
    private func lines(_ entries: [Import.Entry]) -> [String] {
        let shown = entries.prefix(PanelLimits.importLinesMax)
        let rest = self.format.whole(entries.count - shown.count)
        let more = self.say(
            "\(rest) more: bandera import --report lists all.",
            "\(rest) más: bandera import --report los muestra todos."
        )
        return shown.map { self.text($0.sentence) + "." }
            + (shown.count < entries.count ? [more] : [])
    }

    private static func list(_ lines: [String]) -> HTML {
        lines.isEmpty ? "" : "<ul>\(each: lines, { "<li class=\"any\">\($0)</li>" })</ul>"
    }

    private func text(_ phrase: Phrase) -> String { phrase.text(in: self.format.language) }
}
