public import BanderaClient
public import Flags
internal import Synchronization

/// In-memory flags for tests, which use the evaluator of `BanderaClient` without a cluster.
///
/// Pass an instance to any code that takes `some FlagEvaluating`.
///
/// ```swift
/// @Test func theNewSearchIsUsedWhenItIsOn() {
///     let flags = InMemoryFlags()
///     flags.set(.newSearch, to: true)
///     let page = SearchPage(flags: flags)
///     #expect(page.engine == .new)
///     #expect(flags.evaluations.map(\.key) == ["new_search"])
/// }
/// ```
///
/// `set` serves a value to all users (with the reason `STATIC`) or to specific recipients. `define`
/// creates a complete flag, which is evaluated with its rollout, audience, rules and segments.
///
/// Every evaluation and tracked event is recorded. Changes are published to ``changes`` and
/// `events` before `set` returns. All methods are thread-safe.
public final class InMemoryFlags: FlagEvaluating {

    /// The maximum number of records in each list of evaluations or events.
    ///
    /// Records beyond the limit are discarded.
    public static let recordsMax = 100_000

    fileprivate struct State {
        var ruleset = Ruleset(environment: InMemoryFlags.environment)
        var freshness: Freshness?
        var time: Timestamp?
        var evaluations: [RecordedEvaluation] = []
        var events: [RecordedEvent] = []
        var namedEvents: [TrackedEvent] = []
    }

    private static let environment = EnvironmentID(organization: "test", environment: "memory")

    /// The hooks that run around every evaluation.
    public let hooks: [any EvaluationHook]
    /// Default context values, used where an evaluation's own context does not set them.
    public let contextDefaults: EvaluationContext?
    private let broadcast = FlagEventBroadcast()
    private let state: Mutex<State>

    /// Creates an instance with no flags.
    ///
    /// `freshness` is the initial state. Pass `nil` to simulate a client that has not reached its
    /// cluster yet. Evaluations then fail with `PROVIDER_NOT_READY`.
    public init(
        hooks: [any EvaluationHook] = [],
        contextDefaults: EvaluationContext? = nil,
        freshness: Freshness? = .live
    ) {
        self.hooks = hooks
        self.contextDefaults = contextDefaults
        var state = State()
        state.freshness = freshness
        self.state = Mutex(state)
    }

    /// Loads flags from a JSON file, such as the output of `bandera export -o json`.
    /// - Throws: `BanderaError` if the file is unreadable or a cluster would reject its contents.
    public convenience init(file path: String) throws(BanderaError) {
        self.init()
        let ruleset = try FlagFile.ruleset(path, revision: Revision(1))
        self.state.withLock { state in
            // Later changes are made in the environment of these flags.
            state.ruleset = Ruleset(
                environment: Self.environment,
                revision: ruleset.revision,
                flags: ruleset.flags,
                segments: ruleset.segments
            )
        }
    }

    deinit { self.broadcast.finish() }

    /// Replaces the flag with one that serves `value` to all users.
    public func set(_ key: FlagKey, to value: some FlagRepresentable) {
        let definition = FlagDefinition(key, givingEverybody: value.flagValue)
        self.change { state, revision in
            .flag(Flag(creating: definition, time: state.now, actor: "test", revision: revision))
        }
    }

    /// Replaces the flag with one that serves `value` to all users.
    public func set<FlagValue>(_ key: TypedFlagKey<FlagValue>, to value: FlagValue) {
        self.set(key.key, to: value)
    }

    /// Serves `value` to the recipients.
    ///
    /// Other users keep their previous value, or receive the caller's default value if the flag is
    /// new.
    ///
    /// ```swift
    /// flags.set(.newSearch, to: true, for: .user("ana"))
    /// flags.set(.theme, to: .dark, for: .plan("PREMIUM"))
    /// ```
    public func set(
        _ key: FlagKey,
        to value: some FlagRepresentable,
        for recipients: FlagRecipients
    ) {
        self.change { state, revision in
            var definition =
                state.ruleset[key].map { FlagDefinition($0.flag) }
                ?? FlagDefinition(absent: key)
            definition.give(value.flagValue, to: recipients)
            return .flag(
                Flag(creating: definition, time: state.now, actor: "test", revision: revision)
            )
        }
    }

    /// Serves `value` to the recipients.
    ///
    /// Other users keep their previous value, or receive the key's default value if the flag is
    /// new.
    public func set<FlagValue>(
        _ key: TypedFlagKey<FlagValue>,
        to value: FlagValue,
        for recipients: FlagRecipients
    ) {
        if self.state.withLock({ $0.ruleset[key.key] == nil }) {
            self.set(key, to: key.defaultValue)
        }
        self.set(key.key, to: value, for: recipients)
    }

    /// Creates or replaces a complete flag, with its audience, rollout and rules.
    /// - Throws: `FlagsError` if a cluster would reject the definition.
    public func define(_ definition: FlagDefinition) throws(FlagsError) {
        let definition = try definition.validated()
        self.change { state, revision in
            .flag(Flag(creating: definition, time: state.now, actor: "test", revision: revision))
        }
    }

    /// Creates or replaces a segment that rules can refer to.
    /// - Throws: `FlagsError` if a cluster would reject the definition.
    public func define(_ definition: SegmentDefinition) throws(FlagsError) {
        try definition.validate()
        self.change { state, revision in
            .segment(
                Segment(
                    definition: definition,
                    createdAt: state.now,
                    createdBy: "test",
                    updatedAt: state.now,
                    updatedBy: "test",
                    revision: revision
                )
            )
        }
    }

