internal import Advice
internal import FlagStore
internal import Flags

/// An event in words, as plain text.
struct EventText {
    let event: NotificationEvent
    let language: Language

    /// One line.
    var title: String {
        let drill = self.event.drill
        return drill.isEmpty
            ? self.summary : "[\(self.say("Drill", "Simulacro")) \(drill)] \(self.summary)"
    }

    private var summary: String {
        if let set = self.event.changeSet, set.objectCount > 1 { return self.title(of: set) }
        let flag =
            self.event.flag.map { "\($0.key) \(self.say("in", "en")) \($0.environment)" } ?? ""
        return switch self.event.subject {
        case .alert(let alert) where alert.isAboutSchedule:
            "\(alert.heading.text(in: self.language)): \(self.say("change set", "conjunto de cambios")) "
                + "\(alert.changeSet) \(self.say("in", "en")) \(alert.environment)"
        case .alert(let alert): "\(alert.heading.text(in: self.language)): \(flag)"
        case .approval(let approval): approval.title.text(in: self.language)
        case .flag(_, _, HistoryAction.create.rawValue):
            "\(self.say("Flag created", "Flag creado")): \(flag)"
        case .flag(_, _, HistoryAction.archive.rawValue):
            "\(self.say("Flag archived", "Flag archivado")): \(flag)"
        case .flag(_, _, HistoryAction.remove.rawValue):
            "\(self.say("Flag deleted", "Flag eliminado")): \(flag)"
        case .flag where self.event.impact?.affectsUsers == false:
            "\(self.say("Flag edited, no effect on users", "Flag editado, sin efecto en los usuarios")): \(flag)"
        case .flag: "\(self.say("Flag changed", "Flag modificado")): \(flag)"
        case .incident(let incident): self.title(of: incident)
        case .test(let node):
            self.say("Test message from node \(node)", "Mensaje de prueba del nodo \(node)")
        }
    }

    /// Lines such as `Reason: checkout fails`.
    var details: [String] {
        var facts = [
            (self.say("By", "Por"), self.event.actor),
            (self.say("Reason", "Motivo"), self.reason.text(in: self.language)),
        ]
        switch self.event.subject {
        case .alert(let alert)
        where alert.kind != .emergencyRollback && alert.message != self.event.reason:
            // The stored message is in English.
            if self.language == .english {
                facts.append((self.say("Details", "Detalles"), alert.message))
            }
        case .approval(let approval):
            if approval.author != self.event.actor {
                facts.append((self.say("Requested by", "Solicitud de"), approval.author))
            }
            if approval.kind == ChangeSet.kind {
                facts.append(("Flags", approval.flags.joined(separator: ", ")))
            }
        case .flag(_, _, let action):
            facts +=
                self.event.changeSet.map(self.facts) ?? [
                    (self.say("Action", "Acción"), self.name(of: action)),
                    (
                        self.say("Segment", "Segmento"),
                        SegmentDefinition.shownKey(of: self.event.segment)
                    ),
                ]
            for note in self.event.impact?.notes ?? [] where note.kind != .unchanged {
                facts.append((self.say("Effect", "Efecto"), note.text.text(in: self.language)))
            }
        case .incident(let incident) where !incident.isResolved:
            facts.append((self.say("Expiry", "Vencimiento"), incident.expiresAt?.rfc3339 ?? ""))
        default: break
        }
        facts.append((self.say("Time", "Hora"), self.event.time.rfc3339))
        return facts.filter { !$0.1.isEmpty }.map { "\($0): \(Self.line($1))" }
    }

    private var reason: Phrase {
        guard case .alert(let alert) = self.event.subject, alert.isAboutSchedule else {
            return RecordedReason(self.event.reason).phrase
        }
        return .failure(self.event.reason, in: alert.environment)
    }

    private func name(of action: String) -> String {
        self.say(action, HistoryAction(rawValue: action)?.spanish ?? action)
    }

