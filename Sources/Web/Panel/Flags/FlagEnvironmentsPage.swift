internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import Flags
internal import Markup
internal import Views

/// One flag in all environments side by side, with the buttons that promote it.
struct FlagEnvironmentsPage: PanelPage {
    /// The flag in one environment.
    private struct Column {
        let id: EnvironmentID
        /// `nil` if the environment does not have the flag.
        let fields: [String: Value]?
    }

    let context: PanelContext
    private let key: FlagKey
    /// This environment first.
    private let columns: [Column]

    /// The fields that come first, in this order.
    private static let leading = ["status", "enabled", "archived", "groups", "rollout_percentage"]

    init(_ context: PanelContext) throws {
        let (key, here) = (FlagKey(context.address.rest[0]), context.environment)
        self.context = context
        self.key = key
        let others = context.store.environments(of: here.organization).map(\.id).filter {
            $0 != here
        }
        let flags = ([here] + others).map { ($0, context.store.flag($0, key)) }
        let hasGroups = flags.contains { $1?.hasGroupRules == true }
        let wording = FieldWords(context: context).groups
        self.columns = flags.map { id, flag in
            Column(
                id: id,
                fields: flag.map { hasGroups ? $0.document.listingGroups(wording) : $0.document }?
                    .fields
            )
        }
        if self.columns.allSatisfy({ $0.fields == nil }) {
            _ = try context.flag(named: key.rawValue)
        }
    }

    var title: String {
        self.say("\(self.key) across environments", "\(self.key) en cada entorno")
    }

    private var existsHere: Bool { self.columns[0].fields != nil }

    var contents: HTML {
        let here = self.placeName(self.environment)
        let missing = self.say(
            "\(self.key) does not exist in \(here). Promote it from another environment.",
            "\(self.key) no existe en \(here). Promuévelo desde otro entorno."
        )
        let names = Set(self.columns.flatMap { ($0.fields ?? [:]).keys })
            .subtracting(DifferenceView.unsaid + Self.leading + ["key", "environment"])
        let dependencies = DependencyRows(self.context, of: self.key, in: self.columns.map(\.id))
        let table: HTML = """
            <table class="across"><thead><tr><th scope="col">\(self.say("Field", "Campo"))</th>\(each: self.columns, self.head)</tr></thead>
            <tbody>\(each: Self.leading + names.sorted(), self.row)\(dependencies.html)</tbody></table>
            """
        return """
            \(self.flagCrumbs(self.existsHere ? self.key : nil))<div class="head"><h1>\(self.title)</h1></div>
            <div id="notices">\(if: !self.existsHere, .notice(.info, "\(missing)"))</div>
            \(HTML.scrolling(self.title, table))\(self.promotion)
            """
    }

    private func head(_ column: Column) -> HTML {
        let link = PanelAddress.link(toFlag: self.key.rawValue, in: column.id)
        return column.fields == nil
            ? "<th scope=\"col\">\(self.badge(column.id)) \(self.say("Not created", "Sin crear"))</th>"
            : "<th scope=\"col\"><a href=\"\(link)\">\(self.badge(column.id))</a></th>"
    }

    private func row(_ name: String) -> HTML {
        let words = FieldWords(context: self.context)
        let values = self.columns.compactMap(\.fields).map { $0[name] ?? .null }
        let texts = self.columns.map { column in
            column.fields.map { words.cut(words.texts(name, $0[name] ?? .null)) } ?? []
        }
        let isUsual = name == "archived" && !values.contains(.bool(true))
        guard !isUsual, texts.contains(where: { !$0.isEmpty }) else { return "" }
        let differs = values.contains { $0 != values[0] }
        let cells = zip(self.columns, texts).map { column, lines -> HTML in
            "<td data-place=\"\(column.id.environment)\">\(each: lines.isEmpty ? ["–"] : lines, { "<p>\($0)</p>" })</td>"
        }
        return """
            <tr id="field-\(name)"\(if: differs, " class=\"differs\"")><th scope="row">\(words.label(name))\
            \(if: differs, "<small>\(self.say("differs", "difiere"))</small>")</th>\(cells)</tr>
            """
    }

    private var promotion: HTML {
        let buttons = self.columns.dropFirst().map { column -> HTML in
            """
            \(if: self.existsHere, self.button(from: self.environment, to: column.id))\
            \(if: column.fields != nil, self.button(from: column.id, to: self.environment))
            """
        }
        guard !buttons.isEmpty, self.hasChangeSets else { return "" }
        let words = FieldWords(context: self.context)
        let fields = FlagPromoteAction.optionalFields.map { name -> HTML in
            "<label><input type=\"checkbox\" name=\"include\" value=\"\(name)\"> \(words.label(name))</label>"
        }
        let text = self.say(
            "Promotion copies the definition and the rules, with the segments and prerequisites that the target lacks. A new flag arrives as a draft.",
            "La promoción copia la definición y las reglas, con los segmentos y prerrequisitos que falten en el destino. Un flag nuevo llega como borrador."
        )
        return """
            <section id="promote"><h2>\(self.say("Promote", "Promover"))</h2>
            <form class="promote" method="post" action="\(self.link(to: FlagPromoteAction.self))"><p>\(text)</p>
            \(HTML.hidden([("key", self.key.rawValue)]))
            <fieldset class="checks"><legend>\(self.say("Also copy", "Copiar también"))</legend>\(fields)
            <label><input type="checkbox" name="segments"> \(self.say("Segments that differ in the target", "Segmentos que difieren en el destino"))</label></fieldset>
            <div class="acts">\(buttons)</div></form></section>
            """
    }

    /// The form goes to the target, so that its rights and its name apply to the review.
    private func button(from source: EnvironmentID, to target: EnvironmentID) -> HTML {
        let there = self.context.moved(to: target)
        let label =
            source == self.environment
            ? self.say("Promote to ", "Promover a ") + self.placeName(target)
            : self.say("Promote from ", "Promover desde ") + self.placeName(source)
        return """
            <button class="button" name="from" value="\(source.environment)" \
            formaction="\(there.link(to: FlagPromoteAction.self))"\(there.needs(.prepare))>\(label)…</button>
            """
    }
}
