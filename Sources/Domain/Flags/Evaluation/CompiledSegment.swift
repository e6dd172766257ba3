/// A compiled segment for membership tests, which is immutable and shareable.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public final class CompiledSegment: Sendable {
    /// The segment as it is stored, listed and pushed.
    public let segment: Segment
    /// The regular expressions of its rules.
    package let patterns: CompiledPatterns

    private let reference: AttributeReference
    private let included: UnitSet
    let excluded: UnitSet
    let rules: FixedList<ClauseList>

    /// Compiles a validated segment.
    ///
    /// A clause that cannot be compiled evaluates to false. It is not an error, because segments
    /// come from peers.
    public convenience init(_ segment: Segment) { self.init(segment, previous: nil) }

    /// Compiles it with the regular expressions that `previous` has already.
    package init(_ segment: Segment, previous: CompiledSegment?) {
        let definition = segment.definition
        self.segment = segment
        self.reference = AttributeReference(definition.attribute)
        self.included = UnitSet(definition.included)
        self.excluded = UnitSet(definition.excluded)
        let patterns = CompiledPatterns(definition.rules, previous: previous?.patterns)
        self.rules = FixedList(definition.rules) { ClauseList($0, patterns) }
        self.patterns = patterns
    }

    /// Returns whether `context` is in the segment.
    public func contains(
        _ context: borrowing EvaluationContext,
        in scope: borrowing some EvaluationScope
    ) -> Bool {
        var effort = Effort()
        return self.verdict(context, in: scope, depth: 1, &effort) == .holds
    }

    /// The most work of a test, without that of other segments; see `WorkMeter`.
    func work(for context: borrowing EvaluationContext) -> Int {
        var work = 0
        for index in self.rules.indices { work += self.rules[index].work(for: context) }
        return work
    }

    /// Whether `context` is in it, or `.unknown` when that was not found out: whoever asks for those that are not in
    /// it must not take this for a no.
    func verdict(
        _ context: borrowing EvaluationContext,
        in scope: borrowing some EvaluationScope,
        depth: Int,
        _ effort: inout Effort
    ) -> Verdict {
        if !self.excluded.isEmpty || !self.included.isEmpty,
            let unit = self.reference.value(in: context)
        {
            if self.excluded.contains(unit) { return .fails }
            if self.included.contains(unit) { return .holds }
        }
        var verdict = Verdict.fails
        for index in self.rules.indices {
            verdict.join(self.rules[index].verdict(context, in: scope, depth: depth, &effort))
            if verdict == .holds { break }
        }
        return verdict
    }
}
