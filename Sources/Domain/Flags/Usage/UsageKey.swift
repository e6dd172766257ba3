/// What is counted apart when a flag is used: which variation somebody got, and who that was.
///
/// Empty texts are not known.
package struct UsageKey: Hashable, Sendable {
    package var flag: FlagKey
    /// Empty for evaluations that gave none.
    package var variation: String
    package var company: String
    package var plan: String
    package var role: String
    package var region: String

    package init(
        flag: FlagKey,
        variation: String,
        company: String = "",
        plan: String = "",
        role: String = "",
        region: String = ""
    ) {
        self.flag = flag
        self.variation = variation
        self.company = company
        self.plan = plan
        self.role = role
        self.region = region
    }
}

extension UsageKey: Comparable {
    /// Orders by flag, variation, then company, plan, role and region.
    package static func < (lhs: Self, rhs: Self) -> Bool {
        (lhs.flag.rawValue, lhs.variation, lhs.company, lhs.plan, lhs.role, lhs.region)
            < (rhs.flag.rawValue, rhs.variation, rhs.company, rhs.plan, rhs.role, rhs.region)
    }
}
