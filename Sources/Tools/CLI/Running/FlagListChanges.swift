internal import BanderaReleases
internal import Flags

/// What is added to the lists of a flag, and removed from them, whatever else is in them.
struct FlagListChanges: Equatable {
    var addedTags: [String] = []
    var removedTags: [String] = []
    var addedTargets: [Target] = []
    /// IDs, each alone or after `variation=`.
    var removedTargets: [String] = []
    var addedRules: [Rule] = []
    /// Ids.
    var removedRules: [String] = []
    var addedPrerequisites: [Prerequisite] = []
    /// Keys, each alone or before `=variations`.
    var removedPrerequisites: [String] = []

    var isEmpty: Bool { self == FlagListChanges() }

    /// Sets in `patch` the lists of `flag` as they are after the changes.
    ///
    /// - Throws: when the patch replaces one of these lists, too.
    func add(to patch: inout FlagPatch, for present: Flags.Flag) throws(CommandFailure) {
        var flag = present
        // Targets behind an exception are stored as rules, and still belong to the options for targets.
        let replacesTargets = patch.targets != nil
        var ended: Set<[String]> = []
        if !self.addedTags.isEmpty || !self.removedTags.isEmpty {
            try Self.check(patch.tags == nil, "--tag")
            try Self.check(self.removedTags, areIn: flag.labels.tags, "tag", of: flag)
            patch.tags = Self.removing(
                self.removedTags,
                from: Self.removing(self.addedTags, from: flag.labels.tags) + self.addedTags
            )
        }
        if !self.addedTargets.isEmpty || !self.removedTargets.isEmpty {
            try Self.check(patch.targets == nil, "--target")
            let moved = flag.targeting.rules.filter { $0.movedFrom == .targets }
            let all = flag.targeting.targets + moved.compactMap(\.movedList)
            ended = try self.endedTargets(among: all, of: flag)
            patch.targets = self.targets(flag.targeting.targets, without: ended)
        }
        flag.removeFromMovedLists { list, origin, id in
            origin == .targets && (replacesTargets || ended.contains([list.field, id]))
        }
        if !self.addedRules.isEmpty || !self.removedRules.isEmpty {
            try Self.check(patch.rules == nil, "--rule")
            patch.rules = try self.rules(flag)
        } else if let rules = patch.rules {
            patch.rules = Self.replacingRules(
                of: flag,
                by: rules,
                keepsGroups: patch.rollout == nil
            )
        } else if flag.targeting.rules != present.targeting.rules {
            patch.rules = flag.targeting.rules
        }
        if !self.addedPrerequisites.isEmpty || !self.removedPrerequisites.isEmpty {
            try Self.check(patch.prerequisites == nil, "--prerequisite")
            let keys = flag.targeting.prerequisites.map {
                (
                    name: $0.flag.rawValue,
                    long: "\($0.flag)=\($0.variations.joined(separator: ","))",
                    item: $0.flag.rawValue
                )
            }
            let gone =
                try Self.items(self.removedPrerequisites, among: keys, "prerequisite", of: flag)
                + self.addedPrerequisites.map(\.flag.rawValue)
            patch.prerequisites =
                flag.targeting.prerequisites.filter { kept in
                    !gone.contains { $0.isSame(as: kept.flag.rawValue) }
                } + self.addedPrerequisites
        }
    }

    /// The fields and IDs that it removes; an ID is that of a user, if some list of users has it.
    private func endedTargets(
        among all: [Target],
        of flag: Flags.Flag
    ) throws(CommandFailure) -> Set<[String]> {
        let entries = (all.filter(Self.isByKey) + all.filter { !Self.isByKey($0) }).flatMap {
            list in
            list.values.map { (name: $0, long: "\(list.variation)=\($0)", item: [list.field, $0]) }
        }
        return Set(try Self.items(self.removedTargets, among: entries, "target", of: flag))
    }

