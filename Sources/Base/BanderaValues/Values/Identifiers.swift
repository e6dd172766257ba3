/// The position of a change in the cluster's total order of changes.
///
/// A revision is the change's Raft log index. Revision 0 precedes all changes.
public struct Revision: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// The log index.
    public let rawValue: UInt64

    /// Creates a revision from a log index.
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }

    /// The revision before the first change.
    public static let zero = Revision(0)

    /// The revision as a decimal number.
    public var description: String { String(self.rawValue) }

    /// Returns whether `lhs` is an earlier revision than `rhs`.
    @inlinable
    public static func < (lhs: Revision, rhs: Revision) -> Bool { lhs.rawValue < rhs.rawValue }
}

/// A point in wall-clock time, in milliseconds since the Unix epoch (1970-01-01T00:00:00Z).
///
/// The state machine receives timestamps only in replicated commands, so all nodes use the same
/// time.
public struct Timestamp: Hashable, Comparable, Sendable, Codable {
    /// The milliseconds since the Unix epoch, negative for earlier times.
    public let milliseconds: Int64

    /// Creates a timestamp from milliseconds since the Unix epoch.
    public init(milliseconds: Int64) { self.milliseconds = milliseconds }

    /// Returns whether `lhs` is earlier than `rhs`.
    @inlinable
    public static func < (lhs: Timestamp, rhs: Timestamp) -> Bool {
        lhs.milliseconds < rhs.milliseconds
    }
}

/// The ID of an organization's environment, such as `acme/production`.
public struct EnvironmentID: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// The organization's ID: 1 to 64 characters from `a-z 0-9 -`, validated on write.
    public let organization: String
    /// The environment's ID: 1 to 64 characters from `a-z 0-9 -`, unique in the organization.
    public let environment: String

    /// Creates an environment ID without validating it.
    public init(organization: String, environment: String) {
        self.organization = organization
        self.environment = environment
    }

    /// The ID as `organization/environment`.
    public var description: String { "\(self.organization)/\(self.environment)" }

    /// Orders by organization, then environment.
    public static func < (lhs: EnvironmentID, rhs: EnvironmentID) -> Bool {
        (lhs.organization, lhs.environment) < (rhs.organization, rhs.environment)
    }
}

/// The key that identifies a flag in its environment.
///
/// A key has 1 to 128 characters from `a-z A-Z 0-9 . _ -`. It is validated on write.
public struct FlagKey: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// The key as a string.
    public let rawValue: String

    /// Creates a flag key without validating it.
    public init(_ rawValue: String) { self.rawValue = rawValue }

    /// The key as a string.
    public var description: String { self.rawValue }

    /// Orders keys lexicographically.
    public static func < (lhs: FlagKey, rhs: FlagKey) -> Bool { lhs.rawValue < rhs.rawValue }
}

extension EnvironmentID {
    /// Checks that both parts have 1 to 64 characters from `a-z 0-9 -`.
    public func validate() throws(FlagsError) {
        try TextRules.checkTenant(self.organization, .organizationID)
        try TextRules.checkTenant(self.environment, .environmentID)
    }

    /// Parses and validates a string of the form `organization/environment`.
    public init(parsing text: String) throws(FlagsError) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2 else {
            throw FlagsError(.invalidName, .invalidEnvironmentID(TextRules.abridged(text)))
        }
        self.init(organization: String(parts[0]), environment: String(parts[1]))
        try self.validate()
    }
}

extension EnvironmentID {
    /// Whether the name marks a production environment: `production`, `prod`, `eu-prod`.
    package var isProduction: Bool {
        let words = self.environment.split(separator: "-")
        return words.contains { ["production", "prod", "produccion"].contains($0) }
            && !words.contains { ["pre", "non"].contains($0) }
    }
}