    /// Removes a flag, so that its evaluations return the caller's default value.
    public func remove(_ key: FlagKey) {
        self.change { state, revision in
            guard var flag = state.ruleset[key]?.flag else { return nil }
            flag.isArchived = true
            flag.revision = revision
            return .flag(flag)
        }
    }

    /// Removes a flag, so that its evaluations return the caller's default value.
    public func remove<FlagValue>(_ key: TypedFlagKey<FlagValue>) { self.remove(key.key) }

    /// The freshness that evaluations report, or `nil` to make them fail with `PROVIDER_NOT_READY`.
    ///
    /// Setting a non-`nil` value publishes the matching event to ``changes`` and `events`.
    public var freshness: Freshness? {
        get { self.state.withLock { $0.freshness } }
        set {
            self.state.withLock { $0.freshness = newValue }
            guard let newValue else { return }
            self.broadcast.send(newValue == .stale ? .stale : .ready(newValue))
        }
    }

    /// The time at which flags are evaluated, or `nil` for the current time.
    public var time: Timestamp? {
        get { self.state.withLock { $0.time } }
        set { self.state.withLock { $0.time = newValue } }
    }

    /// The recorded evaluations, oldest first.
    public var evaluations: [RecordedEvaluation] { self.state.withLock { $0.evaluations } }

    /// Returns the recorded evaluations of one flag, oldest first.
    public func evaluations(of key: FlagKey) -> [RecordedEvaluation] {
        self.evaluations.filter { $0.key == key.rawValue }
    }

    /// Returns the recorded evaluations of one flag, oldest first.
    public func evaluations<FlagValue>(of key: TypedFlagKey<FlagValue>) -> [RecordedEvaluation] {
        self.evaluations(of: key.key)
    }

    /// The recorded usage events, oldest first.
    public var trackedEvents: [RecordedEvent] { self.state.withLock { $0.events } }

    /// The recorded custom events, oldest first.
    public var namedEvents: [TrackedEvent] { self.state.withLock { $0.namedEvents } }

    /// Clears the recorded evaluations and events.
    public func removeRecords() {
        self.state.withLock { state in
            state.evaluations = []
            state.events = []
            state.namedEvents = []
        }
    }

    /// Ends ``changes``, to simulate a client shutdown.
    public func finish() { self.broadcast.finish() }

    /// Evaluates a flag without a default value, type conversion or hooks, and records the result.
    public func evaluate(
        _ key: FlagKey,
        context: borrowing EvaluationContext
    ) -> EvaluationAnswer {
        let context = copy context
        return self.state.withLock { state in
            let evaluation = state.evaluate(key, context)
            if state.evaluations.count < Self.recordsMax {
                state.evaluations.append(
                    RecordedEvaluation(key: key.rawValue, context: context, evaluation: evaluation)
                )
            }
            return state.answer(evaluation)
        }
    }

    /// Evaluates a flag like ``evaluate(_:context:)``, but does not record the result.
    public func preview(
        _ key: FlagKey,
        context: borrowing EvaluationContext
    ) -> EvaluationAnswer {
        let context = copy context
        return self.state.withLock { $0.answer($0.evaluate(key, context)) }
    }

    /// Evaluates all client-side flags for `context`, without recording the results.
    public func allValues(for context: EvaluationContext = .unsaid) -> FlagValues {
        self.state.withLock { state in
            FlagValues(.rules(state.ruleset), for: context, now: state.now)
                .filter { $0.variation != FlagDefinition.absentName }
        }
    }

    /// Returns a flag's metadata, such as its name, owner and tags.
    public func metadata(of key: FlagKey) -> FlagMetadata {
        self.state.withLock { FlagMetadata($0.ruleset[key]?.flag) }
    }

    /// Records a custom event.
    public func track(_ event: TrackedEvent) {
        self.state.withLock { state in
            guard state.namedEvents.count < Self.recordsMax else { return }
            state.namedEvents.append(event)
        }
    }

    /// Records a usage event.
    public func track(
        _ event: UsageEvent,
        _ key: FlagKey,
        variation: String?,
        context: borrowing EvaluationContext
    ) {
        let context = copy context
        self.state.withLock { state in
            guard state.events.count < Self.recordsMax else { return }
            state.events.append(
                RecordedEvent(
                    event: event,
                    key: key.rawValue,
                    variation: variation ?? state.evaluate(key, context).variation,
                    context: context
                )
            )
        }
    }

    /// The flag, segment and freshness changes that occur after iteration starts.
    public var changes: FlagEvents { FlagEvents(broadcast: self.broadcast) }

    /// The same as ``freshness``.
    public var currentFreshness: Freshness? { self.freshness }

    private func change(_ make: (State, Revision) -> Change.Item?) {
        // Told under the lock: consumers hear of changes in the order in which they were made.
        self.state.withLock { state in
            let revision = Revision(state.ruleset.revision.rawValue + 1)
            guard let item = make(state, revision) else { return }
            let change = Change(revision: revision, environment: Self.environment, item: item)
            state.ruleset.apply([change])
            self.broadcast.send(.changed(change))
        }
    }
}

extension InMemoryFlags.State {
    fileprivate var now: Timestamp { self.time ?? CoarseSystemClock.now }

    fileprivate func answer(_ evaluation: Evaluation) -> EvaluationAnswer {
        EvaluationAnswer(
            evaluation: evaluation,
            freshness: self.freshness ?? .cached,
            revision: self.ruleset.revision
        )
    }

    fileprivate func evaluate(_ key: FlagKey, _ context: EvaluationContext) -> Evaluation {
        guard self.freshness != nil else { return Evaluation(error: .providerNotReady) }
        let evaluation = self.ruleset.evaluate(key, context, now: self.now)
        return evaluation.variation == FlagDefinition.absentName
            ? Evaluation(error: .flagNotFound) : evaluation
    }
}
