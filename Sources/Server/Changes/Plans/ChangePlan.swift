package import Advice
package import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
package import FlagStore
package import Flags
internal import Service

/// The consequences of changes: their differences, effects on users, warnings, and required rights and approvals.
///
/// The state machine applies the changes to a copy of the state, as if they were approved. Every door shows this plan,
/// whether the changes are single writes, a change set, or wait already.
package struct ChangePlan: Sendable {
    package let organization: String
    /// As in `ChangeSet`.
    var source = ""
    var undoes = Revision.zero
    var sourceName = ""
    var isMergeable = false
    var intent: SwitchIntent?
    /// As in `ChangeDraft`.
    var replaces = Revision.zero
    /// The state in which that still waits.
    var replacedState: SharedStore?
    var succession: Succession?
    /// Whether it is that of a proposal, or of a schedule that was approved.
    var isReviewed = false
    package internal(set) var summary: Phrase?
    /// Whether the changes are one change set.
    package internal(set) var isAtomic = false
    /// The time for which they are scheduled.
    package internal(set) var at: Timestamp?
    /// The state that the plan starts from; for a schedule, that after the earlier ones that it depends on.
    package let outlook: Outlook
    private var result: SharedStore
    /// The writes to commit; a single write that needs approvals is a proposal.
    package private(set) var writes: [WriteRequest] = []
    /// As in `ChangeDraft`: `writes` are then what it does in this state.
    var patch: [ChangePart] = []
    /// As in `ChangeDraft`.
    var confirmation: [ChangePart] = []
    package private(set) var objects = ChangedObjects()
    package private(set) var impact = ChangeImpact()
    /// The permissions that the changes require, each once.
    package private(set) var rights: [AccessQuestion] = []
    /// An environment that takes the changes only as a proposal; `nil` if none does.
    package internal(set) var environmentToAsk: EnvironmentID?
    /// The warnings about the changes themselves.
    package private(set) var advice: [Phrase] = []
    /// The warnings about the waiting sets that the changes stop or build on.
    package internal(set) var conflicts: [Phrase] = []
    /// The warning that too few members can approve.
    private var approverWarnings: [Phrase] = []
    /// The warnings about budgets that are nearly used.
    var budgetWarnings: [Phrase] = []
    /// The refusal that a waiting change would meet now.
    package internal(set) var problem: Phrase?
    /// The sum of the growth by each change.
    private var added: Growth
    /// See `ChangeDraft.turnsOff`.
    var turnsOff = false
    /// Empty once the plan is concluded.
    private(set) var effects: [Effect] = []

    /// A plan without changes.
    init(of organization: String, from outlook: Outlook) {
        self.organization = organization
        self.outlook = outlook
        self.result = outlook.shared
        self.added = Growth(of: organization)
    }

    /// The state before the changes.
    package var before: FlagStore { _read { yield self.outlook.shared.store } }

    /// The state after all changes.
    package var after: FlagStore { _read { yield self.result.store } }

    /// All warnings, as answers list them.
    package var warnings: [Phrase] {
        let urgent = (self.conflicts + self.approverWarnings + self.budgetWarnings).prefix(
            ChangeLimits.planWarningsMax
        )
        return Array(self.advice.prefix(ChangeLimits.planWarningsMax - urgent.count) + urgent)
    }

    /// Whether there is anything to commit, if only a decision that changes nothing.
    package var hasWork: Bool { !self.writes.isEmpty || !self.confirmation.isEmpty }

    /// The writes as the parts of a change set.
    package var parts: [ChangePart] {
        self.patch.isEmpty || self.writes.isEmpty ? self.writes.map(\.part) : self.patch
    }

    /// What the changes add, as admission judges it.
    package func growth(isProposal: Bool) -> Growth {
        var growth = self.added
        growth.waits = isProposal || self.at != nil
        if self.turnsOff { growth.spare() }
        return growth
    }

    /// The number of approvals that it requires.
    package var approvals: Int {
        guard self.environmentToAsk != nil else { return 0 }
        return self.places.map(self.before.approvals(of:)).max() ?? 0
    }

    /// The environments in which a reviewer needs the permission to release.
    package var reviewedPlaces: [EnvironmentID] {
        self.places.union(self.home.map { [$0] } ?? []).sorted()
    }

    /// The environment that lists its proposal and its alert; `nil` if the organization has none.
    var home: EnvironmentID? {
        self.environmentToAsk
            ?? self.writes.lazy.compactMap(\.part.place).first {
                self.before.environment($0) != nil
            }
            ?? self.before.environments(of: self.organization).first?.id
    }

    /// The rights, as answers contain them.
    var requiredRights: [RequiredRight] {
        self.rights.map { right in
            RequiredRight(
                permission: right.action.rawValue,
                environment: right.environment.isEmpty
                    ? "" : "\(right.organization)/\(right.environment)",
                role: right.action.leastRole.rawValue
            )
        }
    }

    private var places: Set<EnvironmentID> { Set(self.writes.compactMap(\.part.place)) }
}

