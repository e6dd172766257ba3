internal import FlagStore
package import Flags

extension Explanation {
    /// The rules that a user has missed, and that a reason names: the last, because exceptions come first.
    private static let missedRulesMax = 2

    /// The sentence that says why a user gets a value, such as `the flag is for plan PREMIUM, not FREE`.
    ///
    /// It is made from the steps alone, so it also holds for an earlier revision.
    ///
    /// - Parameter show: writes a time for people.
    package func reason(show: (Timestamp) -> String) -> Phrase? {
        guard let last = self.steps.last, let cause = last.cause(show: show) else { return nil }
        let rules = self.steps.compactMap(CheckedRule.init)
        if last.name == "weights", let rule = rules.last, rule.isMet {
            return .nextReason(rule.phrase, rule.isShare ? last.placeInShare ?? cause : cause)
        }
        let isLeftOut =
            last.name == "rollout" && !last.isWithinRollout
            || last.name == "rule" && rules.last?.isOfRollout == true
        let missed = isLeftOut ? rules.filter { !$0.isMet && !$0.isOfRollout && !$0.isOverlap } : []
        // A flag that has only rules has no rollout to speak of.
        let hasRollout =
            missed.isEmpty
            || last["percentage"] != .number(0)
                && !(last.name == "rule" && last.checkedClauses.isEmpty)
        var told: Set<Phrase> = []
        let causes =
            ((hasRollout ? [cause] : []) + missed.suffix(Self.missedRulesMax).map(\.phrase))
            .filter { told.insert($0).inserted }
        let named = causes.dropFirst().reduce(causes[0]) { .nextReason($0, $1) }
        let rest = missed.count - Self.missedRulesMax
        return rest > 0 ? .nextReason(named, Phrase.otherRulesMissed(rest)) : named
    }
}

extension Explanation.Step {
    fileprivate subscript(name: String) -> Value {
        self.inputs.last { $0.name == name }?.value ?? .null
    }

    fileprivate var isWithinRollout: Bool {
        guard let percent = self["percentage"].finiteNumber else { return false }
        return self["bucket"].finiteNumber.map { $0 < (percent * 1_000).rounded() }
            ?? (percent == 100)
    }

    /// The reason if the evaluation ends at this step.
    fileprivate func cause(show: (Timestamp) -> String) -> Phrase? {
        if self["bucket by"] != .null, self["bucket"] == .null {
            return .unitMissing(self["bucket by"].word)
        }
        switch self.name {
        case "state": return self.state(show: show)
        case "prerequisite":
            let need = Phrase.flagServes(self["flag"].word, self["wanted"].word)
            return self["given"] == .null
                ? .needsFlag(need) : .needsOtherValue(need, self["given"].word)
        case "override":
            let level = OverrideLevel.allCases.first { self.outcome.hasPrefix($0.rawValue) }
            return level.map { .overrideAt($0.phrase) }
        case "target":
            return .isListed(
                Phrase.namedGroup(Phrase.noun(self["attribute"].word, count: 1), self["value"].word)
            )
        case "audience": return self.audience
        case "rule": return CheckedRule(self)?.phrase
        case "rollout": return self.rollout
        case "weights": return .splitDecides
        default: return nil
        }
    }

    private func state(show: (Timestamp) -> String) -> Phrase {
        let time = { try? Timestamp(parsing: self[$0].word) }
        switch FlagStatus(rawValue: self["status"].word) {
        case .draft: return .flagNotOnYet
        case .rolledBack: return .flagWasRolledBack
        case .active where self["enabled"] == true:
            guard let start = time("start"), let now = time("now"), now < start else {
                return .flagEnded(time("end").map(show) ?? "")
            }
            return .flagStarts(show(start))
        default: return .flagIsOff
        }
    }

    private var audience: Phrase? {
        let missed = Audience.fields.map(\.attribute).filter {
            self["\($0) in"].arrayItems?.contains(self[$0]) == false
        }
        // A long list is cut, so it can lack a value that the flag has.
        let whole = missed.first {
            self["\($0) in"].arrayItems?.count ?? 0 <= Explanation.listedMax || self[$0] == ""
        }
        guard let name = whole ?? missed.first else { return nil }
        let (own, list) = (self[name].word, self["\(name) in"])
        let wanted = Phrase.namedGroup(
            Phrase.noun(name, count: list.arrayItems?.count ?? 1),
            list.word
        )
        guard !own.isEmpty else { return .contextLacks(Phrase.flagIsFor(wanted), name) }
        let cause = Phrase.forOthers(Phrase.flagIsFor(wanted), own)
        let isMisspelled =
            list.arrayItems?.contains { $0.word.lowercased() == own.lowercased() } == true
        return isMisspelled ? .caseMatters(cause) : cause
    }

