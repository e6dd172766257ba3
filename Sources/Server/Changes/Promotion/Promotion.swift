internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging
internal import Service

/// Collects the writes that bring flags to another environment, dependencies first.
struct Promotion {
    let context: PlanningContext
    /// The state that the history leads to; the context can be ahead of it by some schedules.
    let recorded: SharedStore
    let source: EnvironmentID
    let target: EnvironmentID
    let kept: FieldSet<Flag.Field>
    /// The fields that were included and excluded by name.
    let included: FieldSet<Flag.Field>
    let excluded: FieldSet<Flag.Field>
    /// The flags that were asked for; others are only created if they are missing.
    let chosen: Set<FlagKey>
    let replacesSegments: Bool
    var draft = ChangeDraft([], source: ChangeSet.promotionSource, copiesLists: true)
    var visited: Set<ChangedObject> = []
    var replacedSegments: [String] = []
    /// The flags that it changes, as they are and as they will be.
    var changed: [(flag: Flag, wanted: Flag)] = []

    mutating func addFlag(_ key: FlagKey) throws(Status) {
        guard self.visited.insert(ChangedObject(.flag, key.rawValue)).inserted else { return }
        guard let original = try self.context.liveFlag(key, in: self.source) else {
            throw .noFlag(key, self.source)
        }
        let present = try self.context.liveFlag(key, in: self.target)
        let wanted = try self.definition(of: original, over: present)
        if let present, !self.chosen.contains(key) {
            let fields = wanted.changes(since: present.definition).inOrder.map(\.rawValue)
            guard !fields.isEmpty else { return }
            self.draft.warnings.append(
                .prerequisiteDiffers(
                    key,
                    self.target,
                    Phrase.fieldNames(fields.joined(separator: ", "))
                )
            )
            return
        }
        try self.addDependencies(of: wanted, original: original)
        guard let present else {
            if !self.chosen.contains(key), !wanted.enabled || wanted.status == .draft {
                self.draft.warnings.append(.prerequisiteCreatedOff(key, self.target))
            }
            self.draft.writes += wanted.creation(in: self.target).map {
                WriteRequest(command: $0, choosesClientSide: !self.kept.contains(.clientSide))
            }
            return
        }
        if original.bucketBy != present.bucketBy, !self.kept.contains(.bucketBy) {
            self.draft.warnings.append(.bucketingStays(key, self.target))
        }
        self.changed.append((present, present.with(wanted)))
        self.draft.writes += try wanted.writes(
            from: present.definition,
            at: present.revision,
            in: self.target
        )
    }

    /// Gives the draft a sentence in place of its fields, if all that it changes is who gets one flag.
    mutating func summarize(isLater: Bool) {
        guard let (flag, wanted) = self.changed.last,
            let view = self.context.store.view(of: self.target),
            Set(self.draft.writes.map(\.part.object)).count == 1,
            wanted.definition.changes(since: flag.definition).isSubset(
                of: FlagMerge.recipientFields
            ),
            (flag.recipientRows + wanted.recipientRows).allSatisfy({ $0.variation == nil })
        else { return }
        let source = FlagSource(view, at: self.context.now)
        self.draft.summary = SwitchWording(flag, in: self.target, source, self.context)
            .summary(ifUsersChangeIn: wanted, isLater: isLater)
    }

    /// The users of some rows, with the names that the caller may read.
    func list(_ rows: [RecipientRow]) -> Phrase {
        let directory = self.context.directory(of: self.target.organization)
        return rows.phrase { directory.names(of: $1, NameKind(attribute: $0)) }
    }

    /// The flag as the target gets it.
    private mutating func definition(
        of promoted: Flag,
        over present: Flag?
    ) throws(Status) -> FlagDefinition {
        var (original, isPaused) = (promoted, false)
        if let present {
            isPaused = try self.isPaused(present)
            original = try self.yielding(promoted, to: present, isPaused: isPaused)
        }
        var wanted = self.context.portableDefinition(of: original, in: self.source)
        let own = present?.definition ?? .draft(original.key)
        for field in self.kept.inOrder { wanted.take(field, from: own) }
        wanted.takeMark(from: own)
        guard let present else {
            if self.keepsShares { self.clearShares(of: original, in: &wanted) }
            if self.kept.contains(.overrides) { wanted.removeMovedOverrides() }
            return wanted
        }
        try self.keepShares(
            of: present,
            in: &wanted,
            from: original,
            insteadOf: promoted,
            isPaused: isPaused
        )
        wanted.salt = own.salt
        wanted.bucketBy = own.bucketBy
        let uncontrolled = wanted
        wanted.keepControlled(of: present)
        let held = wanted.changes(since: uncontrolled).inOrder.map(\.rawValue)
        if !held.isEmpty, self.chosen.contains(present.key) {
            self.draft.warnings.append(
                .controlledFieldsStay(
                    present.key,
                    self.target,
                    Phrase.fieldNames(held.joined(separator: ", "))
                )
            )
        }
        try self.keepExceptions(of: present, in: &wanted, from: original)
        try self.keepNegatedBlocks(of: present, in: &wanted)
        if wanted.targeting.rules != own.targeting.rules { wanted.removeRepeatedLimits() }
        return wanted
    }

    private mutating func addDependencies(of flag: FlagDefinition, original: Flag) throws(Status) {
        // The target's own rules and prerequisites, if they stay, have what they need.
        let given = self.kept.contains(.rules) ? [] : Set(original.targeting.segmentKeys)
        for key in flag.targeting.segmentKeys
        where given.contains(key) || self.context.store.segment(self.target, key) == nil {
            try self.addSegment(key)
        }
        for needed in flag.targeting.prerequisites
        where original.targeting.prerequisites.contains(needed) {
            try self.addFlag(needed.flag)
        }
    }

    private mutating func addSegment(_ key: String) throws(Status) {
        let (store, source, target) = (self.context.store, self.source, self.target)
        let (original, own) = ({ store.segment(source, $0) }, { store.segment(target, $0) })
        guard self.visited.insert(ChangedObject(.segment, key)).inserted,
            var wanted = original(key)?.definition.joined(original)
        else { return }
        if let present = own(key)?.definition.joined(own) {
            wanted.takeMark(from: present)
            guard present == wanted || self.replacesSegments else {
                self.draft.warnings.append(.segmentDiffers(key, target))
                return
            }
            if present != wanted { self.replacedSegments.append(key) }
        }
        for inner in wanted.segmentKeys { try self.addSegment(inner) }
        do throws(FlagsError) {
            self.draft.writes += try wanted.changes(in: target, own).map(WriteRequest.init)
        } catch {
            throw .invalid(error.phrase)
        }
    }
}
