package import Flags

/// The words for an alert, in the panel, in notifications and on the command line.
extension Alert {
    /// The thing that a guardrail watched.
    package enum Guarded {
        case release
        case experiment
    }

    /// The kind as one word for tables and filters, the same in every language.
    package var label: String {
        self.isAboutSchedule ? "schedule_failed" : self.isWarning ? "warning" : self.kind.rawValue
    }

    /// Whether a scheduled change set did not run; the kind is that of a stopped release.
    package var isAboutSchedule: Bool { self.changeSet != .zero }

    /// The kind as a heading, such as "Emergency rollback".
    package var heading: Phrase {
        guard !self.isWarning else { return .warningHeading }
        guard !self.isAboutSchedule else { return .scheduleHeading }
        return switch self.kind {
        case .emergencyRollback: .emergencyHeading
        case .rollback: .rollbackHeading
        case .releaseStopped: .stoppedHeading
        }
    }

    /// The event as a sentence; `guarded` is `nil` unless a guardrail raised the alert.
    package func summary(guarded: Guarded?) -> Phrase {
        guard !self.isAboutSchedule else { return .scheduleDidNotRun(self.changeSet) }
        let entry: Phrase =
            switch (self.kind, guarded) {
            case (.emergencyRollback, _): .flagRolledBack
            case (.rollback, _): .flagRestored
            case (.releaseStopped, _) where self.isWarning: .warningAbout
            case (.releaseStopped, .release): .guardrailPausedRelease
            case (.releaseStopped, .experiment): .guardrailStoppedExperiment
            case (.releaseStopped, nil): .releaseWasStopped
            }
        return entry(self.flag)
    }
}

/// The stored message of an alert. It is English and part of the digest, so it must not change.
extension Alert {
    private static let reasonSeparator = ": "

    /// The start of the reason for an emergency rollback, which the alert has only in its message.
    package var rollbackReason: String {
        guard self.kind == .emergencyRollback else { return "" }
        return self.message.split(separator: Self.reasonSeparator, maxSplits: 1).dropFirst()
            .joined()
    }

    static func message(
        rollingBack key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) -> String {
        // The whole reason is in the history.
        let reason = String(stamp.reason.unicodeScalars.prefix(100))
        return "\(stamp.actor) rolled back flag \(key) in \(environment)"
            + (reason.isEmpty ? "" : Self.reasonSeparator + reason)
    }

    static func message(
        restoring key: FlagKey,
        in environment: EnvironmentID,
        to revision: Revision,
        _ stamp: CommandStamp
    ) -> String {
        "\(stamp.actor) made flag \(key) in \(environment) what it was at revision \(revision)"
    }

    static func message(
        endingReleaseAt step: Phrase,
        by row: HistoryRow,
        _ stamp: CommandStamp
    ) -> String {
        "the release of flag \(row.after.key) ended at step \(step), because "
            + "\(stamp.actor) changed the flag (\(row.action.rawValue))"
    }
}

extension Phrase {
    fileprivate static let warningHeading = Phrase(
        en: "Guardrail warning",
        es: "Advertencia de guardrail"
    )
    fileprivate static let emergencyHeading = Phrase(
        en: "Emergency rollback",
        es: "Rollback de emergencia"
    )
    fileprivate static let rollbackHeading = Phrase(en: "Rollback", es: "Rollback")
    fileprivate static let stoppedHeading = Phrase(
        en: "Release stopped",
        es: "Lanzamiento detenido"
    )
    fileprivate static let scheduleHeading = Phrase(
        en: "Scheduled change failed",
        es: "Cambio programado fallido"
    )
    fileprivate static let scheduleDidNotRun = Phrase(
        en: "The scheduled change set {0} did not run",
        es: "El conjunto de cambios programado {0} no se ejecutó"
    )
    fileprivate static let flagRolledBack = Phrase(
        en: "{0} was rolled back",
        es: "{0} fue revertido"
    )
    fileprivate static let flagRestored = Phrase(
        en: "{0} was restored to an earlier revision",
        es: "{0} fue restaurado a una revisión anterior"
    )
    fileprivate static let warningAbout = Phrase(
        en: "Warning about {0}",
        es: "Advertencia sobre {0}"
    )
    fileprivate static let guardrailPausedRelease = Phrase(
        en: "A guardrail paused the release of {0}",
        es: "Un guardrail pausó el lanzamiento de {0}"
    )
    fileprivate static let guardrailStoppedExperiment = Phrase(
        en: "A guardrail stopped the experiment on {0}",
        es: "Un guardrail detuvo el experimento de {0}"
    )
    fileprivate static let releaseWasStopped = Phrase(
        en: "The release of {0} was stopped",
        es: "Se detuvo el lanzamiento de {0}"
    )
}
