internal import Flags

extension Audience: OmittedWireStruct {
    static var empty: Audience { Audience() }
}

extension FlagLabels: OmittedWireStruct {
    static var empty: FlagLabels { FlagLabels() }
}

extension Targeting: OmittedWireStruct {
    static var empty: Targeting { Targeting() }
}

extension Hashing: OmittedWireStruct {}

extension EvaluationContext: OmittedWireStruct {
    static var empty: EvaluationContext { EvaluationContext(targetingKey: "") }
}
