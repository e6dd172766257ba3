public import Flags
internal import Synchronization

/// Task-local and global contexts, which apply without being passed to each call.
///
/// An evaluation merges four contexts, as in OpenFeature (specification, section 3.2.3). From
/// highest to lowest precedence, they are the call's context, the client's
/// ``FlagEvaluating/contextDefaults``, the task's context and the global context.
extension EvaluationContext {
    @TaskLocal private static var ofTask: EvaluationContext?
    private static let ofProgram = Mutex<EvaluationContext?>(nil)
    /// Whether there ever was one of the two: who uses neither does not pay for the look.
    private static let hasSurroundings = Atomic<Bool>(false)

    /// Whether there may be a context of the task or of the program.
    static var isSurrounded: Bool { self.hasSurroundings.load(ordering: .relaxed) }

    /// Makes all later evaluations look at the task and the program.
    static func leaveFastPath() { self.hasSurroundings.store(true, ordering: .relaxed) }

    /// The context of the current task, such as the user of a request, or `nil` if none is set.
    public static var current: EvaluationContext? {
        self.isSurrounded ? self.ofTask : nil
    }

    /// The context that applies to every evaluation in the process, such as the app's version.
    public static var global: EvaluationContext? {
        get { self.ofProgram.withLock { $0 } }
        set {
            self.ofProgram.withLock { $0 = newValue }
            self.leaveFastPath()
        }
    }

    /// Runs `operation` and its child tasks with `context` merged over the current task's context.
    public static func withCurrent<Success>(
        _ context: EvaluationContext,
        operation: () throws -> Success
    ) rethrows -> Success {
        self.leaveFastPath()
        return try self.$ofTask.withValue(
            self.ofTask?.merging(context) ?? context,
            operation: operation
        )
    }

    /// Runs `operation` and its child tasks with `context` merged over the current task's context.
    public static func withCurrent<Success>(
        _ context: EvaluationContext,
        operation: () async throws -> Success
    ) async rethrows -> Success {
        self.leaveFastPath()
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
