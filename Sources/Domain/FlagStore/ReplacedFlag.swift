package import Flags

/// A flag as it was before it last moved users between variations or phases.
///
/// It explains the events that were under way at that time.
package struct ReplacedFlag: Sendable {
    package let compiled: CompiledFlag
    /// The time of the change.
    package let until: Timestamp
}

extension Targeting {
    fileprivate func divides(like other: Targeting) -> Bool {
        self.rules == other.rules && self.weights == other.weights && self.hasHashings(of: other)
    }
}

extension FlagStore.StoredFlag {
    /// The stored flag after a change.
    func changed(to flag: Flag) -> Self {
        let old = self.flag
        let isSame =
            flag.enabled == old.enabled && flag.status == old.status && flag.rollout == old.rollout
            && flag.phase == old.phase && flag.audience == old.audience
            && flag.onVariation == old.onVariation && flag.targeting.divides(like: old.targeting)
        return Self(
            compiled: CompiledFlag(flag, previous: self.compiled),
            replaced: isSame
                ? self.replaced : ReplacedFlag(compiled: self.compiled, until: flag.updatedAt)
        )
    }
}