    /// Shortens a text and keeps it on one line, so that it cannot imitate other lines.
    static func line(_ text: String) -> String {
        var line = ""
        for (index, scalar) in text.unicodeScalars.enumerated() {
            guard index < NotificationLimits.textScalarsMax else { return line + "…" }
            let properties = scalar.properties
            let isBlank =
                properties.isWhitespace || properties.isBidiControl
                || properties.generalCategory == .control
            line.unicodeScalars.append(isBlank ? " " : scalar)
        }
        return line
    }

    private func title(of set: ReportedChangeSet) -> String {
        let organization = self.event.flag?.environment.organization ?? ""
        let places = set.environments.map { "\(organization)/\($0)" }.joined(separator: ", ")
        let isIdle = self.event.impact?.affectsUsers == false
        return self.say(
            "Change set \(set.id) applied\(isIdle ? ", no effect on users" : ""): "
                + "\(set.objectCount) changes in \(places)",
            "Conjunto de cambios \(set.id) aplicado\(isIdle ? ", sin efecto en los usuarios" : ""): "
                + "\(set.objectCount) cambios en \(places)"
        )
    }

    private func facts(of set: ReportedChangeSet) -> [(String, String)] {
        func list(_ keys: [String]) -> String {
            let rest = keys.count - ChangeSetLimits.flagsNamedMax
            return keys.prefix(ChangeSetLimits.flagsNamedMax).joined(separator: ", ")
                + (rest > 0 ? self.say(" and \(rest) more", " y \(rest) más") : "")
        }
        let counts = set.objectCounts.map { tally in
            let kind = tally.kind == "flag" ? "flag" : self.say("segment", "segmento")
            return
                "\(self.name(of: tally.action)) (\(tally.count) \(kind)\(tally.count == 1 ? "" : "s"))"
        }
        let segments = Set(set.segments.map(SegmentDefinition.shownKey)).sorted()
        return [
            // The title of a single change names its flag instead.
            (self.say("Change set", "Conjunto de cambios"), set.objectCount > 1 ? "" : "\(set.id)"),
            (self.say("Changes", "Cambios"), counts.joined(separator: ", ")),
            ("Flags", list(set.flags)), (self.say("Segments", "Segmentos"), list(segments)),
        ]
    }

    private func title(of incident: NodeIncident) -> String {
        let node = self.say("Node", "El nodo") + " \(incident.node) "
        let certificate = self.say(
            "Certificate \"\(incident.certificate)\" of node \(incident.node) ",
            "El certificado \"\(incident.certificate)\" del nodo \(incident.node) "
        )
        return switch (incident.kind, incident.isResolved, incident.cause) {
        case (_, true, NodeIncident.removed): node + self.say("was removed", "fue retirado")
        case (.nodeUnhealthy, true, _): node + self.say("is healthy again", "se recuperó")
        case (.nodeUnhealthy, _, "unreachable"): node + self.say("is unreachable", "no responde")
        case (.nodeUnhealthy, _, "disk_full"):
            node + self.say("has a full disk", "tiene el disco lleno")
        case (.nodeUnhealthy, _, NodeIncident.brokenLink):
            node + self.say("has a broken link to node", "tiene un enlace roto con el nodo")
                + " \(incident.peer ?? 0)"
        case (.nodeUnhealthy, _, _): node + self.say("is behind the leader", "está atrasado")
        case (.noLeader, true, _): node + self.say("has a leader again", "vuelve a tener líder")
        case (.noLeader, _, _):
            node
                + self.say(
                    "has no leader and rejects writes",
                    "no tiene líder y rechaza escrituras"
                )
        case (.backupFailing, true, _):
            node + self.say("no longer reports backup errors", "ya no informa errores de respaldo")
        case (.backupFailing, _, _):
            node
                + self.say(
                    "cannot make scheduled backups",
                    "no puede hacer los respaldos programados"
                )
        case (.certificateExpiring, true, _): certificate + self.say("was renewed", "fue renovado")
        case (.certificateExpiring, _, NodeIncident.expired):
            certificate + self.say("has expired", "venció")
        case (.certificateExpiring, _, _): certificate + self.say("expires soon", "vence pronto")
        }
    }

    private func say(_ english: String, _ spanish: String) -> String {
        self.language.either(english, spanish)
    }
}
