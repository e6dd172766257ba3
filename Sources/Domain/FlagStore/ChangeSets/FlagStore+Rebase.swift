package import Flags
internal import Merging

/// Scheduled edits of one list build on each other: a user who is added on Monday stays when another is added on Tuesday.
extension FlagStore {
    /// Carries the effects of a scheduled set into the edits of the sets that are scheduled after it.
    ///
    /// A set that would become invalid, or exceed the limits of change sets, is stopped with a conflict.
    mutating func rebaseSchedules(
        after set: ChangeSet,
        with effects: [Effect],
        since before: FlagStore
    ) -> [Effect] {
        let organization = set.organization
        guard let waiting = self.changeSets.claims[organization] else { return [] }
        let changes = Dictionary(grouping: effects.compactMap(Alteration.init), by: \.object)
        let countsGrowth = self.rules.limitsRebasedSchedules
        // Growth that is discarded counts too, which bounds the work of one log entry.
        var unfinishedBytes = self.changeSets.unfinished(of: organization)
            .reduce(0) { $0 + Int($1.set.bytes) }
        return waiting.sorted { $0.key < $1.key }.flatMap { id, claims -> [Effect] in
            guard var stored = self.changeSets[organization, id], stored.set.at != nil,
                stored.set.source.isEmpty,
                claims.objects.keys.contains(where: { changes[$0] != nil })
            else { return [] }
            var (rewritten, offset): ([Effect], Int) = ([], 0)
            for (index, parts) in stored.portions.enumerated() {
                var portion = ChangeSetPortion(organization: organization, offset: UInt32(offset))
                offset += parts.count
                var bytes = Int(stored.set.bytes)
                for var part in parts {
                    if part.basedOn != nil, let change = changes[part.object]?.last {
                        let command = try? self.rebased(part.command, since: before, by: set)
                        let growth = countsGrowth ? command?.growth(since: part.command) ?? 0 : 0
                        bytes = max(0, bytes + growth)
                        guard let command, bytes <= ChangeSetLimits.bytesMax,
                            growth <= 0
                                || unfinishedBytes + growth <= ChangeSetLimits.unfinishedBytesMax
                        else {
                            stored.set.conflict = change.conflict
                            return rewritten + self.keep(stored)
                        }
                        part.command = command
                        unfinishedBytes += growth
                    }
                    portion.parts.append(part)
                }
                guard portion.parts != parts else { continue }
                stored.replacePortion(at: index, with: portion.parts)
                stored.set.bytes = UInt64(bytes)
                rewritten.append(.changeSetPortion(portion, of: id))
            }
            guard !rewritten.isEmpty else { return [] }
            self.changeSets.replaceParts(of: stored)
            return countsGrowth ? rewritten + [.changeSet(stored.set)] : rewritten
        }
    }

    /// A command that makes the same edit in this state as in `before`; throws if its result is invalid.
    ///
    /// - Parameter set: the one that has led to this state; `nil` for several.
    func rebased(
        _ command: Command,
        since before: FlagStore,
        by set: ChangeSet?
    ) throws(FlagsError) -> Command {
        switch command {
        case .updateFlag(let environment, let key, var patch):
            guard let base = before.flag(environment, key)?.flag,
                let flag = self.flag(environment, key)?.flag
            else { return command }
            patch.rebase(from: base, to: flag)
            _ = try patch.applied(to: flag, at: self.evaluationLevel)
            return .updateFlag(environment, key, patch)
        case .putSegment(let environment, var segment):
            // A segment that is scheduled as it is today takes back earlier versions, but no IDs that join or leave.
            let keepsIDs = self.rules.mergesWaitingChanges && set?.source == ChangeSet.listSource
            guard let base = before.segment(environment, segment.key)?.definition,
                base != segment || keepsIDs,
                let current = self.segment(environment, segment.key)?.definition
            else { return command }
            segment.rebase(from: base, to: current)
            try segment.validate(at: self.evaluationLevel)
            return .putSegment(environment, segment)
        default: return command
        }
    }
}

extension Command {
    /// About the bytes that a merge has added to an edit.
    fileprivate func growth(since edit: Command) -> Int { self.listBytes - edit.listBytes }

