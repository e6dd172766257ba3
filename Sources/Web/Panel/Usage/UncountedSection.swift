internal import Flags
internal import Markup
internal import Views

/// The events of the environment that were dropped, late or repeated; empty if there are none.
struct UncountedSection: PanelView {
    let context: PanelContext

    var html: HTML {
        let causes = self.store.uncountedEvents(in: self.environment)
        guard !causes.isEmpty else { return "" }
        let title = self.say("Uncounted events", "Eventos no contados")
        let table: HTML = """
            <table><thead><tr><th>\(self.say("Cause", "Causa"))</th>\
            <th class="r">\(self.say("Events", "Eventos"))</th></tr></thead>
            <tbody>\(each: causes, self.row)</tbody></table>
            """
        return """
            <section id="uncounted"><h2>\(title) \
            <small>\(self.say("all flags, all time", "todos los flags, histórico"))</small></h2>
            \(HTML.scrolling(title, table))</section>
            """
    }

    private func row(_ events: EventCount) -> HTML {
        """
        <tr id="uncounted-\(events.cause)"><td><code>\(events.cause)</code> \
        \(events.explanation[self.format.language] ?? "")</td>\
        <td class="r num">\(self.format.whole(events.count))</td></tr>
        """
    }
}
