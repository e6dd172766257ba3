internal import Advice
internal import BanderaClientProtocol
internal import Experiments
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Views

/// The alerts of an environment, newest first.
struct AlertsPage: PanelPage {
    let context: PanelContext
    private let alerts: [Alert]

    init(_ context: PanelContext) {
        self.context = context
        self.alerts = context.alerts(includeAcknowledged: true)
    }

    var contents: HTML {
        let head: HTML = "<div class=\"head\"><h1>\(self.title)</h1></div>"
        guard !self.alerts.isEmpty else {
            let text = self.say(
                "A rollback, a stopped release, a guardrail or a scheduled change that cannot run raises an alert. It stays on the overview until somebody acknowledges it.",
                "Un rollback, un lanzamiento detenido, un guardrail o un cambio programado que no puede ejecutarse genera una alerta. Permanece en el resumen hasta que alguien la confirme."
            )
            return "\(head)\(self.empty(self.say("No alerts", "No hay alertas"), text))"
        }
        let pagination = Pagination(self.context, total: self.alerts.count)
        return
            "\(head)<ul class=\"todo requests\">\(each: self.alerts[pagination.range], self.row)</ul>\(pagination.footer(csv: "alerts"))"
    }

    func download(_ name: String) -> WebResponse? {
        guard name == "alerts" else { return nil }
        let rows = self.alerts.map {
            [
                $0.id.description, $0.kind.rawValue, $0.flag.rawValue, $0.message,
                $0.raisedAt.rfc3339, $0.raisedBy, $0.acknowledgedBy, String($0.isWarning),
            ]
        }
        return CSVTable(
            columns: [
                "id", "kind", "flag", "message", "raised_at", "raised_by", "acknowledged_by",
                "warning",
            ],
            rows: rows
        ).download(as: name)
    }

    private func row(_ alert: Alert) -> HTML {
        let words = AlertWords(context: self.context, alert: alert)
        return """
            <li id="alert-\(alert.id.description)">\(words.icon.html(class: alert.acknowledgedAt == nil ? "i " + words.tone : "i dim"))
            <div><p><b><a href="\(self.link(.alerts, alert.id.description))">\(words.title)</a></b>\(words.origin)\(words.reason)\(words.evidence.map { ". \($0)" } ?? HTML(""))</p></div>\(words.acknowledgement)</li>
            """
    }
}

/// An alert in words.
struct AlertWords: PanelView {
    let context: PanelContext
    let alert: Alert

    var title: String {
        if self.alert.changeSet != .zero {
            let subject = self.changeSet.map { self.say(" of ", " de ") + $0.title } ?? ""
            return self.say(
                "A scheduled change\(subject) did not run",
                "Un cambio programado\(subject) no se ejecutó"
            )
        }
        let guarded: Alert.Guarded? = self.cause.map {
            $0.experiment.isRelease ? .release : .experiment
        }
        return self.alert.summary(guarded: guarded).text(in: self.format.language)
    }

    private var changeSet: ChangeSetView? {
        self.store.changeSet(self.alert.changeSet, in: self.environment).map {
            ChangeSetView(context: self.context, set: $0)
        }
    }

    private var cause: AlertCause? { AlertCause(self.alert, in: self.store) }
    var icon: PanelIcon {
        if self.alert.changeSet != .zero { return .clock }
        return self.alert.isWarning ? .warn : self.alert.kind.isRollback ? .rolledBack : .paused
    }
    /// The class that colors the icon.
    var tone: String { self.alert.isWarning ? "warn" : "bad" }

    /// Why the cluster raised it; `nil` if a person did.
    var evidence: HTML? {
        if let view = self.changeSet, !view.set.problem.isEmpty {
            let problem = Phrase.failure(view.set.problem, in: self.alert.environment)
            let cause = view.conflict ?? .message(problem, in: self.format.language)
            return
                "\(self.say("It was scheduled for", "Estaba programado para el")) \(view.time). \(cause)."
        }
        guard let cause = self.cause else {
            return Principal(self.alert.raisedBy).isCluster
                ? self.clusterMessage(self.alert.phrase) : nil
        }
        return
            "\(self.sentence(cause.decision, of: cause.experiment)) \(GuardrailsView(context: self.context).reportLink(cause.experiment.id))"
    }

    /// Who and when.
    var origin: HTML {
        "\(self.person(self.alert.raisedBy)), \(self.format.time(self.alert.raisedAt))"
    }

    /// The reason that a person gave, to follow `origin`.
    var reason: String {
        let reason = Principal(self.alert.raisedBy).isCluster ? "" : self.alert.rollbackReason
        return reason.isEmpty ? "" : self.say(", “\(reason)”", ", «\(reason)»")
    }

    /// The button that acknowledges it, or who has done so.
    var acknowledgement: HTML {
        guard self.alert.acknowledgedAt == nil else {
            return
                "<small>\(self.say("Acknowledged by", "Vista por")) \(self.person(self.alert.acknowledgedBy))</small>"
        }
        return self.button(
            self.tell("Acknowledge", "Marcar como vista"),
            AlertAcknowledgeAction.self,
            [("id", self.alert.id.description)]
        )
    }
}

/// Acknowledges an alert.
struct AlertAcknowledgeAction: PanelAction {
    static let name = "alert-acknowledge"
    static let right = AccessAction.release
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        PanelChange(
            title: self.say("Alert acknowledged", "Alerta confirmada"),
            verb: "",
            writes: [
                WriteRequest(
                    command: .acknowledgeAlert(
                        self.environment.organization,
                        try form.revision("id")
                    )
                )
            ],
            isImmediate: true
        )
    }
}

extension PanelView {
    /// The alerts of this environment, newest first.
    func alerts(includeAcknowledged: Bool) -> [Alert] {
        self.store.alerts(in: self.environment, includeAcknowledged: includeAcknowledged)
    }
}
