internal import Advice
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The segments of an environment, and the editor of one.
struct SegmentsPage: PanelPage {
    let context: PanelContext
    private let segments: [Segment]
    /// `nil` for the form of a new segment.
    private let chosen: Segment?

    init(_ context: PanelContext) throws {
        self.context = context
        self.segments = context.store.segments(in: context.environment).joined
        let first = context.parameter("new").isEmpty ? self.segments.first : nil
        self.chosen = try context.address.rest.first.map(context.segment(named:)) ?? first
    }

    var scripts: [String] { ["edit.js", "import.js"] }

    var contents: HTML {
        let lists = SegmentListAction(context: self.context)
        let upload = self.opener(
            self.tell("From a file…", "Desde un archivo…"),
            dialog: "new-list",
            needs: .prepare
        )
        let create: HTML = """
            \(if: self.hasChangeSets, upload)<a class="button" href="\(self.link(.segments, query: [("new", "1")]))"\(self.needs(.prepare))>\
            \(icon: .plus)\(self.say("New segment", "Nuevo segmento"))</a>
            """
        guard !self.segments.isEmpty || !self.context.parameter("new").isEmpty else {
            let text = self.say(
                "A segment is a list of users or companies that the rules of many flags can share, such as pilot customers.",
                "Un segmento es una lista de usuarios o empresas que comparten las reglas de varios flags, como los clientes piloto."
            )
            return
                "<div class=\"head\"><h1>\(self.title)</h1></div>\(self.empty(self.say("No segments yet", "Aún no hay segmentos"), text, action: create))\(lists.dialog(for: nil))"
        }
        let pagination = Pagination(self.context, total: self.segments.count)
        return """
            <div class="head"><h1>\(self.title)</h1><div class="acts">\(create)</div></div>
            <div id="scheduled">\(self.chosen.map { ComingChanges(self.context, ofSegment: $0.key).html } ?? "")</div>
            <div class="panes"><nav aria-label="\(self.title)"><ul class="picks">\(each: self.segments[pagination.range], self.entry)</ul>
            \(pagination.footer(csv: "segments"))</nav>\(self.editor)</div>
            <form id="remove" method="post" action="\(self.link(to: SegmentRemoveAction.self))"></form>
            \(lists.dialog(for: nil))\(self.chosen.map { lists.dialog(for: $0.key) } ?? "")
            """
    }

    func download(_ name: String) -> WebResponse? {
        if name == "ids", let segment = self.chosen?.definition {
            // The heading tells an upload which kind of segment these IDs make.
            let (heading, excluded) = (
                segment.attribute.isEmpty ? "id" : segment.attribute, Set(segment.excluded)
            )
            let members = segment.included.filter { !excluded.contains($0) }
            return CSVTable(columns: [heading], rows: members.map { [$0] }).download(
                as: segment.key
            )
        }
        guard name == "segments" else { return nil }
        let rows = self.segments.map(\.definition).map { segment in
            let lists = [
                segment.included, segment.excluded, segment.rules.map(self.flagWords.clauses),
            ]
            return [segment.key, segment.name, segment.attribute]
                + lists.map { $0.joined(separator: "\n") }
        }
        return CSVTable(
            columns: ["key", "name", "attribute", "included", "excluded", "rules"],
            rows: rows
        ).download(as: name)
    }

    private func entry(_ segment: Segment) -> HTML {
        let link = self.link(
            .segments,
            segment.key,
            query: [("page", self.context.parameter("page"))]
        )
        return """
            <li><a href="\(link)"\(if: segment.key == self.chosen?.key, " aria-current=\"true\"")><b>\(segment.key)</b>\
            <small>\(self.members(of: segment.definition))</small>\
            <small>\(self.count(self.flags(using: segment.key).count, ("flag", "flags"), ("flag", "flags")))</small></a></li>
            """
    }

    private func members(of segment: SegmentDefinition) -> String {
        let number = segment.included.count
        let listed =
            segment.attribute == "company"
            ? self.companyCount(number)
            : self.count(number, ("member", "members"), ("miembro", "miembros"))
        guard !segment.rules.isEmpty else { return listed }
        return (number > 0 ? listed + ", " : "") + self.say("by rules", "según reglas")
    }

