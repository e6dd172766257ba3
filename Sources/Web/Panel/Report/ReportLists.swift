internal import BanderaReleases
internal import Flags
internal import Ledger
internal import Markup
internal import Service

/// The features that a report names.
///
/// The lists are short, so that the report fits on one page.
struct ReportLists: PanelView {
    let context: PanelContext

    func mostUsed(_ usage: UsageSummary) -> HTML {
        let title = self.say("Most used features", "Funciones más usadas")
        let measures: [UsageMeasure] = [.evaluations, .adoption, .errors, .conversions, .feedback]
        let rows = usage.groups.prefix(PanelLimits.reportFeaturesMax).map { group -> HTML in
            """
            <tr><th scope="row" class="clip">\(self.feature(FlagKey(group.name)))</th>\
            \(self.cells(measures, of: group.total))</tr>
            """
        }
        let table: HTML = """
            <table class="vars"><thead><tr><th>\(self.say("Feature", "Función"))</th>\(self.heads(of: measures))</tr></thead>
            <tbody>\(rows)</tbody></table>
            """
        let nothing = self.say("No application reported usage.", "Ninguna aplicación reportó uso.")
        let contents: HTML =
            rows.isEmpty
            ? "<p class=\"any\">\(nothing)</p>"
            : "\(HTML.scrolling(title, table))<div class=\"foot noprint\">\(self.csvLink("features"))</div>"
        return "<section><h2>\(title)</h2>\(contents)</section>"
    }

    func rolledBack(_ events: [Activations.Event]) -> HTML {
        self.list(
            self.say("Rolled back", "Funciones revertidas"),
            events,
            otherwise: self.say("No rollbacks.", "Sin rollbacks.")
        ) { event in
            let time = self.store.alert(event.revision)?.deliveryMilliseconds.map(
                self.format.latency
            )
            let reason = event.rollbackReason ?? ""
            return """
                <b>\(self.feature(event.flag))</b> \(self.format.day(event.time))\
                \(time.map { self.say(", in ", ", en ") + $0 } ?? "")\(reason.isEmpty ? "" : ": " + reason)
                """
        }
    }

    var next: HTML {
        let releases = self.store.releases(in: self.environment, includeFinished: false)
        return self.list(
            self.say("In progress today", "En curso hoy"),
            releases,
            otherwise: self.say("No release is running.", "No hay lanzamientos en curso.")
        ) { release in
            let rollout =
                self.store.flag(self.environment, release.flag)?.rollout
                ?? RolloutPercentage.none
            let share = self.flagWords.percent(rollout)
            let position = ReleaseWords(context: self.context).position(release)
            return """
                <b>\(self.feature(release.flag))</b> \(release.state == .paused ? self.say("paused", "en pausa") : "") \
                \(self.say("at \(share), \(position)", "al \(share), \(position)"))
                """
        }
    }

    private func feature(_ key: FlagKey) -> String {
        let name = self.store.flag(self.environment, key)?.name ?? ""
        return name.isEmpty ? key.rawValue : name
    }

    private func list<Item>(
        _ title: String,
        _ items: [Item],
        otherwise nothing: String,
        _ line: (Item) -> HTML
    ) -> HTML {
        var lines = items.prefix(PanelLimits.reportLinesMax).map(line)
        if items.count > lines.count { lines.append("\(self.more(items.count - lines.count))") }
        if lines.isEmpty { lines = ["\(nothing)"] }
        return """
            <section><h2>\(title)</h2><ul class="lines">\(each: lines, { "<li><p>\($0)</p></li>" })</ul></section>
            """
    }
}
