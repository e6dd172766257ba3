internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// One change in the audit log: its sentence, its difference, and whether it can be undone.
struct AuditEntry: PanelView {
    let sentence: AuditSentence

    var context: PanelContext { self.sentence.context }
    private var row: AuditRow { self.sentence.row }

    var html: HTML {
        let row = self.row
        let isElsewhere = !row.environment.isEmpty && row.place != self.environment
        let open: HTML =
            "<a class=\"button\" href=\"\(self.sentence.objectLink ?? "")\">\(self.say("Open", "Abrir"))</a>"
        let difference = DifferenceView(context: self.context)
        return """
            <li id="entry-\(String(row.id))"><details><summary>\
            <time datetime="\(row.time.rfc3339)">\(self.format.clock(row.time))</time>\(self.icon)
            <span class="sentence">\(self.sentence.unlinked)</span>\(if: isElsewhere, self.badge(row.place))
            <small class="num">\(self.format.revision(row.revision))</small>\(icon: .down)</summary>
            <div class="more">\(if: !DifferenceView.sideEffects.contains(row.kind), difference.lines(self.sentence.before, self.sentence.after))
            \(self.sentence.experimentEntry?.details ?? "")
            <div class="acts">\(if: self.sentence.objectLink != nil, open)\(self.undo)</div>
            <small>\(RecordedActor(row.actor).words) · hash <code>\(String(row.hash.prefix(16)))</code></small></div></details></li>
            """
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
        do throws(InputError) {
            guard
                let write = try UndoEntryAction(context: self.context).writes(
                    undoing: self.sentence
                ).first
            else { return "" }
            let note = self.say(
                "Safe to undo: these fields still have the values of this change.",
                "Se puede deshacer: estos campos conservan los valores de este cambio."
            )
            let button = self.button(
                "\(icon: .undo)\(self.say("Undo…", "Deshacer…"))",
                UndoEntryAction.self,
                [("entry", String(self.row.id))]
            )
            let advice = self.whoMay(write.command.leastAction)
            return "\(if: advice == nil, button)<span class=\"any\">\(note) \(advice ?? "")</span>"
        } catch {
            return "<span class=\"any\">\(error.message)</span>"
        }
    }
}
