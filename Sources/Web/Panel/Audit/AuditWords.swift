internal import Flags

/// The actions and the kinds of objects of the history, in English and Spanish.
enum AuditWords {
    typealias Text = (english: String, spanish: String)

    /// Each kind with its name in a filter and in a sentence.
    static let kinds: [(id: String, plural: Text, definite: Text)] = [
        ("flag", ("Flags", "Flags"), ("the flag", "el flag")),
        ("segment", ("Segments", "Segmentos"), ("the segment", "el segmento")),
        ("release", ("Releases", "Lanzamientos"), ("the release of", "el lanzamiento de")),
        (
            "release_plan", ("Release plans", "Planes de lanzamiento"),
            ("the release plan", "el plan de lanzamiento")
        ),
        (
            "experiment", ("Experiments and guardrails", "Experimentos y guardrails"),
            ("the experiment on", "el experimento de")
        ),
        (
            "change_set", ("Change sets", "Conjuntos de cambios"),
            ("the change set", "el conjunto de cambios")
        ),
        ("metric", ("Saved metrics", "Métricas guardadas"), ("the metric", "la métrica")),
        (
            "event_settings", ("Settings of events", "Ajustes de eventos"),
            ("the keeping of events in", "el guardado de eventos en")
        ),
        (
            "event_erasure", ("Erasures of events", "Borrados de eventos"),
            ("the erasure of events in", "el borrado de eventos en")
        ),
        ("proposal", ("Proposals", "Propuestas"), ("a proposal for", "una propuesta para")),
        ("alert", ("Alerts", "Alertas"), ("an alert for", "una alerta de")),
        (
            "history", ("Pruned history", "Historial depurado"),
            ("old history of", "historial antiguo de")
        ),
        ("usage", ("Pruned usage", "Uso depurado"), ("old usage of", "datos de uso antiguos de")),
        ("retention", ("Retention", "Retención"), ("the retention of", "la retención de")),
        ("plan", ("Plans", "Planes"), ("the plan", "el plan")),
        ("company", ("Companies", "Empresas"), ("the company", "la empresa")),
        ("member", ("Members", "Miembros"), ("the member", "al miembro")),
        ("token", ("Tokens", "Tokens"), ("the token", "el token")),
        (
            "notification_channel", ("Notification channels", "Canales de notificaciones"),
            ("the notification channel", "el canal de notificaciones")
        ),
        ("environment", ("Environments", "Entornos"), ("the environment", "el entorno")),
        (
            "organization", ("Organizations", "Organizaciones"),
            ("the organization", "la organización")
        ),
        ("incident", ("Incidents", "Incidentes"), ("the incident", "el incidente")),
        ("cluster", ("Cluster", "Clúster"), ("the cluster by", "el clúster mediante")),
        ("certificate", ("Certificates", "Certificados"), ("the certificate", "el certificado")),
    ]

    private static let proposals: [HistoryAction: Text] = [
        .create: ("requested approval to change", "solicitó aprobación para cambiar"),
        .update: ("commented on the proposal to change", "comentó la propuesta para cambiar"),
        .releaseApprove: ("approved a change of", "aprobó un cambio de"),
        .complete: ("gave the last approval to change", "dio la última aprobación para cambiar"),
        .revoke: ("rejected the proposal to change", "rechazó la propuesta para cambiar"),
    ]

    /// The words between the actor and the name of the object.
    static func verb(_ name: String, kind: String) -> Text {
        let action = HistoryAction(rawValue: name) ?? .update
        if kind == "proposal", let text = self.proposals[action] { return text }
        if kind == "release", action == .rollback || action == .emergencyRollback {
            return ("rolled back the release of", "revirtió el lanzamiento de")
        }
        if kind == "alert", action == .create {
            return ("raised an alert for", "generó una alerta de")
        }
        let verb = self.verb(action)
        guard [.create, .update, .remove, .revoke, .acknowledge].contains(action) else {
            return verb
        }
        let noun: Text = self.kinds.first { $0.id == kind }?.definite ?? (kind, kind)
        return ("\(verb.english) \(noun.english)", "\(verb.spanish) \(noun.spanish)")
    }

    private static func verb(_ action: HistoryAction) -> Text {
        switch action {
        case .create: ("created", "creó")
        case .update: ("changed", "cambió")
        case .remove: ("removed", "eliminó")
        case .revoke: ("revoked", "revocó")
        case .acknowledge: ("acknowledged", "confirmó")
        case .enable: ("turned on", "encendió")
        case .disable: ("turned off", "apagó")
        case .rolloutUpdate: ("changed the percentage of", "cambió el porcentaje de")
        case .pause: ("paused", "pausó")
        case .resume: ("activated", "activó")
        case .complete: ("completed", "dio por terminado")
        case .rollback: ("restored an earlier revision of", "restauró una revisión anterior de")
        case .archive: ("archived", "archivó")
        case .reopen: ("reopened", "reabrió")
        case .emergencyRollback:
            ("ran an emergency rollback of", "hizo un rollback de emergencia de")
        case .scheduleStart: ("applied the start date of", "aplicó la fecha de inicio de")
        case .scheduleEnd: ("applied the end date of", "aplicó la fecha de fin de")
        case .overrideSet: ("set an override of", "definió un override de")
        case .overrideRemove: ("removed an override of", "quitó un override de")
        case .releaseStart: ("started the release of", "inició el lanzamiento de")
        case .releaseStep: ("began a release step of", "inició un paso del lanzamiento de")
        case .releaseApprove: ("approved a release step of", "aprobó un paso del lanzamiento de")
        case .releasePause: ("paused the release of", "pausó el lanzamiento de")
        case .releaseResume: ("resumed the release of", "reanudó el lanzamiento de")
        case .releaseSkip: ("skipped to the next step of", "adelantó el siguiente paso de")
        case .releaseAbort: ("aborted the release of", "abortó el lanzamiento de")
        case .releaseComplete: ("completed the release of", "terminó el lanzamiento de")
        }
    }
}