/// The steps of planning: `inspect` before each write is applied, `add` after it, and `conclude` at the end.
extension ChangePlan {
    /// Adds the warnings about a completed write, and returns the rights that it requires.
    ///
    /// - Parameter isOneOfMany: whether the warnings must name their object.
    mutating func inspect(
        _ write: WriteRequest,
        on store: FlagStore,
        isOneOfMany: Bool,
        in context: PlanningContext
    ) -> [AccessQuestion] {
        if self.advice.count < ChangeLimits.planWarningsMax {
            let warnings = write.warnings(on: store, at: self.at ?? context.now, in: context)
            self.warn(isOneOfMany ? warnings.map { .aboutObject(write.part.phrase, $0) } : warnings)
        }
        self.added.add(store.growth(by: write.command))
        return store.rights(for: write.part)
    }

    /// Adds a write with its effects.
    mutating func add(_ write: WriteRequest, _ effects: [Effect], needing rights: [AccessQuestion])
    {
        var rights = rights
        for case .flag(let row) in effects {
            if rights.contains(where: { $0.action == .prepare }),
                self.before.changesServedValues(row)
            {
                rights = rights.map {
                    $0.action == .prepare ? AccessQuestion(.release, row.environment) : $0
                }
            }
            self.warn(row.warnings(causedBy: write.command, at: self.at ?? row.after.updatedAt))
            // The other operations keep or name the exceptions themselves.
            let isUpdate = if case .updateFlag = write.command { true } else { false }
            if ["", FilePlan.source].contains(self.source), isUpdate || write.command.isRestore,
                let lost = row.before.map(row.after.exceptions(lostSince:)), !lost.isEmpty
            {
                self.warn([.exceptionsEnd(row.after.key, row.environment, lost.phrase { $1 })])
            }
        }
        for right in rights where !self.rights.contains(right) { self.rights.append(right) }
        self.objects.add(effects, ofPart: self.writes.count)
        self.effects += effects
        self.writes.append(write)
    }

    mutating func warn(_ warnings: [Phrase]) {
        for warning in warnings
        where self.advice.count < ChangeLimits.planWarningsMax && !self.advice.contains(warning) {
            self.advice.append(warning)
        }
    }

    /// Finds the consequences of all changes together.
    ///
    /// - Parameters:
    ///   - asked: all changes, also those without an effect today.
    ///   - proposer: the author, if the changes are only proposed.
    ///   - flagsMax: the number of flags of each environment that are analyzed.
    ///   - context: its state has the other changes that wait.
    mutating func conclude(
        _ asked: [ChangePart],
        leaving after: FlagStore,
        proposer: String?,
        reminders: [Revision: Phrase] = [:],
        flagsMax: Int = ChangeImpact.flagsMax,
        in context: PlanningContext
    ) {
        self.result = SharedStore(after)
        let before = self.before
        self.objects.joinSegments(from: before, to: after)
        self.impact = after.impact(
            of: self.effects,
            causedBy: !self.isAtomic && asked.count == 1 ? asked[0].command : nil,
            since: self.before,
            at: self.at ?? context.now,
            limit: flagsMax
        )
        self.checkSpelling(of: asked, in: context)
        self.warn(
            ListWarnings.all(about: self.effects, source: self.source, from: before, to: after)
        )
        self.warn(self.effects.numberWarnings(since: before))
        if self.source == FilePlan.source { self.checkNewStops(leaving: after) }
        self.checkNamedIDs(leaving: after)
        self.checkWaitingStops(leaving: after)
        self.checkEndedStops(leaving: after, by: context.caller.actor)
        self.checkDroppedPrerequisites(leaving: after)
        if asked.count == 1 { self.checkRestore(asked[0].command) }
        self.checkWaitingChanges(
            against: self.patch.isEmpty ? asked : self.patch,
            proposer: proposer,
            reminders: reminders,
            in: context
        )
        self.effects = []
    }