    /// About the bytes of its lists.
    var listBytes: Int {
        switch self {
        case .updateFlag(_, _, let patch): patch.sizeInBytes
        case .putSegment(_, let segment): segment.sizeInBytes + segment.description.utf8.count
        default: self.segmentPatch?.sizeInBytes ?? 0
        }
    }
}

extension FlagPatch {
    /// The fields whose edits are merged; of other fields, the later value wins.
    package static let lists: FieldSet<Flag.Field> = [
        .plans, .roles, .companies, .regions, .tags, .variations, .prerequisites, .targets, .rules,
    ]

    fileprivate mutating func rebase(from base: Flag, to flag: Flag) {
        func merge<Item: Equatable>(
            _ field: WritableKeyPath<FlagPatch, [Item]?>,
            _ list: (Flag) -> [Item],
            by merging: ([Item], [Item], [Item]) -> [Item]
        ) {
            // A list that is scheduled as it is today takes back the changes before it.
            guard let mine = self[keyPath: field], mine != list(base) else { return }
            let edited = merging(mine, list(base), list(flag))
            self[keyPath: field] = edited == list(flag) ? nil : edited
        }
        merge(\.plans, \.audience.plans, by: merged)
        merge(\.roles, \.audience.roles, by: merged)
        merge(\.companies, \.audience.companies, by: merged)
        merge(\.regions, \.audience.regions, by: merged)
        merge(\.tags, \.labels.tags, by: merged)
        merge(\.variations, \.variations) { merged($0, $1, $2, id: \.name) }
        merge(\.prerequisites, \.targeting.prerequisites) { merged($0, $1, $2, id: \.flag) }
        merge(\.targets, \.targeting.targets, by: Target.merging)
        merge(\.rules, \.targeting.rules, by: Rule.merging)
    }
}

extension SegmentDefinition {
    fileprivate mutating func rebase(from base: Self, to current: Self) {
        for field in [\Self.name, \.description, \.attribute]
        where self[keyPath: field] == base[keyPath: field] {
            self[keyPath: field] = current[keyPath: field]
        }
        self.included = merged(self.included, base.included, current.included)
        self.excluded = merged(self.excluded, base.excluded, current.excluded)
        self.rules = merged(self.rules, base.rules, current.rules)
    }
}

extension Target {
    /// Merges user by user.
    fileprivate static func merging(_ mine: [Self], _ base: [Self], _ theirs: [Self]) -> [Self] {
        let single = { (targets: [Self]) in
            targets.flatMap { target in
                target.values.map {
                    Target(variation: target.variation, attribute: target.attribute, values: [$0])
                }
            }
        }
        var (targets, positions): ([Self], [[String]: Int]) = ([], [:])
        for target in merged(
            single(mine),
            single(base),
            single(theirs),
            id: { [$0.attribute] + $0.values }
        ) {
            if let position = positions[[target.variation, target.attribute]] {
                targets[position].values += target.values
            } else {
                positions[[target.variation, target.attribute]] = targets.count
                targets.append(target)
            }
        }
        return targets
    }
}

extension Rule {
    /// Merges by ID, and renames a new rule whose ID the other side gave to another.
    fileprivate static func merging(_ mine: [Self], _ base: [Self], _ theirs: [Self]) -> [Self] {
        let clashing = Set(Set(theirs).subtracting(mine).map(\.id)).subtracting(base.map(\.id))
        var taken = Set((mine + theirs).map(\.id))
        let renamed = mine.map { rule in
            guard clashing.contains(rule.id) else { return rule }
            var (own, number) = (rule, 2)
            while !taken.insert("\(rule.id)-\(number)").inserted { number += 1 }
            own.id = "\(rule.id)-\(number)"
            return own
        }
        return merged(renamed, base, theirs, id: \.id)
    }
}

private func merged<Item: Hashable>(_ mine: [Item], _ base: [Item], _ theirs: [Item]) -> [Item] {
    merged(mine, base, theirs) { $0 }
}

private func merged<Item: Equatable, ID: Hashable>(
    _ mine: [Item],
    _ base: [Item],
    _ theirs: [Item],
    id: (Item) -> ID
) -> [Item] {
    ListMerge(mine: mine, theirs: theirs, base: base, id: id).merged
}
