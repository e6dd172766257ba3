internal import BanderaClientProtocol
internal import Flags
internal import Markup
internal import Service

/// One change in the audit log: its sentence, its difference, and the button that undoes it.
struct AuditEntry: PanelView {
    let sentence: AuditSentence
    /// The rows that are shown below that of a change set.
    var parts: [AuditRow] = []

    var context: PanelContext { self.sentence.context }
    private var row: AuditRow { self.sentence.row }

    var html: HTML {
        let row = self.row
        let isElsewhere = !row.environment.isEmpty && row.place != self.environment
        let open: HTML =
            "<a class=\"button\" href=\"\(self.sentence.objectLink ?? "")\">\(self.say("Open", "Abrir"))</a>"
        return """
            <li id="entry-\(String(row.id))"><details><summary>\
            <time datetime="\(row.time.rfc3339)">\(self.format.clock(row.time))</time>\(self.icon)
            <span class="sentence">\(self.sentence.unlinked)</span>\(if: isElsewhere, self.badge(row.place))
            <small class="num">\(self.format.revision(row.revision))</small>\(icon: .down)</summary>
            <div class="more">\(self.difference)
            \(self.sentence.experimentEntry?.details ?? "")
            <div class="acts">\(if: self.sentence.objectLink != nil, open)\(self.undo)</div>
            <small>\(RecordedActor(row.actor).words) · \(if: row.isPartOfSet, "\(self.say("change set", "conjunto de cambios")) \(row.changeSet.description) · ")hash <code>\(String(row.hash.prefix(16)))</code></small></div></details></li>
            """
    }

    private var difference: HTML {
        if let set = self.sentence.changeSet { return self.contents(of: set) }
        guard !DifferenceView.sideEffects.contains(self.row.kind) else { return "" }
        return DifferenceView(context: self.context).lines(
            self.sentence.before,
            self.sentence.after
        )
    }

    private func contents(of set: ChangeSet) -> HTML {
        let parts = self.parts.map {
            AuditEntry(sentence: AuditSentence(context: self.context, row: $0))
        }
        let flags =
            set.flags.joined(separator: ", ")
            + (set.flags.count < ChangeSetLimits.flagsNamedMax ? "" : "…")
        let facts: HTML = """
            \(if: !parts.isEmpty, "<ol>\(each: parts, { $0.html })</ol>")\
            \(if: parts.isEmpty && !flags.isEmpty, "<p>Flags: \(flags)</p>")
            """
        guard set.state == .applied else {
            guard let time = set.at else { return facts }
            return
                "<p>\(self.say("Scheduled for", "Programado para el")) \(self.format.day(time)), \(self.format.clock(time))</p>\(facts)"
        }
        guard parts.isEmpty || parts.count == PanelLimits.auditPartsMax else { return facts }
        let link = PanelAddress.link(
            toRevisions: min(set.firstRevision, set.revision)...set.revision,
            in: self.environment
        )
        return
            "\(facts)<p><a href=\"\(link)\">\(self.say("Show all changes", "Ver todos los cambios"))</a></p>"
    }

    private var icon: HTML {
        if self.row.action == HistoryAction.emergencyRollback.rawValue {
            return PanelIcon.undo.html(class: "i bad")
        }
        return (["member", "token"].contains(self.row.kind) ? PanelIcon.key : .check).html(
            class: "i dim"
        )
    }

    private var undo: HTML {
        if let set = self.sentence.changeSet {
            return set.state == .applied
                ? ChangeUndoAction(context: self.context).button(set.id) : ""
        }
        let row = self.row
        guard row.isUndoable, row.environment.isEmpty || row.place == self.environment else {
            return ""
        }
        return ChangeUndoAction(context: self.context).button(for: row)
    }
}
