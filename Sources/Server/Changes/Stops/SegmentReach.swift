internal import Flags

/// The segments that the rules of flags name, directly or through other segments.
struct SegmentReach {
    /// Those whose members a rule keeps from its flag.
    private(set) var stopping: Set<String> = []
    /// Those whose members a rule gives its flag.
    private(set) var giving: Set<String> = []

    init(of flags: [Flag], segment: (String) -> SegmentDefinition?) {
        var open = flags.flatMap { flag in
            flag.targeting.rules.map { ($0.clauses, flag.share(of: $0.serve) == .none) }
        }
        while let (clauses, isOff) = open.popLast() {
            for clause in clauses where clause.comparison == .segment {
                let stops = clause.isNegated != isOff
                for key in clause.texts
                where (stops ? self.stopping.insert(key) : self.giving.insert(key)).inserted {
                    open += (segment(key)?.rules ?? []).map { ($0, stops) }
                }
            }
        }
    }
}
