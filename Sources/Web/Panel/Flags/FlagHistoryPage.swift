internal import BanderaClientProtocol
internal import Experiments
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The changes of a flag, newest first.
struct FlagHistoryPage: PanelPage {
    let context: PanelContext
    private let flag: Flag
    private let history: HistoryResponse

    init(_ context: PanelContext) async throws {
        try await self.init(context, limit: PanelLimits.rowsMax)
    }

    init(_ context: PanelContext, limit: Int) async throws {
        self.context = context
        self.flag = try context.flag(named: context.address.rest[0])
        let before = Revision(min(UInt64(context.parameter("before")) ?? 0, 1 << 59))
        self.history = try await context.ask(
            HistoryRequest(
                environment: context.environment,
                key: self.flag.key,
                limit: UInt32(limit),
                before: before
            )
        )
    }

    var title: String { self.say("History of \(self.flag.key)", "Historial de \(self.flag.key)") }

    var contents: HTML {
        "\(self.flagCrumbs(self.flag.key))<div class=\"head\"><h1>\(self.title)</h1></div>\(self.list)"
    }

    /// The rows, with links to older ones and to the audit log, which downloads them.
    var list: HTML {
        let key = self.flag.key.rawValue
        let older = self.link(
            .flags,
            key,
            "history",
            query: [("before", self.history.rows.last?.revision.description ?? "")]
        )
        return """
            <ol class="past">\(each: self.history.rows, self.row)</ol>
            \(if: self.history.isPruned, self.prunedNotice)
            <div class="foot">\(if: self.history.hasMore, "<a href=\"\(older)\">\(self.say("Older changes", "Cambios anteriores"))</a>")
            <a href="\(self.link(.audit, query: [("subject", key)]))">\(self.say("Open in the audit log", "Abrir en la auditoría"))</a></div>
            """
    }

    private func row(_ row: HistoryRow) -> HTML {
        let words = FlagChangeWords(
            context: self.context,
            action: row.action.rawValue,
            before: row.before?.document ?? .null,
            after: row.after.document,
            flags: row.before.map { ($0, row.after) }
        ).words
        let difference = row.before.map {
            DifferenceView(context: self.context).lines($0.document, row.after.document)
        }
        return """
            <li id="r\(row.revision.description)">\(self.format.time(row.time))
            <div><p><b>\(self.person(row.actor))</b> \(words.verb) \(self.flag.key.rawValue)\(words.fields)\
            \(self.reason(of: row))</p>\(difference ?? "")</div>
            <small class="num">\(self.format.revision(row.revision))</small><div>\(self.control(row))</div></li>
            """
    }

    private func control(_ row: HistoryRow) -> HTML {
        guard row.revision < self.flag.revision else {
            let isSafe =
                row.before?.status == row.after.status
                && row.before?.isArchived == row.after.isArchived
                && row.before?.release == nil && row.after.release == nil
                && row.before?.phase == row.after.phase
            return isSafe
                ? ChangeUndoAction(context: self.context).button(row.revision)
                : "<span class=\"any\">\(self.say("current", "actual"))</span>"
        }
        // Only a rollback or a completion leads back to a draft.
        let status = self.flag.status
        guard
            row.after.status == status || status == .rolledBack
                || status == .completed && self.store.undoesCompletion
                || (status != .completed && row.after.status != .draft)
        else { return "" }
        let fields = [("key", self.flag.key.rawValue), ("revision", row.revision.description)]
        return self.button(self.tell("Restore…", "Restaurar…"), FlagRestoreAction.self, fields)
    }
}

extension PanelView {
    /// The reason of a flag's change, or the decision of the guardrail that made it.
    func reason(of row: HistoryRow) -> HTML {
        self.reason(row.reason, of: row.actor) {
            let cause = self.store.alert(row.revision).flatMap { AlertCause($0, in: self.store) }
            return cause.map { self.sentence($0.decision, of: $0.experiment) }
        }
    }
}
