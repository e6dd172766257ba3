package import BanderaWire
internal import Synchronization

/// A result that a task waits for, and that a callback or another thread delivers.
///
/// The first result counts.
package final class Promise<Found: Sendable>: Sendable {
    private struct State {
        var continuation: CheckedContinuation<Result<Found, Status>, Never>?
        var isCancelled = false
        var onCancel: (@Sendable () -> Void)?
    }

    private let state = Mutex(State())
    private let endsOnCancel: Bool

    private init(endsOnCancel: Bool) { self.endsOnCancel = endsOnCancel }

    /// Calls `start`, unless the task is already cancelled, and waits for the result.
    ///
    /// - Parameter endsOnCancel: whether a cancellation ends the wait at once. Queued work is awaited instead, so
    ///   that its caller cannot get around a limit by leaving.
    package static func wait(
        endsOnCancel: Bool = true,
        _ start: (Promise) -> Void
    ) async throws(Status) -> Found {
        let promise = Promise(endsOnCancel: endsOnCancel)
        let result: Result<Found, Status> = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let isCancelled = promise.state.withLock { state in
                    state.continuation = continuation
                    return state.isCancelled
                }
                if isCancelled {
                    promise.resolve(.failure(Status(code: .cancelled)))
                } else {
                    start(promise)
                }
            }
        } onCancel: {
            promise.cancel()
        }
        return try result.get()
    }

    /// Ends the wait.
    package func resolve(_ result: Result<Found, Status>) {
        let continuation = self.state.withLock { state in
            state.onCancel = nil
            return state.continuation.take()
        }
        continuation?.resume(returning: result)
    }

    /// Ends the wait with the result of `work`; skips `work` if the task was cancelled.
    package func fulfill(_ work: () throws(Status) -> Found) {
        let isWanted = self.state.withLock { $0.continuation != nil && !$0.isCancelled }
        self.resolve(isWanted ? Result(catching: work) : .failure(Status(code: .cancelled)))
    }

    /// Calls `handler` if the task is cancelled before there is a result.
    package func onCancel(_ handler: @escaping @Sendable () -> Void) {
        let isCancelled = self.state.withLock { state in
            if state.continuation != nil, !state.isCancelled { state.onCancel = handler }
            return state.isCancelled
        }
        if isCancelled { handler() }
    }

    private func cancel() {
        let handler = self.state.withLock { state in
            state.isCancelled = true
            return state.onCancel.take()
        }
        handler?()
        if self.endsOnCancel { self.resolve(.failure(Status(code: .cancelled))) }
    }
}
