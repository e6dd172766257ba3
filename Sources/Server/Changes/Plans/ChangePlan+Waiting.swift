internal import Advice
internal import BanderaClientProtocol
package import BanderaReleases
internal import BanderaWire
internal import Declarative
package import FlagStore
package import Flags
internal import Service

/// Plans of changes that are proposed or scheduled. The context's caller is their reader.
///
/// They show the changes even if the author has lost a right, which may return before they run.
extension ChangePlan {
    /// Plans a waiting set as it would run now.
    ///
    /// - Parameters:
    ///   - some: the parts to apply; `nil` for all.
    ///   - hidden: the number of parts at the start that the plan applies and does not show.
    package init(
        waiting stored: StoredChangeSet,
        parts some: [ChangePart]? = nil,
        hiding hidden: Int = 0,
        in reader: PlanningContext
    ) {
        let set = stored.set
        let parts = some ?? Array(stored.parts)
        let store = reader.store.without(set)
        let context = PlanningContext(
            store: store,
            caller: reader.caller,
            now: reader.now,
            on: reader.node
        )
        self.init(of: set.organization, from: store.outlook(for: parts, of: set))
        self.isAtomic = true
        self.source = set.source
        self.at = set.at.map { max($0, context.now) }
        self.warnOfEarlierSets(in: context)
        let due = parts.map { self.outlook.rebased($0, source: set.source) }
        var run = ChangeSetRun(
            set.count,
            of: set.organization,
            on: self.before,
            context.stamp(of: set.author)
        )
        for part in due.prefix(hidden) { _ = try? run.apply(part) }
        for part in due.dropFirst(hidden) {
            let write = WriteRequest(command: part.command)
            let rights = self.inspect(write, on: run.store, isOneOfMany: set.count > 1, in: context)
            self.add(write, (try? run.apply(part)) ?? [], needing: rights)
        }
        self.conclude(
            parts,
            leaving: run.store,
            proposer: set.at == nil ? nil : set.author,
            in: context
        )
        if set.state == .proposed { self.conflicts = self.conflicts.map { .onceApproved($0) } }
        // A part can depend on one that was left out.
        if stored.parts.starts(with: parts) { self.checkAuthor(of: set, making: due, in: context) }
    }

    /// Plans a proposal; the plan is empty unless it can still be approved.
    package init(_ proposal: Proposal, partsMax: Int = .max, in context: PlanningContext) {
        var store = context.store
        let isOpen = store.current(proposal).state == .open
        if isOpen, let stored = store.changeSet(of: proposal) {
            self.init(waiting: stored, parts: Array(stored.parts.prefix(partsMax)), in: context)
            return
        }
        self.init(of: proposal.environment.organization, from: Outlook(store))
        guard isOpen else { return }
        let writes = proposal.commands(in: store).map { WriteRequest(command: $0) }
        let rights = writes.flatMap { self.inspect($0, on: store, isOneOfMany: false, in: context) }
        do throws(Refusal) {
            let effects = try store.dryRun(proposal, context.stamp(of: proposal.proposedBy))
            self.add(writes[0], effects, needing: rights)
        } catch {
            self.problem = error.phrase
            return
        }
        self.conclude(writes.map(\.part), leaving: store, proposer: nil, in: context)
        self.conflicts = self.conflicts.map { .onceApproved($0) }
        do throws(Refusal) {
            _ = try context.store.authorStamp(
                of: proposal,
                reason: "",
                context.stamp(of: proposal.proposedBy)
            )
        } catch {
            self.problem = error.phrase
        }
    }

    /// Finds the refusal and the approvals that follow from the author's current rights.
    private mutating func checkAuthor(
        of set: ChangeSet,
        making parts: [ChangePart],
        in context: PlanningContext
    ) {
        do throws(Refusal) {
            let stamp = try context.store.authorStamp(
                of: set,
                reason: set.reason,
                context.stamp(of: set.author)
            )
            var run = ChangeSetRun(set.count, of: set.organization, on: self.before, stamp)
            for part in parts { _ = try run.apply(part) }
            self.environmentToAsk = run.environmentToAsk
            guard set.state == .proposed, context.caller.mayReadNames else { return }
            let author = Caller(actor: stamp.actor, authority: stamp.authority)
            self.checkApprovers(
                in: PlanningContext(
                    store: context.store,
                    caller: author,
                    now: context.now,
                    on: context.node
                )
            )
        } catch {
            self.problem = error.phrase
        }
    }
}

extension PlanningContext {
    /// The stamp of the next revision, with all rights.
    fileprivate func stamp(of actor: String) -> CommandStamp {
        CommandStamp(
            revision: Revision(self.store.applied.rawValue + 1),
            time: self.now,
            actor: actor
        )
    }
}

extension Proposal {
    /// The commands that make a single proposed change; at least one.
    fileprivate func commands(in store: FlagStore) -> [Command] {
        switch self.change {
        case .command(let command):
            return [command]
        case .definition(let flag):
            let present = store.flag(self.environment, flag.key)?.flag.definition
            let edits = present.flatMap { try? flag.update(from: $0, in: self.environment) } ?? []
            return edits.isEmpty
                ? [.restoreFlag(self.environment, flag.key, flag, from: self.basedOn)] : edits
        }
    }
}
