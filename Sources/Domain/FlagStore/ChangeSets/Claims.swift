package import Flags

/// The objects and fields that a waiting change set will change: another change of them is a conflict.
package struct Claims: Sendable {
    /// The claim on one object; only flags have fields.
    package struct Claim: Sendable {
        package var fields: FieldSet<Flag.Field> = []
        /// Those of `fields` that it gives a value; a release or an experiment takes most as it finds them.
        var stated: FieldSet<Flag.Field> = []
        var overrides: Set<Override.Place> = []
        /// Whether the author edited a revision of a flag or a segment, instead of stating its values.
        package var isEdit = false
        /// Whether the flag serves nobody afterwards.
        var endsOff = false
    }

    /// The fields that decide whom a release or an experiment reaches.
    static let reach: FieldSet<Flag.Field> = [
        .enabled, .status, .archived, .rollout, .plans, .roles, .companies, .regions, .start, .end,
        .variations, .onVariation, .offVariation, .prerequisites, .rules, .weights, .release,
    ]

    package private(set) var objects: [ChangedObject: Claim] = [:]

    /// The segments and prerequisites that its parts name; reviewers approve the segments as they are.
    private(set) var used: Set<ChangedObject> = []

    /// For each part of a segment that it changes, that segment.
    private var wholes: [ChangedObject: ChangedObject] = [:]

    package init(of parts: some Sequence<ChangePart>) {
        let singles = parts.lazy.flatMap { part in
            part.command.singleChanges.map { ChangePart($0, basedOn: part.basedOn) }
        }
        for part in singles {
            var claim = self.objects.removeValue(forKey: part.object) ?? Claim()
            claim.endsOff = false
            switch part.command {
            case .updateFlag(_, _, let patch):
                claim.stated = claim.stated.union(patch.fields).union([.archived])
                claim.endsOff = patch.enabled == false || patch.status == .paused
            case .setOverride(_, _, let override):
                claim.stated.insert(.archived)
                claim.overrides.insert(override.place)
            case .removeOverride(_, _, let level, let subject):
                claim.stated.insert(.archived)
                claim.overrides.insert(Override.Place(level: level, subject: subject))
            case .createFlag, .restoreFlag: claim.stated = FieldSet(Flag.Field.inOrder)
            case .putSegment(let place, let segment):
                guard case let key = segment.wholeKey, key != segment.key else { break }
                self.wholes[part.object] = ChangedObject(.segment, key, in: place.environment)
            case _ where part.command.segmentPatch != nil: claim.isEdit = true
            case .archiveFlag:
                claim.stated = claim.stated.union(Flag.evaluatedFields)
                claim.endsOff = true
            default:
                claim.fields = claim.fields.union(Self.reach)
                // Neither starts on a flag that is off.
                claim.stated = claim.stated.union([.archived, .enabled, .status])
                if case .startRelease(_, _, let plan) = part.command,
                    plan.steps.first?.rollout != nil
                {
                    claim.stated.insert(.rollout)
                }
            }
            claim.fields = claim.fields.union(claim.stated)
            if part.basedOn != nil, [.flag, .segment].contains(part.object.kind) {
                claim.isEdit = true
            }
            self.objects[part.object] = claim
            self.used.formUnion(part.objectsRead.dropFirst())
            // The removal of a part follows the change of its segment.
            if case .removeSegment(let place, let key) = part.command,
                let name = SegmentDefinition.wholeKey(ofPart: key),
                case let whole = ChangedObject(.segment, name, in: place.environment),
                self.objects[whole] != nil
            {
                self.wholes[part.object] = whole
            }
        }
    }

    /// The claims with each segment in place of its parts, as format level 5 compares them.
    package var joined: Claims {
        var claims = self
        for (part, whole) in self.wholes {
            let isEdit = claims.objects.removeValue(forKey: part)?.isEdit ?? false
            let isKnown = claims.objects[whole]?.isEdit ?? false
            claims.objects[whole] = Claim(isEdit: isEdit || isKnown)
        }
        return claims
    }

    /// The object of one of its parts in `joined`.
    package func object(of part: ChangePart) -> ChangedObject {
        self.wholes[part.object] ?? part.object
    }

    /// The first flag that it turns off, and that another set turns on.
    package func flag(turnedOnBy other: Claims) -> ChangedObject? {
        self.objects.filter { object, mine in
            guard mine.endsOff, let theirs = other.objects[object] else { return false }
            return !theirs.endsOff && !theirs.stated.isDisjoint(with: [.enabled, .status])
        }.keys.min { ($0.subject, $0.environment) < ($1.subject, $1.environment) }
    }

    /// Whether the set changes or names one of some objects.
    func usesAny(of others: Set<ChangedObject>) -> Bool {
        !self.used.isDisjoint(with: others)
            || (others.count < self.objects.count
                ? others.contains { self.objects[$0] != nil }
                : self.objects.keys.contains(where: others.contains))
    }

    /// Whether the set names a segment in new rules, or changes a flag.
    func depends(on object: ChangedObject) -> Bool {
        object.kind == .flag ? self.objects[object] != nil : self.used.contains(object)
    }

    /// The first object that both sets change; a flag only if both change the same one of `fields`.
    package func sharedObject(
        with other: Claims,
        among fields: FieldSet<Flag.Field> = FieldSet(Flag.Field.inOrder.filter { $0 != .archived })
    ) -> ChangedObject? {
        guard self.objects.count <= other.objects.count else {
            return other.sharedObject(with: self, among: fields)
        }
        return self.objects.filter { object, mine in
            guard let theirs = other.objects[object] else { return false }
            return object.kind != .flag
                || mine.fields.inOrder.contains {
                    theirs.fields.contains($0) && fields.contains($0)
                }
        }.keys.min { ($0.subject, $0.environment) < ($1.subject, $1.environment) }
    }

    /// An object whose state an earlier set prepares, and whether that decides who gets it afterwards.
    func reliance(
        on earlier: Claims,
        under rules: FormatRules
    ) -> (object: ChangedObject, isShaped: Bool)? {
        let found = earlier.objects.compactMap { object, theirs -> (ChangedObject, Bool)? in
            guard object.kind == .flag else {
                let isRead = self.objects[object] != nil || self.used.contains(object)
                return isRead ? (object, self.used.contains(object)) : nil
            }
            guard let mine = self.objects[object] else { return nil }
            let replaced = rules.stopsExactDependents ? mine.stated : mine.fields
            let isShaped =
                !theirs.overrides.isSubset(of: mine.overrides)
                || theirs.fields.inOrder.contains {
                    Flag.evaluatedFields.contains($0) && !replaced.contains($0)
                }
            return (object, isShaped && !mine.endsOff)
        }
        let (shaped, order) = (
            found.filter(\.1), { (object: ChangedObject) in [object.environment, object.subject] }
        )
        return (shaped.isEmpty ? found : shaped).min {
            order($0.0).lexicographicallyPrecedes(order($1.0))
        }
    }

    /// The conflict with a change; `nil` if both can be made.
    func conflict(with change: Alteration, isReviewed: Bool) -> ChangeConflict? {
        guard let claim = self.objects[change.object] else { return nil }
        guard let row = change.row, let before = row.before, row.action != .remove else {
            return change.conflict
        }
        let fields = isReviewed ? claim.fields.union(before.unguardedFields) : claim.fields
        var conflict = change.conflict
        conflict.isRollback = row.isRollback
        conflict.fields = row.after.changedFields(since: before).filter { field in
            fields.contains(field) || field == .overrides && claim.overridesDiffer(in: row)
        }.map(\.rawValue)
        return conflict.isRollback || !conflict.fields.isEmpty ? conflict : nil
    }
}

