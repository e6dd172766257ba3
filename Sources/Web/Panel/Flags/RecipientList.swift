internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Markup

/// The groups and exceptions of a flag, a row each, and the buttons that add one.
struct RecipientList: PanelView {
    let context: PanelContext
    private let flag: Flag
    private let rows: [RecipientRow]
    /// The change that made each exception.
    private let changes: [HistoryRow?]
    /// The keys of the groups at 100 % that are stored as rules.
    private let wholeGroups: Set<Set<Clause.Key>>

    init(_ context: PanelContext, flag: Flag) async {
        (self.context, self.flag) = (context, flag)
        self.rows = flag.isServing ? flag.listedRecipients : []
        let groups = FlagGroups(flag)
        self.wholeGroups = Set(groups.ownRules.filter(groups.isWholeGroup).map(\.clauses.key))
        let request = HistoryRequest(
            environment: context.environment,
            key: flag.key,
            limit: RecipientRow.historyRowsMax,
            before: .zero
        )
        let history =
            self.rows.contains(where: \.isException) ? try? await context.ask(request) : nil
        self.changes = self.rows.changes(in: history?.rows ?? [])
    }

    var html: HTML {
        guard self.flag.isServing else { return "" }
        let shown = self.rows.indices.prefix(PanelLimits.rowsMax)
        let buttons: HTML = """
            \(self.button("\(icon: .plus)\(self.say("Turn on for…", "Encender para…"))", FlagSwitchAction.self, self.fields("on")))
            \(self.button("\(icon: .x)\(self.say("Turn off for…", "Apagar para…"))", FlagSwitchAction.self, self.fields("off")))
            """
        return """
            <div id="recipients"><ul class="rules">\(each: shown, { "<li><p>\(self.line($0))</p>\(self.changeButton(self.rows[$0]))</li>" })
            \(if: self.rows.count > shown.count, "<li>\(self.more(self.rows.count - shown.count))</li>")</ul>
            \(if: self.hasChangeSets, "<div class=\"acts\">\(buttons)</div>")</div>
            """
    }

    /// The exceptions that list a user or are the rule that has decided for them, each with its origin.
    func exceptions(of user: EvaluationContext, decidedBy rule: Rule?) -> HTML {
        let own = self.rows.indices.filter { index in
            let condition = self.rows[index].group.condition
            let listed = condition.listedField.flatMap { user[$0] }
            return self.changes[index] != nil
                && (listed.map { condition[0].values.contains($0) } ?? (condition == rule?.clauses))
        }
        return "\(each: own, { "<p>\(self.line($0))</p>" })"
    }

    private func line(_ index: Int) -> HTML {
        let origin = self.changes[index].map { change -> HTML in
            " <small>\(self.person(change.actor)), \(self.format.time(change.time))\(self.reason(of: change))</small>"
        }
        let text = self.rows[index].line(names: self.flagWords.names).text(in: self.format.language)
        let sentence =
            self.rows[index].variation == nil
            ? text.prefix(1).uppercased() + text.dropFirst() : text
        return "\(sentence)\(origin ?? "")"
    }

    private func fields(_ side: String) -> [(String, String)] {
        [("switch", "\(side) \(self.flag.key)"), ("who", "some")]
    }

    /// Removes an exception, or opens the switch for the share of a group.
    private func changeButton(_ row: RecipientRow) -> HTML {
        let condition = row.group.condition
        guard self.hasChangeSets else { return "" }
        if row.isException {
            guard row.origin == .rule || row.origin == .list && condition.listedField != nil,
                !condition.isEmpty
            else { return "" }
            return self.button(
                self.tell("Remove…", "Quitar…"),
                FlagSwitchAction.self,
                self.fields("off", for: condition) + [("exception", "remove")],
                class: "link"
            )
        }
        let isWhole = row.origin == .rule && self.wholeGroups.contains(condition.key)
        guard isWhole || [.group, .rollout].contains(row.origin), self.flag.release == nil,
            self.flag.targeting.weights.isEmpty
        else { return "" }
        return self.button(
            self.tell("Change percentage…", "Cambiar porcentaje…"),
            FlagSwitchAction.self,
            self.fields("on", for: condition) + [
                ("rollout", row.group.share.description), ("group", "fixed"),
            ],
            class: "link"
        )
    }

    private func fields(_ side: String, for condition: [Clause]) -> [(String, String)] {
        // Named users take no percentage.
        let users =
            side == "off" && condition.listedField == Flag.targetingKeyName
            ? condition[0].texts : []
        let (lists, rest) = (users.isEmpty ? condition : []).audienceAndRest
        let named = [
            ("plans", lists.plans), ("roles", lists.roles), ("regions", lists.regions),
            ("companies", lists.companies), ("users", users),
        ]
        return self.fields(side)
            + named.map { ($0, $1.map(ValueText.line).joined(separator: "\n")) }
            + [("condition", rest.isEmpty ? "" : rest.text)]
    }
}
