internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The first page: health, key figures, open work and the latest changes.
struct OverviewPage: PanelPage {
    let context: PanelContext
    private let cluster: ClusterView
    private let overview: OverviewResponse
    private let activeCount: Int
    /// `nil` while the records cannot be read: the health must be shown even then.
    private var tiles: OverviewTiles?
    private var changes: [AuditRows.Group] = []

    init(_ context: PanelContext) async throws {
        let id = context.environment
        self.context = context
        let overview = try await context.ask(OverviewRequest(organization: id.organization))
        self.overview = overview
        self.cluster = try await ClusterView(context, overview: overview)
        self.activeCount = context.store.view(of: id)?.servingCount ?? 0
        guard self.cluster.local?.condition != .diskFull else { return }
        var latest = AuditRequest(organization: id.organization, environment: id.environment)
        // One change can have rows for its flag, its release and its alert.
        latest.limit = UInt32(PanelLimits.highlightsMax * 3)
        latest.newestFirst = true
        let rows = (try? await context.ask(latest))?.rows ?? []
        self.changes = AuditRows.groups(of: rows, nestsParts: true)
        self.tiles = try? await OverviewTiles(context)
    }

    var contents: HTML {
        let attention = AttentionList(self.context)
        return """
            \(self.cluster.verdict(unless: attention.warning))
            \(FirstSteps(context: self.context).html)
            <dl class="strip">\(self.figures(attention))</dl>
            \(attention.html)
            <div id="measures">\(self.tiles?.html ?? "")</div>
            <div class="cols"><section aria-labelledby="latest"><h2 id="latest">\(self.say("Latest changes", "Últimos cambios"))</h2>
            <ol class="log latest">\(each: self.changes.prefix(PanelLimits.highlightsMax), self.change)</ol>
            <div class="foot"><a href="\(self.link(.audit))">\(self.say("All changes", "Todos los cambios"))</a></div>
            </section>\(RegionUptimes(cluster: self.cluster).html)</div>
            """
    }

    func download(_ name: String) async throws -> WebResponse? {
        (name == "nodes" ? self.cluster.table : self.tiles?.table(name))?.download(as: name)
    }

    private func figures(_ attention: AttentionList) -> [HTML] {
        let flags = self.count(
            self.store.view(of: self.environment)?.unarchivedCount ?? 0,
            ("flag", "flags"),
            ("flag", "flags")
        )
        let plans = self.count(
            self.store.plans(of: self.environment.organization).count,
            ("plan", "plans"),
            ("plan", "planes")
        )
        let waiting = self.format.whole(attention.unapproved.count)
        let of = self.say("of ", "de ")
        return [
            self.figure(
                self.say("Active features", "Funciones activas"),
                self.format.whole(self.activeCount),
                of + flags,
                .flags
            ),
            self.figure(
                self.say("Pending releases", "Lanzamientos"),
                self.format.whole(attention.releases.count),
                self.say("\(waiting) to approve", "\(waiting) por aprobar"),
                .releases
            ),
            self.figure(
                self.say("Rollback alerts", "Alertas de rollback"),
                self.format.whole(attention.alerts.count(where: \.kind.isRollback)),
                self.say("not acknowledged", "sin confirmar"),
                .alerts
            ),
            self.figure(
                self.say("Companies", "Empresas"),
                self.format.whole(self.overview.companies),
                plans,
                .companies
            ),
            self.figure(
                self.say("Users", "Usuarios"),
                self.format.whole(self.overview.users),
                self.say("± 3 %, all environments", "± 3 %, todos los entornos"),
                .analytics
            ),
            self.uptimeFigure(self.overview.uptime),
        ]
    }

    private func figure(
        _ name: String,
        _ value: String,
        _ note: String,
        _ section: PanelSection
    ) -> HTML {
        """
        <div><dt>\(name)</dt><dd><a href="\(self.link(section))">\(value)</a><small>\(note)</small></dd></div>
        """
    }

    private func change(_ group: AuditRows.Group) -> HTML {
        let sentence = AuditSentence(context: self.context, row: group.row, parts: group.parts)
        let (row, lead) = (group.row, sentence.lead)
        var step = ""
        if lead.row.kind == "flag",
            case .number(let old)? = lead.before.fields["rollout_percentage"],
            case .number(let new)? = lead.after.fields["rollout_percentage"], old != new
        {
            let (from, to) = (
                self.format.percent(old / 100, digits: 3), self.format.percent(new / 100, digits: 3)
            )
            step = self.say(", from \(from) to \(to)", ", de \(from) a \(to)")
        }
        return """
            <li id="change-\(String(row.id))">\(self.format.time(row.time))\
            <span>\(sentence.linked)\(step)\(sentence.quotation)</span>\
            <small class="num">\(self.format.revision(row.revision))</small></li>
            """
    }
}
