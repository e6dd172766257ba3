/// A clause made ready for asking.
///
/// Never copied: it is read where it lies.
struct CompiledClause: ~Copyable, Sendable {
    // Not last: a clause is then read in whole words, and a read that overlaps another stalls.
    private let isNegated: Bool
    /// Whether ``commonVerdict(_:)`` is worth trying.
    private let isCommon: Bool
    private let leniency: Leniency?
    private let reference: AttributeReference
    private let test: ClauseTest

    init(_ clause: Clause, _ patterns: CompiledPatterns) {
        self.reference = AttributeReference(clause.attribute)
        let test = ClauseTest(clause, patterns)
        self.isCommon = test.isCommon && clause.leniency == nil
        self.test = test
        self.isNegated = clause.isNegated
        self.leniency = clause.leniency
    }

    /// The most work of testing it, without that of segments.
    func work(for context: borrowing EvaluationContext) -> Int {
        let size = self.reference.value(in: context).map(EvaluationWork.size) ?? 0
        return EvaluationWork.clause + self.test.work(onSize: size)
    }

    /// Whether `context` meets it, at `depth` segments below the flag.
    @inline(always) func isMet(
        _ context: borrowing EvaluationContext,
        in scope: borrowing some EvaluationScope,
        depth: Int,
        _ effort: inout Effort
    ) -> Bool {
        self.verdict(context, in: scope, depth: depth, &effort)
            == (self.isNegated ? .fails : .holds)
    }

    /// The same, or `.unknown` when that was not found out.
    func met(
        _ context: borrowing EvaluationContext,
        in scope: borrowing some EvaluationScope,
        depth: Int,
        _ effort: inout Effort
    ) -> Verdict {
        switch self.verdict(context, in: scope, depth: depth, &effort) {
        case .holds: Verdict(!self.isNegated)
        case .fails: Verdict(self.isNegated)
        case .undecided: .fails
        case .unknown: .unknown
        }
    }

    /// Inlined, because the compiler would copy the clause for a call.
    @inline(always) private func verdict(
        _ context: borrowing EvaluationContext,
        in scope: borrowing some EvaluationScope,
        depth: Int,
        _ effort: inout Effort
    ) -> Verdict {
        if self.isCommon, let verdict = self.commonVerdict(context) { return verdict }
        var asksWhetherThere = false
        switch self.test {
        case .segments(let keys):
            return Self.verdict(keys, context, in: scope, depth: depth, &effort)
        case .nothing: return .unknown
        case .exists: asksWhetherThere = true
        default: break
        }
        guard let value = self.reference.value(in: context) else {
            return asksWhetherThere ? .fails : .undecided
        }
        if asksWhetherThere { return .holds }
        if let leniency = self.leniency { return self.verdict(on: value, leniency, &effort) }
        guard case .array(let elements) = value else { return self.verdict(on: value, &effort) }
        return self.verdict(onAnyOf: elements, &effort)
    }

    /// The usual comparisons of a text or a number, which need no `Value`; `nil` for all else.
    @inline(always) private func commonVerdict(_ context: borrowing EvaluationContext) -> Verdict? {
        self.reference.verdict(in: context) { text in
            switch self.test {
            case .equals(let set): set.verdict(onText: text)
            case .texts(let needles): needles.verdict(on: text)
            case .version(let bounds):
                text.withBytes {
                    Self.verdict(bounds, on: $0, bytesMax: FlagsLimits.versionBytesMax)
                }
            default: nil
            }
        } onNumber: { number in
            switch self.test {
            case .number(let bounds): number.isFinite ? Verdict(bounds.admits(number)) : nil
            default: nil
            }
        }
    }

    /// Not inlined, so that strict clauses pay nothing for it.
    @inline(never)
    private func verdict(on value: Value, _ leniency: Leniency, _ effort: inout Effort) -> Verdict {
        let converted = leniency.converted(attribute: value)
        guard case .array(let elements) = converted else {
            return self.verdict(on: converted, &effort)
        }
        return self.verdict(onAnyOf: elements, &effort)
    }

    private func verdict(onAnyOf elements: [Value], _ effort: inout Effort) -> Verdict {
        guard !elements.isEmpty else { return .fails }
        var verdict = Verdict.undecided
        for index in elements.indices {
            verdict.join(self.verdict(on: elements[index], &effort))
            if verdict == .holds { break }
        }
        return verdict
    }

    /// What it says of one value; of the wrong kind, it is undecided.
    @inline(always) private func verdict(
        on value: borrowing Value,
        _ effort: inout Effort
    ) -> Verdict {
        switch self.test {
        case .equals(let set):
            return set.verdict(on: value)
        case .number(let bounds):
            guard let number = value.finiteNumber else { return .undecided }
            return Verdict(bounds.admits(number))
        case .moment(let bounds):
            guard let moment = value.moment else { return .undecided }
            return Verdict(bounds.admits(moment))
        case .texts(let needles):
            guard case .string(let text) = copy value else { return .undecided }
            return needles.verdict(on: text)
        case .matches(let patterns):
            guard case .string(let text) = copy value else { return .undecided }
            return Self.verdict(patterns, on: text, &effort)
        case .version(let bounds):
            guard case .string(let text) = copy value else { return .undecided }
            let bytesMax = self.leniency.versionBytesMax
            return text.withBytes { Self.verdict(bounds, on: $0, bytesMax: bytesMax) }
        case .network(let networks):
            guard case .string(let text) = copy value else { return .undecided }
            return networks.verdict(on: text)
        case .positions(let ranges):
            return ranges.verdict(on: copy value)
        case .exists:
            return .holds
        default:
            return .unknown
        }
    }
}
