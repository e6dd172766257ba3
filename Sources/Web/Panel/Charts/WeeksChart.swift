internal import Flags
internal import Ledger
internal import Markup

/// Columns of the features that were released in each week, with the rollbacks below them.
struct WeeksChart: PanelView {
    let context: PanelContext
    private let window: UsageWindow
    private let weeks: [(released: Int, rolledBack: Int)]

    init(_ context: PanelContext, _ history: Activations, window: UsageWindow) {
        self.context = context
        self.window = window
        self.weeks = (0..<window.count).map { week in
            let tally = ReleaseTally(history, in: window.start(week)..<window.start(week + 1))
            return (tally.released.count, tally.rollbacks.count)
        }
    }

    var html: HTML {
        let title = self.say("Features released a week", "Funciones lanzadas por semana")
        let labels = UsageCharts(self.context, window: self.window).labels
        let week = self.say("Week of", "Semana del")
        let rows = zip(labels, self.weeks).map { label, week -> HTML in
            """
            <tr><th scope="row">\(label)</th><td class="r num">\(self.format.whole(week.released))</td>\
            <td class="r num">\(self.format.whole(week.rolledBack))</td></tr>
            """
        }
        return """
            <section aria-labelledby="weeks"><h2 id="weeks">\(title) \
            <small>\(self.say("and how many were rolled back", "y cuántas se revirtieron"))</small></h2>
            <figure class="chart"><div class="plot"><svg class="weeks" height="150" role="img" aria-label="\(title)">
            \(each: self.weeks.indices, self.column)<line class="zero" x2="100%" y1="118" y2="118"/>
            <text y="149">\(week) \(labels.first ?? "")</text>\
            <text x="99.2%" y="149" text-anchor="end">\(labels.last ?? "")</text></svg></div>
            <details class="data noprint"><summary>\(self.say("Table", "Tabla"))</summary>
            <table class="small"><thead><tr><th>\(week)</th><th class="r">\(self.say("Released", "Lanzadas"))</th>\
            <th class="r">\(self.say("Rolled back", "Revertidas"))</th></tr></thead><tbody>\(rows)</tbody></table>
            \(self.csvLink("weeks"))</details></figure></section>
            """
    }

    var table: CSVTable {
        CSVTable(
            columns: ["start", "released", "rolled_back"],
            rows: zip(self.window.starts, self.weeks).map {
                [$0.rfc3339, String($1.released), String($1.rolledBack)]
            }
        )
    }

    private func column(_ index: Int) -> HTML {
        let (released, rolledBack) = self.weeks[index]
        let height = released * 99 / max(1, self.weeks.map(\.released).max() ?? 0)
        let left = Double(index) * 8.4
        let middle: HTML = "x=\"\(ChartAxis.coordinate(left + 3.4))%\" text-anchor=\"middle\""
        return """
            <rect x="\(ChartAxis.coordinate(left))%" y="\(118 - height)" width="6.8%" height="\(height)"/>\
            <text \(middle) y="\(112 - height)">\(self.format.whole(released))</text>\
            \(if: rolledBack > 0, "<text class=\"back\" \(middle) y=\"133\">\(self.format.whole(-rolledBack))</text>")
            """
    }
}
