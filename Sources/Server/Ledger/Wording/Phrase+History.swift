internal import Flags

/// Revisions that the history cannot show.
extension Phrase {
    static let revisionLost = Phrase(
        en: "revision {0} was lost in a recovery or restore: the last one kept is {1}",
        es:
            "la revisión {0} se perdió en una recuperación o restauración: la última conservada es {1}"
    )
    static let tooFarBack = Phrase(
        en:
            "{0}: more than {1} changes were made since revision {2}: read single flags, or choose a later revision",
        es:
            "{0}: hubo más de {1} cambios desde la revisión {2}: consulta flags individuales o elige una revisión posterior"
    )
    static let historyPruned = Phrase(
        en: "the history up to revision {0} was pruned: choose a later revision or time",
        es: "el historial hasta la revisión {0} se depuró: elige una revisión o una hora posterior"
    )
    static let revisionTimePruned = Phrase(
        en:
            "the time of revision {0} was pruned: choose a revision that the history lists, or a time",
        es: "la hora de la revisión {0} se depuró: elige una revisión del historial o una hora"
    )
    static let environmentRemovedAt = Phrase(
        en: "the environment {0} was removed at revision {1}: choose a later one",
        es: "el entorno {0} se eliminó en la revisión {1}: elige una posterior"
    )
}
