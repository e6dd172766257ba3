package import Flags

/// Overrides that repeat targets, so that those go before a wider override.
///
/// The targets stay: promotions and clones carry them, and leave overrides behind. The state machine uses this from format level 5 on.
extension Flag {
    /// Keeps the companies and users that its targets turn off ahead of new overrides that would give it to them.
    package mutating func keepExceptions(despite added: [Override]) {
        let giving = added.filter { !$0.isLocked && self.isOn($0.variation) }
        guard let widest = giving.map(\.level).min() else { return }
        var flag = self
        for (index, target) in self.targeting.targets.enumerated() {
            guard !self.isOn(target.variation), let level = target.level, level > widest else {
                continue
            }
            flag.override(target.values, at: level, with: target.variation)
            // A named user still goes before their company.
            for earlier in self.targeting.targets[..<index]
            where level == .company && earlier.level == .user {
                flag.override(earlier.values, at: .user, with: earlier.variation)
            }
        }
        if flag.targeting.overrides.count <= FlagsLimits.overridesPerFlagMax { self = flag }
    }

    /// The overrides that would repeat its targets.
    package var targetsAsOverrides: Set<Override> {
        Set(self.targeting.targets.flatMap { $0.values.compactMap($0.override) })
    }

    /// The IDs that have no override at a level.
    package func withoutOverride(_ ids: [String], at level: OverrideLevel) -> [String] {
        var taken = Set(self.targeting.overrides.filter { $0.level == level }.map(\.subject))
        return ids.filter { taken.insert($0).inserted }
    }

    /// Gives an override to the IDs that have none.
    package mutating func override(_ ids: [String], at level: OverrideLevel, with variation: String)
    {
        self.targeting.overrides += self.withoutOverride(ids, at: level).map {
            Override(level: level, subject: $0, variation: variation)
        }
        self.targeting.overrides.sort { $0.precedes($1) }
    }
}

extension Target {
    /// The field of a context that it lists.
    package var field: String { self.attribute.isEmpty ? Flag.targetingKeyName : self.attribute }

    /// The level of its IDs as overrides, if they are users or companies.
    package var level: OverrideLevel? { OverrideLevel(naming: self.field) }
}

extension SegmentDefinition {
    /// The field of a context that it lists.
    package var field: String { self.attribute.isEmpty ? Flag.targetingKeyName : self.attribute }
}

extension OverrideLevel {
    /// The field of a context that its subjects are values of.
    package var attribute: String { self == .user ? Flag.targetingKeyName : self.rawValue }

    /// The level of single users or companies that has a field as its subject.
    package init?(naming field: String) {
        guard let level = [Self.user, .company].first(where: { $0.attribute == field }) else {
            return nil
        }
        self = level
    }
}
