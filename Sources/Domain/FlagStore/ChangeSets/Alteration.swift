internal import Flags

/// A change that was made, as far as it can conflict with a waiting one.
struct Alteration: Sendable {
    private(set) var object: ChangedObject
    let actor: String
    let revision: Revision
    /// `nil` unless the object is a flag.
    var row: HistoryRow?
    /// `nil` for a flag.
    private var objectRow: ObjectHistoryRow?

    init?(_ effect: Effect) {
        switch effect {
        case .flag(let row):
            let key = row.after.key.rawValue
            self.object = ChangedObject(.flag, key, in: row.environment.environment)
            (self.actor, self.revision, self.row) = (row.actor, row.revision, row)
        case .history(let row):
            guard let kind = ChangedObject.Kind(rawValue: row.kindName) else { return nil }
            self.object = ChangedObject(
                kind,
                row.subject,
                in: kind == .segment ? row.environment : ""
            )
            (self.actor, self.revision, self.objectRow) = (row.actor, row.revision, row)
        default: return nil
        }
    }

    /// The same change, with the whole segment as the object of a part.
    var joined: Alteration {
        guard self.object.kind == .segment, let row = self.objectRow else { return self }
        let document = row.after == .null ? row.before : row.after
        var change = self
        change.object = ChangedObject(
            .segment,
            SegmentDefinition.wholeKey(of: row.subject, in: document),
            in: row.environment
        )
        return change
    }

    /// The key of the object, or of its part that was changed.
    var storedSubject: String { self.objectRow?.subject ?? self.object.subject }

    /// The versions of a stored segment; each is `nil` while it does not exist.
    var segments: (key: String, before: Segment?, after: Segment?)? {
        guard self.object.kind == .segment, let row = self.objectRow else { return nil }
        return (row.subject, try? Segment(document: row.before), try? Segment(document: row.after))
    }

    var conflict: ChangeConflict {
        ChangeConflict(
            kind: self.object.kind.rawValue,
            environment: self.object.environment,
            subject: self.object.subject,
            actor: self.actor,
            revision: self.revision
        )
    }
}

extension [Alteration] {
    /// The conflict with all changes of one object, of which there is at least one.
    var conflict: ChangeConflict {
        let last = self[self.endIndex - 1]
        var conflict = last.conflict
        if let before = self[0].row?.before, let after = last.row?.after {
            conflict.fields = after.changedFields(since: before).map(\.rawValue)
        }
        return conflict
    }
}