    private func targets(_ present: [Target], without removed: Set<[String]>) -> [Target] {
        var targets = present
        for (index, target) in present.enumerated() {
            let gone =
                removed.filter { $0[0] == target.field }.map { $0[1] }
                + (Self.isByKey(target) ? self.addedTargets.flatMap(\.values) : [])
            targets[index].values = Self.removing(gone, from: target.values)
        }
        for added in self.addedTargets {
            let isSame = { (other: Target) in other.variation.isSame(as: added.variation) }
            // A named user goes before their company.
            let ahead = targets.prefix { Self.isByKey($0) || isSame($0) }
            if let same = ahead.firstIndex(where: { Self.isByKey($0) && isSame($0) }) {
                targets[same].values += added.values
            } else {
                targets.insert(added, at: ahead.endIndex)
            }
        }
        return targets.filter { !$0.values.isEmpty }
    }

    private func rules(_ flag: Flags.Flag) throws(CommandFailure) -> [Rule] {
        var rules = FlagGroups(flag).ownRules
        // Scripts can name the rules that store groups, by the IDs in the JSON output.
        let generated = Set(flag.targeting.rules.map(\.id)).subtracting(rules.map(\.id))
        let isStored = !generated.isDisjoint(with: self.removedRules + self.addedRules.map(\.id))
        if isStored { rules = flag.targeting.rules }
        try Self.check(self.removedRules, areIn: rules.map(\.id), "rule", of: flag)
        rules.removeAll { rule in self.removedRules.contains { $0.isSame(as: rule.id) } }
        for added in self.addedRules {
            if let index = rules.firstIndex(where: { $0.id.isSame(as: added.id) }) {
                rules[index] = added
            } else {
                rules.append(added)
            }
        }
        return isStored ? rules : flag.rules(withOwn: rules)
    }

    /// The stored rules after `--rule`: lists and groups stay, unless the given rules state them.
    private static func replacingRules(
        of flag: Flags.Flag,
        by given: [Rule],
        keepsGroups: Bool
    ) -> [Rule] {
        guard !given.contains(where: { $0.isGenerated || $0.isMovedList }) else { return given }
        var rules = given
        let exception = rules.lastIndex { flag.share(of: $0.serve) == .none && !$0.clauses.isEmpty }
        rules.insert(
            contentsOf: flag.targeting.rules.filter(\.isMovedList),
            at: exception.map { $0 + 1 } ?? 0
        )
        return keepsGroups && flag.hasGroupRules ? flag.rules(withOwn: rules) : rules
    }

    private static func isByKey(_ target: Target) -> Bool {
        target.attribute.isEmpty || target.attribute == Flags.Flag.targetingKeyName
    }

    private static func removing(_ texts: [String], from list: [String]) -> [String] {
        list.filter { kept in !texts.contains { $0.isSame(as: kept) } }
    }

    /// The items to remove, whose names may be written in the long form that added them.
    private static func items<Item>(
        _ removed: [String],
        among present: [(name: String, long: String, item: Item)],
        _ kind: String,
        of flag: Flags.Flag
    ) throws(CommandFailure) -> [Item] {
        var items: [Item] = []
        for text in removed {
            // A user's key can contain `=` itself.
            let item =
                present.first { $0.name.isSame(as: text) }
                ?? present.first { $0.long.isSame(as: text) }
            if let item {
                items.append(item.item)
            } else {
                let known = present.map { text.contains("=") ? $0.long : $0.name }
                try Self.check([text], areIn: known, kind, of: flag)
            }
        }
        return items
    }

    /// Refuses to remove what is not there, which is probably mistyped.
    private static func check(
        _ removed: [String],
        areIn present: [String],
        _ kind: String,
        of flag: Flags.Flag
    ) throws(CommandFailure) {
        for name in removed where !present.contains(where: { $0.isSame(as: name) }) {
            let known = present.prefix(20).joined(separator: ", ")
            throw CommandFailure(
                .failed,
                code: .notFound,
                "flag \(flag.key) has no \(kind) '\(name)'",
                next: known.isEmpty ? "it has no \(kind)s" : "its \(kind)s are: \(known)"
            )
        }
    }

    private static func check(_ holds: Bool, _ option: String) throws(CommandFailure) {
        guard !holds else { return }
        throw .usage(
            "\(option) replaces the whole list: it cannot be combined with options that add to it "
                + "or remove from it"
        )
    }
}
