package import NIOCore

extension EventLoopFuture where Value: Sendable {
    /// Waits for the value for at most `limit`, and no longer than until the task is cancelled.
    ///
    /// The future itself goes on: others may wait for it, too.
    ///
    /// - Throws: `late` when the time is up.
    package func get(within limit: TimeAmount, otherwise late: any Error) async throws -> Value {
        let promise = self.eventLoop.makePromise(of: Value.self)
        let timer = self.eventLoop.scheduleTask(in: limit) { promise.fail(late) }
        self.whenComplete { result in
            timer.cancel()
            promise.completeWith(result)
        }
        return try await withTaskCancellationHandler {
            try await promise.futureResult.get()
        } onCancel: {
            promise.fail(CancellationError())
        }
    }
}
