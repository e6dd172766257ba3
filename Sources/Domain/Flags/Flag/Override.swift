/// Where in the hierarchy an override stands: each level is nearer to the user than the one before.
public enum OverrideLevel: String, Hashable, Comparable, Sendable, CaseIterable {
    /// For everybody of every organization.
    case platform
    /// For everybody of the flag's organization.
    case organization
    /// For the companies that have a plan.
    case plan
    /// For one company.
    case company
    /// For one targeting key.
    case user

    /// 0 for the platform, 4 for the user.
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
