package import BanderaClientProtocol
package import Flags

/// A part of a sample of users, as shares from 0 to 1.
package struct SampleShare {
    package var users = 0.0
    package var companies = 0.0
}

/// The estimated division of users by a flag.
package struct ReachEstimate {
    /// The users who get another variation than the off variation.
    package let served: SampleShare
    /// The users whom the audience excludes.
    package let outside: SampleShare
}

/// The estimated users who get another value of a flag after a change.
package struct ReachChange {
    package typealias Example = (user: EvaluationContext, before: String?, after: String?)

    package let gain: SampleShare
    package let loss: SampleShare
    /// The users who neither gain nor lose the feature.
    package let other: SampleShare
    /// One user of each affected company; empty if the caller may not read companies.
    package let examples: [Example]

    package var isEmpty: Bool { self.gain.users + self.loss.users + self.other.users == 0 }
}

extension CallerView {
    /// Estimates the users who get a flag.
    package func reach(of flag: Flag, in environment: EnvironmentID) -> ReachEstimate {
        let sample = UserSample(for: [flag], in: environment, of: self)
        let results = sample.evaluate(flag.key, in: self)
        return ReachEstimate(
            served: sample.part(results.map(flag.isServed)),
            outside: sample.part(results.map { $0.reason == .default })
        )
    }

    /// Estimates the users whose value of a flag differs in a later view; `nil` unless both have the flag.
    package func reachChange(
        of key: FlagKey,
        in environment: EnvironmentID,
        until after: CallerView
    ) -> ReachChange? {
        guard let old = self.flag(environment, key), let new = after.flag(environment, key) else {
            return nil
        }
        let sample = UserSample(for: [old, new], in: environment, of: self)
        let pairs = Array(zip(sample.evaluate(key, in: self), sample.evaluate(key, in: after)))
        // Users who lack the feature lose nothing when its flag is archived.
        func differ(_ pair: (Evaluation, Evaluation)) -> Bool {
            pair.0.value != pair.1.value && (old.isServed(by: pair.0) || !new.isArchived)
        }
        func part(_ test: (_ had: Bool, _ has: Bool) -> Bool) -> SampleShare {
            sample.part(
                pairs.map {
                    differ(($0, $1)) && test(old.isServed(by: $0), new.isServed(by: $1))
                }
            )
        }
        var seen: Set<Int?> = [nil]
        let examples = zip(sample.users, pairs).compactMap { user, pair -> ReachChange.Example? in
            guard differ(pair), seen.insert(user.company).inserted else {
                return nil
            }
            return user.context.map { ($0, pair.0.variation, pair.1.variation) }
        }
        return ReachChange(
            gain: part { !$0 && $1 },
            loss: part { $0 && !$1 },
            other: part { $0 == $1 },
            examples: examples
        )
    }

    /// The existing flags that writes change, and then those that depend on the changed objects.
    package func flags(
        reachedBy previews: [WritePreview],
        in environment: EnvironmentID
    ) -> [FlagKey] {
        let changes = previews.compactMap { preview -> Change.Item? in
            if preview.kind == "segment" { return .segmentRemoved(preview.subject) }
            return preview.kind == "flag"
                ? self.flag(environment, FlagKey(preview.subject)).map { .flag($0) } : nil
        }.map { Change(revision: .zero, environment: environment, item: $0) }
        let edited = Set(previews.map(\.subject))
        let all = self.flags(affectedBy: changes, in: environment)
        return all.filter { edited.contains($0.rawValue) }
            + all.filter { !edited.contains($0.rawValue) }
    }
}

extension Flag {
    /// Whether an evaluation gives the feature.
    func isServed(by evaluation: Evaluation) -> Bool {
        evaluation.variation.map { $0 != self.offVariation } ?? false
    }
}
