internal import Advice
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

/// Names the IDs for which a change of lists or rules does something else than its differences show.
struct ListWarnings {
    private let place: EnvironmentID
    private let store: FlagStore
    private let segments: SegmentIndex
    /// The segments and parts that change.
    private let changed: [SegmentDefinition]
    /// The changed flags as they were.
    private let flags: [Flag]

    /// The warnings about some effects, by the `source` of their change set.
    static func all(
        about effects: [Effect],
        source: String,
        from before: FlagStore,
        to after: FlagStore
    ) -> [Phrase] {
        var changed: [EnvironmentID: (segments: [SegmentDefinition], flags: Set<FlagKey>)] = [:]
        for effect in effects {
            if case .segment(let place, let segment) = effect {
                changed[place, default: ([], [])].segments.append(segment.definition)
            } else if case .flag(let row) = effect,
                row.before?.targeting.segmentKeys.isEmpty == false
            {
                changed[row.environment, default: ([], [])].flags.insert(row.after.key)
            }
        }
        return changed.sorted { $0.key < $1.key }.flatMap { place, own in
            let lists = ListWarnings(
                place: place,
                store: after,
                segments: before.segments(of: place).with(own.segments),
                changed: own.segments,
                flags: own.flags.sorted().compactMap { before.flag(place, $0)?.flag }
            )
            guard source != ChangeSet.switchSource else { return lists.passedBlocks() }
            let isCopy = [ChangeSet.fileSource, ChangeSet.promotionSource].contains(source)
            return lists.idleEdits(isByHand: source == ChangeSet.listSource)
                + lists.bypasses(countingDoubts: isCopy) + (isCopy ? lists.growingLeads() : [])
        }
    }

    /// The IDs that join a blocklist or leave a list of pilots, and keep a flag that names them elsewhere; or the reverse.
    private func idleEdits(isByHand: Bool) -> [Phrase] {
        Dictionary(grouping: self.changed, by: \.wholeKey).sorted { $0.key < $1.key }.flatMap {
            key,
            parts in
            lazy var now = IDSet(parts.flatMap(\.included)).values
            lazy var old = IDSet(parts.flatMap { self.segments.base[$0.key]?.included ?? [] })
                .values
            lazy var joined = now.subtracting(old)
            lazy var left = old.subtracting(now).union(
                self.segments.entries(.excluded, of: key)
                    .subtracting(self.segments.base.entries(.excluded, of: key))
            )
            let names = self.store.flags(reachedFrom: [.segment(key)], in: self.place)
            return names.prefix(ChangeImpact.flagsMax).flatMap { name -> [Phrase] in
                guard let reach = self.reach(of: name) else { return [] }
                if reach.stopping.contains(key) {
                    return (isByHand ? [] : self.leavers(of: key, in: name, reach))
                        + (joined.isEmpty
                            ? []
                            : self.passes(of: key, by: joined, in: name, reach, isByHand: isByHand))
                }
                guard reach.giving.contains(key) else { return [] }
                let stopped = reach.ids(exceptedFrom: key, among: joined).names.map {
                    Phrase.namedIDsStayOff(name, $0, Phrase.removeException)
                }
                // Files that also change the flag can move an ID out of its list on purpose.
                let mayMove = !isByHand && self.flags.contains { $0.key == name }
                let staying = (mayMove ? [] : reach.ids(givenBesides: key, among: left)).names.map {
                    Phrase.namedIDsStay(name, $0, key)
                }
                return [stopped, staying].compactMap(\.self)
            }
        }
    }

    /// The members who leave a segment for which a flag is off, and get that flag.
    private func leavers(of key: String, in name: FlagKey, _ reach: SegmentReach) -> [Phrase] {
        guard let flag = self.store.flag(self.place, name)?.flag else { return [] }
        let ids = reach.members(leaving: key, since: SegmentReach(of: flag, in: self.segments.base))
        return ids.subtracting([.null]).names.map { [.leavesException(name, $0, key)] }
            ?? (ids.isEmpty ? [] : [.ruleLeavesException(name, key)])
    }

    /// The ways in which the new members of a blocklist keep a flag, now or after a waiting switch.
    private func passes(
        of key: String,
        by joined: Set<Value>,
        in name: FlagKey,
        _ reach: SegmentReach,
        isByHand: Bool
    ) -> [Phrase] {
        let named = reach.ids(passing: key, among: joined).names.map {
            Phrase.namedIDsPass(name, $0, key)
        }
        let others = (isByHand ? reach.others(passing: key) : []).names.map {
            Phrase.othersPass(name, $0, key)
        }
        if isByHand, reach.leaks(key) {
            return [named, self.leak(of: key, in: name)].compactMap(\.self)
        }
        // An exception for the segment goes ahead of companies, but not of named users.
        guard self.store.segment(self.place, key)?.definition.field == Flag.targetingKeyName else {
            return [named, others].compactMap(\.self)
        }
        let companies = [others, self.laterPass(of: key, in: name, reach)].compactMap(\.self)
        return [named].compactMap(\.self) + companies.map { .putSegmentFirst($0) }
    }

    private func leak(of key: String, in name: FlagKey) -> Phrase {
        .negationLeaks(name, key, "bandera flag off \(name) --segment \(key) -e \(self.place)")
    }