    /// Warns of the waiting changes that these stop or build on.
    private mutating func checkWaitingChanges(
        against asked: [ChangePart],
        proposer: String?,
        reminders: [Revision: Phrase],
        in context: PlanningContext
    ) {
        let organization = self.organization
        guard context.store.hasWaitingChanges(in: organization) else { return }
        // A set that an approval applies does not conflict with itself.
        let others =
            self.effects.appliedChangeSet.map { context.store.without($0.id, of: organization) }
            ?? context.store
        guard others.hasWaitingChanges(in: organization) else { return }
        var next = self.after
        var origin = ChangeOrigin(
            source: self.source,
            isApproved: proposer != nil || self.isReviewed || self.environmentToAsk != nil,
            isScheduled: self.at != nil,
            succession: self.succession
        )
        (origin.intent, origin.flag) = (self.intent, asked.first?.object)
        if proposer == nil, let patch = SegmentPatch(self.patch + self.confirmation) {
            origin.confirmed = self.before.confirmed(by: patch).patch
        }
        // The dry run of a single write has done this.
        if self.isAtomic { next.follow(self.effects, of: organization, from: origin) }
        var intended = IntendedChange(asked, effects: self.effects)
        let dueSteps = next.takeDueSteps(after: self.effects, since: self.before)
        // A set meets the state after a change set, and each step in turn, which can fail where one merge with all would not.
        for set in dueSteps.isEmpty && (!self.isAtomic || self.at != nil)
            ? [] : next.changeSets(of: organization)
        where set.isWaiting && set.conflict?.kind != ChangeSet.kind
            && others.changeSet(set.id, of: organization)?.set.conflict == nil
        {
            intended.conflictsAfterSteps[set.id] = set.conflict
        }
        let effects = self.effects + dueSteps
        intended.at = self.at
        if !self.outlook.sets.isEmpty { intended.outlook = self.outlook }
        intended.origin = origin
        (intended.proposer, intended.reminders) = (proposer, reminders)
        if let at = self.at {
            let stamp = WriteRequest(command: .openSession, isProposal: proposer != nil).stamp(
                after: others,
                by: context.caller,
                at: context.now
            )
            next = others.scheduling(self.parts, at: at, from: origin, stamp)
        }
        // A proposal without a time stops nothing until it is approved.
        if self.at != nil || proposer == nil {
            intended.obstacles = next.obstacles(
                in: organization,
                at: context.now,
                causedBy: effects,
                since: self.replacedState?.store ?? others
            )
        }
        // An emergency waits for no further analysis; a restore can bring rules back that a schedule then fills.
        let isUrgent = asked.contains { $0.command.isUrgent && !$0.command.isRestore }
        if self.at == nil, proposer == nil, !isUrgent {
            intended.endedObstacles = next.obstacles(
                in: organization,
                at: context.now,
                endedBy: effects,
                since: others
            )
        }
        let reader = context.caller.authority
        let show = { context.scheduledTime($0, of: organization) }
        self.conflicts += others.warnings(about: intended, in: organization, to: reader, show: show)
        // A schedule that no longer runs can have kept the users of a later one from a flag.
        let stopped = others.schedules(of: organization).filter {
            next.changeSet($0.set.id, of: organization)?.set.conflict != nil
        }
        guard !isUrgent else {
            self.conflicts += others.plannedOnWarnings(about: stopped, to: reader, show: show)
            return
        }
        let blocked = (Array(intended.obstacles.keys) + intended.endedObstacles.keys).sorted()
            .compactMap { others.changeSet($0, of: organization) }
        let start = self.replacedState?.store ?? others
        let withdrawn =
            asked.compactMap { others.changeSet(endedBy: $0.command) }
            + [start.changeSet(self.replaces, of: organization)].compactMap(\.self)
        let ended = (withdrawn + stopped + blocked).flatMap {
            $0.parts.prefix(ChangeImpact.flagsMax)
        }
        let objects =
            effects.changedObjects + ended.map(\.object)
            + (self.at == nil ? [] : asked.flatMap(\.objectsRead))
        self.conflicts += next.laterResultWarnings(
            about: objects,
            in: organization,
            since: start,
            planned: self.impact,
            except: Set(intended.obstacles.keys),
            to: reader,
            show: show
        )
    }

    /// Warns if too few members could approve the caller's proposal.
    mutating func checkApprovers(in context: PlanningContext) {
        guard !self.writes.isEmpty else { return }
        self.approverWarnings = self.before.approverWarnings(
            for: context.caller,
            in: self.reviewedPlaces,
            providers: context.providers,
            now: context.now
        )
    }

    private mutating func checkSpelling(of parts: [ChangePart], in context: PlanningContext) {
        // Single writes are planned on an event loop.
        guard var check = SpellingCheck(parts.map(\.command), isBrief: !self.isAtomic) else {
            return
        }
        let own = self.places
        let places =
            own.isEmpty ? self.after.environments(of: self.organization).map(\.id) : own.sorted()
        for environment in places
        where !check.isDone && context.caller.authority.permits(.readFlags, in: environment) {
            guard let view = self.after.view(of: environment) else { continue }
            check.compare(
                flags: view.unsortedFlags.lazy.map(\.flag).filter { !$0.isArchived }.map(
                    \.definition
                ),
                segments: view.unsortedSegments.lazy.map(\.definition)
            )
        }
        self.warn(check.warnings)
    }
}

extension WriteRequest {
    /// The write that makes a part of a change set.
    package init(_ part: ChangePart) { self.init(command: part.command, basedOn: part.basedOn) }

    /// The write as a part of a change set.
    package var part: ChangePart { ChangePart(self.command, basedOn: self.basedOn) }
}