    private var editor: HTML {
        var segment = self.chosen?.definition ?? SegmentDefinition(key: "")
        let members = self.members(of: segment)
        let isLong = segment.included.count > PanelLimits.editedMembersMax && self.hasChangeSets
        if isLong { segment.included = [] }
        let typed: HTML = """
            \(self.listField(FieldWords(context: self.context).label("included"), "included", segment.included, by: "attribute"))
            <small>\(self.say(
                "To add many, paste a column from a spreadsheet. Names and IDs both work.",
                "Para agregar varios, pega una columna de una hoja de cálculo. Sirven nombres e ID."
            ))</small>
            """
        let upload = self.opener(
            "\(icon: .page)\(self.say("Add or remove a list…", "Agregar o quitar una lista…"))",
            dialog: "list",
            needs: .prepare,
            class: "link"
        )
        let (label, rules) = (
            FieldWords(context: self.context).label, RuleFields(context: self.context)
        )
        let list = rules.list(
            segment.rules.map { rules.rule(id: "", sentence: self.flagWords.clauses($0), $0) },
            blank: rules.rule(id: "", sentence: nil, [RuleFields.blank])
        )
        let hint = self.say(
            "Members are values of this attribute; empty means users.",
            "Los miembros son valores de este atributo; vacío significa usuarios."
        )
        let attribute = HTML.field(
            label("attribute"),
            "attribute",
            segment.attribute,
            "data-suggest=\"attribute\"",
            hint: hint
        )
        let remove: HTML = """
            <button class="link stop" form="remove" name="key" value="\(segment.key)"\(self.needs(.prepare))>\
            \(icon: .x)\(self.say("Delete the segment…", "Eliminar el segmento…"))</button>
            """
        return """
            <form method="post" action="\(self.link(to: SegmentSaveAction.self))" data-edit data-preview="touch">
            <div><h2>\(self.chosen?.key ?? self.say("New segment", "Nuevo segmento"))</h2>\
            <p class="any">\([segment.name, segment.description].filter { !$0.isEmpty }.joined(separator: ". "))</p></div>\(self.readOnlyNotice(.prepare))
            \(self.chosen == nil ? "<div class=\"row\">\(HTML.field(label("key"), "key", "", "required class=\"code\""))\(attribute)</div>" : self.uses(segment))
            \(isLong ? "<p><b>\(members)</b></p>" : typed)\(if: self.chosen != nil && self.hasChangeSets, upload)
            \(if: self.chosen?.definition.included.isEmpty == false, self.csvLink("ids", self.say("Download the IDs", "Descargar los ID")))
            \(self.listField(label("excluded"), "excluded", segment.excluded, by: "attribute"))
            <h3>\(label("rules")) <small>\(self.say("those who match are members too", "quienes coinciden también son miembros"))</small></h3>
            \(list)<details class="about"><summary>\(self.say("Details", "Detalles"))</summary><div class="edit">
            <div class="row">\(HTML.field(label("name"), "name", segment.name))\(if: self.chosen != nil, attribute)</div>
            \(HTML.textArea(label("description"), "description", segment.description))</div></details>
            \(if: self.chosen != nil, remove)<div id="touch" role="status"></div>\(self.saveBar(needs: .prepare))</form>
            """
    }

    private func uses(_ segment: SegmentDefinition) -> HTML {
        let keys = self.flags(using: segment.key)
        let number = self.count(keys.count, ("flag", "flags"), ("flag", "flags"))
        let notice: HTML = """
            <details class="notice uses"><summary>\(icon: .flag)<b>\(self.say("A change affects", "Un cambio afecta a")) \(number).</b>\(icon: .down)</summary>
            <ul>\(each: keys.prefix(PanelLimits.rowsMax), { "<li>\(self.flagWords.anchor($0))</li>" })</ul></details>
            """
        return
            "\(HTML.hidden([("key", segment.key)]))\(PanelForm.base(segment, editsLists: true))\(if: !keys.isEmpty, notice)"
    }
}
