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
        let superseded = reader.store.superseded(by: set)
        let store = reader.store.without(set.id, of: set.organization).without(
            superseded?.id ?? set.id,
            of: set.organization
        )
        let context = reader.with(store)
        self.init(of: set.organization, from: store.outlook(for: parts, of: set))
        self.isAtomic = true
        (self.source, self.succession) = (set.source, set.succession)
        self.isReviewed = set.isReviewed
        self.at = set.at.map { max($0, context.now) }
        self.warnOfEarlierSets(in: context)
        if let superseded { self.warn([.staysUntilApproval(superseded.id)]) }
        var due: [ChangePart] = []
        do { due = try self.outlook.resolved(parts, of: set) } catch { self.problem = error.phrase }
        if let patch = SegmentPatch(stored.parts) {
            self.patch = parts
            self.warn(context.warnings(aboutLate: patch, of: set))
            self.warn(context.warnings(aboutOutlasted: patch, of: set))
        }
        let start = self
        let author = self.author(under: Mandate(of: set), in: context)
        var run = self.run(
            due,
            of: set,
            hiding: hidden,
            as: author ?? context.stamp(of: set.author),
            in: context
        )
        if author != nil, let problem = self.problem {
            self = start
            run = self.run(
                due,
                of: set,
                hiding: hidden,
                as: context.stamp(of: set.author),
                in: context
            )
            // A part can depend on one that was left out.
            self.problem = stored.parts.starts(with: parts) ? problem : nil
        }
        self.environmentToAsk = run.environmentToAsk
        if set.source == ChangeSet.switchSource { self.warnOfStayingRows(in: context) }
        if !set.isReviewed, let environment = run.environmentToAsk {
            self.problem = self.problem ?? store.approvalRefusal(in: environment).phrase
        }
        self.conclude(
            stored.isSegmentPatch || set.intent != nil ? due : parts,
            leaving: run.store,
            proposer: set.at == nil ? nil : set.author,
            in: context
        )
        guard set.state == .proposed else { return }
        self.conflicts = self.conflicts.map { .onceApproved($0) }
        guard let author, context.caller.mayReadNames else { return }
        let caller = Caller(actor: author.actor, authority: author.authority)
        self.checkApprovers(
            in: PlanningContext(store: store, caller: caller, now: context.now, on: context.node)
        )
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
        self.isReviewed = true
        self.problem = store.obstacles(
            in: self.organization,
            at: context.now,
            about: [proposal.part.object]
        )[proposal.id]?.cause(for: context.caller.authority)
        store = store.without(proposal.id, of: self.organization)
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

    }

    /// Names what stays against a switch, which can have come after its own answer.
    private mutating func warnOfStayingRows(in context: PlanningContext) {
        let rows = self.effects.compactMap { if case .flag(let row) = $0 { row } else { nil } }
        guard let before = rows.first?.before, let after = rows.last?.after, after.isServing else {
            return
        }
        let directory = context.directory(of: self.organization)
        let staying = after.rows(stayingSince: before)
        for (warning, isException) in [(Phrase.waitingStaysOff, true), (.waitingStaysOn, false)] {
            let own = staying.filter { $0.isException == isException }
            guard !own.isEmpty else { continue }
            self.warn([
                warning(
                    after.key,
                    own.phrase(names: { directory.names(of: $1, NameKind(attribute: $0)) })
                )
            ])
        }
    }

    /// The stamp with which a change would run; `nil` if its mandate has ended, which is then the plan's problem.
    private mutating func author(
        under mandate: Mandate,
        in context: PlanningContext
    ) -> CommandStamp? {
        do { return try context.store.stamp(under: mandate, context.stamp(of: "")) } catch {
            self.problem = error.phrase
            return nil
        }
    }

    /// Adds the parts that can be applied; the first refusal is the plan's problem.
    private mutating func run(
        _ parts: [ChangePart],
        of set: ChangeSet,
        hiding hidden: Int,
        as stamp: CommandStamp,
        in context: PlanningContext
    ) -> ChangeSetRun {
        var run = ChangeSetRun(
            max(set.count, parts.count),
            of: set.organization,
            source: set.source,
            on: self.before,
            stamp
        )
        for (index, part) in parts.enumerated() {
            let write = WriteRequest(command: part.command)
            let rights =
                index < hidden
                ? nil : self.inspect(write, on: run.store, isOneOfMany: set.count > 1, in: context)
            var effects: [Effect] = []
            do { effects = try run.apply(part) } catch {
                self.problem = self.problem ?? error.phrase
            }
            if let rights { self.add(write, effects, needing: rights) }
        }
        return run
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
    func commands(in store: FlagStore) -> [Command] {
        switch self.change {
        case .command(let command):
            return [command]
        case .definition(let flag):
            guard self.action != HistoryAction.rollback.rawValue else { return [self.part.command] }
            let present = store.flag(self.environment, flag.key)?.flag.definition
            let edits = present.flatMap { try? flag.update(from: $0, in: self.environment) } ?? []
            return edits.isEmpty
                ? [self.part.command] : edits
        }
    }
}
