internal import Advice
internal import Declarative
internal import Flags

extension SourceFlag {
    /// A step that serves a percentage of the users who meet a condition.
    private struct Candidate {
        let index: Int
        let conditions: [Condition]
        /// The step without these conditions.
        var step: Step
        /// The users that it admits; `nil` if its outcome divides them.
        var share: PositionRange?

        /// The best rollout is that of all users, then one that has begun, then one that has not.
        var rank: Int {
            let progress = self.share?.to == Hashing.buckets ? 0 : self.share?.to == 0 ? 1 : 2
            return progress + (self.conditions.isEmpty ? 3 : 0)
        }
    }

    /// The same flag, with "20 % of a country" as "off outside the country", followed by a rollout of 20 %.
    ///
    /// `nil` if it has no percentage that can be its own rollout.
    var withOwnRollout: SourceFlag? {
        let off = self.definition.offVariation
        guard case .variation(off)? = self.steps.last?.outcome,
            var chosen = self.lastSteps.compactMap(self.candidate).max(by: { $0.rank < $1.rank })
        else { return nil }
        // No user reaches a rollout behind a step that always holds.
        let others = self.steps.indices.dropLast().filter { $0 != chosen.index }
        guard !others.contains(where: { self.steps[$0].condition.isAlways }) else { return nil }
        var flag = self
        flag.hashing = chosen.share?.hashing ?? Hashing()
        let fallback = flag.steps.removeLast()
        flag.steps.remove(at: chosen.index)
        if !chosen.conditions.isEmpty {
            flag.steps.append(
                Step(
                    id: chosen.step.id.slug(in: .identifier) + Rule.rolloutConditionSuffix,
                    description: chosen.step.description,
                    condition: .not(.all(chosen.conditions)),
                    outcome: .variation(off)
                )
            )
        }
        if let share = chosen.share, share.to < Hashing.buckets {
            if case .division(var variants) = chosen.step.outcome {
                variants.withoutUnit = off
                chosen.step.outcome = .division(variants)
                flag.rollout = share
            } else if share.to == 0 {
                flag.rollout = share
            }
            if flag.rollout != nil { chosen.step.condition = .always }
        }
        flag.steps += [chosen.step, fallback]
        return flag
    }

    /// The indices of the steps that can come last, because the later ones serve the same; the last first.
    private var lastSteps: [Int] {
        let indices = Array(self.steps.indices.dropLast().reversed())
        guard let last = indices.first else { return [] }
        guard case .variation(let name) = self.steps[last].outcome else { return [last] }
        guard name != self.definition.offVariation else { return [] }
        return indices.prefix {
            if case .variation(name) = self.steps[$0].outcome { true } else { false }
        }
    }

    private func candidate(at index: Int) -> Candidate? {
        var step = self.steps[index]
        var conditions = step.condition.conjuncts
        var share: PositionRange?
        step.condition = .always
        if case .share(let admitted, let range)? = conditions.last {
            conditions.removeLast()
            step.condition = admitted
            share = range
        }
        switch step.outcome {
        case .variation: guard share != nil else { return nil }
        case .division(let division):
            let names = Set(division.ends.map(\.variation))
            let isOnOrOff = names.count == 2 && names.contains(self.definition.offVariation)
            guard division.unit == Flag.targetingKeyName, division.withoutUnit != nil,
                names.count == division.ends.count, isOnOrOff == (share == nil)
            else { return nil }
        }
        // In a helper segment, a second percentage would be hidden from promotions.
        guard !conditions.contains(where: \.isPosition) else { return nil }
        return Candidate(index: index, conditions: conditions, step: step, share: share)
    }
}

extension Condition {
    /// The conditions that must all hold.
    fileprivate var conjuncts: [Condition] {
        if case .all(let conditions) = self { conditions.flatMap(\.conjuncts) } else { [self] }
    }

    fileprivate var isAlways: Bool {
        self.conjuncts.allSatisfy {
            if case .share(let inner, _) = $0 { inner.isAlways } else { false }
        }
    }

    fileprivate var isPosition: Bool {
        switch self {
        case .clause(let clause): clause.comparison == .position
        case .any(let conditions): conditions.contains(where: \.isPosition)
        default: false
        }
    }
}
