internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// Scheduled changes, running releases with their controls, and the timeline.
struct ReleasesPage: PanelPage {
    let context: PanelContext
    /// Unfinished ones first.
    private let releases: [Release]
    /// Empty while the node cannot analyze them: the controls must work without them.
    private let measurements: [Experiment]
    /// By release; only the newest ones have charts here, and all have them in their reports.
    private var charts: [Revision: ReleaseCharts] = [:]

    init(_ context: PanelContext) async {
        self.context = context
        let all = context.store.releases(in: context.environment)
        self.releases = all.filter(\.isUnfinished) + all.filter { !$0.isUnfinished }
        let isGuarded = all.contains { $0.isUnfinished && $0.isGuarded }
        self.measurements =
            isGuarded ? (try? await context.experiments(includeFinished: false)) ?? [] : []
        for measurement in self.measurements.filter(\.isRelease).prefix(PanelLimits.highlightsMax) {
            self.charts[measurement.id] = await ReleaseCharts(context, measurement)
        }
    }

    var scripts: [String] { ["charts.js"] }

    var contents: HTML {
        let proposed = self.store.proposals(in: self.environment, includeFinished: false).count
        let start = ReleaseStartPage.link(self.context, flag: "")
        let coming = ComingChanges(self.context)
        let text = self.count(
            proposed,
            ("change waits for approval", "changes wait for approval"),
            ("cambio espera aprobación", "cambios esperan aprobación")
        )
        let notice = HTML.notice(.people, "<p><a href=\"\(self.link(.approvals))\">\(text)</a></p>")
        let waiting: HTML = "<div id=\"waiting\">\(if: proposed > 0, notice)</div>\(coming.html)"
        let pagination = Pagination(self.context, total: self.releases.count)
        let shown = Array(self.releases[pagination.range])
        let timeline = ReleaseTimeline(
            self.context,
            releases: shown,
            coming: coming.sets.filter { coming.problems[$0.id] == nil }
        )
        guard !timeline.isEmpty else {
            let text = self.say(
                "A release raises the percentage of a flag step by step, and waits for time or approvals in between.",
                "Un lanzamiento sube el porcentaje de un flag paso a paso, y entre pasos espera tiempo o aprobaciones."
            )
            return """
                <div class="head"><h1>\(self.title)</h1></div>\(waiting)
                \(self.empty(self.say("No releases yet", "Aún no hay lanzamientos"), text, action: start))
                """
        }
        return """
            <div class="head"><h1>\(self.title)</h1>\(start)</div>\(waiting)
            \(each: shown.filter(\.isUnfinished), { RunningRelease(self.context, $0, measurements: self.measurements)?.html(charts: self.charts[$0.id]) ?? "" })
            \(timeline.html)
            \(if: !self.releases.isEmpty, pagination.footer(csv: "releases"))
            """
    }

    func download(_ name: String) -> WebResponse? {
        guard name == "releases" else { return nil }
        let rows = self.releases.map { release in
            [
                release.flag.rawValue, release.state.rawValue, String(Int(release.step) + 1),
                ReleaseWords(context: self.context).plan(release.plan),
                release.startedBy, release.startedAt.rfc3339, release.finishedAt?.rfc3339 ?? "",
            ]
        }
        return CSVTable(
            columns: ["flag", "state", "step", "plan", "started_by", "started_at", "finished_at"],
            rows: rows
        ).download(as: name)
    }
}
