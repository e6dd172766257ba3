internal import BanderaClientProtocol
internal import Flags
internal import Gateway
internal import Insights
internal import Markup

/// The whole platform: its uptime, and all organizations ranked by what needs attention.
struct PlatformPage: PanelPage {
    let context: PanelContext
    private let cluster: ClusterView
    private let ranking: RankOrganizationsResponse
    private let pages: Pagination

    init(_ context: PanelContext) async throws {
        var request = RankOrganizationsRequest(
            search: context.parameter("q"),
            limit: UInt32(PanelLimits.rowsMax)
        )
        request.offset = UInt32(
            clamping: Pagination(context, total: Int(Int32.max)).range.lowerBound
        )
        var ranking = try await context.ask(request)
        let pages = Pagination(context, total: Int(ranking.matching))
        if pages.range.lowerBound != request.offset {
            request.offset = UInt32(pages.range.lowerBound)
            ranking = try await context.ask(request)
        }
        self.context = context
        self.cluster = try await ClusterView(context)
        self.ranking = ranking
        self.pages = pages
    }

    var contents: HTML {
        let title = self.say("Organizations", "Organizaciones")
        let table: HTML = """
            <table class="firms ranking" id="ranking"><thead><tr><th>\(self.say("Organization", "Organización"))</th>\
            <th>\(self.say("Needs attention", "Requiere atención"))</th><th class="r">Flags</th>\
            <th class="r">\(self.say("Companies", "Empresas"))</th><th class="r">\(self.say("Memory", "Memoria"))</th>\
            <th class="r">\(self.say("Disk", "Disco"))</th></tr></thead>
            <tbody>\(each: self.ranking.organizations, self.row)</tbody></table>
            """
        let none = self.noMatch(
            self.say("No organization matches", "Ninguna organización coincide")
        )
        let search = self.searchField(
            self.say("Search organizations", "Buscar organizaciones"),
            placeholder: self.say("Name, ID or host", "Nombre, ID o dominio")
        )
        return """
            \(self.cluster.verdict(unless: self.headline))
            <dl class="strip">\(self.uptimeFigure(self.cluster.uptime))\(self.figures)</dl>
            <section id="all"><h2>\(title) <small>\(self.say("most urgent first", "las más urgentes primero"))</small></h2>
            <form class="filters" id="filters" role="search" data-filter>\(search)\(self.filterButton)</form>
            \(self.ranking.matching == 0 ? none : HTML.scrolling(title, table))\(self.pages.footer(csv: nil))</section>
            <div class="cols">\(RegionUptimes(cluster: self.cluster).html)</div>
            """
    }

    private var headline: String? {
        guard self.ranking.needingAttention > 0 else { return nil }
        return self.count(
            self.ranking.needingAttention,
            ("organization needs attention", "organizations need attention"),
            ("organización requiere atención", "organizaciones requieren atención")
        )
    }

    private var figures: [HTML] {
        let total = self.ranking.total
        let open = self.say("not acknowledged", "sin confirmar")
        let isSearch = !self.context.parameter("q").isEmpty
        let figures: [(String, UInt64, String)] = [
            (
                self.say("Organizations", "Organizaciones"), self.ranking.matching,
                isSearch
                    ? self.say("match the search", "coinciden") : self.say("in all", "en total")
            ),
            ("Rollbacks", total.rollbacks, open),
            (
                self.say("Other alerts", "Otras alertas"),
                total.failedSchedules + total.otherAlerts, open
            ),
            (
                self.say("Quotas", "Cuotas"), total.tightQuotas,
                self.say("at 90 % or more", "al 90 % o más")
            ),
            (
                self.say("Approvals", "Aprobaciones"), total.approvals,
                self.say("waiting", "pendientes")
            ),
        ]
        return figures.map { name, number, note in
            "<div><dt>\(name)</dt><dd><b>\(self.format.whole(number))</b><small>\(note)</small></dd></div>"
        }
    }

    private func row(_ row: RankedOrganization) -> HTML {
        let place = EnvironmentID(organization: row.id, environment: row.environment)
        let link =
            !row.environment.isEmpty
            ? PanelAddress(place, .overview).link
            : row.open.tightQuotas > 0 ? self.organizationLink(row.id) : PanelAddress.link([row.id])
        let reasons = self.reasons(row.open)
        let icon: PanelIcon = row.open.rollbacks > 0 ? .rolledBack : .warn
        let state: HTML =
            reasons.isEmpty
            ? "<span class=\"any\">\(self.say("Nothing", "Nada"))</span>"
            : "<span class=\"state \(icon.rawValue)\">\(icon: icon)\(reasons.joined(separator: ", "))</span>"
        return """
            <tr id="rank-\(row.id)"><th scope="row"><a href="\(link)">\(row.name.isEmpty ? row.id : row.name)</a>\
            <small>\(row.id)</small></th><td>\(state)</td>\
            <td class="r num" data-l="Flags">\(self.used(row.flags, of: row.flagQuota))</td>\
            <td class="r num" data-l="\(self.say("Companies", "Empresas"))">\(self.used(row.companies, of: row.companyQuota))</td>\
            <td class="r num" data-l="\(self.say("Memory", "Memoria"))">\(self.used(row.budget?.memory))</td>\
            <td class="r num" data-l="\(self.say("Disk", "Disco"))">\(self.used(row.budget?.disk))</td></tr>
            """
    }

    private func used(_ count: UInt64, of quota: UInt64) -> HTML {
        let text = self.format.whole(count) + (quota == 0 ? "" : " / \(self.format.whole(quota))")
        return OpenWork.isTight(count, of: quota) ? "<b>\(text)</b>" : "\(text)"
    }

    private func used(_ budget: ByteBudget?) -> HTML {
        guard let budget else { return "" }
        return budget.isTight ? "<b>\(budget.text)</b>" : "\(budget.text)"
    }

    private func reasons(_ work: OpenWork) -> [String] {
        let kinds: [(UInt64, (String, String), (String, String))] = [
            (work.rollbacks, ("rollback", "rollbacks"), ("rollback", "rollbacks")),
            (
                work.failedSchedules, ("failed scheduled change", "failed scheduled changes"),
                ("cambio programado fallido", "cambios programados fallidos")
            ),
            (work.otherAlerts, ("alert", "alerts"), ("alerta", "alertas")),
            (
                work.tightQuotas, ("quota near its limit", "quotas near their limits"),
                ("cuota cerca del límite", "cuotas cerca del límite")
            ),
            (
                work.approvals, ("waiting approval", "waiting approvals"),
                ("aprobación pendiente", "aprobaciones pendientes")
            ),
            (
                work.pausedReleases, ("paused release", "paused releases"),
                ("lanzamiento en pausa", "lanzamientos en pausa")
            ),
        ]
        return kinds.filter { $0.0 > 0 }.map { self.count($0.0, $0.1, $0.2) }
    }
}
