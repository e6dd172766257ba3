/// The version of the specification that an SDK must implement to evaluate a flag or a segment.
package enum EvaluationLevel {
    /// The evaluation of the releases 591e845 and 05cfee8.
    package static let first: UInt32 = 1
    /// Hashings, the operator `position`, and lenient clauses.
    package static let hashings: UInt32 = 2
    /// The newest that this build evaluates.
    package static let newest = Self.hashings

    /// The member of documents that names a level above the first.
    static let member = "level"

    /// The newest level that a cluster accepts at a format level.
    package static func newest(atFormat format: UInt32) -> UInt32 {
        format >= FormatLevel.events ? Self.hashings : Self.first
    }
}

extension ClauseOperator {
    var level: UInt32 { self == .position ? EvaluationLevel.hashings : EvaluationLevel.first }
}

extension Clause {
    /// The evaluation level that the clause requires.
    package var level: UInt32 { self.isLenient ? EvaluationLevel.hashings : self.comparison.level }
}

extension Targeting {
    /// The evaluation level that the targeting requires, without that of its segments and prerequisites.
    package var level: UInt32 {
        self.hasHashing
            ? EvaluationLevel.hashings
            : self.rules.reduce(EvaluationLevel.first) { max($0, $1.clauses.level) }
    }

    private var hasHashing: Bool {
        !self.hashing.isEmpty || !self.weightsHashing.isEmpty
            || self.rules.contains {
                if case .split(let split) = $0.serve { !split.hashing.isEmpty } else { false }
            }
    }
}

extension [Clause] {
    fileprivate var level: UInt32 { self.reduce(EvaluationLevel.first) { Swift.max($0, $1.level) } }

}

extension FlagDefinition {
    /// The evaluation level that the flag itself requires.
    package var level: UInt32 { self.targeting.level }
}

extension Flag {
    /// The evaluation level that the flag itself requires.
    package var level: UInt32 { self.targeting.level }
}

extension SegmentDefinition {
    /// The evaluation level that the segment itself requires.
    package var level: UInt32 { self.rules.reduce(EvaluationLevel.first) { max($0, $1.level) } }
}

extension Segment {
    /// The evaluation level that the segment itself requires.
    package var level: UInt32 { self.definition.level }
}

extension Command {
    /// The evaluation level of the flag, the fields or the segment that the command writes.
    package var level: UInt32 {
        switch self {
        case .createFlag(_, let definition), .restoreFlag(_, _, let definition, _): definition.level
        case .updateFlag(_, _, let patch): patch.values.level
        case .putSegment(_, let definition): definition.level
        default: EvaluationLevel.first
        }
    }
}

extension Value {
    /// The document of a flag or a segment without its level, which follows from the other members.
    var withoutLevel: Value {
        guard case .object(let fields) = self,
            fields.contains(where: { $0.name == EvaluationLevel.member })
        else { return self }
        return .object(fields.filter { $0.name != EvaluationLevel.member })
    }
}
