internal import Flags

/// The work of one seed's team, and the promises that it broke.
package struct TeamRun {
    /// The calls of one operation.
    package struct Tally {
        package var sent = 0
        package var succeeded = 0

        package init() {}
    }

    package private(set) var script: [Step] = []
    /// The first violation of each check.
    package private(set) var violations: [Violation] = []
    package private(set) var tallies: [Operation: Tally] = [:]
    /// The number of steps that gave somebody another value.
    package private(set) var servedChanges = 0
    private let nodes: Int

    /// - Parameters:
    ///   - actions: the default lasts several weeks, after which few flags and people are left to work with.
    ///   - favored: the operations on which the search concentrates.
    ///   - trace: gets each step with its answer.
    package init(
        seed: UInt64,
        actions: Int = 300,
        favoring favored: [Operation] = [],
        trace: ((String) -> Void)? = nil
    ) throws {
        self.nodes = seed.isMultiple(of: 8) ? 3 : 1
        let world = try World(nodes: self.nodes)
        let team = Team(seed: seed, favoring: favored, in: world)
        for number in 1...actions {
            let step = Step(number: number, action: team.next(step: number))
            self.script.append(step)
            guard let turn = try world.take(step) else { continue }
            trace?(Self.text(of: step, turn))
            self.count(turn)
        }
    }

    /// A short script that fails the same check, with its violation.
    package func shrunk(to violation: Violation) throws -> (script: [Step], violation: Violation) {
        var last = violation
        let script = try self.script.filter { $0.number <= violation.step }.shrunk { script in
            guard let found = try self.replay(script, until: violation.check) else { return nil }
            last = found
            return script.filter { $0.number <= found.step }
        }
        return (script, last)
    }

    /// The steps of a script, each with its answer.
    package func trace(of script: [Step]) throws -> [String] {
        let world = try World(nodes: self.nodes)
        return try script.map { Self.text(of: $0, try world.take($0)) }
    }

    private static func text(of step: Step, _ turn: Turn?) -> String {
        "\(step)" + (turn?.answer.map { "\n    \($0.status) \($0.body.json)" } ?? "")
    }

    private func replay(_ script: [Step], until check: Check) throws -> Violation? {
        let world = try World(nodes: self.nodes)
        for step in script {
            if let found = try world.take(step)?.violations.first(where: { $0.check == check }) {
                return found
            }
        }
        return nil
    }

    private mutating func count(_ turn: Turn) {
        if !turn.changed.isEmpty { self.servedChanges += 1 }
        if let operation = turn.call?.operation {
            self.tallies[operation, default: Tally()].sent += 1
            if turn.answer?.isSuccess == true { self.tallies[operation]?.succeeded += 1 }
        }
        for violation in turn.violations
        where !self.violations.contains(where: { $0.check == violation.check }) {
            self.violations.append(violation)
        }
    }
}
