internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

extension PromoteRequest: ChangeSetRequest {
    package var readsRecords: Bool { true }

    package func draft(in context: PlanningContext) throws(Status) -> ChangeDraft {
        let context = try context.anticipating(
            self.terms,
            of: self.organization,
            source: Promotion.name,
            except: self.from
        )
        var promotion = Promotion(
            context: context,
            source: try context.readable(self.from, of: self.organization),
            target: try context.readable(self.to, of: self.organization),
            kept: try self.keptFields(),
            included: try Self.fields(self.include),
            excluded: try Self.fields(self.exclude),
            chosen: Set(self.flags.map { FlagKey($0) }),
            replacesSegments: self.replaceSegments
        )
        guard self.from != self.to else { throw .invalid(.sameEnvironment(promotion.source)) }
        guard !self.flags.isEmpty else { throw .invalid(.nothingToPromote) }
        for key in self.flags { try promotion.addFlag(FlagKey(key)) }
        return promotion.draft
    }

    /// The fields that stay as they are in the target.
    private func keptFields() throws(Status) -> FieldSet<Flag.Field> {
        let included = try Self.fields(self.include)
        let excluded = try Self.fields(self.exclude)
        if let both = included.inOrder.first(where: excluded.contains) {
            throw .invalid(.includedAndExcluded(both.rawValue))
        }
        var kept = excluded.union(FieldSet(FlagDefinition.localFields))
        kept.subtract(included)
        return kept
    }

    private static func fields(_ names: [String]) throws(Status) -> FieldSet<Flag.Field> {
        var known = FieldSet(Flag.Field.inOrder)
        known.subtract([
            .key, .archived, .recordedStart, .recordedEnd, .release, .phase, .createdAt, .createdBy,
            .updatedAt, .updatedBy, .revision, .createdRevision,
        ])
        var fields: FieldSet<Flag.Field> = []
        for name in names {
            // The command line's option has the short name.
            let field = name == "rollout" ? .rollout : Flag.Field(rawValue: name)
            guard let field, known.contains(field) else {
                var nearest = NearestName(to: name)
                let all = known.inOrder.map(\.rawValue)
                for other in all + ["rollout"] { nearest.consider(other) }
                let unknown = Phrase.noPromotedField(String(name.prefix(64)))
                throw .invalid(
                    nearest.found.map { .nearestField(unknown, $0) }
                        ?? .fieldsAre(unknown, all.joined(separator: ", "))
                )
            }
            fields.insert(field)
        }
        return fields
    }
}

/// Collects the writes that bring flags to another environment, dependencies first.
private struct Promotion {
    /// The source of its change set.
    static let name = "promote"

