package import Flags

/// The change of the value that one user gets.
///
/// The analysis of all possible users and the estimate from an organization's companies both count by it.
package enum ServedChange: Int, Sendable {
    case same, loss, gain
    /// Another value, although the user neither gains nor loses the feature.
    case change

    /// A value is `nil` if applications use their own default, and a flag if it does not exist.
    package init(from old: Value?, of before: Flag?, to new: Value?, of after: Flag?) {
        let had = before?.givesFeature(old) == true
        if old == new {
            // Typed clients tell 2 from 2.0.
            let keepsType = before?.definition.servedType == after?.definition.servedType
            self = keepsType || old == nil ? .same : .change
        } else if before == nil, case .bool(let isTrue) = new {
            // The default in the code is taken to be `false`, also for an inverted flag.
            self = isTrue ? .gain : .same
        } else if had != (after?.givesFeature(new) == true) {
            self = had ? .loss : .gain
        } else if case .bool(let was) = old, case .bool = new {
            // The off variation itself was changed.
            self = was ? .loss : .gain
        } else {
            // The default in the code is taken to be the off value of a new flag, and of a draft that browsers come to see.
            let isUnused =
                before.map { $0.status == .draft && $0.isArchived == after?.isArchived } ?? true
            self = isUnused && (old == nil || new == nil) ? .same : .change
        }
    }
}

extension Flag {
    /// The value of the off variation.
    package var offValue: Value? { self.variation(named: self.offVariation)?.value }

    /// Whether users get `true` outside its rollout and while it is off, so that "off" and "0 %" would mislead.
    package var isTrueWhileOff: Bool { !self.isArchived && self.offValue == true }

    /// Whether a user with this value has the feature: it is not that of the off variation.
    package func givesFeature(_ value: Value?) -> Bool {
        value != nil && value != self.offValue
    }

    /// The same for the name of a variation.
    package func givesFeature(variation name: String?) -> Bool {
        self.givesFeature(name.flatMap { self.variation(named: $0)?.value })
    }
}
