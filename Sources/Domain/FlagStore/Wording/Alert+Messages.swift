package import Flags

/// The stored message of an alert. It is English and part of the digest, so it must not change.
extension Alert {
    static func message(
        rollingBack key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) -> String {
        // The whole reason is in the history.
        let reason = String(stamp.reason.unicodeScalars.prefix(100))
        let entry: Phrase = reason.isEmpty ? .alertRollback : .alertRollbackBecause
        return entry(stamp.actor, key, environment, reason).english
    }

    static func message(
        restoring key: FlagKey,
        in environment: EnvironmentID,
        to revision: Revision,
        _ stamp: CommandStamp
    ) -> String {
        Phrase.alertRestore(stamp.actor, key, environment, revision).english
    }

    static func message(
        endingReleaseAt step: Phrase,
        by row: HistoryRow,
        _ stamp: CommandStamp
    ) -> String {
        Phrase.alertReleaseEnded(row.after.key, step, stamp.actor, row.action.rawValue).english
    }
}

extension Phrase {
    package static let alertRollback = Phrase(
        en: "{0} rolled back flag {1} in {2}",
        es: "{0} hizo rollback del flag {1} en {2}"
    )
    package static let alertRollbackBecause = Phrase(
        en: "{0} rolled back flag {1} in {2}: {3}",
        es: "{0} hizo rollback del flag {1} en {2}: {3}"
    )
    package static let alertRestore = Phrase(
        en: "{0} made flag {1} in {2} what it was at revision {3}",
        es: "{0} restauró el flag {1} en {2} a la revisión {3}"
    )
    package static let alertReleaseEnded = Phrase(
        en: "the release of flag {0} ended at step {1}, because {2} changed the flag ({3})",
        es: "el lanzamiento del flag {0} terminó en el paso {1} porque {2} cambió el flag ({3})"
    )
}
