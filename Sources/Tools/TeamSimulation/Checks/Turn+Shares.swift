internal import FlagStore
internal import Flags

/// Promise 1: a stated share is the share that the evaluator gives.
extension Turn {
    /// Users with the attributes of the population, and enough keys to measure a percentage.
    private static let crowd = (0..<480).map { number in
        var user = Population.users[number % Population.users.count]
        user.targetingKey = "u\(number)"
        return user
    }
    /// In percentage points: over four standard deviations of a share of the crowd.
    private static let tolerance = 10.0

    func checkShares(of id: FlagID, in answer: Answer) {
        let off = self.after.offValue(id)
        // "Having the feature" is only clear while the off value stays.
        guard off != true, self.before.offValue(id) ?? off == off else { return }
        let others = FlagID.environments.filter { $0 != id.name }.map { "/\($0): " }
        let later = [" at step ", " at the stop ", " at the end ", " from 2", " for a moment"]
        lazy var sides = Array(zip(Self.holders(id, self.before), Self.holders(id, self.after)))
        for effect in answer.effects(on: id) {
            let text = effect["message"].text
            guard !(others + later).contains(where: { text.contains($0) }) else { continue }
            func check(_ stated: Double?, _ counts: (_ had: Bool, _ has: Bool) -> Bool) {
                guard let stated else { return }
                let found = 100 * Double(sides.count(where: counts)) / Double(sides.count)
                self.expect(
                    abs(found - stated) <= ([0, 100].contains(stated) ? 0 : Self.tolerance),
                    .share,
                    "the evaluator gives \(found) % instead of \(stated) % for \(id): \(text)"
                )
            }
            let subject = text.contains("all users") ? 100 : text.number(before: " % of users")
            if effect["kind"] == "gain" {
                check(subject) { $1 }
                check(
                    text.contains("(before: ") ? text.number(before: " %)") : subject.map { _ in 0 }
                ) { had, _ in had }
            } else if effect["kind"] == "loss" {
                check(subject) { $0 && !$1 }
                check(text.contains("nobody keeps") ? 0 : text.number(before: " % keep")) {
                    $0 && $1
                }
            }
        }
    }

    /// For each user of the crowd, whether the flag serves another value than its off value.
    private static func holders(_ id: FlagID, _ state: Observation) -> [Bool] {
        let view = state.store.view(of: id.environment)
        let off = state.offValue(id)
        return Self.crowd.map { user in
            (view?.evaluate(FlagKey(id.key), user, now: state.now).value ?? off) != off
        }
    }
}

extension String {
    fileprivate func number(before marker: String) -> Double? {
        guard let end = self.firstRange(of: marker)?.lowerBound else { return nil }
        return self[..<end].split { $0 == " " || $0 == "(" }.last.flatMap { Double($0) }
    }
}
