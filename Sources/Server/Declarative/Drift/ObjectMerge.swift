internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags

/// Compares one object of a named source three ways: in the files, in the cluster, and as the source sent it last.
struct ObjectMerge {
    /// The record of the files.
    private(set) var record: SourceRecord
    /// The keys of the fields that are written.
    private(set) var written: Set<String> = []
    /// The differences that are not.
    private(set) var causes: [String: DriftCause] = [:]
    private(set) var warnings: [Phrase] = []
    /// The object's document, if the lists of both sides were merged.
    private(set) var merged: Value?
    /// `nil` if the files have not changed the object.
    private(set) var edit: SourceEdit?

    private let object: ChangedObject
    private let file: ObjectFields
    private let base: SourceRecord?
    private let change: ObjectChange?
    private let overwrites: Bool
    /// The object in the cluster, and as the files would leave it; empty if they are equal.
    private let live: ObjectFields
    private let wanted: ObjectFields
    /// The fields that replace a value of somebody else.
    private var contested: [String] = []

    private static let rollout = Flag.Field.rollout.rawValue

    /// - Parameters:
    ///   - flag: the object in the cluster, if it is a flag.
    ///   - protected: the differences that rollbacks and schedules explain.
    init(
        _ object: ChangedObject,
        in file: ObjectFields,
        after base: SourceRecord?,
        change: ObjectChange?,
        of flag: Flag?,
        for request: ApplyRequest,
        protected: [String: DriftCause],
        hasRun: SourceMerge.HasRun,
        isOwed: SourceMerge.IsOwed
    ) {
        (self.object, self.file, self.base, self.change) = (object, file, base, change)
        self.overwrites = request.overwrites
        // Files without an audience do not differ from a flag whose rules store their last one.
        let endsAudience =
            change == nil && flag?.hasGroupRules == true && !file.values.isEmpty
            && ObjectFields.audienceNames.contains { base?.matches($0, in: file) == false }
        let unchanged = endsAudience ? flag?.definition.document : nil
        self.live = ObjectFields(change?.before ?? unchanged ?? .null)
        self.wanted = ObjectFields(change?.after ?? unchanged ?? .null)
        self.record = SourceRecord(source: request.sourceName, file, after: base)
        // If its pruning is rejected and the object returns to the files, its fields have not changed.
        if file.values.isEmpty, let base {
            self.record.hashes = base.hashes.filter { $0.key != ObjectFields.existence }
        }
        if let base, base.hashes != self.record.hashes {
            self.edit = SourceEdit(base: base, file: file, hasGroups: flag?.hasGroupRules == true)
        }
        let movesOtherShare = self.movesOtherShare
        for name in self.live.written(by: self.wanted).union(movesOtherShare ? [Self.rollout] : [])
            .sorted()
        {
            self.compare(name, protected: protected[name], movesOtherShare, hasRun, isOwed)
            if self.isLeftOut { return }
        }
        self.mergeLists(of: flag, hasRun, isOwed)
        self.noteLists()
        if !self.contested.isEmpty {
            self.warnings.append(.changedOnBothSides(object.phrase(naming: self.contested)))
        }
    }

    /// Whether the object is neither created nor removed, so that its edits remain to be written.
    var isLeftOut: Bool { self.causes[ObjectFields.existence] != nil }

    /// Whether the files change a rollout that others have made the share of another group.
    private var movesOtherShare: Bool {
        guard let base, let change, !self.overwrites, self.object.kind == .flag,
            [self.live, self.wanted].allSatisfy({ $0[ObjectFields.existence] != nil }),
            !base.matches(Self.rollout, in: self.file)
        else { return false }
        // The switch gives its first group the audience and the rollout.
        let fields: [Flag.Field] =
            [.rules]
            + (base.matches(Self.rollout, in: self.live)
                ? [] : Flag.audienceFields.inOrder)
        return fields.map(\.rawValue).contains { name in
            base.matches(name, in: self.file) && self.live[name] != self.wanted[name]
                && change.before.hasOtherRolloutGroup(
                    than: change.after,
                    isStoredInRules: name == Flag.Field.rules.rawValue
                )
        }
    }

