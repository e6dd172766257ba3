internal import BanderaClientProtocol
internal import BanderaWire
internal import Experiments
internal import Flags
internal import Markup
internal import Views

/// The parts that the pages about raw events share.
struct EventsFrame: PanelView {
    /// The periods, by their names in addresses, in hours.
    private static let hours: [String: Int64] = ["1h": 1, "": 24, "7d": 7 * 24, "30d": 30 * 24]

    let context: PanelContext
    let settings: EventSettingsResponse

    init(_ context: PanelContext) async throws {
        self.context = context
        self.settings = try await context.ask(
            EventSettingsRequest(environment: context.environment, atLeast: context.store.applied)
        )
    }

    var isKeeping: Bool { self.settings.days > 0 }

    /// The events that the address selects.
    var request: RawEventsRequest {
        let parameter = self.context.parameter
        let from = Self.hours[parameter("period")].map {
            self.context.now.advanced(by: -$0 * 3_600_000)
        }
        return RawEventsRequest(
            environment: self.environment,
            from: from ?? Timestamp(milliseconds: 0),
            flag: parameter("flag").trimmed,
            name: parameter("name").trimmed,
            user: parameter("user").trimmed,
            company: parameter("company").trimmed,
            after: parameter("after"),
            limit: 50,
            atLeast: self.store.applied
        )
    }

    /// A page with its heading; without kept events, the first step instead of `body`.
    func html(_ body: HTML, needsEvents: Bool = true) -> HTML {
        let pages = [
            ("", self.say("Events", "Eventos")), ("breakdown", self.say("Breakdown", "Desglose")),
            ("metrics", self.say("Saved metrics", "Métricas guardadas")),
        ]
        let current = self.context.address.rest.first ?? ""
        let links = pages.filter { $0.0 != current }.map { name, label -> HTML in
            "<a class=\"button\" href=\"\(name.isEmpty ? self.link(.events) : self.link(.events, name))\">\(label)</a>"
        }
        let (keep, erase) = (
            EventSettingsAction(context: self.context), EventEraseAction(context: self.context)
        )
        let start = self.empty(
            self.say("This environment keeps no events", "Este entorno no guarda eventos"),
            self.say(
                "Keep each evaluation, error and outcome to see who had it, to split metrics by plan or region, and to export them.",
                "Guarda cada evaluación, error y resultado para ver quién lo tuvo, dividir las métricas por plan o región y exportarlos."
            ),
            command: self.suggesting("events keep --days 30")
        )
        return """
            <div class="head"><h1>\(pages.first { $0.0 == current }?.1 ?? "")</h1><div class="acts">\(links)\(keep.opener)\(erase.opener)</div></div>
            <div class="raw">\(self.isKeeping || !needsEvents ? body : start)</div>\(keep.dialog(self.settings))\(erase.dialog)
            """
    }

    /// A text input of a `form[data-filter]`.
    func input(_ name: String, _ label: String) -> HTML {
        """
        <label class="search">\(icon: .search)<span class="sr">\(label)</span>\
        <input type="search" name="\(name)" value="\(self.context.parameter(name))" autocomplete="off" placeholder="\(label)"></label>
        """
    }

    var periodFilter: HTML {
        let periods = [
            ("1h", self.say("Last hour", "Última hora")),
            ("7d", self.say("Last 7 days", "Últimos 7 días")),
            ("30d", self.say("Last 30 days", "Últimos 30 días")),
            ("all", self.say("All that is kept", "Todo lo guardado")),
        ]
        return self.filter("period", any: self.say("Last 24 hours", "Últimas 24 horas"), periods)
    }

    func notices(_ gaps: EventGaps, _ warnings: [Phrase] = []) -> HTML {
        "\(each: gaps.warnings + warnings, { .notice(.warn, .message($0, in: self.format.language)) })"
    }
}

extension PanelView {
    /// Metrics by segment and variation; with comparisons, also their findings.
    func table(
        _ results: [MetricResult],
        by dimension: UsageDimension,
        comparisons: Int,
        label: String
    ) -> HTML {
        let (columns, rows) = self.wording.table(
            results,
            by: dimension,
            isComparison: comparisons > 0
        )
        let body = rows.map { row -> HTML in
            "<tr>\(each: zip(row, columns), { "<td\(if: $1.isNumeric, " class=\"num\"")>\($0)</td>" })</tr>"
        }
        let head = columns.map { column -> HTML in
            "<th scope=\"col\"\(if: column.isNumeric, " class=\"num\"")>\(column.heading)</th>"
        }
        return """
            \(HTML.scrolling(label, "<table><thead><tr>\(head)</tr></thead><tbody>\(body)</tbody></table>"))\
            \(if: comparisons > 1, "<p class=\"after\">\(self.wording.correction(for: comparisons))</p>")
            """
    }
}
