internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import Spreadsheets
internal import Views

/// Creates or changes a segment.
struct SegmentSaveAction: PanelAction {
    static let name = "segment-save"
    static let right = AccessAction.prepare
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let key = form["key"]
        var draft = SegmentDefinition(
            key: key,
            name: form.exact("name"),
            description: form.exact("description"),
            attribute: form["attribute"],
            included: form.texts("included"),
            excluded: form.texts("excluded"),
            rules: try form.groups("rule").map(RuleFields(context: self.context).clauses)
        )
        var current = form.has("_base") ? try self.segment(named: key) : nil
        // The editor leaves a long list out.
        let hidden = form.has("included") ? [] : current?.definition.included ?? []
        if !hidden.isEmpty { current?.definition.included = [] }
        self.directory.resolve(
            &draft,
            from: current?.definition,
            literal: form.quoted(["included", "excluded", "values"])
        )
        guard current != nil || self.store.segment(self.environment, key) == nil else {
            throw InputError(
                self.say("The segment \(key) exists already.", "El segmento \(key) ya existe."),
                code: .alreadyExists
            )
        }
        var merged =
            try current.flatMap { try form.merging?.merge(draft, with: $0) }
            ?? draft
        merged.included += hidden
        var change = PanelChange(
            title: self.say("Save \(key)", "Guardar \(key)"),
            verb: self.here("Save", "Guardar"),
            writes: try merged.changes(in: self.environment, self.storedSegment).map(
                WriteRequest.init
            ),
            destination: { _ in self.link(.segments, key) }
        )
        // It then meets the edits of colleagues ID by ID, as one of the list's dialog does.
        if change.writes.patch(self.storedSegment) != nil {
            var request = self.changeSet(of: change.writes)
            request?.source = ChangeSet.listSource
            change.request = request
        }
        change.sentences = draft.rules.map { ("rule", self.flagWords.clauses($0)) }
        return change
    }
}

/// Adds typed IDs, or those of a file, to a segment, or removes or excludes them.
struct SegmentListAction: PanelAction {
    static let name = "segment-list"
    static let right = AccessAction.prepare
    let context: PanelContext

