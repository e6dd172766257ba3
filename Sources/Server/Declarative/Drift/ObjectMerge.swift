internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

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
    /// The earlier sets to whose values the files return.
    private(set) var resumed: Set<Revision> = []

    private let object: ChangedObject
    private let file: ObjectFields
    private let base: SourceRecord?
    /// The revision at which `base` was written.
    private let recorded: Revision
    private let change: ObjectChange?
    private let overwrites: Bool
    /// Whether the files are proposed or scheduled.
    private let waits: Bool
    private let isScheduled: Bool
    private let schedules: Set<Revision>
    private let proposals: Set<Revision>
    /// The object in the cluster, and as the files would leave it; empty if they are equal.
    private let live: ObjectFields
    private let wanted: ObjectFields
    private let view: FlagView?
    /// The fields that replace a value of somebody else.
    private var contested: [String] = []

    private static let rollout = Flag.Field.rollout.rawValue

    /// - Parameters:
    ///   - flag: the object in the cluster, if it is a flag.
    ///   - view: that flag, if the files see it in another form.
    ///   - protected: the differences that rollbacks and schedules explain.
    ///   - waiting: the schedules and the other proposals that can still run.
    init(
        _ object: ChangedObject,
        in file: ObjectFields,
        after base: SourceRecord?,
        recordedAt recorded: Revision,
        change: ObjectChange?,
        of flag: Flag?,
        view: FlagView?,
        for request: ApplyRequest,
        protected: [String: DriftCause],
        waiting: (schedules: Set<Revision>, proposals: Set<Revision>),
        hasRun: SourceMerge.HasRun,
        isOwed: SourceMerge.IsOwed
    ) {
        (self.object, self.file, self.base, self.change) = (object, file, base, change)
        self.overwrites = request.overwrites
        (self.schedules, self.proposals) = waiting
        self.recorded = recorded
        self.isScheduled = !request.terms.at.isEmpty
        self.waits = request.terms.isProposal || !request.terms.at.isEmpty
        // Files without an audience do not differ from a flag whose rules store their last one.
        let endsAudience =
            change == nil && flag?.hasGroupRules == true && !file.values.isEmpty
            && FileForm(of: file).hasAudience
            && ObjectFields.audienceNames.contains { base?.matches($0, in: file) == false }
        let unchanged = endsAudience ? flag?.definition.document : nil
        self.view = view
        (self.live, self.wanted) =
            view?.versions()
            ?? (
                ObjectFields(change?.before ?? unchanged ?? .null),
                ObjectFields(change?.after ?? unchanged ?? .null)
            )
        self.record = SourceRecord(source: request.sourceName, file, after: base)
        // If its pruning is rejected and the object returns to the files, its fields have not changed.
        if file.values.isEmpty, let base {
            self.record.hashes = base.hashes.filter { $0.key != ObjectFields.existence }
        }
        if let base, base.hashes != self.record.hashes {
            self.edit = SourceEdit(base: base, file: file, hasGroups: flag?.hasGroupRules == true)
        }
        let (movesOtherShare, endedCopies) = (
            self.movesOtherShare(hasRun, isOwed), self.endedCopies(in: flag)
        )
        for name in self.live.written(by: self.wanted).union(movesOtherShare ? [Self.rollout] : [])
            .sorted()
        {
            if endedCopies.contains(name), protected[name] == nil {
                self.written.insert(SourceRecord.key(name))
                continue
            }
            self.compare(name, protected: protected[name], movesOtherShare, hasRun, isOwed)
            if self.isLeftOut { return }
        }
        self.mergeLists(of: view?.flag ?? flag, hasRun, isOwed)
        self.noteLists(of: flag)
        self.noteLostSets(hasRun)
        if !self.contested.isEmpty {
            self.warnings.append(.changedOnBothSides(object.phrase(naming: self.contested)))
        }
    }

    /// Whether the object is neither created nor removed, so that its edits remain to be written.
    var isLeftOut: Bool { self.causes[ObjectFields.existence] != nil }

    /// Whether the files change a rollout that others have made the share of another group.
    private func movesOtherShare(_ hasRun: SourceMerge.HasRun, _ isOwed: SourceMerge.IsOwed) -> Bool
    {
        guard let base, let change, !self.overwrites, self.object.kind == .flag,
            [self.live, self.wanted].allSatisfy({ $0[ObjectFields.existence] != nil }),
            !base.matches(Self.rollout, in: self.file), self.view?.group == nil
        else { return false }
        // Rules that no files have stated store the groups of others, also if the files edit their own.
        let rules = Flag.Field.rules.rawValue
        let hasOwnGroups =
            base.list(hashed: base.hashes[rules])?.hasGroupRules != false
            || !FileForm(of: self.file).hasAudience
        // The switch gives its first group the audience and the rollout.
        let fields: [Flag.Field] =
            [.rules]
            + (base.hasStated(Self.rollout, in: self.live, hasRun)
                ? [] : Flag.audienceFields.inOrder)
        return fields.map(\.rawValue).contains { name in
            (base.matches(name, in: self.file) || name == rules && !hasOwnGroups)
                && self.live[name] != self.wanted[name]
                // An audience that is sent again comes with the share.
                && (name == rules
                    || base.sets[name].map { isOwed($0, self.object, base.contestable(name)) }
                        != true)
                && change.before.hasOtherRolloutGroup(
                    than: change.after,
                    isStoredInRules: name == rules
                )
        }
    }

    /// The units of the overrides that only repeat a tester whom the files remove.
    private func endedCopies(in flag: Flag?) -> Set<String> {
        guard let flag, let base, !flag.targeting.overrides.isEmpty,
            !base.matches(Flag.Field.targets.rawValue, in: self.file),
            let change, let wanted = try? FlagDefinition(document: change.after)
        else { return [] }
        let (sent, staying) = (SentElements(base, of: .flag), flag.with(wanted).grants)
        let copies = FlagRanking(flag).rows.filter { $0.form == .copy && $0.share > .none }
        return Set(
            copies.flatMap { row in
                row.elements.filter { sent.contains($0) && !staying.contains($0) }
                    .map { ObjectFields.name(row.level ?? .user, $0.name) }
            }
        ).filter { self.wanted[$0] == nil }
    }

    /// Names the sets that were to write the fields which are drift now.
    private mutating func noteLostSets(_ hasRun: SourceMerge.HasRun) {
        let names = self.causes.filter { $1 == .unchanged }.keys.sorted()
        let sets = Dictionary(grouping: names) { self.record.sets[SourceRecord.key($0)] ?? .zero }
        for (set, names) in sets.sorted(by: { $0.key < $1.key })
        where set > .zero && !hasRun(set, true) {
            if self.schedules.contains(set), !self.isLeftOut {
                for name in names { self.causes[name] = .scheduled(set) }
                continue
            }
            let warning: Phrase = self.proposals.contains(set) ? .setAwaitsApproval : .setHasNotRun
            self.warnings.append(warning(self.object.phrase(naming: names), set))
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
        let settled = self.base.map { $0.settled(key, present: present, hasRun) } ?? present
        self.record.earlier[key] = settled
        if let base {
            let stage = base.pending(key, present: present, hasRun).dropFirst().first {
                $0.value == self.record.hashes[key] && !ObjectFields.isList(name)
            }?.stage.set
            if let stage, !self.overwrites { self.resumed.insert(stage) }
            if isWhole ? base.hashes == self.record.hashes : base.matches(name, in: self.file) {
                self.record.sets[key] = base.sets[key]
                if let set = base.sets[key], isOwed(set, self.object, base.contestable(name)) {
                    if cause?.isLater(than: set) != true { cause = nil }
                    // The value has taken effect in another way, and was taken back.
                    if case .rollback = cause { self.record.sets[key] = nil }
                } else if cause == nil || cause == .archived || cause?.isStop == true {
                    cause = .unchanged
                }
            } else if !isWhole, self.record.hashes[key] == settled {
                // A revert only withdraws an edit that never took effect.
                cause = cause ?? .unchanged
            } else if !isWhole, let stage, !self.isScheduled, !self.overwrites,
                cause?.isSchedule != true
            {
                // Nor does a revert bring a value now that was for a time.
                cause = cause ?? .unchanged
                self.record.resume(stage, for: key, of: base)
            } else if !isWhole {
                // A new value is a decision after a rollback; one that is scheduled only anticipates the schedule.
                // Files end only an "off" that they have had since; a merge keeps those in lists.
                if case .turnedOff(let revision) = cause, !ObjectFields.isList(name) {
                    if present == settled, revision <= self.recorded {
                        cause = nil
                        self.warnings.append(
                            .filesEndStop(self.object.phrase(naming: [name]), revision)
                        )
                    }
                } else if cause?.isSchedule != true {
                    cause = nil
                }
                if cause == nil, name == Self.rollout, movesOtherShare {
                    cause = .unchanged
                    // The edit stays owed, unless the next files would then make it before its time.
                    if !self.isScheduled { self.record.hashes[key] = base.hashes[key] }
                    self.warnings.append(.rolloutHasOtherGroup(self.object.phrase(naming: [name])))
                }
                if cause == nil, present != settled { self.contested.append(name) }
                if case .scheduled(let set) = cause { self.record.resume(set, for: key, of: base) }
            }
        } else if self.file[name] == nil, isWhole || ObjectFields.field(of: name) == .overrides {
            // A source removes only the objects and overrides that it has sent.
            cause = cause ?? .unchanged
        }
        if let cause, !self.overwrites {
            self.causes[name] = cause
        } else {
            self.written.insert(key)
            self.record[adopted: key] = nil
        }
    }

    /// Keeps the elements that others have changed in the lists that the files edit.
    private mutating func mergeLists(
        of flag: Flag?,
        _ hasRun: SourceMerge.HasRun,
        _ isOwed: SourceMerge.IsOwed
    ) {
        guard let base, !self.overwrites else { return }
        guard self.live[ObjectFields.existence] != nil else {
            return self.noteLostAudience(among: ObjectFields.audienceNames, of: flag)
        }
        var lasts: [String: (hash: String?, list: ListDigest?)] = [:]
        for name in ObjectFields.listNames(of: self.object.kind) where self.causes[name] == nil {
            // The elements of a waiting set count as sent, unless that set must be sent again.
            let isSentAgain = base.sets[name].map {
                !hasRun($0, base.matches(name, in: self.live))
                    && isOwed($0, self.object, base.contestable(name))
            }
            var last = isSentAgain == true ? base.earlier[name] : base.hashes[name]
            // A schedule that has an audience in its rules loses all of it, so its edits are written now.
            if flag?.hasGroupRules == true, ObjectFields.audienceNames.contains(name),
                base.hashes[name] != nil, !base.matches(name, in: self.file),
                base.sets[name].map(self.schedules.contains) == true
            {
                last = base.settled(
                    name,
                    present: SourceRecord.hash(of: name, in: self.live),
                    hasRun
                )
            }
            guard last != self.record.hashes[name] else { continue }
            let earlier = base.list(hashed: last)
            var list = earlier
            // An edit that the set did not have to write is not owed, so others can have reversed it since.
            if isSentAgain == true, let adopted = base[adopted: name] {
                list = self.adopting(name, in: earlier, sharedWith: adopted)
            }
            if list != earlier || last != SourceRecord.hash(of: name, in: self.live) {
                lasts[name] = (last, list)
            }
        }
        let isOwn = { [view = self.view] (name: String) in view?.ignores(name) != true }
        let digests = lasts.filter { isOwn($0.key) }.compactMapValues(\.list)
        let (seen, wanted) = self.view?.versions(isForMerge: true) ?? (self.live, self.wanted)
        var live = seen
        // The last files can have had an override that the flag and a newer export store as a rule.
        for override in self.view == nil ? flag?.movedOverrides ?? [] : [] {
            let name = ObjectFields.name(override.level, override.subject)
            guard base.hashes[SourceRecord.key(name)] != nil, wanted[name] == nil else { continue }
            live.values[name] = override.document.json
        }
        guard !digests.isEmpty || self.view != nil, wanted[ObjectFields.existence] != nil,
            let merge = ElementMerge(
                wanted,
                into: live,
                of: flag,
                group: self.view?.group,
                since: digests,
                keeping: self.causes.keys.filter(isOwn),
                statesGroups: !FileForm(of: self.file).hasAudience
            )
        else { return self.noteLostAudience(among: digests.keys, of: flag) }
        self.merged = merge.document
        let result =
            (try? self.view?.fields(of: FlagDefinition(document: merge.document)))
            ?? ObjectFields(merge.document)
        for (name, digest) in digests {
            if result[name] != self.wanted[name] { self.causes[name] = .merged }
            let present = SourceRecord.hash(of: name, in: self.live)
            let settled = base.settled(name, present: present, hasRun)
            // The revert of an edit that never took effect leaves nothing for a change set to write.
            guard self.record.hashes[name] != settled || result[name] != self.live[name] else {
                continue
            }
            self.record.build(name, on: lasts[name]?.hash, settled: settled, of: base)
            self.written.insert(name)
            guard self.waits else { continue }
            let adopted = self.adopting(
                name,
                in: digest,
                sharedWith: ListDigest(of: self.live.lists[name] ?? [])
            )
            self.record[adopted: name] =
                adopted == base.list(hashed: lasts[name]?.hash) ? nil : adopted
        }
        self.contested.removeAll { digests[$0] != nil }
        guard !merge.contested.isEmpty else { return }
        self.warnings.append(
            .elementChangedOnBothSides(self.object.phrase(naming: merge.contested))
        )
    }

    /// An earlier version of a list, with those edits of the files that another version has too.
    private func adopting(
        _ name: String,
        in earlier: ListDigest?,
        sharedWith other: ListDigest
    ) -> ListDigest? {
        guard let earlier, let file = self.record.list(hashed: self.record.hashes[name]) else {
            return earlier
        }
        let result = earlier.adopting(file, sharedWith: other)
        // An empty audience has not lost its entries, but means everybody.
        let isForEverybody = [earlier, file, other, result].contains { $0.text.isEmpty }
        return isForEverybody && ObjectFields.audienceNames.contains(name) ? earlier : result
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
    private mutating func noteLists(of flag: Flag?) {
        guard self.edit != nil else { return }
        self.edit?.stages = self.record.stages.mapValues { Set($0.map(\.set)) }
        for case (let name, .scheduled(let set)) in self.causes { self.edit?.awaited[name] = set }
        var (live, wanted) = (self.live, self.wanted)
        // A schedule has its lists in the stored form.
        if let change, self.view != nil {
            (live, wanted) = (ObjectFields(change.before), ObjectFields(change.after))
        } else if self.change == nil {
            live = flag.map { ObjectFields($0.definition.document) } ?? self.file
            wanted = live
        }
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