    let context: PlanningContext
    let source: EnvironmentID
    let target: EnvironmentID
    let kept: FieldSet<Flag.Field>
    /// The fields that were included and excluded by name.
    let included: FieldSet<Flag.Field>
    let excluded: FieldSet<Flag.Field>
    /// The flags that were asked for; others are only created if they are missing.
    let chosen: Set<FlagKey>
    let replacesSegments: Bool
    var draft = ChangeDraft([], source: Promotion.name)
    var visited: Set<ChangedObject> = []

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
        self.draft.writes += try wanted.writes(
            from: present.definition,
            at: present.revision,
            in: self.target
        )
    }

    /// The flag as the target gets it.
    private mutating func definition(
        of promoted: Flag,
        over present: Flag?
    ) throws(Status) -> FlagDefinition {
        let keepsShares =
            self.kept.contains(.rollout)
            && self.included.isDisjoint(with: [.plans, .roles, .companies, .regions])
        var original = promoted
        var keepsGroups = false
        if let present, keepsShares,
            self.kept.union(self.included).contains(.rules)
                || ![original, present].contains(where: \.hasRearrangedShares),
            case let yielded = promoted.yieldingToShares(
                of: present,
                except: self.kept.union(self.included)
            ),
            promoted.needsGroups(
                of: present,
                hasOwnAudience: try self.hasOwnAudience(present, promoted)
                    || yielded.targeting != promoted.targeting
            )
        {
            (original, keepsGroups) = (yielded, true)
        }
        let source = self.context.portableDefinition(of: original, in: self.source)
        var wanted = source
        let own = present?.definition ?? .draft(original.key)
        for field in self.kept.inOrder { wanted.take(field, from: own) }
        wanted.takeMark(from: own)
        guard let present else {
            if keepsShares { self.clearShares(of: original, in: &wanted) }
            if self.kept.contains(.overrides) { wanted.removeMovedOverrides() }
            return wanted
        }
        if keepsGroups {
            self.keepShares(of: present, in: &wanted, from: original)
        } else {
            self.keepPercentages(of: present, in: &wanted, from: source)
            if keepsShares, present.rollout == .none, wanted.audience != present.audience {
                self.warnOfEmptyGroups(of: original, in: wanted)
            }
        }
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
        if wanted.targeting.rules != own.targeting.rules { wanted.removeRepeatedLimits() }
        return wanted
    }

    /// Whether the switch or a release has chosen the target's audience since that of the source last changed.
    private func hasOwnAudience(_ present: Flag, _ original: Flag) throws(Status) -> Bool {
        guard present.audience != original.audience, present.rollout > .none,
            let ledger = self.context.ledger,
            let own = try ledger.lastAudienceChange(of: present, in: self.target),
            own.source == ChangeSet.switchSource || own.isByRelease
        else { return false }
        return try own.revision > ledger.lastAudienceChange(of: original, in: self.source)?.revision
            ?? .zero
    }

    private mutating func keepExceptions(
        of present: Flag,
        in wanted: inout FlagDefinition,
        from original: Flag
    ) throws(Status) {
        var merge = RankingMerge(from: original, to: present)
        merge.kept = self.kept
        merge.included = self.included
        merge.freezesOverrides = self.excluded.contains(.overrides)
        let exceptions = merge.apply(to: &wanted)
        let ended = merge.ended(in: wanted)
        guard self.chosen.contains(present.key),
            !exceptions.isEmpty || !ended.isEmpty || !wanted.targeting.overrides.isEmpty
        else { return }
        let directory = self.context.directory(of: self.target.organization)
        let list = { (rows: [RecipientRow]) in
            rows.phrase { directory.names(of: $1, NameKind(attribute: $0)) }
        }
        let rows = Flag(unstored: wanted).recipientRows
        let known = Set(present.recipientRows.flatMap(\.singles))
        let passing = rows.passing(exceptions)
        let added = passing.filter(\.isImmovable).flatMap(\.singles).filter { !known.contains($0) }
        guard added.isEmpty else {
            throw Status(
                Refusal(
                    code: .illegalTransition,
                    message: .overrideEndsExceptions(
                        present.key,
                        self.target,
                        list(exceptions),
                        list(added)
                    )
                )
            )
        }
        if !exceptions.isEmpty {
            let who =
                passing.isEmpty
                ? list(exceptions) : Phrase.butNotFor(list(exceptions), list(passing))
            self.draft.warnings.append(.exceptionsStay(present.key, self.target, who))
        }
        for (warning, isException) in [(Phrase.exceptionsEnd, true), (.pilotsEnd, false)] {
            let rows = ended.filter { $0.isException == isException }
            if !rows.isEmpty {
                self.draft.warnings.append(warning(present.key, self.target, list(rows)))
            }
        }
        let promoted = merge.newExceptions
        let overriding = rows.passing(promoted).filter {
            $0.isImmovable || merge.freezesOverrides && $0.origin == .list
        }
        if !overriding.isEmpty {
            self.draft.warnings.append(
                .overridePassesExceptions(
                    present.key,
                    self.target,
                    list(overriding),
                    list(promoted)
                )
            )
        }
    }

    private mutating func clearShares(of original: Flag, in wanted: inout FlagDefinition) {
        wanted.clearShares(of: original)
        self.warnOfEmptyGroups(of: original, in: wanted)
    }

    /// A bare `flag on` starts a single audience, unless a list or a rule gives the flag to somebody.
    private mutating func warnOfEmptyGroups(of original: Flag, in wanted: FlagDefinition) {
        let hasGroups =
            original.hasGroupRules && !self.kept.contains(.rules)
            || !wanted.audience.isEverybody && Flag(unstored: wanted).isForAnybody
        if self.chosen.contains(original.key), hasGroups,
            FlagGroups(original).groups.contains(where: { $0.share > .none })
        {
            self.draft.warnings.append(.groupsStartEmpty(original.key, self.target))
        }
    }

    /// A target with shares keeps its groups; one without gets those of the source, at 0 %.
    private mutating func keepShares(
        of present: Flag,
        in wanted: inout FlagDefinition,
        from original: Flag
    ) {
        let (own, given) = (FlagGroups(present).groups, FlagGroups(original).groups)
        let whole = self.context.store.flag(self.source, original.key)?.flag
        let hasYielded = whole?.targeting != original.targeting
        guard hasYielded || present.isControlled || own.contains(where: { $0.share > .none }) else {
            return self.clearShares(of: original, in: &wanted)
        }
        guard !self.kept.contains(.rules) else {
            wanted.audience = present.audience
            return
        }
        wanted.keepGroups(
            of: present,
            withRulesOf: original,
            keepsAudience: present.isControlled
                || !self.kept.isDisjoint(with: Flag.conditionFields),
            replacesRules: self.included.contains(.rules)
        )
        if self.chosen.contains(present.key),
            hasYielded || Set(own.map(\.condition)) != Set(given.map(\.condition))
        {
            self.draft.warnings.append(.groupsStay(present.key, self.target))
        }
    }

    /// If the target keeps its rollout, it also keeps the percentages that an import or an edit has put elsewhere.
    private mutating func keepPercentages(
        of present: Flag,
        in wanted: inout FlagDefinition,
        from source: FlagDefinition
    ) {
        guard self.kept.contains(.rollout) || present.isControlled else { return }
        let own = present.definition
        let decided = self.kept.union(self.included)
        if !decided.contains(.rules) { wanted.takeRolloutFallback(from: own) }
        let fields = source.fieldsWithPercentages(over: own).filter { !decided.contains($0) }
        for field in fields { wanted.take(field, from: own) }
        // The audience and the rules that store groups or lists say together who gets the rollout.
        if fields.contains(.rules), self.included.isDisjoint(with: Flag.conditionFields),
            (own.targeting.rules + source.targeting.rules).contains(where: {
                $0.isGenerated || $0.isRearranged || $0.isMovedList
            })
        {
            wanted.audience = own.audience
        }
        guard !fields.isEmpty, self.chosen.contains(present.key) else { return }
        let names = Phrase.fieldNames(fields.map(\.rawValue).joined(separator: ", "))
        self.draft.warnings.append(.percentagesStay(present.key, self.target, names))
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
        }
        for inner in wanted.segmentKeys { try self.addSegment(inner) }
        do throws(FlagsError) {
            self.draft.writes += try wanted.changes(in: target, own).map(WriteRequest.init)
        } catch {
            throw .invalid(error.phrase)
        }
    }
}
