/// The lifecycle status of a flag.
public enum FlagStatus: String, Hashable, Sendable, Codable, CaseIterable {
    /// The flag is in preparation and serves its off variation to all users.
    case draft
    /// The flag is served while it is enabled and within its dates.
    case active
    /// The flag is paused and serves its off variation to all users.
    case paused
    /// The flag is completed and serves its off variation to all users.
    case completed
    /// The flag was rolled back and serves its off variation to all users.
    case rolledBack = "rolled_back"
}

/// A rollout percentage, stored in thousandths of a percent (10 % is 10,000).
public struct RolloutPercentage: Hashable, Comparable, Sendable {
    /// The percentage in thousandths of a percent, from 0 through 100,000.
    public let thousandths: UInt32

    /// Creates a percentage, or returns `nil` if `thousandths` exceeds 100,000.
    public init?(thousandths: UInt32) {
        guard thousandths <= 100_000 else { return nil }
        self.thousandths = thousandths
    }

    /// A rollout to no users (0 %).
    public static let none = RolloutPercentage(unchecked: 0)
    /// A rollout to all users (100 %).
    public static let all = RolloutPercentage(unchecked: 100_000)

    private init(unchecked thousandths: UInt32) { self.thousandths = thousandths }

    /// Orders percentages numerically.
    public static func < (lhs: RolloutPercentage, rhs: RolloutPercentage) -> Bool {
        lhs.thousandths < rhs.thousandths
    }
}
