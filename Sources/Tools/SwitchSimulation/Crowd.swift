package import FlagStore
package import Flags

/// Some users, and the sets of them that the real evaluator finds.
package struct Crowd {
    let users: [EvaluationContext]
    private let view: EnvironmentView
    private let now: Timestamp

    /// - Parameter view: has the segments.
    package init(_ users: [EvaluationContext], in view: EnvironmentView, at now: Timestamp) {
        (self.users, self.view, self.now) = (users, view, now)
    }

    func values(of flag: Flag) -> [Value?] {
        let compiled = CompiledFlag(flag)
        return self.users.map { compiled.evaluate($0, now: self.now, in: self.view).value }
    }

    /// The users who do not get the off value.
    func holders(of flag: Flag) -> Set<Int> {
        let (values, off) = (self.values(of: flag), flag.variation(named: flag.offVariation)?.value)
        return Set(values.indices.filter { values[$0] != off })
    }

    func members(_ clauses: [Clause]) -> Set<Int> {
        self.probe {
            $0.targeting.rules = [Rule(id: "probe", clauses: clauses, serve: .variation("on"))]
        }
    }

    func members(_ attribute: String, in ids: [String]) -> Set<Int> {
        let field = ["", "user"].contains(attribute) ? Flag.targetingKeyName : attribute
        return self.members([Clause(attribute: field, .isIn, ids.map(Value.string))])
    }

    /// The users whose bucket in a flag's rollout is below a share.
    func members(below share: RolloutPercentage, of flag: Flag) -> Set<Int> {
        self.probe {
            ($0.rollout, $0.bucketBy, $0.targeting.hashing) = (
                share, flag.bucketBy, flag.rolloutHashing
            )
        }
    }

    private func probe(_ prepare: (inout Flag) -> Void) -> Set<Int> {
        let definition = FlagDefinition(key: FlagKey("probe"), enabled: true, status: .active)
        var flag = Flag(creating: definition, time: self.now, actor: "", revision: .zero)
        flag.variations = [
            Variation(name: "on", value: true), Variation(name: "off", value: false),
        ]
        (flag.onVariation, flag.offVariation) = ("on", "off")
        prepare(&flag)
        return self.holders(of: flag)
    }
}
