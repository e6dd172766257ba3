internal import BanderaUsage
internal import Changes
internal import Flags
internal import Markup
internal import Views

/// The table of usage by flag, variation, company, plan or region.
struct UsageBreakdown: PanelView {
    private static let measures: [UsageMeasure] = [.errors, .latency, .adoption, .conversions]

    let context: PanelContext
    let question: UsageReader.Question
    let usage: UsageSummary

    var html: HTML {
        let grouping = self.question.grouping
        let tabs = UsageGrouping.allCases.map { choice -> HTML in
            """
            <label><input type="radio" name="by" value="\(choice.rawValue)"\
            \(if: choice == grouping, " checked")><span>\(self.label(choice))</span></label>
            """
        }
        let users = self.say("Users, all time", "Usuarios, histórico")
        let total = self.usage.total
        let table: HTML = """
            <table><thead><tr><th>\(self.label(grouping))</th><th>\(self.name(of: .evaluations))</th>\
            <th><span class="sr">\(self.say("Trend", "Tendencia"))</span></th>\(self.heads(of: Self.measures))\
            \(if: self.hasUsers, "<th class=\"r\">\(users)</th>")</tr></thead>
            <tbody>\(each: Self.rows(of: self.usage), { self.row($0, among: total) })</tbody></table>
            """
        let note =
            self.usage.isEmpty
            ? self.say(
                "Set \(grouping.rawValue) in the evaluation context to see this breakdown.",
                "Incluye \(grouping.rawValue) en el contexto de evaluación para ver este desglose."
            )
            : self.say(
                "Users are estimated to about 3 %, for each flag and its variations.",
                "Los usuarios se estiman con un error cercano al 3 %, por flag y sus variaciones."
            )
        return """
            <section class="by" id="breakdown" aria-labelledby="by"><h2 id="by">\(self.say("Breakdown", "Desglose"))</h2>
            <fieldset class="tabs"><legend class="sr">\(self.say("By", "Por"))</legend>\(tabs)</fieldset>
            \(self.filterButton)\(HTML.scrolling(self.label(grouping), table))
            <div class="foot"><p>\(note)</p>\(self.csvLink("breakdown"))</div></section>
            """
    }

    /// The table for download, which has more rows than the page.
    func table() async throws -> CSVTable {
        var question = self.question
        question.groupsMax = PanelLimits.usageDownloadGroupsMax
        let rows = Self.rows(of: try await UsageReader(context: self.context).summary(question))
        return UsageMeasure.table(by: question.grouping.rawValue, rows.map { ($0.name, $0.total) })
    }

    private static func rows(of usage: UsageSummary) -> [UsageSummary.Group] {
        usage.groups + (usage.rest.total.counts.isEmpty ? [] : [usage.rest])
    }

    private var hasUsers: Bool {
        self.question.grouping == .flag
            || (self.question.grouping == .variation && self.question.flag != nil)
    }

    private func row(_ group: UsageSummary.Group, among all: UsageFigures) -> HTML {
        let share =
            group.total.evaluations / max(1, self.usage.groups.first?.total.evaluations ?? 0)
        let warning: HTML = """
            \(PanelIcon.warn.html(class: "i warn"))<span class="sr">\(self.say("High:", "Alto:"))</span>
            """
        return """
            <tr><th scope="row" class="clip">\(self.heading(group.name))</th>\
            <td class="amount"><span class="num">\(self.text(.evaluations, of: group.total))</span>\
            \(if: group.name != UsageRow.others, .bar(share))</td>\
            <td>\(Sparkline(counts: self.usage.trend(of: group)).small)</td>\
            <td class="r num">\(if: group.total.hasManyErrors(among: all), warning) \
            \(self.text(.errors, of: group.total))</td>\
            \(self.cells(Array(Self.measures.dropFirst()), of: group.total))\
            \(if: self.hasUsers, "<td class=\"r num\">\(self.users(group.name))</td>")</tr>
            """
    }

    private func users(_ name: String) -> String {
        guard name != UsageRow.others,
            let totals = self.store.totals(self.environment, self.question.flag ?? FlagKey(name))
        else { return "–" }
        return self.format.whole(totals.users { self.question.grouping == .flag || $0 == name })
    }

    private func heading(_ name: String) -> HTML {
        switch self.question.grouping {
        case _ where name == UsageRow.others: return self.tell("All others", "Los demás")
        case _ where name.isEmpty: return self.tell("None", "Ninguna")
        case .flag:
            return
                "<a href=\"\(self.link(changing: ["flag": name, "by": "variation"]))\">\(name)</a>"
        default:
            return
                "\(self.directory.name(of: name, NameKind(attribute: self.question.grouping.rawValue)))"
        }
    }

    private func label(_ grouping: UsageGrouping) -> String {
        switch grouping {
        case .flag: "Flag"
        case .variation: self.say("Variation", "Variación")
        case .company: self.say("Company", "Empresa")
        case .plan: "Plan"
        case .region: self.say("Region", "Región")
        }
    }
}
