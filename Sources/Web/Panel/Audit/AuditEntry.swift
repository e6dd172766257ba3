internal import BanderaClientProtocol
internal import Changes
internal import Flags
internal import Markup
internal import Views

/// One change in the audit log: its sentence, its difference, and the button that undoes it.
struct AuditEntry: PanelView {
    let sentence: AuditSentence
    /// The reason of the entry that it is a part of, which it does not repeat; `nil` if it is no part.
    var parentReason: String?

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
            <span class="sentence">\(self.parentReason == self.row.reason ? self.sentence.bare : self.sentence.unlinked)</span>\(if: isElsewhere, self.badge(row.place))
            <small class="num">\(self.format.revision(row.revision))</small>\(icon: .down)</summary>
            <div class="more">\(self.difference)
            \(self.sentence.experimentEntry?.details ?? "")\(if: self.sentence.changeSet == nil, self.parts)
            <div class="acts">\(if: self.sentence.objectLink != nil, open)\(self.undo)</div>
            <small>\(self.login(row.actor)) \(self.credential(of: row.actor)) · \(if: row.changeSet != .zero, "\(self.say("change set", "conjunto de cambios")) \(row.changeSet.description) · ")hash <code>\(String(row.hash.prefix(16)))</code></small></div></details></li>
            """
    }

    private var difference: HTML {
        if let set = self.sentence.changeSet { return self.contents(of: set) }
        if let set = self.sentence.proposedSet { return self.waiting(set) }
        guard self.sentence.accountEvent == nil else { return "" }
        guard !DifferenceView.sideEffects.contains(self.row.kind) else { return "" }
        return DifferenceView(context: self.context).lines(
            self.sentence.before,
            self.sentence.after
        )
    }

    private var parts: HTML {
        let entries = self.sentence.parts.map {
            AuditEntry(
                sentence: AuditSentence(context: self.context, row: $0),
                parentReason: self.row.reason
            ).html
        }
        return "\(if: !entries.isEmpty, "<ol>\(entries)</ol>")"
    }

    /// The time of a set that is not applied, and the link to its changes while it waits.
    private func waiting(_ set: ChangeSet) -> HTML {
        let view = ChangeSetView(context: self.context, set: set)
        let isWaiting = self.store.changeSet(set.id, in: self.environment)?.isWaiting == true
        return """
            \(if: set.at != nil, "<p>\(self.say("Scheduled for", "Programado para el")) \(view.time)</p>")\
            \(if: set.flags.count > 3, "<p>Flags: \(self.flagWords.some(set.flags, max: set.flags.count))\(if: set.flags.count == ChangeSetLimits.flagsNamedMax, "…")</p>")\
            \(if: isWaiting, "<p>\(view.allChanges)</p>")
            """
    }

    private func contents(of set: ChangeSet) -> HTML {
        let (parts, facts) = (self.sentence.parts, self.parts)
        guard set.state == .applied else { return "\(self.waiting(set))\(facts)" }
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
        if self.sentence.changeSet?.state == .failed { return PanelIcon.bad.html(class: "i bad") }
        return (["member", "token"].contains(self.row.kind) ? PanelIcon.key : .check).html(
            class: "i dim"
        )
    }

    private var undo: HTML {
        if let set = self.sentence.changeSet {
            return set.state == .applied
                ? ChangeUndoAction(context: self.context).button(for: set) : ""
        }
        let row = self.row
        guard self.parentReason == nil, row.isUndoable,
            row.environment.isEmpty || row.place == self.environment
        else {
            return ""
        }
        return ChangeUndoAction(context: self.context).button(for: row)
    }
}

extension PanelView {
    /// The credential of a recorded actor, in parentheses; empty if the row names none.
    func credential(of actor: String) -> String {
        let recorded = Principal(actor)
        return switch recorded.token {
        case SignIn.providerToken: self.say("(single sign-on)", "(inicio de sesión único)")
        case SignIn.passkeyToken: "(passkey)"
        case SignIn.passwordToken: self.say("(password)", "(contraseña)")
        case "":
            switch ActorID(recorded.actor) {
            case .operator: self.say("(operator)", "(operador)")
            case .token: "(token)"
            default: ""
            }
        default: "(token \(recorded.token))"
        }
    }
}
