internal import BanderaReleases
internal import Flags

/// SDKs evaluate overrides before targets, and those before rules, so changes of different fields can still conflict.
extension Flag {
    /// Whether a waiting change and another one together would give the flag to users whom one of them turns off.
    ///
    /// - Parameters:
    ///   - before: the flag before the other change.
    ///   - result: this flag after the waiting change.
    ///   - isPlanned: whether the author of the waiting change knew the other.
    func passesStop(since before: Flag, with result: Flag, isPlanned: Bool = false) -> Bool {
        let (present, both) = (self.entries, result.entries)
        let theirs = Set(present.subtracting(before.entries).intersection(both).map(\.kind))
        let mine = Set(both.subtracting(present).map(\.kind))
        return mine.contains { own in
            theirs.contains {
                own.passes($0, knowingly: isPlanned) || $0.passes(own, knowingly: true)
            }
        }
    }

    /// Its overrides, the IDs of its targets that no override hides, and its rules that are off.
    private var entries: Set<Entry> {
        var entries: Set<Entry> = []
        var overridden: Set<[String]> = []
        for override in self.targeting.overrides {
            let field = override.level.attribute
            overridden.insert([field, override.subject])
            guard !override.isLocked else { continue }
            let kind = Entry.Kind(.override(override.level), field, self.isOn(override.variation))
            entries.insert(Entry(kind: kind, id: override.subject))
        }
        for target in self.targeting.targets {
            // Targets of other attributes count as one field, which keeps the kinds few.
            let field = target.level?.attribute ?? ""
            let kind = Entry.Kind(.target, field, self.isOn(target.variation))
            for id in target.values where !overridden.contains([field, id]) {
                entries.insert(Entry(kind: kind, id: id))
            }
        }
        for rule in self.targeting.rules
        where !rule.isGenerated && rule.serve == .variation(self.offVariation) {
            let kind = Entry.Kind(.rule, rule.clauses.listedField ?? "", false)
            entries.insert(Entry(kind: kind, condition: rule.clauses.key))
        }
        return entries
    }
}

/// An ID in a list, or a rule.
private struct Entry: Hashable {
    enum Place: Hashable {
        case override(OverrideLevel)
        case target
        case rule

        func precedes(_ other: Place) -> Bool {
            switch (self, other) {
            case (.override(let own), .override(let theirs)): own > theirs
            case (.override, _), (.target, .rule): true
            default: false
            }
        }
    }

    struct Kind: Hashable {
        let place: Place
        let field: String
        let isOn: Bool

        init(_ place: Place, _ field: String, _ isOn: Bool) {
            self.place = place
            self.field = field
            self.isOn = isOn
        }

        /// Whether it can give the flag to users of a stop; whoever knows that stop may name a user, or a company of its plan.
        func passes(_ stop: Kind, knowingly: Bool) -> Bool {
            guard self.isOn, !stop.isOn, self.place.precedes(stop.place) else { return false }
            let goesFirst =
                self.field == Flag.targetingKeyName
                || self.field == "company" && (stop.field == "plan" || self.place != .target)
            return !knowingly || !goesFirst || self.field == stop.field
        }
    }

    let kind: Kind
    var id = ""
    var condition: Set<Clause.Key> = []
}