    /// Names the waiting switches and overrides that will put companies ahead of a blocklist.
    private func laterPass(of key: String, in name: FlagKey, _ reach: SegmentReach) -> Phrase? {
        let object = ChangedObject(.flag, name.rawValue, in: self.place.environment)
        let owner = self.place.organization
        guard let flag = self.store.flag(self.place, name)?.flag else { return nil }
        var result = flag
        var named: [(set: Revision, ids: [String])] = []
        var switched: Set<String> = []
        for set in self.store.changeSets(changing: object, of: owner) {
            if let intent = set.intent, intent.addsUsers {
                named.append((set.id, intent.companies))
                switched.formUnion(intent.companies)
            }
            guard set.source.isEmpty else { continue }
            let parts =
                self.store.changeSet(set.id, of: owner)?.parts.filter { $0.object == object } ?? []
            for case .setOverride(_, _, let override) in parts.flatMap(\.command.singleChanges)
            where override.level < .user && flag.isOn(override.variation) {
                named.append((set.id, [override.subject]))
                result.override([override.subject], at: override.level, with: override.variation)
            }
        }
        guard named.contains(where: { !$0.ids.isEmpty }) else { return nil }
        result =
            result.switched(by: SwitchIntent(isOn: true, companies: switched.sorted())) ?? result
        let ids = SegmentReach(of: result, in: self.segments).others(passing: key).subtracting(
            reach.others(passing: key)
        )
        let sets = Set(named.filter { $0.ids.contains { ids.contains(.string($0)) } }.map(\.set))
            .sorted()
        return ids.names.map { .othersWillPass(sets.shortList(\.description), name, $0, key) }
    }

    /// The blocked IDs that a switch names, and the scheduled block that it goes ahead of.
    private func passedBlocks() -> [Phrase] {
        var named: [Phrase] = []
        let all = self.flags.flatMap { flag -> [(FlagKey, SegmentBypass)] in
            guard let reach = self.reach(of: flag.key) else { return [] }
            let before = SegmentReach(of: flag, in: self.segments.base)
            let leads = SegmentBypass.all(from: before, to: reach).filter { $0.lead != nil }
            for bypass in leads where bypass.lead?.cause != nil && reach.leaks(bypass.key) {
                named.append(self.leak(of: bypass.key, in: flag.key))
            }
            for key in leads.map(\.key) {
                let blocked = self.segments.ids(of: key)
                    .subtracting(self.segments.entries(.excluded, of: key))
                let ahead = reach.ids(passing: key, among: blocked)
                guard let ids = ahead.subtracting(before.ids(passing: key, among: ahead)).names
                else { continue }
                named.append(.switchPassesBlock(flag.key, ids, key))
            }
            return leads.map { (flag.key, $0) }
        }
        let found = self.store.passedSchedule(
            in: self.place,
            after: nil,
            passing: (self.segments, all)
        )
        return named + (found.map { [.passesScheduledBlock($0.flag, $0.set, $0.segment)] } ?? [])
    }

    /// The IDs for which a changed flag no longer follows one of its segments.
    private func bypasses(countingDoubts: Bool) -> [Phrase] {
        var known: Set<SegmentBypass> = []
        return self.flags.flatMap { flag -> [Phrase] in
            // Another off variation gives its segments other roles, and their members the same values.
            guard flag.isServing, let reach = self.reach(of: flag.key),
                self.store.flag(self.place, flag.key)?.flag.offVariation == flag.offVariation
            else { return [] }
            let all = SegmentBypass.all(from: .init(of: flag, in: self.segments.base), to: reach)
            return all.filter { known.insert($0).inserted }.flatMap {
                self.warnings(about: $0, of: flag.key, countingDoubts: countingDoubts)
            }
        }
    }

    /// The unchanged flags whose segments bring more users ahead of a blocklist.
    private func growingLeads() -> [Phrase] {
        let keys = Set(self.changed.map(\.wholeKey)).sorted().map(SegmentUser.segment)
        let edited = Set(self.flags.map(\.key))
        let names = self.store.flags(reachedFrom: keys, in: self.place).filter {
            !edited.contains($0)
        }
        return names.prefix(ChangeImpact.flagsMax).flatMap { name -> [Phrase] in
            guard let reach = self.reach(of: name), !reach.stopping.isEmpty,
                let flag = self.store.flag(self.place, name)?.flag
            else { return [] }
            return SegmentBypass.all(from: .init(of: flag, in: self.segments.base), to: reach)
                .filter { $0.lead?.cause == .group || $0.lead?.hasMoreUsers == true }
                .map { .moreUsersAhead(name, $0.key) }
        }
    }

    private func warnings(
        about bypass: SegmentBypass,
        of flag: FlagKey,
        countingDoubts: Bool
    )
        -> [Phrase]
    {
        let key = bypass.key
        if let lead = bypass.lead, lead.cause != nil || lead.ids.isEmpty {
            guard lead.cause != .narrower else { return [.narrowsStop(flag, key)] }
            let isMore = lead.cause != nil || lead.hasMoreUsers && countingDoubts
            return isMore ? [.moreUsersAhead(flag, key)] : []
        }
        let lost = bypass.entries(.added, in: self.segments).names.map {
            (bypass.isStop ? Phrase.keepsOutNoMore : .listsNoMore)(flag, $0, key)
        }
        let gained = (bypass.isDropped ? bypass.entries(.removed, in: self.segments) : []).names
            .map { (bypass.isStop ? Phrase.keepsOutNow : .listsNowToo)(flag, $0, key) }
        return [lost, gained].compactMap(\.self)
    }

    /// `nil` for a flag that is off.
    private func reach(of name: FlagKey) -> SegmentReach? {
        guard let flag = self.store.flag(self.place, name)?.flag, flag.isServing else { return nil }
        return SegmentReach(of: flag, in: self.segments)
    }
}

extension Set<Value> {
    /// The first IDs in order, and the count if there are more; `nil` for none.
    var names: String? { self.isEmpty ? nil : self.map(\.json).sorted().shortList { $0 } }

    /// The same, where null stands for the users of a rule.
    var members: String? {
        self.subtracting([.null]).names ?? (self.isEmpty ? nil : "the users of a rule")
    }
}
