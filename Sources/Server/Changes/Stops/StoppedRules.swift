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

    /// The refusal of an edit that moves users to the other side of one; `nil` if it moves nobody.
    func failure(of edit: EnvironmentEdit) -> FileFailure? {
        let objects = Set(self.made.keys).union(self.scheduled.keys).filter {
            $0.environment == edit.place.environment
        }
        for object in objects.sorted(by: { $0.subject < $1.subject }) {
            let key = FlagKey(object.subject)
            guard edit.reached.contains(key) || self.scheduled[object] != nil,
                let flag = edit.versions(of: key),
                let (cause, advice) = self.passage(
                    of: object,
                    from: flag.before,
                    to: flag.after,
                    edit.segments
                )
            else { continue }
            return .conflict("\(edit.refusal(for: key)) \(cause)", next: advice)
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
