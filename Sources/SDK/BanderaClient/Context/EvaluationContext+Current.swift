public import Flags
internal import Synchronization

/// Contexts that hold around a call, so that it does not have to name them.
///
/// An evaluation is for the context of the call, over the client's ``FlagEvaluating/contextDefaults``, over that
/// of the task, over that of the program, as in OpenFeature (specification, section 3.2.3): what one of them
/// does not say, the next one does.
extension EvaluationContext {
    @TaskLocal private static var ofTask: EvaluationContext?
    private static let ofProgram = Mutex<EvaluationContext?>(nil)
    /// Whether there ever was one of the two: who uses neither does not pay for the look.
    private static let hasSurroundings = Atomic<Bool>(false)

    /// Whether there may be a context of the task or of the program.
    static var isSurrounded: Bool { self.hasSurroundings.load(ordering: .relaxed) }

    /// The context of the current task, such as that of the request's user; `nil` when there is none.
    public static var current: EvaluationContext? {
        self.isSurrounded ? self.ofTask : nil
    }

    /// What is the same for every evaluation of the program, such as its version.
    public static var global: EvaluationContext? {
        get { self.ofProgram.withLock { $0 } }
        set {
            self.ofProgram.withLock { $0 = newValue }
            self.hasSurroundings.store(true, ordering: .relaxed)
        }
    }

    /// Runs `operation`, and the tasks that it starts, with `context` over the one that holds already.
    public static func withCurrent<Success>(
        _ context: EvaluationContext,
        operation: () throws -> Success
    ) rethrows -> Success {
        self.hasSurroundings.store(true, ordering: .relaxed)
        return try self.$ofTask.withValue(
            self.ofTask?.merging(context) ?? context,
            operation: operation
        )
    }

    /// Runs `operation`, and the tasks that it starts, with `context` over the one that holds already.
    public static func withCurrent<Success>(
        _ context: EvaluationContext,
        operation: () async throws -> Success
    ) async rethrows -> Success {
        self.hasSurroundings.store(true, ordering: .relaxed)
        return try await self.$ofTask.withValue(
            self.ofTask?.merging(context) ?? context,
            operation: operation
        )
    }

    /// The context of a call on a client with `defaults`, over all that hold around it.
    borrowing func whole(over defaults: EvaluationContext?) -> EvaluationContext {
        guard let around = Self.surroundings(defaults) else { return copy self }
        return around.merging(copy self)
    }

    /// The contexts around a call on a client with `defaults`; `nil` when there are none.
    private static func surroundings(_ defaults: EvaluationContext?) -> EvaluationContext? {
        guard self.isSurrounded else { return defaults }
        var layers = self.global
        for layer in [self.ofTask, defaults] {
            guard let layer else { continue }
            layers = layers?.merging(layer) ?? layer
        }
        return layers
    }
}
