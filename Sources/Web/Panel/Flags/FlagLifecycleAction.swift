internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Markup
internal import Views

/// Pauses, retires, reopens, archives or deletes a flag.
struct FlagLifecycleAction: PanelAction {
    static let name = "flag-lifecycle"
    static let right = AccessAction.prepare
    let context: PanelContext

    private enum Move: String {
        case pause, resume, complete, reopen, archive, unarchive, delete

        var verb: (english: String, spanish: String) {
            switch self {
            case .pause: ("Pause", "Pausar")
            case .resume: ("Resume", "Reanudar")
            case .complete: ("Retire", "Retirar")
            case .reopen: ("Reopen", "Reabrir")
            case .archive: ("Archive", "Archivar")
            case .unarchive: ("Unarchive", "Desarchivar")
            case .delete: ("Delete", "Eliminar")
            }
        }
    }

    /// The menu with the moves that the flag's status allows.
    func menu(for flag: Flag) -> HTML {
        let moves: [Move] =
            switch flag.status {
            case _ where flag.isArchived: [.unarchive, .delete]
            case .draft, .completed: [.archive]
            case .active: [.pause, .complete, .archive]
            case .paused: [.resume, .complete, .archive]
            case .rolledBack: [.reopen, .archive]
            }
        let buttons = moves.map { move -> HTML in
            let right: AccessAction =
                move == .delete
                ? .manageTenancy : move == .archive && flag.status == .draft ? .prepare : .release
            return """
                <button name="do" value="\(move.rawValue)"\(self.needs(self.proposable(right)))>\(self.say(move.verb.english, move.verb.spanish))…</button>
                """
        }
        let experiment: HTML =
            "<a href=\"\(self.link(.experiments, "new", query: [("flag", flag.key.rawValue)]))\">\(ExperimentStartPage(self.context).title)…</a>"
        let clone = self.opener(
            self.tell("Clone…", "Clonar…"),
            dialog: "clone",
            needs: .prepare,
            class: ""
        )
        let isIdle = flag.isServing && flag.release == nil && flag.experiment == nil
        return """
            <details class="menu more"><summary class="button">\(self.say("More", "Más"))\(icon: .down)</summary>
            <form class="sheet" method="post" action="\(self.link(to: Self.self))">\
            \(HTML.hidden([("key", flag.key.rawValue)]))\(if: isIdle, experiment)\(if: self.hasChangeSets && !flag.isArchived, clone)\(buttons)</form></details>
            """
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        guard let move = Move(rawValue: form["do"]) else { throw Status.unreadableForm }
        let flag = try self.flag(named: form["key"])
        var change = PanelChange(
            title: "\(self.say(move.verb.english, move.verb.spanish)) \(flag.key)",
            verb: self.here(move.verb.english, move.verb.spanish),
            writes: [WriteRequest(command: self.command(move, flag), basedOn: flag.revision)],
            effect: self.effect(move, flag)
        )
        change.isDestructive = [.pause, .complete, .archive, .delete].contains(move)
        if move == .complete || move == .delete { change.confirmation = flag.key.rawValue }
        if move == .delete {
            change.isSensitive = true
            change.destination = { _ in self.link(.flags) }
        }
        return change
    }

    private func command(_ move: Move, _ flag: Flag) -> Command {
        var patch = FlagPatch()
        switch move {
        case .archive: return .archiveFlag(self.environment, flag.key)
        case .unarchive:
            return .restoreFlag(self.environment, flag.key, flag.definition, from: flag.revision)
        case .delete: return .tenancy(TenancyCommand(kind: .deleteFlag(self.environment, flag.key)))
        case .pause: patch.status = .paused
        case .resume: patch.status = .active
        case .complete: patch.status = .completed
        case .reopen: patch.status = .draft
        }
        return .updateFlag(self.environment, flag.key, patch)
    }

    private func effect(_ move: Move, _ flag: Flag) -> String {
        let off = self.say(
            "Everybody gets \(flag.offVariation).",
            "Todos reciben \(flag.offVariation)."
        )
        let final = self.say(" This cannot be undone.", " No se puede deshacer.")
        return switch move {
        case .pause, .reopen, .unarchive: off
        case .resume: ""
        case .complete where self.store.undoesCompletion:
            off
                + self.say(
                    " To undo it, restore a revision.",
                    " Para deshacerlo, restaura una revisión."
                )
        case .complete: off + final
        case .archive where flag.status == .draft:
            self.say(
                "Nobody has this draft. Applications that already ask for it will use the default in their code.",
                "Nadie tiene este borrador. Las aplicaciones que ya lo consultan usarán el valor predeterminado de su código."
            )
        case .archive:
            self.say(
                "Applications use the default in their code.",
                "Las aplicaciones usan el valor predeterminado de su código."
            )
        case .delete:
            self.say(
                "The key becomes free; the audit log stays.",
                "La clave queda libre; la auditoría se conserva."
            ) + final
        }
    }
}
