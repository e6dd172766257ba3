internal import BanderaUsage
internal import Flags
internal import Markup
internal import Views

/// The results of a flag by variation, as a table and as charts.
///
/// The page needs `charts.js`.
struct FlagUsageSection: PanelView {
    private static let measures: [UsageMeasure] = [
        .evaluations, .errors, .latency, .conversions, .feedback,
    ]

    let context: PanelContext
    private let flag: Flag
    private var span = UsageSpan.day
    /// In the order of the flag, with the off variation last.
    private var variations: [UsageSummary.Group] = []
    private var lines: [(name: String, usage: UsageSummary)] = []

    init(_ context: PanelContext, flag: Flag) async throws {
        self.context = context
        self.flag = flag
        guard context.may(.readUsage), context.store.totals(context.environment, flag.key) != nil
        else { return }
        let reader = UsageReader(context: context)
        let (span, usage) = try await reader.summary(
            of: .day,
            or: [.hour],
            flag: flag.key,
            by: .variation
        )
        let names =
            flag.variations.map(\.name).filter { $0 != flag.offVariation } + [flag.offVariation]
        self.span = span
        self.variations = names.compactMap { name in usage.groups.first { $0.name == name } }
        for name in self.variations.prefix(LineChart.kinds.count).map(\.name) {
            let question = UsageReader.Question(
                window: usage.window,
                flag: flag.key,
                variation: name
            )
            self.lines.append((name, try await reader.summary(question)))
        }
    }

    var html: HTML {
        guard self.context.may(.readUsage) else { return "" }
        let period =
            self.span == .hour
            ? self.say("last hour", "última hora") : self.say("last 24 hours", "últimas 24 horas")
        let nothing = self.say(
            "No application reported evaluations of this flag. SDKs report them automatically.",
            "Ninguna aplicación reportó evaluaciones de este flag. Los SDK las reportan automáticamente."
        )
        return """
            <section id="usage" aria-labelledby="results">
            <h2 id="results">\(self.say("Results", "Resultados")) <small>\(period)</small></h2>
            \(self.variations.isEmpty ? "<p class=\"after\">\(nothing)</p>" : self.results)</section>
            """
    }

    private var results: HTML {
        let drawer = UsageCharts(self.context, window: self.span.window(at: self.context.now))
        let charts = [UsageMeasure.errors, .latency].map { measure in
            var chart = drawer.chart(measure, self.lines, flag: self.flag.key)
            chart.headingLevel = 3
            return chart.html
        }
        let query = [
            ("flag", self.flag.key.rawValue), ("from", self.span.rawValue), ("by", "variation"),
        ]
        let table: HTML = """
            <table class="vars"><thead><tr><th>\(self.say("Variation", "Variación"))</th>\
            <th class="r">\(self.say("Users, all time", "Usuarios, histórico"))</th>\
            \(self.heads(of: Self.measures))</tr></thead>
            <tbody>\(each: self.variations, self.row)\(self.comparison)</tbody></table>
            """
        return """
            \(HTML.scrolling(self.say("Results by variation", "Resultados por variación"), table))
            <div class="charts">\(charts)</div>
            <div class="foot"><a href="\(self.link(.analytics, query: query))">\
            \(self.say("Open in Analytics", "Abrir en Analítica"))</a>\
            <a class="csv" href="\(self.link(.analytics, query: query + [("download", "breakdown")]))" download>\
            \(icon: .fall) \(self.say("Download CSV", "Descargar CSV"))</a></div>
            """
    }

    private func row(_ group: UsageSummary.Group) -> HTML {
        let users = self.store.totals(self.environment, self.flag.key)?.users { $0 == group.name }
        return """
            <tr><th scope="row">\(FlagWords.variation(group.name, of: self.flag))</th>\
            <td class="r num">\(self.format.whole(users ?? 0))</td>\
            \(self.cells(Self.measures, of: group.total))</tr>
            """
    }

    /// The differences between two variations.
    private var comparison: HTML {
        guard self.variations.count == 2 else { return "" }
        let (new, old) = (self.variations[0], self.variations[1])
        let cells = Self.measures.dropFirst().map { measure -> String in
            guard let with = measure.value(new.total), let without = measure.value(old.total) else {
                return "–"
            }
            let difference = self.format.signed(with - without, digits: measure == .errors ? 2 : 1)
            guard difference != "0" else { return self.say("same", "igual") }
            return switch measure {
            case .latency: "\(difference) ms"
            case .feedback: difference
            default: difference + self.say(" points", " puntos")
            }
        }
        return """
            <tr class="sumup"><th scope="row">\(new.name) \(self.say("against", "frente a")) \(old.name)</th>\
            <td></td><td></td>\(each: cells, { "<td class=\"r\">\($0)</td>" })</tr>
            """
    }
}
