internal import BanderaClientProtocol
internal import Flags
internal import Gateway
internal import Ledger
internal import Markup
internal import Views

/// The releases of a month or a quarter, on one printed page.
struct ReportPage: PanelPage {
    let context: PanelContext
    private let period: ReportPeriod
    private let tally: ReleaseTally
    private let tallyBefore: ReleaseTally
    private let usage: UsageSummary
    private let usageBefore: UsageSummary
    private let weeks: WeeksChart
    private let uptime: Uptime?
    private let isCut: Bool

    init(_ context: PanelContext) async throws {
        let periods = ReportPeriod.recent(at: context.now)
        let chosen = context.parameter("period")
        guard let period = periods.first(where: { chosen.isEmpty || $0.id == chosen }) else {
            throw InputError(
                context.say(
                    "Reports cover the last 12 months and the last 4 quarters.",
                    "Los informes cubren los últimos 12 meses y los últimos 4 trimestres."
                )
            )
        }
        let reader = UsageReader(context: context)
        let weeks = period.weeks(at: context.now)
        let history = try await reader.activations(
            since: min(weeks.start(0), period.previous.range.lowerBound)
        )
        self.context = context
        self.period = period
        self.tally = ReleaseTally(history, in: period.range)
        self.tallyBefore = ReleaseTally(history, in: period.previous.range)
        self.usage = try await reader.summary(UsageReader.Question(window: period.window))
        self.usageBefore = try await reader.summary(
            UsageReader.Question(window: period.previous.window)
        )
        self.weeks = WeeksChart(context, history, window: weeks)
        var overview = OverviewRequest(organization: context.environment.organization)
        (overview.from, overview.to) = (period.range.lowerBound, period.range.upperBound)
        self.uptime = try await context.ask(overview).uptime
        self.isCut = history.isCut || self.usage.isCut || self.usageBefore.isCut
    }

    var style: String { "desk" }

    var contents: HTML {
        let language = self.format.language
        let choices = ReportPeriod.recent(at: self.context.now).map {
            ($0.id, $0.name(in: language))
        }
        let name = self.period.name(in: language)
        let isOpen = self.period.range.contains(self.context.now)
        let lists = ReportLists(context: self.context)
        let method = self.say(
            "A feature is released when its flag becomes active and enabled. Periods are in UTC.",
            "Una función se lanza cuando su flag queda activo y encendido. Los periodos están en UTC."
        )
        return """
            <div class="head noprint"><form data-filter action="\(self.context.address.link)">\
            <select name="period" aria-label="\(self.say("Period", "Periodo"))">\
            \(HTML.options(choices, chosen: self.period.id))</select> \(self.filterButton)</form>
            <button class="button go scripted" type="button" data-print>\(icon: .print)\
            \(self.say("Print, or save as PDF", "Imprimir o guardar en PDF"))</button></div>
            <article class="sheetof"><header><span><b>\(self.context.organization?.title ?? "")</b> \
            \(self.placeName(self.environment))</span><span>\(self.say("Releases in", "Lanzamientos en")) \(name)\
            \(isOpen ? self.say(", to date", ", a la fecha") : "")</span></header>
            <h1>\(self.headline)</h1>\(if: self.isCut, self.incompleteNotice)
            <dl class="strip">\(self.figures)</dl>
            \(self.weeks.html)\(lists.highlights(self.usage, released: self.tally.released, in: self.period.range))
            <div class="cols">\(lists.rolledBack(self.tally))\(lists.next)</div>
            <footer>\(self.format.moment(self.context.now)), \(self.format.revision(self.store.applied)). \(method)</footer>
            </article>
            """
    }

    func download(_ name: String) async throws -> WebResponse? {
        switch name {
        case "weeks": self.weeks.table.download(as: name)
        case "features":
            UsageMeasure.table(by: "flag", self.usage.groups.map { ($0.name, $0.total) }).download(
                as: name
            )
        default: nil
        }
    }

    private var headline: String {
        let (released, rolledBack) = (self.tally.released.count, self.tally.rollbacks.count)
        let first =
            released == 0
            ? self.say("No features were released.", "No se lanzaron funciones.")
            : self.count(
                released,
                ("feature was released.", "features were released."),
                ("función se lanzó.", "funciones se lanzaron.")
            )
        let second =
            rolledBack == 0
            ? self.say("None was rolled back.", "Ninguna se revirtió.")
            : self.count(
                rolledBack,
                ("was rolled back.", "were rolled back."),
                ("se revirtió.", "se revirtieron.")
            )
        return "\(first) \(second)"
    }

    private var figures: [HTML] {
        let counts = [
            (
                self.say("Features released", "Funciones lanzadas"), self.tally.released.count,
                self.tallyBefore.released.count
            ),
            (
                self.say("Rolled back", "Revertidas"), self.tally.rollbacks.count,
                self.tallyBefore.rollbacks.count
            ),
        ].map { ($0, self.format.whole($1), self.format.whole($2)) }
        let measures = [UsageMeasure.evaluations].map {
            (
                self.name(of: $0), self.text($0, of: self.usage.total),
                self.text($0, of: self.usageBefore.total)
            )
        }
        let previous = self.say("in ", "en ") + self.period.previous.name(in: self.format.language)
        let uptime = (
            self.say("Uptime", "Disponibilidad"), self.percent(of: self.uptime?.cluster),
            self.note(on: self.uptime, whole: "")
        )
        let compared = (counts + measures).map { ($0.0, $0.1, "\($0.2) \(previous)") }
        return (compared + [uptime]).map { name, now, note in
            """
            <div><dt>\(name)</dt><dd><span class="big">\(now)</span><small>\(note)</small></dd></div>
            """
        }
    }
}