    /// The dialog; without a segment, it asks for the key of a new one.
    func dialog(for key: String?) -> HTML {
        let modes = [
            ("add", self.say("Add them", "Agregarlos")),
            ("remove", self.say("Remove them", "Quitarlos")),
            ("exclude", self.say("Exclude them", "Excluirlos")),
            ("only", self.say("Replace the list", "Reemplazar la lista")),
        ]
        let kinds = [
            ("", self.say("Users", "Usuarios")), ("company", self.say("Companies", "Empresas")),
            ("email", self.say("Email addresses", "Correos")),
        ]
        let target: HTML =
            key.map {
                "\(HTML.hidden([("key", $0)]))\(HTML.choice(self.say("Action", "Acción"), "mode", modes, chosen: "add"))"
            }
            ?? "\(HTML.field(self.say("New segment", "Nuevo segmento"), "key", "", "required class=\"code\""))\(HTML.choice(self.say("The IDs are", "Los ID son"), "attribute", kinds, chosen: ""))"
        let id = key == nil ? "new-list" : "list"
        let (size, text) = (
            PanelLimits.formBytesMax / 1_000_000, PanelLimits.textFormBytesMax / 1_000_000
        )
        return """
            <dialog id="\(id)" class="broad" aria-labelledby="\(id)-title">
            <form method="post" action="\(self.link(to: Self.self))" enctype="multipart/form-data">
            <h2 id="\(id)-title">\(key.map(self.title) ?? self.say("Segment from a file", "Segmento desde un archivo"))</h2>
            <label class="drop">\(icon: .page)<b>\(self.say("Drop a text, CSV or Excel file, or choose one", "Suelta un archivo de texto, CSV o Excel, o elige uno"))</b>\
            <small>\(self.say("Up to \(size) MB, or \(text) MB of text.", "Hasta \(size) MB, o \(text) MB de texto."))</small><input type="file" name="file" accept="\(Self.fileTypes)"></label>
            \(HTML.textArea(self.say("Or IDs, on lines or between commas", "O los ID, por líneas o entre comas"), "ids", ""))
            <div class="row">\(target)\(HTML.field(self.say("Column (optional)", "Columna (opcional)"), "column"))</div>
            <div class="acts">\(self.cancelButton(dialog: id))<button class="button go">\(self.say("Review…", "Revisar…"))</button></div></form></dialog>
            """
    }

    private func title(of key: String) -> String {
        self.say("Change the list of \(key)", "Cambiar la lista de \(key)")
    }

    /// The files that a browser offers for a table.
    static let fileTypes = ".xlsx,.csv,.tsv,.txt,text/csv"

    func change(_ form: PanelForm) -> PanelChange {
        let key = form["key"]
        var change = PanelChange(
            title: self.title(of: key),
            verb: self.here("Save", "Guardar"),
            writes: [],
            destination: { _ in self.link(.segments, key) }
        )
        let column = form.file("file").isEmpty ? Self.pastedColumn(in: form) : nil
        change.request = EditSegmentRequest(
            organization: self.environment.organization,
            environment: self.environment.environment,
            key: key,
            ids: column == nil ? self.entries(of: "ids", in: form) : [],
            file: column ?? form.file("file"),
            column: form["column"],
            attribute: form["attribute"],
            isRemoval: form["mode"] == "remove",
            isExclusive: form["mode"] == "only",
            terms: ChangeTerms(isDryRun: true),
            excludes: form["mode"] == "exclude"
        )
        return change
    }

    /// The IDs as a file, if they are lines of a table, which then get the checks of one.
    private static func pastedColumn(in form: PanelForm) -> [UInt8]? {
        let lines = form["ids"].split(separator: "\n", omittingEmptySubsequences: false).map {
            SheetValue.isChangedNumber(String($0)) ? "\"\($0)\"" : String($0)
        }
        let hasLists = lines.contains {
            $0.contains(",") && !$0.hasPrefix("\"") && !$0.contains("\t")
        }
        return lines.count > 1 && !hasLists ? Array(lines.joined(separator: "\n").utf8) : nil
    }
}

/// Deletes a segment that nothing uses.
struct SegmentRemoveAction: PanelAction {
    static let name = "segment-remove"
    static let right = AccessAction.prepare
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let key = try self.segment(named: form["key"]).key
        let segment = try self.existing(self.storedSegment(key))
        return PanelChange(
            title: self.say("Delete \(segment.key)", "Eliminar \(segment.key)"),
            verb: self.here("Delete", "Eliminar"),
            writes: [
                WriteRequest(
                    command: .removeSegment(self.environment, key: segment.key),
                    basedOn: segment.revision
                )
            ]
                + segment.partRemovals(in: self.environment, self.storedSegment).map(
                    WriteRequest.init
                ),
            destination: { _ in self.link(.segments) },
            isDestructive: true
        )
    }
}

extension PanelView {
    func storedSegment(_ key: String) -> Segment? { self.store.segment(self.environment, key) }

    /// A segment with the entries of its parts.
    func segment(named key: String) throws -> Segment {
        guard let segment = self.storedSegment(key)?.joined(self.storedSegment) else {
            throw InputError(
                self.say(
                    "There is no segment “\(key)” in \(self.environment).",
                    "No existe el segmento «\(key)» en \(self.environment)."
                ),
                code: .notFound
            )
        }
        return segment
    }

    /// The flags that depend on a segment, directly or not.
    func flags(using segment: String) -> [FlagKey] {
        let change = Change(
            revision: .zero,
            environment: self.environment,
            item: .segmentRemoved(segment)
        )
        return self.store.flags(affectedBy: [change], in: self.environment)
    }
}
