internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Service
internal import Views

/// A table of flags by plans, or by one company, whose cells can be selected and overridden.
struct FeatureMatrix: PanelView {
    /// A plan or a company.
    struct Column {
        let id: String
        let name: String
        /// What stands below the name.
        let detail: HTML
        let known: EvaluationContext
    }

    let context: PanelContext
    private let level: OverrideLevel
    private let columns: [Column]
    private let view: EnvironmentView
    private let tags: [String]
    /// The flags that match the filters, by first tag and key.
    private let flags: [FlagStore.StoredFlag]

    init(_ context: PanelContext, level: OverrideLevel, columns: [Column]) throws {
        self.context = context
        self.level = level
        self.columns = columns
        self.view = try context.existing(context.store.view(of: context.environment))
        let (search, tag) = (TextSearch(context.parameter("q")), context.parameter("tag"))
        let all = self.view.flags()
        self.tags = Set(all.lazy.flatMap(\.flag.labels.tags)).smallest(PanelLimits.choicesMax)
        let matching = all.filter { stored in
            (tag.isEmpty || stored.flag.labels.tags.contains(tag))
                && search.matches([stored.flag.key.rawValue, stored.flag.name])
        }
        self.flags = Self.groups(matching[...]).flatMap(\.value)
    }

    private static func groups(
        _ flags: ArraySlice<FlagStore.StoredFlag>
    ) -> [(key: String, value: [FlagStore.StoredFlag])] {
        Dictionary(grouping: flags) { $0.flag.labels.tags.first ?? "" }.sorted { $0.key < $1.key }
    }

    /// The download `features`.
    var table: CSVTable {
        CSVTable(
            columns: ["flag"] + self.columns.map(\.id),
            rows: self.flags.map { stored in
                let cells = self.columns.map { self.words(stored, $0) }
                return [stored.flag.key.rawValue]
                    + cells.map { $0.note.isEmpty ? $0.text : "\($0.text) (\($0.note))" }
            }
        )
    }

    /// The filters, with further ones of the page, and the table.
    func html(filters: HTML = "") -> HTML {
        let tags = self.filter(
            "tag",
            any: self.say("Any tag", "Cualquier etiqueta"),
            self.tags.map { ($0, $0) }
        )
        return """
            <form class="filters" id="filters" role="search" data-filter>
            \(self.searchField(self.say("Search features", "Buscar funciones"), placeholder: self.say("Key or name", "Clave o nombre")))
            \(if: !self.tags.isEmpty, tags)\(filters)\(self.filterButton)</form>
            \(self.form)\(if: self.flags.isEmpty, self.nothing)
            """
    }

    private var nothing: HTML {
        guard self.view.flags(limit: 1).isEmpty else {
            return self.noMatch(self.say("No feature matches", "Ninguna función coincide"))
        }
        return self.empty(
            self.say("No flags in this environment", "No hay flags en este entorno"),
            self.say(
                "Each flag becomes a row of this table.",
                "Cada flag será una fila de esta tabla."
            ),
            action:
                "<a class=\"button go\" href=\"\(self.link(.newFlag))\">\(self.say("New flag", "Nuevo flag"))</a>"
        )
    }

    private var form: HTML {
        let pages = Pagination(self.context, total: self.flags.count)
        let table: HTML = """
            <table class="matrix\(if: self.columns.count == 1, " single")"><thead><tr><th>\(self.say("Feature", "Función"))</th>\
            \(each: self.columns, self.heading)</tr></thead>
            \(each: Self.groups(self.flags[pages.range]), { self.group($0.key, $0.value) })</table>
            """
        let note = self.say(
            "“Always” and “Never” are overrides. A percentage comes from the flag itself. Lower levels cannot replace a locked override. Individually targeted users can differ.",
            "“Siempre” y “Nunca” son overrides. Un porcentaje viene del propio flag. Los niveles inferiores no pueden reemplazar un override bloqueado. Los usuarios individuales pueden diferir."
        )
        return """
            <form id="matrix" method="post" action="\(self.link(to: GrantFeaturesAction.self))" data-matrix>
            \(HTML.hidden([("level", self.level.rawValue)]))\(HTML.scrolling(self.say("Features", "Funciones"), table))
            \(if: !self.flags.isEmpty, "<p class=\"after\">\(note)</p>")\(pages.footer(csv: "features"))
            <div class="bulk"><b class="tally">\(self.say("Selected:", "Selección:")) </b>
            \(self.choice(.always, self.say("Always", "Siempre")))\(self.choice(.never, self.say("Never", "Nunca")))
            \(self.choice(.inherit, self.say("Remove override", "Quitar override")))
            <button class="icon" type="reset" aria-label="\(self.say("Select none", "Quitar la selección"))">\(icon: .x)</button></div></form>
            """
    }

    private func choice(_ grant: GrantFeaturesAction.Grant, _ label: String) -> HTML {
        "<button class=\"button\" name=\"grant\" value=\"\(grant.rawValue)\"\(self.needs(self.proposable(GrantFeaturesAction.right)))>\(label)…</button>"
    }

    private func heading(_ column: Column) -> HTML {
        """
        <th><label><input class="scripted" type="checkbox" data-select="column"><b>\(column.name)</b></label>\
        <small>\(column.detail)</small></th>
        """
    }

    private func group(_ tag: String, _ flags: [FlagStore.StoredFlag]) -> HTML {
        let heading: HTML =
            "<tr class=\"group\"><th colspan=\"\(self.columns.count + 1)\" scope=\"rowgroup\">\(tag)</th></tr>"
        return
            "<tbody id=\"tag-\(WebAddress.encode(tag))\">\(if: !tag.isEmpty, heading)\(each: flags, self.row)</tbody>"
    }

    private func row(_ stored: FlagStore.StoredFlag) -> HTML {
        let key = stored.flag.key.rawValue
        let cells = self.columns.map { column -> HTML in
            """
            <td id="cell-\(key)/\(column.id)"><label class="cell"><input type="checkbox" name="cell" value="\(key) \(column.id)">\
            <span class="sr">\(key), \(column.name): </span>\(self.words(stored, column).html)</label></td>
            """
        }
        return """
            <tr id="feature-\(key)"><th scope="row"><label class="scripted"><input type="checkbox" data-select="row" \
            aria-label="\(self.say("Select", "Seleccionar")) \(key)"></label>\(self.flagWords.anchor(stored.flag.key))</th>\(cells)</tr>
            """
    }

    private func words(_ stored: FlagStore.StoredFlag, _ column: Column) -> ReachWords {
        ReachWords(
            context: self.context,
            flag: stored.flag,
            reach: FlagReach(
                stored.compiled,
                for: column.known,
                in: self.view,
                now: self.context.now
            ),
            own: stored.flag.override(at: self.level, subject: column.id)
        )
    }
}
