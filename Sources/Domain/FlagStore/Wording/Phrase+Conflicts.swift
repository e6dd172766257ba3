internal import Flags

/// Changes that are based on an outdated revision.
extension Phrase {
    static let baseRemoved = Phrase(
        en:
            "{0} was removed, or never there, but this is based on what it was at revision {1}: look again",
        es:
            "{0} se eliminó o nunca existió, pero este cambio se basa en su revisión {1}: revísalo de nuevo"
    )
    static let baseChangedByAt = Phrase(
        en:
            "{0} was changed by {1} at {2}, at revision {3}, after revision {4} that this is based on: look at it again",
        es:
            "{0} cambió en la revisión {3} ({1}, {2}), pero tu cambio se basa en la {4}: revísalo de nuevo"
    )
    static let baseChanged = Phrase(
        en:
            "{0} was changed, at revision {1}, after revision {2} that this is based on: look at it again",
        es: "{0} cambió en la revisión {1}, pero tu cambio se basa en la {2}: revísalo de nuevo"
    )
    static let baseLost = Phrase(
        en: "revision {0} was lost in a recovery of the cluster: read the object again",
        es: "la revisión {0} se perdió en una recuperación del clúster: vuelve a leer el objeto"
    )
    static let baseChangedBy = Phrase(
        en:
            "{0} was changed by {1}, at revision {2}, after revision {3} that this is based on: look at it again",
        es:
            "{0} cambió en la revisión {2} ({1}), pero tu cambio se basa en la {3}: revísalo de nuevo"
    )
    static let baseChangedAt = Phrase(
        en:
            "{0} was changed at {1}, at revision {2}, after revision {3} that this is based on: look at it again",
        es:
            "{0} cambió en la revisión {2} ({1}), pero tu cambio se basa en la {3}: revísalo de nuevo"
    )
    static let channelsOrSenders = Phrase(
        en: "notification channels or senders",
        es: "canales o remitentes de notificaciones"
    )
    static let openIncidents = Phrase(en: "open incidents", es: "incidentes abiertos")
}
