internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging

/// The rules by which people keep flags from users.
///
/// Drift keeps such a rule, but not who reaches it, so served values decide.
struct StoppedRules {
    /// For each flag, those that files lack, and the version of the files.
    let made: [ChangedObject: (rules: [Rule], file: Flag)]
    /// For each flag, the segments for which schedules will turn it off.
    let scheduled: [ChangedObject: [String]]

    var isEmpty: Bool { self.made.isEmpty && self.scheduled.isEmpty }

    /// The refusal of changes of stored objects that move users to the other side of one; `nil` if they move nobody.
    func failure(of changes: [ObjectChange], of owner: String, in store: FlagStore) -> FileFailure?
    {
        let flags = Dictionary(
            grouping: Set(self.made.keys).union(self.scheduled.keys),
            by: \.environment
        )
        for (name, objects) in flags.sorted(by: { $0.key < $1.key }) {
            let place = EnvironmentID(organization: owner, environment: name)
            let own = changes.filter { $0.object.environment == name }
            let lists = own.filter { $0.object.kind == .segment }
            let results = Dictionary(own.map { ($0.object, $0) }) { $1 }
            let users = Set(
                store.flags(reachedFrom: lists.map { .segment($0.object.subject) }, in: place)
            )
            let index = SegmentIndex { store.segment(place, $0) }
                .with(lists.compactMap { try? SegmentDefinition(document: $0.after) })
            for object in objects.sorted(by: { $0.subject < $1.subject }) {
                let (key, change) = (FlagKey(object.subject), results[object])
                guard change != nil || users.contains(key) || self.scheduled[object] != nil,
                    change?.after != .null, let flag = store.flag(place, key)?.flag
                else { continue }
                let versions = [change?.before, change?.after].map {
                    $0.flatMap { try? FlagDefinition(document: $0) }.map(flag.with) ?? flag
                }
                let name = "nothing was changed: with these files, flag \(key) in \(place)"
                if let (cause, advice) = self.passage(
                    of: object,
                    from: versions[0],
                    to: versions[1],
                    index
                ) {
                    return .conflict("\(name) \(cause)", next: advice)
                }
            }
        }
        return nil
    }

    private func passage(
        of object: ChangedObject,
        from flag: Flag,
        to result: Flag,
        _ index: SegmentIndex
    ) -> (cause: String, advice: String)? {
        let staying = Set(result.stopRules.map(\.clauses.key))
        let known = Set(self.made[object]?.rules.map(\.clauses.key) ?? []).intersection(staying)
        let rules = flag.stopRules.filter { known.contains($0.clauses.key) }
        let sources = zip([flag, result], [index.base, index]).map { version, segments in
            FlagSource(at: flag.updatedAt, flag: { _ in version }, segment: { segments[$0] })
        }
        let passed =
            rules.isEmpty ? [] : sources[0].stops(rules, of: flag.key, passedIn: sources[1])
        let keys = (passed ?? rules).flatMap(\.clauses.segmentKeys) + (self.scheduled[object] ?? [])
        let (old, new) = (
            SegmentReach(of: flag, in: index.base), SegmentReach(of: result, in: index)
        )
        let adoption = "to leave it to the files, give them the same rule"
        for key in keys {
            guard let members = new.members(leaving: key, since: old).members else { continue }
            return (
                "could be on for \(members), because they leave segment \(key), for which somebody has turned it off, or scheduled that",
                "to keep that, turn the flag off for them first; to end it, take them out of segment \(key) by hand first; \(adoption)"
            )
        }
        if let rule = passed?.first {
            return (
                "would be on for users for whom somebody has turned it off (\(rule.clauses.text))",
                "to keep that, give them the flag only behind that rule, and leave them in its segments; to end it, remove the rule by hand first; \(adoption)"
            )
        }
        guard let file = self.made[object]?.file else { return nil }
        for stop in rules {
            guard
                let rule = flag.givingRules.first(where: { rule in
                    flag.puts(rule, before: stop) == true
                        && result.puts(rule, before: stop) == false
                        && file.puts(rule, before: stop) != false
                        && !rule.clauses.excludes(stop.clauses)
                })
            else { continue }
            return (
                "would be off for some users of rule \(rule.id), or else on for some for whom somebody has turned it off (\(stop.clauses.text))",
                "leave rule \(rule.id) as it is, and add the new users as a further rule; \(adoption)"
            )
        }
        return nil
    }
}

extension Flag {
    /// Its rules that keep it from a group.
    fileprivate var stopRules: [Rule] {
        self.targeting.rules.filter {
            !$0.clauses.isEmpty && !$0.isGenerated && !$0.isMovedList
                && self.share(of: $0.serve) == .none
        }
    }

    /// Whether it has the rule with one ID ahead of that with another; `nil` if it lacks one.
    fileprivate func puts(_ rule: Rule, before other: Rule) -> Bool? {
        let ids = self.targeting.rules.map(\.id)
        guard let own = ids.firstIndex(of: rule.id), let theirs = ids.firstIndex(of: other.id)
        else { return nil }
        return own < theirs
    }
}
