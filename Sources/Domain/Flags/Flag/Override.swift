/// The level of an override, from the most general (platform) to the most specific (user).
public enum OverrideLevel: String, Hashable, Comparable, Sendable, CaseIterable {
    /// All users of every organization.
    case platform
    /// All users of the flag's organization.
    case organization
    /// All companies on one plan.
    case plan
    /// One company.
    case company
    /// One user, identified by targeting key.
    case user

    /// The level's position, from 0 for the platform to 4 for a user.
    public var depth: Int {
        switch self {
        case .platform: 0
        case .organization: 1
        case .plan: 2
        case .company: 3
        case .user: 4
        }
    }

    /// Orders from the platform down to the user.
    public static func < (lhs: OverrideLevel, rhs: OverrideLevel) -> Bool {
        lhs.depth < rhs.depth
    }
}
