internal import Advice
internal import BanderaChecksum
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

extension UndoRequest: ChangeSetRequest {
    /// The source of its change set.
    static let source = ChangeSet.undoSource

    package var readsRecords: Bool { true }

    package func draft(in context: PlanningContext) throws(Status) -> ChangeDraft {
        let own = context.caller.authority.environment
        try context.demand(
            .readHistory,
            in: EnvironmentID(organization: self.organization, environment: own)
        )
        if !self.environment.isEmpty {
            let place = EnvironmentID(
                organization: self.organization,
                environment: self.environment
            )
            try context.demand(.readHistory, in: place)
            guard context.store.hasEnvironment(place) else { throw .noEnvironment(place) }
        }
        let asked = self.isLast ? try self.lastChange(in: context) : self.id
        let phrase: Phrase =
            self.isLast && self.flag.isEmpty ? .lastChangeStays(asked) : .nothingToUndo(asked)
        let nothing = Status(Refusal(code: .notFound, message: phrase))
        guard let ledger = context.ledger, asked > .zero, asked <= context.store.applied else {
            throw nothing
        }
        if let set = context.store.changeSet(asked, of: self.organization)?.set,
            set.state != .applied
        {
            throw .notApplied(set)
        }
        let id = context.store.revision(applying: asked, of: self.organization) ?? asked
        let changes = try PastChange.all(of: id, in: self.organization, ledger)
        guard changes.contains(where: { ![.organization, .environment].contains($0.object.kind) })
        else {
            guard try PastChange.steersRelease(id, in: self.organization, ledger) else {
                throw nothing
            }
            throw Status(Refusal(code: .illegalTransition, message: .releaseStepStays(asked)))
        }
        var undoing = Undoing(
            context: try context.anticipating(self.terms, of: self.organization),
            ledger: ledger,
            organization: self.organization,
            changed: Set(changes.map(\.object))
        )
        for change in changes.reversed() { try undoing.add(change) }
        try self.checkEnvironments(of: changes, id: asked)
        var draft = ChangeDraft(try undoing.writes(), source: Self.source)
        try undoing.checkLaterBlocks(passedBy: draft.writes, since: changes)
        draft.warnings = undoing.warnings
        if let set = context.store.changeSet(id, of: self.organization)?.set,
            let names = IDSet(set.confirmedIDs + set.confirmedExclusions).values.names
        {
            draft.warnings.append(.undoLeavesConfirmed(set.id, names))
        }
        draft.undoes = id
        draft.repeatsOneObject = changes.count == 1
        if changes.count == 1, let (place, flags) = undoing.reverted.first,
            let wanted = flags.values.first, case let store = undoing.context.store,
            let flag = store.flag(place, wanted.key)?.flag, let view = store.view(of: place)
        {
            let wording = SwitchWording(flag, in: place, FlagSource(view, at: context.now), context)
            draft.summary = wording.summary(ifUsersChangeIn: wanted, isLater: self.terms.isLater)
        }
        return draft
    }

    /// Refuses a change outside the named environment; one that is also inside it needs its ID.
    private func checkEnvironments(of changes: [PastChange], id: Revision) throws(Status) {
        let changed = Set(changes.map(\.object.environment))
        let others = changed.subtracting(["", self.environment]).sorted().joined(separator: ", ")
        let isInside = changed.contains(self.environment)
        guard !self.environment.isEmpty, !others.isEmpty, self.isLast || !isInside else { return }
        let cause: Phrase =
            isInside ? .undoAlsoElsewhere(id, others) : .undoElsewhere(id, others, self.environment)
        throw Status(Refusal(code: .illegalTransition, message: .nothingUndone(cause)))
    }

    /// The ID of the last change of the caller, or of the flag, that is no undo and is not undone, as in an editor.
    ///
    /// It counts even if it cannot be undone: an earlier one would be a surprise.
    private func lastChange(in context: PlanningContext) throws(Status) -> Revision {
        var selection = AuditSelection(
            organization: self.organization,
            environment: context.caller.authority.environment,
            limit: ServiceLimits.listedChanges
        )
        if self.flag.isEmpty {
            selection.actor = context.caller.actor
        } else {
            (selection.environment, selection.kind, selection.subject) = (
                self.environment, "flag", self.flag
            )
        }
        selection.isNewestFirst = true
        let scope = self.organization + (self.environment.isEmpty ? "" : "/\(self.environment)")
        let none = Status(
            Refusal(
                code: .notFound,
                message: self.flag.isEmpty
                    ? .noOwnChange(scope) : .noChangeLeft(self.flag)
            )
        )
        guard let ledger = context.ledger, self.flag.isEmpty || !self.environment.isEmpty else {
            throw none
        }
        let page = try Status.reading { () throws(LedgerError) in try ledger.audit(selection) }
        var undone: Set<Revision> = []
        var passed = UInt64.max
        for row in page.rows.lazy.map(\.link) where row.revision < passed {
            guard !self.flag.isEmpty || Principal(row.actor).actor == context.caller.actor else {
                continue
            }
            let set =
                self.flag.isEmpty
                ? try PastChange.set(in: row)
                : try PastChange.set(
                    endingAt: Revision(row.revision),
                    in: self.organization,
                    ledger
                )
            let id = set?.id ?? Revision(row.revision)
            let isApplied = set == nil || set?.state == .applied
            if isApplied { passed = set?.firstRevision.rawValue ?? row.revision }
            let places = set?.environments ?? [row.environment].filter { !$0.isEmpty }
            guard self.environment.isEmpty || places.isEmpty || places.contains(self.environment)
            else { continue }
            guard isApplied else { return id }
            guard undone.isDisjoint(with: [id, Revision(row.revision)]) else { continue }
            guard let other = set?.undoes, other != .zero else { return id }
            undone.insert(other)
        }
        throw none
    }
}

extension AuditRow {
    /// Whether `UndoRequest` takes back changes of this kind; later changes can still prevent it.
    package var isUndoable: Bool {
        guard self.kind == "flag" else {
            return ["segment", "company", "plan"].contains(self.kind)
        }
        let final: [HistoryAction] = [.emergencyRollback, .remove]
        return !final.contains { $0.rawValue == self.action }
    }
}