    /// Decides whether a unit that differs is written.
    private mutating func compare(
        _ name: String,
        protected: DriftCause?,
        _ movesOtherShare: Bool,
        _ hasRun: SourceMerge.HasRun,
        _ isOwed: SourceMerge.IsOwed
    ) {
        let key = SourceRecord.key(name)
        let isWhole = name == ObjectFields.existence
        var cause = protected
        let present = SourceRecord.hash(of: name, in: self.live)
        // The last value of the source that took effect.
        var settled = self.base.map { $0.hashes[key] } ?? present
        if let base, let set = base.sets[key], !hasRun(set, base.hashes[key] == present) {
            settled = base.earlier[key]
        }
        self.record.earlier[key] = settled
        if let base {
            if isWhole ? base.hashes == self.record.hashes : base.matches(name, in: self.file) {
                if let set = base.sets[key], isOwed(set, self.object, base.contestable(name)) {
                    if cause?.isLater(than: set) != true { cause = nil }
                } else if cause == nil || cause == .archived || cause?.isStop == true {
                    cause = .unchanged
                }
                self.record.sets[key] = base.sets[key]
            } else if !isWhole, self.record.hashes[key] == settled {
                // A revert only withdraws an edit that never took effect.
                cause = cause ?? .unchanged
            } else if !isWhole {
                // A new value is a decision after a rollback; one that is scheduled only anticipates the schedule.
                if cause?.isSchedule != true { cause = nil }
                if cause == nil, name == Self.rollout, movesOtherShare {
                    // The record keeps the old value, so that the edit stays owed.
                    (cause, self.record.hashes[key]) = (.unchanged, base.hashes[key])
                    self.warnings.append(.rolloutHasOtherGroup(self.object.phrase(naming: [name])))
                }
                if cause == nil, present != settled { self.contested.append(name) }
            }
        } else if self.file[name] == nil, isWhole || ObjectFields.field(of: name) == .overrides {
            // A source removes only the objects and overrides that it has sent.
            cause = cause ?? .unchanged
        }
        if let cause, !self.overwrites {
            self.causes[name] = cause
        } else {
            self.written.insert(key)
        }
    }

    /// Keeps the elements that others have changed in the lists that the files edit.
    private mutating func mergeLists(
        of flag: Flag?,
        _ hasRun: SourceMerge.HasRun,
        _ isOwed: SourceMerge.IsOwed
    ) {
        guard let base, !self.overwrites, self.live[ObjectFields.existence] != nil else { return }
        var lasts: [String: String?] = [:]
        for name in ObjectFields.listNames(of: self.object.kind) where self.causes[name] == nil {
            // The elements of a waiting set count as sent, unless that set must be sent again.
            let isSentAgain = base.sets[name].map {
                !hasRun($0, base.matches(name, in: self.live))
                    && isOwed($0, self.object, base.contestable(name))
            }
            let last = isSentAgain == true ? base.earlier[name] : base.hashes[name]
            if last != self.record.hashes[name], last != SourceRecord.hash(of: name, in: self.live)
            {
                lasts[name] = .some(last)
            }
        }
        let digests = lasts.compactMapValues(base.list)
        guard !digests.isEmpty, self.wanted[ObjectFields.existence] != nil,
            let merge = ElementMerge(
                self.wanted,
                into: self.live,
                of: flag,
                since: digests,
                keeping: self.causes
            )
        else { return self.noteLostAudience(among: digests.keys, of: flag) }
        self.merged = merge.document
        let result = ObjectFields(merge.document)
        for name in digests.keys {
            if result[name] != self.wanted[name] { self.causes[name] = .merged }
            self.record.earlier[name] = lasts[name] ?? nil
            self.written.insert(name)
        }
        self.contested.removeAll { digests[$0] != nil }
        guard !merge.contested.isEmpty else { return }
        self.warnings.append(
            .elementChangedOnBothSides(self.object.phrase(naming: merge.contested))
        )
    }

    /// Reports the end of an audience that rules store as a group, which only a merge could write.
    private mutating func noteLostAudience(among names: some Sequence<String>, of flag: Flag?) {
        let lost = names.filter { name in
            ObjectFields.audienceNames.contains(name) && self.live[name] == self.wanted[name]
                && self.base?.matches(name, in: self.file) == false
        }
        guard !lost.isEmpty, flag?.hasGroupRules == true, flag?.audience.isEverybody == true else {
            return
        }
        self.warnings.append(.audienceIsGroup(self.object.phrase(naming: lost.sorted())))
    }

    /// Notes what becomes of the lists of an edited object, for its schedules.
    private mutating func noteLists() {
        let (live, wanted) = self.change == nil ? (self.file, self.file) : (self.live, self.wanted)
        guard let base = self.edit?.base,
            [live, wanted].allSatisfy({ $0[ObjectFields.existence] != nil })
        else { return }
        let merged = self.merged.map(ObjectFields.init)
        for name in ObjectFields.listNames(of: self.object.kind) {
            guard let last = base.list(hashed: base.hashes[name]) else { continue }
            let result = merged ?? (self.causes[name] == nil ? wanted : live)
            self.edit?.lists[name] = ListChange(
                last: last,
                file: self.file.lists[name] ?? [],
                before: live.lists[name] ?? [],
                after: result.lists[name] ?? []
            )
        }
    }
}
