internal import Flags

/// The words between an actor and the objects of a change set.
extension AuditWords {
    /// The operations that make change sets: as a deed, and as a thing that waits.
    private static let sources: [String: (done: Text, noun: Text)] = [
        "promote": (("promoted", "promovió"), ("the promotion of", "la promoción de")),
        "clone": (("cloned a flag as", "clonó un flag como"), ("the clone", "el clon")),
        "import": (("imported", "importó"), ("the import of", "la importación de")),
        "retry": (
            ("retried the release of", "reintentó el lanzamiento de"),
            ("retrying the release of", "el reintento del lanzamiento de")
        ),
        "undo": (
            ("undid a change of", "deshizo un cambio de"),
            ("undoing a change of", "la reversión de un cambio de")
        ),
        "apply": (
            ("applied a file to", "aplicó un archivo a"),
            ("a file's changes of", "los cambios de un archivo en")
        ),
    ]

    /// The words for a set that reached its state.
    static func verb(_ set: ChangeSet) -> Text {
        switch set.state {
        case .scheduled: self.about(set, "scheduled", "programó")
        case .cancelled: self.about(set, "cancelled", "canceló")
        case .failed: self.about(set, "could not apply", "no pudo aplicar")
        case .applied, .proposed, .staging: self.sources[set.source]?.done ?? self.deed(of: set)
        }
    }

    /// The words for an action on a proposal; `set` is `nil` if it proposes a single change.
    static func verb(proposal action: String, of set: ChangeSet?, isByAuthor: Bool) -> Text {
        let known = HistoryAction(rawValue: action)
        if known == .revoke, isByAuthor {
            return ("withdrew the proposal to change", "retiró la propuesta para cambiar")
        }
        guard let set, known == .create else { return self.verb(action, kind: "proposal") }
        return self.about(set, "requested approval for", "solicitó aprobación para")
    }

    private static func deed(of set: ChangeSet) -> Text {
        switch Set(set.objectCounts.map(\.action)) {
        case ["create"]: ("created", "creó")
        case ["archive"]: ("archived", "archivó")
        default: ("changed", "cambió")
        }
    }

    private static func about(_ set: ChangeSet, _ english: String, _ spanish: String) -> Text {
        let noun: Text = self.sources[set.source]?.noun ?? ("a change of", "un cambio de")
        return ("\(english) \(noun.english)", "\(spanish) \(noun.spanish)")
    }
}
