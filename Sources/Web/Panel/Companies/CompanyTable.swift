internal import BanderaReleases
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// One page of companies, with the flags that each can get.
struct CompanyTable: PanelView {
    let context: PanelContext
    private let companies: [Company]
    private let plans: [Plan]
    private let view: EnvironmentView
    /// Newest first; empty if there are too many to evaluate for every row.
    private let flags: [FlagStore.StoredFlag]
    /// By the id of the company.
    private var overrideCounts: [String: Int] = [:]
    /// The last day with evaluations, by the id of the company.
    private var lastSeen: [String: Timestamp] = [:]

    init(_ context: PanelContext, _ companies: [Company], plans: [Plan], in view: EnvironmentView) {
        self.context = context
        self.companies = companies
        self.plans = plans
        self.view = view
        let all = view.flags()
        self.flags =
            all.count > PanelLimits.companyFlagsMax
            ? [] : all.sorted { $0.flag.createdRevision > $1.flag.createdRevision }
        for stored in all {
            for override in stored.flag.allOverrides where override.level == .company {
                self.overrideCounts[override.subject, default: 0] += 1
            }
        }
    }

    mutating func add(_ usage: UsageSummary) {
        let ids = Set(self.companies.map(\.id))
        for group in usage.groups where ids.contains(group.name) {
            self.lastSeen[group.name] = group.evaluations.keys.max().map(usage.window.start)
        }
    }

    var html: HTML {
        let count = self.flags.count
        let flags = self.tell(
            "<th>Flags available, of \(count)</th><th>Latest flag</th>",
            "<th>Flags disponibles, de \(count)</th><th>Flag más reciente</th>"
        )
        return """
            <table class="firms" id="companies"><thead><tr><th>\(self.say("Company", "Empresa"))</th><th>Plan</th>\
            <th>\(self.say("Region", "Región"))</th>\(if: count > 0, flags)<th>\(self.say("Attributes", "Atributos"))</th>\
            <th class="r">Overrides</th>\(if: !self.lastSeen.isEmpty, "<th>\(self.say("Last seen", "Último uso"))</th>")</tr></thead>
            <tbody>\(each: self.companies, self.row)</tbody></table>
            """
    }

    private func row(_ company: Company) -> HTML {
        let attributes = company.attributes.prefix(3).map {
            "\($0.name.prefix(30)): \(ValueText.text($0.value).prefix(30))"
        }
        // Days of usage are those of UTC; noon is the same date nearly everywhere.
        let day = self.lastSeen[company.id].map {
            self.format.day(min(self.context.now, $0.advanced(by: 43_200_000)))
        }
        let seen: HTML = "<td data-l=\"\(self.say("Last seen", "Último uso"))\">\(day ?? "")</td>"
        return """
            <tr id="company-\(company.id)"><th scope="row"><a href="\(self.link(.companies, company.id))" \
            title="\(company.title)">\(company.title)</a><small class="clip">\(company.id)</small></th>\
            <td class="clip">\(self.plans.first { $0.id == company.plan }?.title ?? "")</td><td class="clip">\(self.directory.name(of: company.region, .region))</td>\
            \(if: !self.flags.isEmpty, self.flagCells(company))<td class="clip any">\(attributes.joined(separator: ", "))</td>\
            <td class="r num" data-l="Overrides">\
            \(self.overrideCounts[company.id].map { self.format.whole($0) } ?? "")</td>\(if: !self.lastSeen.isEmpty, seen)</tr>
            """
    }

    private func flagCells(_ company: Company) -> HTML {
        let known = company.knownContext
        let available = self.flags.filter {
            FlagReach($0.compiled, for: known, in: self.view, now: self.context.now).isAvailable(
                $0.flag
            )
        }
        let latest = available.prefix(1).map(\.flag.key.rawValue)
        return """
            <td data-l="Flags">\(HTML.bar(Double(available.count) / Double(self.flags.count))) \
            <span class="num">\(available.count)</span></td>\
            <td class="clip">\(each: latest, { "<a class=\"code\" href=\"\(self.link(.flags, $0))\">\($0)</a>" })</td>
            """
    }
}
