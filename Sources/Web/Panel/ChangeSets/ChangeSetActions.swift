internal import BanderaClientProtocol
internal import Changes
internal import Flags
internal import Markup
internal import Service
internal import TimeZones
internal import Views

/// Cancels a scheduled change set.
struct ChangeSetCancelAction: PanelAction {
    static let name = "change-set-cancel"
    static let right = AccessAction.readReleases
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let set = try self.existing(self.store.changeSet(form.revision("id"), in: self.environment))
        let view = ChangeSetView(context: self.context, set: set)
        let command = TenancyCommand(kind: .cancelChangeSet(set.organization, set.id))
        return PanelChange(
            title: self.say(
                "Cancel the scheduled change of \(view.title)",
                "Cancelar el cambio programado de \(view.title)"
            ),
            verb: self.say("Cancel the change", "Cancelar el cambio"),
            writes: [WriteRequest(command: .tenancy(command))],
            effect: self.say(
                "None of its changes will be made.",
                "No se hará ninguno de sus cambios."
            ),
            summary: "<div><p>\(view.time)</p>\(view.difference())</div>",
            isDestructive: true
        )
    }
}

/// Takes over a proposal or a schedule, or moves it to another time.
struct ChangeResubmitAction: PanelAction {
    static let name = "change-resubmit"
    static let right = AccessAction.prepare
    let context: PanelContext

    /// The button, whose review starts with the change's own time.
    func button(_ id: Revision, by author: String, at time: Timestamp?, isBlocked: Bool) -> HTML {
        guard self.store.format >= FormatLevel.fourth else { return "" }
        let local = time.map { String(self.context.organizationFormat.zone.rfc3339($0).prefix(16)) }
        return self.button(
            isBlocked ? self.tell("Take over…", "Asumir…") : self.tell("Move…", "Mover…"),
            Self.self,
            [("id", id.description)] + (local.map { [("_when", "later"), ("_at", $0)] } ?? []),
            needs: author == self.context.caller.actor ? .prepare : .release
        )
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let id = try form.revision("id")
        var change = PanelChange(
            title: self.say("Take over or move change \(id)", "Asumir o mover el cambio \(id)"),
            verb: self.here("Save", "Guardar"),
            writes: [],
            effect: self.say(
                "A change in your name replaces it. Earlier approvals do not carry over.",
                "Un cambio a tu nombre lo reemplaza. Las aprobaciones anteriores no se conservan."
            )
        )
        change.request = ResubmitRequest(
            organization: self.environment.organization,
            id: id,
            terms: ChangeTerms(at: form["_when"] == "now" ? ResubmitRequest.now : "")
        )
        return change
    }
}

/// Takes back a change set, or a single change.
struct ChangeUndoAction: PanelAction {
    static let name = "change-undo"
    static let right = AccessAction.prepare
    let context: PanelContext

    /// The button for the ID of a set, or the revision of a change.
    func button(_ id: Revision) -> HTML {
        self.button(
            self.tell("Undo…", "Deshacer…"),
            Self.self,
            [("id", id.description)],
            class: "link"
        )
    }

    /// The button for an applied set; the rights in its environment decide.
    func button(for set: ChangeSet) -> HTML {
        let isShared = set.counts.contains { ["company", "plan"].contains($0.kind) }
        let place = set.places.first { !self.context.moved(to: $0).may(.prepare) }
        return Self(context: place.map { self.context.moved(to: $0) } ?? self.context).button(
            "\(icon: .undo)\(self.say("Undo…", "Deshacer…"))",
            Self.self,
            [("id", set.id.description)],
            needs: isShared ? .manageTenancy : .prepare
        )
    }

    /// The button for a row of the audit log; a part of a set is undone with its set.
    func button(for row: AuditRow) -> HTML {
        let isShared = row.environment.isEmpty
        let label =
            row.isPartOfSet
            ? self.say("Undo the set…", "Deshacer el conjunto…") : self.say("Undo…", "Deshacer…")
        let id = row.isPartOfSet ? row.changeSet : row.revision
        return self.button(
            "\(icon: .undo)\(label)",
            Self.self,
            [("id", id.description)],
            needs: isShared ? .manageTenancy : .prepare
        )
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        let request = UndoRequest(
            organization: self.environment.organization,
            id: try form.revision("id"),
            terms: ChangeTerms(isDryRun: true)
        )
        let parts = try await self.context.plan(request).plan.parts
        let places = Set(parts.map(\.place))
        let place = places.count == 1 ? parts[0].place : nil
        var change = PanelChange(
            title: self.say("Undo the change", "Deshacer el cambio"),
            verb: place.map { self.context.moved(to: $0).here("Undo", "Deshacer") }
                ?? self.inOrganization("Undo", "Deshacer"),
            writes: []
        )
        if self.hasChangeSets {
            change.request = request
        } else {
            change.writes = parts.map {
                WriteRequest(
                    command: $0.command,
                    reason: "undo r\(request.id)",
                    basedOn: $0.basedOn
                )
            }
        }
        return change
    }
}
