internal import BanderaReleases
package import Flags

extension FlagSource {
    private static let stopStepsMax = 2_000_000

    /// Those of some rules that keep a flag from users who get it in another state; `nil` if there are too many conditions to tell.
    ///
    /// Both versions count as on, and their prerequisites as met.
    package func stops(_ rules: [Rule], of key: FlagKey, passedIn other: FlagSource) -> [Rule]? {
        guard let before = self.flag(key), let after = other.flag(key) else { return [] }
        let space = UserSpace(steps: Self.stopStepsMax, trustsTypes: true)
        let (old, new) = space.settled {
            (
                FlagOutcomes(of: self, in: space, comparedWith: other).steps(
                    of: before,
                    isEdited: true
                ),
                FlagOutcomes(of: other, in: space, comparedWith: self).steps(
                    of: after,
                    isEdited: true
                )
            )
        }
        var diagram = space.diagram
        let served = diagram.first(of: new.map { diagram.when($0.users, $0.result) })
        let given = diagram.test(served) { outcome in
            FlagOutcomes.Outcome.variation(outcome, of: after).map { after.isOn($0.name) } == true
        }
        let deciders = diagram.first(
            of: old.enumerated().map { diagram.when($1.users, .leaf($0 + 1)) }
        )
        let passed = diagram.when(given, deciders)
        let found = diagram.results(of: passed).filter { $0 > 0 }.sorted()
        guard !diagram.isExhausted else { return nil }
        return found.compactMap {
            if case .rule(let rule) = old[$0 - 1].decider, rules.contains(rule) {
                rule
            } else {
                nil
            }
        }
    }
}
