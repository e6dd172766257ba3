internal import Flags

/// Counts rows in memory, so that no organization can use up those of the others.
struct RowBudget {
    private let perOrganization: Int
    private var free: Int
    private var used: [String: Int] = [:]

    init(perOrganization: Int, total: Int) {
        self.perOrganization = perOrganization
        self.free = total
    }

    /// Counts more rows, or fewer; `false` if there is no room for them.
    @discardableResult
    mutating func add(_ count: Int, for environment: EnvironmentID) -> Bool {
        let sum = self.used[environment.organization, default: 0] + count
        // Each leaves as much as it takes.
        guard count <= 0 || sum <= min(self.perOrganization, self.free - count) else {
            return false
        }
        self.used[environment.organization] = sum > 0 ? sum : nil
        self.free -= count
        return true
    }
}
