internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags

/// Sends the writes of a change to the cluster, and reports the progress of many.
struct ChangeCommit: Sendable {
    /// How far a change has come.
    struct Progress {
        /// Writes that were committed.
        var count = 0
        /// The latest of their revisions.
        var revision = Revision.zero
        var failure: (any Error)?
    }

    let context: PanelContext
    let reason: String

    /// Stops at the first write that fails.
    func send(_ writes: [WriteRequest], together: Bool) async -> Progress {
        var progress = Progress()
        let size = together ? PanelLimits.concurrentWritesMax : 1
        for start in stride(from: 0, to: writes.count, by: size) where progress.failure == nil {
            if writes.count > size, self.context.wantsFragment {
                await self.context.report(progress: Double(start) / Double(writes.count))
            }
            await withThrowingTaskGroup(of: Revision.self) { group in
                for write in writes[start...].prefix(size) {
                    group.addTask { try await self.send(write) }
                }
                while let result = await group.nextResult() {
                    switch result {
                    case .success(let revision):
                        progress.count += 1
                        progress.revision = max(progress.revision, revision)
                    case .failure(let error): progress.failure = error
                    }
                }
            }
        }
        return progress
    }

    private func send(_ write: WriteRequest) async throws -> Revision {
        var write = write
        if !self.reason.isEmpty { write.reason = self.reason }
        for _ in 1..<PanelLimits.writeAttemptsMax {
            do {
                return try await self.context.ask(write).revision
            } catch {
                guard let pause = Self.pause(after: error, write.command) else { throw error }
                try await Task.sleep(for: pause)
            }
        }
        return try await self.context.ask(write).revision
    }

    /// When to repeat a write; `nil` if that is useless, or could apply it twice.
    private static func pause(after status: Status, _ command: Command) -> Duration? {
        let milliseconds = status.detail?.retryAfterMilliseconds ?? 0
        if status.code == .resourceExhausted, milliseconds > 0 {
            return .milliseconds(milliseconds)
        }
        // A second rollback does no harm, so it goes on through the loss of a leader.
        guard case .emergencyRollback = command, [.unavailable, .unknown].contains(status.code)
        else { return nil }
        return .milliseconds(50)
    }
}
