/// The compiled flags and segments of an environment at one revision.
///
/// Nodes and SDKs evaluate flags with a ruleset. It is a value type, so a copy is a consistent
/// snapshot. Changes are applied in revision order.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct Ruleset: Sendable {
    /// The environment that the flags belong to.
    public let environment: EnvironmentID
    /// The revision up to which the ruleset includes all changes.
    public private(set) var revision: Revision
    /// The phases that measure its flags.
    package private(set) var phases: [FlagKey: CompiledPhase] = [:]
    private var compiled: NameTable<CompiledFlag>
    private var compiledSegments: NameTable<CompiledSegment>

    /// Compiles `flags` and `segments`, as they are at `revision`.
    public init(
        environment: EnvironmentID,
        revision: Revision = .zero,
        flags: [Flag] = [],
        segments: [Segment] = []
    ) {
        self.environment = environment
        self.revision = revision
        self.compiled = NameTable(capacity: flags.count)
        for flag in flags where !flag.isArchived {
            self.compiled[flag.key.rawValue] = CompiledFlag(flag)
        }
        self.compiledSegments = NameTable(capacity: segments.count)
        for segment in segments { self.compiledSegments[segment.key] = CompiledSegment(segment) }
        for phase in self.compiled.elements.compactMap(\.phase) { self.phases[phase.flag] = phase }
    }

    /// Applies `changes` in order.
    ///
    /// Changes for another environment and changes at or before the current revision are ignored.
    public mutating func apply(_ changes: [Change]) {
        for change in changes
        where change.environment == self.environment && change.revision > self.revision {
            self.revision = change.revision
            switch change.item {
            case .flag(let flag): self.apply(flag)
            case .segment(let segment):
                let previous = self.compiledSegments[segment.key]
                self.compiledSegments[segment.key] = CompiledSegment(segment, previous: previous)
            case .segmentRemoved(let key): self.compiledSegments[key] = nil
            }
        }
    }

    private mutating func apply(_ flag: Flag) {
        if flag.isArchived {
            self.compiled[flag.key.rawValue] = nil
        } else {
            let previous = self.compiled[flag.key.rawValue]
            self.compiled[flag.key.rawValue] = CompiledFlag(flag, previous: previous)
        }
        self.phases[flag.key] = self.compiled[flag.key.rawValue]?.phase
    }

    /// Advances the ruleset to `revision` without changing any flag or segment.
    public mutating func advance(to revision: Revision) {
        self.revision = max(self.revision, revision)
    }

    /// The number of flags.
    public var count: Int { self.compiled.count }

    /// The flags, sorted by key.
    public var flags: [Flag] {
        self.compiled.elements.map(\.flag).sorted { $0.key < $1.key }
    }

    /// The segments, sorted by key.
    public var segments: [Segment] {
        self.compiledSegments.elements.map(\.segment).sorted { $0.key < $1.key }
    }

    /// The flag named `key`; `nil` when there is none.
    public subscript(key: FlagKey) -> CompiledFlag? { self.compiled[key.rawValue] }

    /// Evaluates a flag for `context` at `now`.
    public func evaluate(
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        now: Timestamp
    ) -> Evaluation {
        guard let flag = self.compiled[key.rawValue] else {
            return Evaluation(error: .flagNotFound)
        }
        return flag.evaluate(context, now: now, in: self)
    }

    /// Evaluates a flag, and sets `exposure` if that exposes the context to an arm of a phase.
    ///
    /// The exposure has no arm if the evaluation bypassed the randomization, and may have moved the unit.
    package func evaluate(
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        now: Timestamp,
        exposure: inout (phase: CompiledPhase, arm: Int?)?
    ) -> Evaluation {
        guard let flag = self.compiled[key.rawValue] else {
            return Evaluation(error: .flagNotFound)
        }
        guard let phase = flag.phase else { return flag.evaluate(context, now: now, in: self) }
        let (evaluation, arm) = flag.assign(context, now: now, in: self)
        if arm != nil || flag.mayHaveMoved(evaluation, in: self) { exposure = (phase, arm) }
        return evaluation
    }

    /// Evaluates a flag for `context` at `now` and returns each step of the evaluation.
    public func explain(
        _ key: FlagKey,
        _ context: borrowing EvaluationContext,
        now: Timestamp
    ) -> Explanation {
        guard let flag = self.compiled[key.rawValue] else { return Explanation(unknown: key) }
        return flag.explain(context, now: now, in: self)
    }
}

extension Ruleset: EvaluationScope {
    /// The flag named `key`; `nil` when there is none.
    public func compiledFlag(_ key: FlagKey) -> CompiledFlag? { self.compiled[key.rawValue] }

    /// The segment named `key`; `nil` when there is none.
    public func compiledSegment(_ key: String) -> CompiledSegment? { self.compiledSegments[key] }
}