    /// The reason at the split of a group, whose first weight is its share.
    fileprivate var placeInShare: Phrase? {
        guard let bucket = self["bucket"].finiteNumber,
            let share = self.inputs.lazy.compactMap(\.value.finiteNumber).first
        else { return nil }
        let state = Phrase.groupIsAt(Value.number(share).json)
        return bucket < (share * 1_000).rounded() ? state : Self.outside(state, at: bucket)
    }

    private var rollout: Phrase {
        let percent = self["percentage"].json
        guard let bucket = self["bucket"].finiteNumber, percent != "0" else {
            return .rolloutIsAt(percent)
        }
        guard !self.isWithinRollout else { return .withinRollout(percent) }
        return Self.outside(.rolloutIsAt(percent), at: bucket)
    }

    /// A share, and the percentage from which it would include a bucket.
    private static func outside(_ share: Phrase, at bucket: Double) -> Phrase {
        .outsideRollout(share, Value.number((bucket + 1) / 1_000).json)
    }
}

/// A rule as far as an evaluation has checked it.
private struct CheckedRule {
    let isMet: Bool
    private let id: String
    private let clauses: [Clause]
    /// The context's value for the last clause.
    private let value: Value
    /// Whether that clause or its segment lists the value in another letter case.
    private var isMisspelled = false

    init?(_ step: Explanation.Step) {
        guard step.name == "rule" else { return nil }
        self.id = step["rule"].word
        self.clauses = step.checkedClauses
        let last = step.inputs.last { $0.name.hasPrefix("clause ") }?.value ?? .null
        (self.isMet, self.value) = (last["cause"] == .null, last["value"])
        if case .string(let cause) = last["cause"] {
            self.isMisspelled = cause.contains(Explanation.caseDiffers)
        }
    }

    /// Whether it only says of which users the rollout is a percentage.
    var isOfRollout: Bool {
        self.id.hasSuffix(Rule.rolloutConditionSuffix) && self.clauses.count <= 1
    }

    var isShare: Bool { self.id.hasSuffix(Rule.groupSuffix) }

    var isOverlap: Bool { self.id.hasSuffix(Rule.overlapSuffix) }

    var phrase: Phrase {
        let isGenerated = Rule.name(of: self.id) != self.id
        let rule = Rule(id: self.id, clauses: self.clauses, serve: .variation("")).phrase
        guard var clause = self.clauses.last, !self.isMet || self.isOfRollout else {
            if self.id.hasSuffix(Rule.rolloutConditionSuffix) { return .outsideGroups }
            if isGenerated { return .isInGroup(Phrase.condition(self.clauses)) }
            return .ruleMatches(rule, Phrase.condition(self.clauses))
        }
        if self.isMet, clause.comparison == .exists { return .unitMissing(clause.attribute) }
        if self.isMet { clause.isNegated.toggle() }
        let condition = Phrase.condition([clause])
        let need: Phrase = isGenerated ? .rolloutNeeds(condition) : .ruleNeeds(rule, condition)
        let cause: Phrase =
            if clause.comparison == .segment {
                need
            } else if self.value == .null {
                .contextLacks(need, clause.attribute)
            } else {
                .contextHas(need, self.value.excerpt)
            }
        return self.isMisspelled ? .caseMatters(cause) : cause
    }
}

extension Explanation.Step {
    /// Whether it checks a rule that stores a group of the rollout.
    package var storesGroup: Bool { Rule.name(of: self["rule"].word) != self["rule"].word }

    /// The sentence about such a rule; `nil` if it tells people nothing.
    package var groupPhrase: Phrase? {
        CheckedRule(self).flatMap { $0.isMet || !$0.isOfRollout && !$0.isOverlap ? $0.phrase : nil }
    }

    /// The clauses of a rule up to the first that is not met, with the start of their lists.
    package var checkedClauses: [Clause] {
        self.inputs.filter { $0.name.hasPrefix("clause ") }.map(\.value).compactMap { clause in
            try? Clause(
                document: .document([
                    "attribute": clause["attribute"], "operator": clause["operator"],
                    "values": clause["values"], "negate": clause["negated"],
                    "lenient": clause["lenient"],
                ])
            )
        }
    }
}

extension Value {
    /// A string without its quotes, or the strings of a list.
    fileprivate var word: String {
        if case .string(let text) = self { return text.cut(to: 100) }
        return self.arrayItems?.map(\.word).joined(separator: ", ") ?? self.excerpt
    }
}
