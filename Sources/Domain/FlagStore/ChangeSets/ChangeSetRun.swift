package import Flags

/// Applies the parts of a change set, one after another, to a copy of the state.
///
/// The state machine adopts the copy after the last part, and plans only look at it. Each part has a revision
/// of its own, so that history, watches and releases treat it like a single write.
package struct ChangeSetRun: Sendable {
    /// Bounds the cost of a set that changes the same flags again and again: 500 times with 1,000 overrides.
    private static let overrideCopiesMax = 500_000

    /// The state after the parts so far.
    package private(set) var store: FlagStore
    /// The first environment whose approvals the parts so far need.
    package private(set) var environmentToAsk: EnvironmentID?
    private let before: FlagStore
    private var stamp: CommandStamp
    private let organization: String
    private let first: Revision
    private let count: Int
    private var index = 0
    private var overrideCopies = 0

    /// Prepares `count` parts, of which the first has the revision of `stamp`.
    package init(
        _ count: Int,
        of organization: String,
        source: String,
        on store: FlagStore,
        _ stamp: CommandStamp
    ) {
        self.before = store
        self.store = store
        self.store.time = max(store.time, stamp.time)
        self.stamp = stamp
        self.stamp.isExact = !source.isEmpty
        self.organization = organization
        self.first = stamp.revision
        self.count = count
    }

    /// Applies the next part; the refusal names it.
    package mutating func apply(_ part: ChangePart) throws(Refusal) -> [Effect] {
        let effects: [Effect]
        do {
            effects = try self.effects(of: part)
        } catch {
            throw self.naming(part, in: error)
        }
        if self.environmentToAsk == nil, self.before.mayNeedApproval(part.command) {
            self.environmentToAsk = self.before.environmentToAsk(before: effects, self.stamp)
        }
        self.index += 1
        self.stamp.revision = Revision(self.stamp.revision.rawValue + 1)
        return effects
    }

    /// Counts further changes that the last part stood for, so that refusals name the author's positions.
    package mutating func skip(_ count: Int) { self.index += count }

    /// A refusal of the next part, with its position and its name.
    package func naming(_ part: ChangePart, in refusal: Refusal) -> Refusal {
        let isSum = refusal.code == .limitExceeded && self.index > 0
        return Refusal(
            code: refusal.code,
            message: self.naming(
                part,
                in: isSum ? .withEarlierParts(refusal.phrase) : refusal.phrase
            ),
            needed: refusal.needed
        )
    }

    /// The same for the text of a refusal.
    package func naming(_ part: ChangePart, in problem: Phrase) -> Phrase {
        guard self.count > 1 else { return problem }
        return .inPart(self.index + 1, self.count, part.phrase, problem)
    }

    private mutating func effects(of part: ChangePart) throws(Refusal) -> [Effect] {
        try part.check(belongsTo: self.organization)
        var stamp = self.stamp
        stamp.basedOn = part.basedOn
        try self.store.authorize(part.command, by: stamp.authority)
        try self.store.rejectLostBase(stamp)
        var effects = try self.store.effects(of: part.command, stamp)
        // Each change checks, compiles and records all overrides of its flag.
        for case .flag(let row) in effects where row.before?.revision ?? .zero >= self.first {
            self.overrideCopies += row.after.targeting.overrides.count
        }
        guard self.overrideCopies <= Self.overrideCopiesMax else {
            throw Refusal(code: .limitExceeded, message: .tooManyOverrideChanges)
        }
        guard !self.store.openExperimentHomes.isEmpty else { return effects }
        effects += self.store.followPhase(after: effects, stamp)
        return effects + self.store.noteDisruptions(after: effects, stamp)
    }
}

extension ChangePart {
    /// Its object, such as `flag new_search in acme/production`.
    package var phrase: Phrase {
        let object = self.isAllowed ? self.object.phrase : .verbatim(self.command.summary.kind)
        return self.command.place.map { .objectIn(object, $0) } ?? object
    }

    /// Refuses a part that the change sets of an organization cannot contain.
    package func check(belongsTo organization: String) throws(Refusal) {
        guard self.isAllowed else {
            let (action, kind, _) = self.command.summary
            throw Refusal(code: .invalid, message: .notInChangeSet("\(action) \(kind)"))
        }
        guard self.command.organization == organization else {
            throw Refusal(code: .invalid, message: .otherOrganization(organization))
        }
    }
}

extension ChangedObject {
    /// Its kind and its name, such as `flag new_search`.
    package var phrase: Phrase {
        switch self.kind {
        case .organization: .organization(self.subject)
        case .environment: .environment(self.subject)
        case .plan: .plan(self.subject)
        case .company: .company(self.subject)
        case .segment: .segment(self.subject)
        case .flag: .flag(self.subject)
        }
    }
}
