internal import Flags
internal import Synchronization

/// The flags that one request has read, from any of its tasks.
final class RequestReads: Sendable {
    /// A flag, and the context that it was evaluated for.
    struct Subject: Hashable {
        let key: FlagKey
        let context: EvaluationContext
    }

    @TaskLocal private static var ofTask: RequestReads?
    /// Whether the process has ever measured a request; otherwise evaluations skip the task-local lookup.
    private static let isUsed = Atomic<Bool>(false)

    /// The request of the current task.
    static var current: RequestReads? { self.isUsed.load(ordering: .relaxed) ? self.ofTask : nil }

    let start = ContinuousClock.now
    /// The flags whose reads count; those of another client do not.
    private let source: ObjectIdentifier
    /// The variants of each subject; `nil` once the request is reported.
    private let variants = Mutex<[Subject: [String]]?>([:])

    init(of flags: any FlagEvaluating) { self.source = flags.identity }

    /// Runs `operation` and its child tasks as this request.
    func whileCurrent<Success>(_ operation: () async throws -> Success) async rethrows -> Success {
        if !Self.isUsed.load(ordering: .relaxed) {
            EvaluationContext.leaveFastPath()
            Self.isUsed.store(true, ordering: .relaxed)
        }
        return try await Self.$ofTask.withValue(self, operation: operation)
    }

    /// Evaluates a flag, and counts the evaluation unless the request has had the same result before.
    func evaluate(
        _ key: FlagKey,
        _ context: EvaluationContext,
        by flags: any FlagEvaluating
    ) -> EvaluationAnswer {
        guard flags.identity == self.source else { return flags.evaluate(key, context: context) }
        let subject = Subject(key: key, context: context)
        let isRepeated = self.variants.withLock { variants in
            guard variants?[subject] == nil else { return true }
            if variants?.count ?? .max < ClientLimits.readsPerRequestMax { variants?[subject] = [] }
            return false
        }
        let answer =
            isRepeated
            ? flags.preview(key, context: context) : flags.evaluate(key, context: context)
        guard let variant = answer.evaluation.variation else { return answer }
        let hasChanged = self.variants.withLock { variants in
            guard let known = variants?[subject], !known.contains(variant) else { return false }
            variants?[subject] = known + [variant]
            return !known.isEmpty
        }
        if isRepeated, hasChanged { _ = flags.evaluate(key, context: context) }
        return answer
    }

    /// Ends the request, and returns its reads; nothing if it has ended before.
    func end() -> [Subject: [String]] { self.variants.withLock { $0.take() } ?? [:] }
}

extension FlagEvaluating {
    /// The object, or the type of a value.
    fileprivate var identity: ObjectIdentifier {
        Self.self is AnyClass ? ObjectIdentifier(self as AnyObject) : ObjectIdentifier(Self.self)
    }
}
