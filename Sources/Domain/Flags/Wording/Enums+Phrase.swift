package import BanderaValues

extension Phrase {
    /// Joins alternatives with "or".
    package static func oneOf(_ alternatives: [Phrase]) -> Phrase {
        alternatives.dropFirst().reduce(alternatives.first ?? .verbatim("")) { .eitherOr($0, $1) }
    }
}

extension FlagStatus {
    /// The status in a message.
    package var phrase: Phrase {
        switch self {
        case .draft: .draft
        case .active: .active
        case .paused: .paused
        case .completed: .completed
        case .rolledBack: .rolledBack
        }
    }
}

extension OverrideLevel {
    /// The level in a message.
    package var phrase: Phrase {
        switch self {
        case .platform: .platformLevel
        case .organization: .organizationLevel
        case .plan: .planLevel
        case .company: .companyLevel
        case .user: .userLevel
        }
    }
}
