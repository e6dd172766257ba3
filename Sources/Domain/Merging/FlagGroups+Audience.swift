package import BanderaReleases
package import Flags

extension FlagGroups {
    /// Moves the flag's audience into the conditions that it limits.
    ///
    /// - Parameter setClauses: gives a rule its new condition.
    package mutating func openAudience(setClauses: (inout Rule, [Clause]) -> Void) {
        let audience = self.flag.audience.clauses
        guard !audience.isEmpty else { return }
        let limited = { (condition: [Clause]) in
            (audience.filter { !condition.implies([$0]) } + condition).simplified
        }
        for (index, own) in self.rules.enumerated() {
            self.rules[index].yieldsTo = own.yieldsTo.map(limited)
            if self.flag.share(of: own.rule.serve) > .none {
                // The ID of a rule without a name follows from its first clause.
                let clauses = own.rule.clauses
                setClauses(
                    &self.rules[index].rule,
                    (clauses + audience.filter { !clauses.implies([$0]) }).simplified
                )
            }
        }
        self.others = self.others.map { UserGroup(limited($0.condition), at: $0.share) }
        self.main.condition = limited(self.main.condition)
        self.flag.audience = Audience()
    }
}
