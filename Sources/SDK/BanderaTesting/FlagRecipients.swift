internal import BanderaClient
public import Flags

/// The users that receive a flag value in a test.
public struct FlagRecipients: Sendable {
    fileprivate let clauses: [Clause]

    private init(_ attribute: String, _ values: [Value]) {
        self.clauses = [Clause(attribute: attribute, .isIn, values)]
    }

    private init(_ clauses: [Clause]) { self.clauses = clauses }

    /// The users with these targeting keys.
    public static func user(_ ids: String...) -> FlagRecipients {
        FlagRecipients("", ids.map { .string($0) })
    }

    /// The users of these companies.
    public static func company(_ ids: String...) -> FlagRecipients {
        FlagRecipients("company", ids.map { .string($0) })
    }

    /// The users of companies on these plans.
    public static func plan(_ ids: String...) -> FlagRecipients {
        FlagRecipients("plan", ids.map { .string($0) })
    }

    /// The users with these roles.
    public static func role(_ names: String...) -> FlagRecipients {
        FlagRecipients("role", names.map { .string($0) })
    }

    /// The users in these regions.
    public static func region(_ names: String...) -> FlagRecipients {
        FlagRecipients("region", names.map { .string($0) })
    }

    /// The users whose attribute has one of these values.
    public static func attribute(_ name: String, _ values: Value...) -> FlagRecipients {
        FlagRecipients(name, values)
    }

    /// Returns the users that match both these recipients and `others`.
    public func and(_ others: FlagRecipients) -> FlagRecipients {
        FlagRecipients(self.clauses + others.clauses)
    }
}

extension FlagDefinition {
    /// The variation of those whom a flag was not set for: they get the caller's default.
    static let absentName = "(not set)"

    /// A flag that was set for nobody yet.
    init(absent key: FlagKey) {
        self.init(key, givingEverybody: .null, as: Self.absentName)
    }

    /// Gives `value` to the recipients, whatever they had before.
    mutating func give(_ value: Value, to recipients: FlagRecipients) {
        let number = self.variations.count
        let name = self.variations.first { $0.value == value }?.name ?? "value \(number)"
        if self.variation(named: name) == nil {
            self.variations.append(Variation(name: name, value: value))
        }
        let rule = Rule(
            id: "set \(self.targeting.rules.count + 1)",
            clauses: recipients.clauses,
            serve: .variation(name)
        )
        self.targeting.rules.insert(rule, at: 0)
    }

    private func variation(named name: String) -> Variation? {
        self.variations.first { $0.name == name }
    }
}
