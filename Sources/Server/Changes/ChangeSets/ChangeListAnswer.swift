package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Service

extension ChangeRequest: ChangeSetRequest {
    package var readsRecords: Bool {
        self.changes.contains(where: \.command.isRestore)
    }

    package func draft(in context: PlanningContext) throws(Status) -> ChangeDraft {
        // The last part that set each field, override or whole object.
        var setters: [Setting: Int] = [:]
        for (index, write) in self.changes.enumerated() {
            let part = ChangePart(write.command)
            for aspect in part.aspects {
                let setting = Setting(object: part.object, aspect: aspect)
                guard let other = setters.updateValue(index, forKey: setting),
                    !self.changes[other].command.agrees(with: write.command, on: aspect)
                else { continue }
                let what: Phrase =
                    aspect.isEmpty ? part.phrase : .fieldOf(Phrase.fieldNames(aspect), part.phrase)
                throw .invalid(.partsConflict(other + 1, index + 1, what))
            }
        }
        let writes = try self.changes.dividingLists(in: context)
        guard self.source == ChangeSet.listSource,
            context.store.cluster.format >= FormatLevel.fifth, let place = writes.first?.part.place,
            context.caller.authority.permits(.readFlags, in: place),
            let patch = writes.patch({ context.store.segment(place, $0) })
        else { return ChangeDraft(writes, source: self.source) }
        var draft = ChangeDraft([], source: ChangeSet.listSource)
        draft.patch = patch.parts(basedOn: nil)
        return draft
    }
}

private struct Setting: Hashable {
    let object: ChangedObject
    let aspect: String
}

extension ChangePart {
    /// The fields or the override that it sets; an empty name stands for the whole object.
    ///
    /// The status is none of them: a flag can have to pass through one on the way to another.
    fileprivate var aspects: [String] {
        switch self.command {
        case .updateFlag(_, _, let patch):
            patch.fields.inOrder.filter { $0 != .status }.map(\.rawValue)
        case .setOverride(_, _, let override):
            ["override \(override.level.rawValue) \(override.subject)"]
        default: self.isAllowed && self.object.kind != .flag ? [""] : []
        }
    }
}

extension Command {
    fileprivate func agrees(with other: Command, on aspect: String) -> Bool {
        guard case .updateFlag(_, _, let own) = self, case .updateFlag(_, _, let others) = other,
            let field = Flag.Field(rawValue: aspect)
        else { return self == other }
        return !own.values.changes(since: others.values).contains(field)
    }
}
