internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The flags of an environment, searched and filtered by the server.
struct FlagsPage: PanelPage {
    let context: PanelContext
    private let stale: StaleFlagList
    private let found: FlagSelection
    private let pagination: Pagination
    private let sparklines: FlagSparklines

    init(_ context: PanelContext) async throws {
        self.context = context
        self.stale = try await StaleFlagList(context, parameter: context.parameter)
        self.found = FlagSelection(context, stale: self.stale.flags, parameter: context.parameter)
        self.pagination = Pagination(context, total: self.found.keys.count)
        self.sparklines = await FlagSparklines(
            context,
            keys: Array(self.found.keys[self.pagination.range])
        )
    }

    var scripts: [String] { ["copy.js"] }

    var contents: HTML {
        let create: HTML = """
            <a class="button go" href="\(self.link(.newFlag))"\(self.needs(.prepare))>\(icon: .plus)\(self.say("New flag", "Nuevo flag"))</a>
            """
        let importing = FlagImportAction(context: self.context)
        guard self.store.view(of: self.environment)?.flagCount != 0 else {
            let text = self.say(
                "A flag decides who gets a feature while your application runs. Create one, or apply a file.",
                "Un flag decide quién recibe una función mientras tu aplicación se ejecuta. Crea uno o aplica un archivo."
            )
            let empty = self.empty(
                self.say("No flags yet", "Aún no hay flags"),
                text,
                action: create,
                command: self.suggesting("apply -f flags.yaml")
            )
            return """
                <div class="head"><h1>Flags</h1><div class="acts">\(importing.button)</div></div>
                \(FirstSteps(context: self.context).html)\(empty)\(importing.dialog)
                """
        }
        return """
            <div class="head"><h1>Flags</h1><div class="acts">\(CreateTokenAction(context: self.context).shopButton)\(importing.button)\(create)</div></div>
            \(self.filters)\(self.switchForm)\(if: self.stale.isShown, self.stale.advice)
            \(self.found.keys.isEmpty ? self.noMatch(self.say("No flag matches", "Ningún flag coincide")) : self.table)
            \(self.pagination.footer(csv: "flags"))\(importing.dialog)
            """
    }

    func download(_ name: String) throws -> WebResponse? {
        guard name == "flags" else { return nil }
        let columns = [
            "key", "name", "status", "enabled", "archived", "rollout_percentage", "target_plans",
            "target_roles",
            "target_companies", "target_regions", "owner", "tags", "updated_at", "updated_by",
        ]
        let rows = try self.found.keys.map { key in
            let fields = try self.flag(named: key.rawValue).document.fields
            return columns.map { Self.cell(fields[$0] ?? .null) }
        }
        return CSVTable(columns: columns, rows: rows).download(as: name)
    }

    private static func cell(_ value: Value) -> String {
        switch value {
        case .null: ""
        case .string(let text): text
        case .array(let elements): elements.map(self.cell).joined(separator: ", ")
        default: value.json
        }
    }

    private var filters: HTML {
        let choices = { (all: Set<String>) in
            all.sorted().prefix(4 * PanelLimits.choicesMax).map { ($0, $0) }
        }
        let states =
            [("", self.say("All", "Todos"))]
            + FlagStatus.allCases.map { ($0.rawValue, self.flagWords.name($0)) }
            + [
                (FlagSelection.off, self.say("Off", "Apagado")),
                (FlagSelection.archived, self.say("Archived", "Archivado")),
            ]
        var tabs = states.map { state, name -> (String, HTML) in
            (state, "\(name) <small>\(self.format.whole(self.found.counts[state] ?? 0))</small>")
        }
        // Finding stale flags is slow, so only their own tab counts them.
        let number: HTML = " <small>\(self.format.whole(self.found.keys.count))</small>"
        tabs.append(
            (
                FlagSelection.stale,
                "\(self.say("Stale", "Obsoleto"))\(if: self.stale.isShown, number)"
            )
        )
        let placeholder = self.say(
            "Key, name, tag or owner",
            "Clave, nombre, etiqueta o responsable"
        )
        return """
            <form class="filters bounded" role="search" data-filter>
            \(self.searchField(self.say("Search flags", "Buscar flags"), placeholder: placeholder))
            \(self.filter("plan", any: self.say("Any plan", "Cualquier plan"), choices(self.found.plans)))
            \(self.filter("region", any: self.say("Any region", "Cualquier región"), choices(self.found.regions)))
            \(self.filter("owner", any: self.say("Any owner", "Cualquier responsable"), choices(self.found.owners)))
            \(self.filter("tag", any: self.say("Any tag", "Cualquier etiqueta"), choices(self.found.tags)))
            \(if: self.stale.isShown, self.stale.filter)\(self.filterButton)
            \(self.filterTabs("state", legend: self.say("State", "Estado"), tabs))</form>
            """
    }

    private var table: HTML {
        let flags = self.found.keys[self.pagination.range].compactMap {
            self.store.flag(self.environment, $0)
        }
        let needs = self.needs(self.proposable(.release))
        let serving =
            self.stale.isShown
            ? [:] : self.store.serving(of: flags.map(\.key), in: self.environment)
        let rows = flags.map { flag in
            let cells = serving[flag.key].map {
                ServingCells(context: self.context, flag: flag, serving: $0).html
            }
            return self.row(flag, cells ?? self.stale.cells(flag.key), needs)
        }
        return """
            <form method="post" action="\(self.link(to: FlagBulkAction.self))" data-bulk>
            <table class="list flags"><thead><tr><th class="pick"><label><input class="scripted" type="checkbox">\
            <span class="sr">\(self.say("Select all", "Seleccionar todos"))</span></label></th><th>Flag</th>\
            \(self.stale.isShown ? self.stale.heads : ServingCells.heads(self.context))<th class="ev r">\(self.say("Evaluations", "Evaluaciones")), 24 h</th>\
            <th class="by">\(self.say("Owner", "Responsable"))</th>\
            <th class="ch r" aria-sort="descending">\(self.say("Changed", "Cambio"))\(icon: .fall)</th>\
            <th class="sw r"><span class="sr">\(self.say("On", "Encendido"))</span></th></tr></thead>
            <tbody data-steady>\(rows)</tbody></table>
            \(FlagBulkAction(context: self.context).bar(for: self.found, isArchived: flags.allSatisfy(\.isArchived)))</form>
            """
    }

    private func row(_ flag: Flag, _ cells: HTML, _ needs: HTML) -> HTML {
        let (words, key) = (self.flagWords, flag.key.rawValue)
        let tags = flag.labels.tags.prefix(PanelLimits.rowTagsMax).map { tag -> HTML in
            " <a class=\"label\" href=\"\(self.link(changing: ["tag": tag, "page": ""]))\">\(tag)</a>"
        }
        let hidden = flag.labels.tags.count - tags.count
        return """
            <tr id="flag-\(key)"><td class="pick"><input type="checkbox" name="key" value="\(key)" \
            aria-label="\(self.say("Select", "Seleccionar")) \(key)"></td>\
            <th scope="row" class="what">\(words.anchor(flag.key))<small>\(flag.name)\(tags)\(if: hidden > 0, " +\(hidden)")</small></th>\
            \(cells)<td class="ev r">\(self.sparklines.cell(flag.key))</td>\
            <td class="by" title="\(flag.labels.owner)">\(flag.labels.owner)</td><td class="ch r num">\(self.format.age(flag.updatedAt))</td>\
            <td class="sw r">\(self.flagSwitch(flag, needs))</td></tr>
            """
    }
}
