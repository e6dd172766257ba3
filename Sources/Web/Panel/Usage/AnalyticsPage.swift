internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// Usage over time, and its breakdown.
struct AnalyticsPage: PanelPage {
    let context: PanelContext
    private let flag: FlagKey?
    private let span: UsageSpan
    private let usage: UsageSummary
    private let breakdown: UsageBreakdown

    init(_ context: PanelContext) async throws {
        self.context = context
        let key = context.parameter("flag").trimmed
        let flag = key.isEmpty ? nil : FlagKey(key)
        let grouping =
            UsageGrouping(rawValue: context.parameter("by")) ?? (key.isEmpty ? .flag : .variation)
        let chosen = UsageSpan(rawValue: context.parameter("from"))
        let reader = UsageReader(context: context)
        // Only the totals include users without a company, plan or region.
        let isTotal = grouping.dimension == .total
        let (span, usage) = try await reader.summary(
            of: chosen ?? .day,
            or: chosen == nil ? [.hour] : [],
            flag: flag,
            by: isTotal ? grouping : .flag
        )
        let question = UsageReader.Question(window: usage.window, flag: flag, grouping: grouping)
        self.breakdown = UsageBreakdown(
            context: context,
            question: question,
            usage: isTotal ? usage : try await reader.summary(question)
        )
        self.flag = flag
        self.span = span
        self.usage = usage
    }

    var scripts: [String] { ["charts.js"] }

    var contents: HTML {
        """
        <form data-filter action="\(self.context.address.link)">\(self.filters)
        <div id="figures">\(if: self.usage.isCut || self.breakdown.usage.isCut, self.incompleteNotice)\
        \(self.usage.isEmpty ? self.nothing : self.charts)</div>
        \(if: !self.usage.isEmpty, self.breakdown.html)\(UncountedSection(context: self.context).html)</form>
        """
    }

    func download(_ name: String) async throws -> WebResponse? {
        switch name {
        case "usage": return self.usage.table.download(as: name)
        case "breakdown": return try await self.breakdown.table().download(as: name)
        default: return nil
        }
    }

    private var filters: HTML {
        let typed = self.flag?.rawValue ?? ""
        let spans = UsageSpan.allCases.filter { $0 != .fortnight || $0 == self.span }.map {
            span -> HTML in
            """
            <label><input type="radio" name="from" value="\(span.rawValue)"\
            \(if: span == self.span, " checked")>\(self.name(of: span))</label>
            """
        }
        return """
            <div class="head wrap"><h1>\(self.title)</h1>
            <label class="search">\(icon: .search)<span class="sr">Flag</span>\
            <input type="text" name="flag" value="\(typed)" data-suggest="flag" autocomplete="off" \
            placeholder="\(self.say("All flags", "Todos los flags"))"></label>
            <fieldset class="seg words"><legend class="sr">\(self.say("Time range", "Periodo"))</legend>\
            \(spans)</fieldset>\(self.filterButton)</div>
            """
    }

    private var charts: HTML {
        let drawer = UsageCharts(self.context, window: self.usage.window)
        let step = self.format.duration(milliseconds: self.usage.window.stepMilliseconds)
        let legends: [(UsageMeasure, String)] = [
            (
                .evaluations,
                self.say(
                    "in total; each point counts \(step)",
                    "en total; cada punto cuenta \(step)"
                )
            ),
            (.errors, self.say("of evaluations", "de las evaluaciones")),
            (.latency, self.say("reported by applications", "según las aplicaciones")),
            (
                .adoption,
                self.say("of evaluations get the feature", "de las evaluaciones dan la función")
            ),
        ]
        let charts = legends.map { measure, legend in
            var chart = drawer.chart(measure, [(legend, self.usage)], flag: self.flag)
            chart.footer = self.csvLink("usage")
            return chart.html
        }
        return "<div class=\"charts four\">\(charts)</div>"
    }

    private var nothing: HTML {
        if let flag, self.store.flag(self.environment, flag) == nil {
            return self.empty(
                self.say("No flag has this key", "Ningún flag tiene esta clave"),
                self.say(
                    "Type a complete key, or clear the field to see all flags.",
                    "Escribe una clave completa o vacía el campo para ver todos los flags."
                )
            )
        }
        return self.empty(
            self.say("No usage in this period", "Sin uso en este periodo"),
            self.say(
                "Choose a longer period, or evaluate a flag with the SDK. Evaluations appear here within seconds.",
                "Elige un periodo más largo o evalúa un flag con el SDK. Las evaluaciones aparecen aquí en segundos."
            ),
            command: self.suggesting("token create my-app --role server_sdk")
        )
    }
}
