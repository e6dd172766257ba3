internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import Flags
internal import Views

/// Creates or changes a segment.
struct SegmentSaveAction: PanelAction {
    static let name = "segment-save"
    static let right = AccessAction.prepare
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let key = form["key"]
        var draft = SegmentDefinition(
            key: key,
            name: form.exact("name"),
            description: form.exact("description"),
            attribute: form["attribute"],
            included: form.texts("included"),
            excluded: form.texts("excluded"),
            rules: try form.groups("rule").map(RuleFields(context: self.context).clauses)
        )
        let current = form.has("_base") ? try self.segment(named: key) : nil
        self.directory.resolve(
            &draft,
            from: current?.definition,
            literal: form.quoted(["included", "excluded", "values"])
        )
        guard current != nil || self.store.segment(self.environment, key) == nil else {
            throw InputError(
                self.say("The segment \(key) exists already.", "El segmento \(key) ya existe."),
                code: .alreadyExists
            )
        }
        let merged =
            try current.map { try form.merge(draft, with: $0.definition, by: $0.updatedBy) }
            ?? draft
        let write = WriteRequest(
            command: .putSegment(self.environment, merged),
            basedOn: current?.revision ?? .zero
        )
        var change = PanelChange(
            title: self.say("Save \(key)", "Guardar \(key)"),
            verb: self.here("Save", "Guardar"),
            writes: merged == current?.definition ? [] : [write],
            destination: { _ in self.link(.segments, key) }
        )
        change.sentences = draft.rules.map { ("rule", self.flagWords.clauses($0)) }
        return change
    }
}

/// Deletes a segment that nothing uses.
struct SegmentRemoveAction: PanelAction {
    static let name = "segment-remove"
    static let right = AccessAction.prepare
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let segment = try self.segment(named: form["key"])
        return PanelChange(
            title: self.say("Delete \(segment.key)", "Eliminar \(segment.key)"),
            verb: self.here("Delete", "Eliminar"),
            writes: [
                WriteRequest(
                    command: .removeSegment(self.environment, key: segment.key),
                    basedOn: segment.revision
                )
            ],
            destination: { _ in self.link(.segments) },
            isDestructive: true
        )
    }
}

extension PanelView {
    func segment(named key: String) throws -> Segment {
        guard let segment = self.store.segment(self.environment, key) else {
            throw InputError(
                self.say(
                    "There is no segment “\(key)” in \(self.environment).",
                    "No existe el segmento «\(key)» en \(self.environment)."
                ),
                code: .notFound
            )
        }
        return segment
    }

    /// The flags that depend on a segment, directly or not.
    func flags(using segment: String) -> [FlagKey] {
        let change = Change(
            revision: .zero,
            environment: self.environment,
            item: .segmentRemoved(segment)
        )
        return self.store.flags(affectedBy: [change], in: self.environment)
    }
}
