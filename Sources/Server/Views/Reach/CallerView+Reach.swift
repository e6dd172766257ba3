internal import Advice
package import BanderaClientProtocol
package import Flags

/// A part of a sample of users, as shares from 0 to 1.
package struct SampleShare {
    package var users = 0.0
    package var companies = 0.0
}

/// The estimated division of users by a flag.
package struct ReachEstimate {
    /// The users who have the feature.
    package let served: SampleShare
    /// The users whom the audience excludes.
    package let outside: SampleShare
    /// The attributes that decide and that the sample lacks; with any, the shares must not be shown.
    package let unknownAttributes: [String]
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
    /// As in `ReachEstimate`, before or after the change.
    package let unknownAttributes: [String]

    package var isEmpty: Bool { self.gain.users + self.loss.users + self.other.users == 0 }
}

extension CallerView {
    /// Estimates the users who get a flag.
    package func reach(of flag: Flag, in environment: EnvironmentID) -> ReachEstimate {
        let sample = UserSample(for: [flag], in: environment, of: self)
        let results = sample.evaluate(flag.key, in: self)
        return ReachEstimate(
            served: sample.part(results.map { flag.givesFeature(variation: $0.variation) }),
            outside: sample.part(results.map { $0.reason == .default }),
            unknownAttributes: sample.unknownAttributes(of: flag, in: self)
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
        // A changed prerequisite can name other roles.
        let changed = UserSample.withPrerequisites([new]) { after.flag(environment, $0) }
        let sample = UserSample(for: [old, new], naming: changed, in: environment, of: self)
        let pairs = Array(zip(sample.evaluate(key, in: self), sample.evaluate(key, in: after)))
        let changes = pairs.map { before, after in
            ServedChange(
                from: before.variation == nil ? nil : before.value,
                of: old,
                to: after.variation == nil ? nil : after.value,
                of: new
            )
        }
        var seen: Set<Int?> = [nil]
        let examples = pairs.indices.compactMap { index -> ReachChange.Example? in
            let user = sample.users[index]
            let pair = pairs[index]
            guard changes[index] != .same, seen.insert(user.company).inserted else {
                return nil
            }
            return user.context.map { ($0, pair.0.variation, pair.1.variation) }
        }
        let unknown =
            sample.unknownAttributes(of: old, in: self)
            + sample.unknownAttributes(of: new, in: after)
        return ReachChange(
            gain: sample.part(changes.map { $0 == .gain }),
            loss: sample.part(changes.map { $0 == .loss }),
            other: sample.part(changes.map { $0 == .change }),
            examples: examples,
            unknownAttributes: Set(unknown).sorted()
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
