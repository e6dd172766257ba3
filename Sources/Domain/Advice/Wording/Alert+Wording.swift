internal import FlagStore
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