extension Claims.Claim {
    fileprivate func overridesDiffer(in row: HistoryRow) -> Bool {
        let (removed, set) = Override.changes(
            from: row.before?.targeting.overrides ?? [],
            to: row.after.targeting.overrides
        )
        return (removed + set).contains { self.overrides.contains($0.place) }
    }
}

extension Flag {
    /// The fields that decide what users get, and that can be changed without an approval.
    ///
    /// Reviewers approve them as they are: otherwise an approved activation could serve anything.
    var unguardedFields: FieldSet<Field> {
        self.status == .draft ? Flag.evaluatedFields : []
    }
}

extension HistoryRow {
    /// Whether the flag was taken back, which is not the same as leaving the archive.
    var isRollback: Bool {
        self.action == .emergencyRollback
            || self.action == .rollback && self.before?.isArchived == false
    }
}

extension ChangeConflict {
    /// The `kind` of the conflict of a set whose time passed before a restore or a recovery.
    static let recovery = "recovery"

    /// That with a decision about an object, which need not change it; its set is `nil` if it is only planned.
    init(of object: ChangedObject, by set: ChangeSet?, in store: FlagStore) {
        self.init(
            kind: object.kind.rawValue,
            environment: object.environment,
            subject: object.subject,
            actor: set?.author ?? "",
            revision: set?.revision ?? store.nextStamp.revision
        )
    }

    /// The object that was changed, such as `flag x`.
    package var object: Phrase {
        ChangedObject(.init(rawValue: self.kind) ?? .flag, self.subject).phrase
    }

    /// The change in words, such as `ana changed rollout_percentage of flag x at revision 12`.
    package var phrase: Phrase { self.namingCause(in: self.change) }

    /// A sentence about it, with the ID or the limit of merges if that is its cause.
    package func namingCause(in sentence: Phrase) -> Phrase {
        if self.isBeyondMergeLimit { return .beyondMergeLimit(sentence) }
        return self.entry.isEmpty
            ? sentence : .oppositeEdits(sentence, TextRules.abridged(self.entry))
    }

    private var change: Phrase {
        guard self.kind != Self.recovery else { return .missedBeforeRecovery }
        guard self.kind != ChangeSet.kind else { return .earlierSetEnded(self.subject) }
        let object = self.object
        if self.isRollback { return .conflictRollback(self.actor, object, self.revision) }
        guard !self.fields.isEmpty else {
            return .conflictObject(self.actor, object, self.revision)
        }
        return .conflictFields(
            self.actor,
            object,
            self.revision,
            Phrase.fieldNames(self.fields.joined(separator: ", "))
        )
    }
}

extension Flag {
    /// The fields that evaluations read.
    package static let evaluatedFields: FieldSet<Flag.Field> = [
        .enabled, .status, .archived, .rollout, .plans, .roles, .companies, .regions, .start, .end,
        .variations, .onVariation, .offVariation, .salt, .bucketBy, .prerequisites, .overrides,
        .targets, .rules, .weights, .hashing, .weightsHashing, .clientSide, .numberType,
    ]
}
