internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Markup
internal import Service

/// Returns the fields of one entry of the audit log to their earlier values.
///
/// Unlike `FlagUndoAction` it needs only the entry, so the log can tell which of its rows are safe.
struct UndoEntryAction: PanelAction {
    static let name = "undo-entry"
    static let right = AccessAction.prepare

    let context: PanelContext

    /// Rollbacks, releases and archiving have their own ways back.
    private static let reversible: Set<HistoryAction> = [
        .update, .enable, .disable, .rolloutUpdate, .pause, .overrideSet, .overrideRemove,
    ]

    func change(_ form: PanelForm) async throws -> PanelChange {
        guard let id = UInt64(form["entry"]), id > 0 else { throw Status(code: .notFound) }
        var request = AuditRequest(
            organization: self.environment.organization,
            after: id - 1,
            limit: 1
        )
        if !AuditFilter(context: self.context).seesOrganization {
            request.environment = self.environment.environment
        }
        guard let row = try await self.context.ask(request).rows.first, row.id == id else {
            throw Status(code: .notFound)
        }
        let revision = self.format.revision(row.revision)
        return PanelChange(
            title: self.say(
                "Undo \(revision) of \(row.subject)",
                "Deshacer \(revision) de \(row.subject)"
            ),
            verb: row.environment.isEmpty
                ? self.inOrganization("Undo", "Deshacer") : self.here("Undo", "Deshacer"),
            writes: try self.writes(undoing: AuditSentence(context: self.context, row: row)),
            effect: self.say(
                "Only these fields return to their earlier values.",
                "Solo estos campos vuelven a su valor anterior."
            )
        )
    }

    /// The writes that undo an entry; none if such entries cannot be undone here.
    ///
    /// - Throws: the reason why undoing is not safe any more.
    func writes(undoing entry: AuditSentence) throws(InputError) -> [WriteRequest] {
        let row = entry.row
        guard let action = HistoryAction(rawValue: row.action), Self.reversible.contains(action)
        else { return [] }
        let reason = "undo r\(row.revision)"
        if row.place == self.environment, let flag = row.flag(in: self.store) {
            return try self.writes(undoing: entry, of: flag).map {
                WriteRequest(command: $0.command, reason: reason, basedOn: $0.basedOn)
            }
        }
        guard row.kind == "company", let earlier = try? Company(document: entry.before) else {
            return []
        }
        guard self.store.company(row.subject, of: row.organization)?.revision == row.revision else {
            throw self.changedLater
        }
        return [WriteRequest(command: .putCompany(earlier), reason: reason, basedOn: row.revision)]
    }

    private func writes(
        undoing entry: AuditSentence,
        of flag: Flag
    ) throws(InputError) -> [WriteRequest] {
        let changed = entry.after.fields
        let isCurrent = changed.allSatisfy { name, value in
            Flag.Field(rawValue: name).map { flag.value(of: $0) == value } ?? false
        }
        guard isCurrent, !flag.isArchived, flag.status != .rolledBack else {
            throw self.changedLater
        }
        if changed.count == 1, changed["overrides"] != nil {
            guard case .array(let documents) = entry.before.fields["overrides"] ?? .array([]),
                let earlier = try? documents.map({ try Override(document: $0) })
            else { return [] }
            var definition = flag.definition
            definition.targeting.overrides = earlier
            return (try? self.writes(making: flag, definition)) ?? []
        }
        // A patch cannot start or stop an experiment.
        guard changed["phase"] == nil, entry.before.fields["phase"] == nil else { return [] }
        guard flag.release == nil else {
            throw InputError(
                self.say(
                    "A release controls this flag. Pause or abort the release instead.",
                    "Un lanzamiento controla este flag. Pausa o aborta el lanzamiento."
                )
            )
        }
        guard let patch = try? FlagPatch(document: entry.before), !patch.isEmpty,
            patch.status != .draft
        else { return [] }
        return [
            WriteRequest(
                command: .updateFlag(self.environment, flag.key, patch),
                basedOn: flag.revision
            )
        ]
    }

    private var changedLater: InputError {
        InputError(
            self.say(
                "A later change replaced this one, so it cannot be undone.",
                "Un cambio posterior reemplazó a este; no se puede deshacer."
            )
        )
    }
}
