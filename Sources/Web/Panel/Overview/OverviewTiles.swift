internal import Flags
internal import Ledger
internal import Markup

/// The metric cards of the overview, and their tables.
struct OverviewTiles: PanelView {
    let context: PanelContext
    private let days: UsageWindow
    /// Active features at the end of each day.
    private let active: [Int]
    private let span: UsageSpan
    private let usage: UsageSummary
    private let isCut: Bool

    init(_ context: PanelContext) async throws {
        let reader = UsageReader(context: context)
        let days = UsageSpan.fortnight.window(at: context.now)
        let history = try await reader.activations(since: days.start(0))
        var changes = Array(repeating: 0, count: days.count)
        for event in history.events {
            changes[days.step(of: event.time) ?? days.count - 1] += event.change
        }
        self.context = context
        self.days = days
        self.active = changes.indices.map {
            max(0, history.liveCount - changes.dropFirst($0 + 1).reduce(0, +))
        }
        (self.span, self.usage) = try await reader.summary(of: .fortnight, or: [.day, .hour])
        self.isCut = history.isCut || self.usage.isCut
    }

    var html: HTML {
        let name = self.say("Metrics", "Métricas")
        let adoption = self.usage.steps.map { self.text(.adoption, of: $0) }
        let active = self.active.map { self.format.whole($0) }
        return """
            <section class="tiles" aria-label="\(name)">\
            \(self.features)\(self.adoption)\(self.errors)\(self.rollbacks)</section>
            \(if: self.isCut, self.incompleteNotice)
            <details class="data"><summary>\(self.say("These metrics as tables", "Estas métricas como tablas"))</summary>
            \(self.series(self.say("Active features", "Funciones activas"), self.days, active))\(self.csvLink("features"))
            \(self.series(self.name(of: .adoption), self.usage.window, adoption))\(self.csvLink("usage"))</details>
            """
    }

    /// The downloads `features` and `usage`.
    func table(_ name: String) -> CSVTable? {
        switch name {
        case "features":
            CSVTable(
                columns: ["start", "active_features"],
                rows: zip(self.days.starts, self.active).map { [$0.rfc3339, String($1)] }
            )
        case "usage": self.usage.table
        default: nil
        }
    }

    private var features: HTML {
        let (before, now) = (self.active.dropLast(7).last ?? 0, self.active.last ?? 0)
        let (from, to) = (self.format.whole(before), self.format.whole(now))
        return self.tile(
            self.say("Active features, 7 days", "Funciones activas, 7 días"),
            self.format.signed(Double(now - before)),
            change: Double(now - before),
            self.say("from \(from) to \(to)", "de \(from) a \(to)"),
            Sparkline(self.active.map { Double($0) }).wide
        )
    }

    /// Compares the second half of the window with the first.
    private var adoption: HTML {
        let half = self.usage.steps.count / 2
        let before = UsageFigures(sumOf: self.usage.steps.prefix(half)).adoptionPercent
        let now = UsageFigures(sumOf: self.usage.steps.suffix(half)).adoptionPercent
        let change = now.flatMap { now in before.map { ((now - $0) * 10).rounded() / 10 } }
        let period = self.format.duration(
            milliseconds: Int64(half) * self.usage.window.stepMilliseconds
        )
        let points = change.map {
            self.format.signed($0) + self.say(" points in ", " puntos en ") + period
        }
        let unknown =
            now == nil
            ? self.say("no usage in \(period)", "sin uso en \(period)")
            : self.say("too early for a trend", "aún sin tendencia")
        return self.tile(
            self.say("Mean adoption", "Adopción media"),
            self.text(now, as: .adoption),
            change: change,
            points ?? unknown,
            Sparkline(self.usage.steps.map(\.adoptionPercent)).wide
        )
    }

    private var errors: HTML {
        let title =
            self.say("Errors by feature, ", "Errores por función, ") + self.name(of: self.span)
        guard let worst = self.usage.failing.compactMap(\.total.errorPercent).max() else {
            return self.tile(
                title,
                "0",
                change: nil,
                self.say("no errors reported", "sin errores reportados"),
                ""
            )
        }
        let all = self.usage.total
        let rows = self.usage.failing.map { ($0.name, $0.total) } + [("", all)]
        let cells = rows.map { key, figures -> HTML in
            let link = self.link(.analytics, query: [("flag", key), ("from", self.span.rawValue)])
            let bar = HTML.bar(
                (figures.errorPercent ?? 0) / worst,
                class: figures.hasManyErrors(among: all) ? "bad" : ""
            )
            return """
                <tr><th scope="row"><a href="\(link)">\(key.isEmpty ? self.say("all flags", "todos los flags") : key)</a></th>\
                <td>\(bar)</td>\(self.cells([.errors], of: figures))</tr>
                """
        }
        return
            "<article><h3>\(title)</h3><table class=\"mini\"><tbody>\(cells)</tbody></table></article>"
    }

    /// Compares the last ten rollbacks with the ten before them.
    private var rollbacks: HTML {
        let title = self.say("Time to roll back", "Tiempo de rollback")
        let times = self.rollbackAlerts.compactMap(\.deliveryMilliseconds)
        let last = times.prefix(10)
        guard let now = Self.median(last) else {
            return self.tile(
                title,
                "–",
                change: nil,
                self.say("no rollback measured", "ningún rollback medido"),
                ""
            )
        }
        let before = Self.median(times.dropFirst(10).prefix(10))
        let earlier = before.map {
            self.say("; was ", "; era ") + self.format.latency(milliseconds: $0)
        }
        return self.tile(
            title,
            self.format.latency(milliseconds: now),
            change: before.map { now - $0 },
            self.say("median of \(last.count)", "mediana de \(last.count)") + (earlier ?? ""),
            Sparkline(last.reversed().map { $0 }).columns
        )
    }

    private static func median(_ values: ArraySlice<Double>) -> Double? {
        let sorted = values.sorted()
        return sorted.isEmpty
            ? nil : (sorted[sorted.count / 2] + sorted[(sorted.count - 1) / 2]) / 2
    }

    private func tile(
        _ title: String,
        _ value: String,
        change: Double?,
        _ trend: String,
        _ drawing: HTML
    ) -> HTML {
        let icon = change.map { $0 > 0 ? PanelIcon.up : $0 < 0 ? .fall : .level }
        return """
            <article><h3>\(title)</h3><p class="big">\(value)</p>\
            <p class="trend">\(icon?.html ?? "")\(trend)</p>\(drawing)</article>
            """
    }

    private func series(_ name: String, _ window: UsageWindow, _ values: [String]) -> HTML {
        let labels = UsageCharts(self.context, window: window).labels
        return .scrolling(
            name,
            """
            <table class="small vars"><thead><tr><td></td>\(each: labels, { "<th class=\"r\">\($0)</th>" })</tr></thead>
            <tbody><tr><th scope="row">\(name)</th>\(each: values, { "<td class=\"r num\">\($0)</td>" })</tr></tbody></table>
            """
        )
    }
}
