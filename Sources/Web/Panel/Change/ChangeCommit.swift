internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import Flags
internal import Service
internal import Views

/// Sends a change to the cluster: as one change set, or write by write with its progress.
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

    /// Commits the change set of a dry run.
    func send(_ request: some ChangeSetRequest, after run: PlanView) async throws -> ChangeResponse
    {
        var request = request
        request.terms.reason = self.reason
        request.terms.isProposal = run.needsApproval
        (request.terms.isDryRun, request.terms.listed) = (false, 1)
        // The node drafts such a request again, and must not commit other changes than those reviewed.
        if !(request is ChangeRequest) {
            request.terms.digest = try PreparedChangeSet(run.plan, request.terms).answer.digest
        }
        if run.plan.writes.count > PanelLimits.concurrentWritesMax, self.context.wantsFragment {
            await self.context.report(progress: 0)
        }
        return try await self.ask(request, isRepeatable: false)
    }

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
        // A second rollback does no harm, so it goes on through the loss of a leader.
        let isRollback = if case .emergencyRollback = write.command { true } else { false }
        return try await self.ask(write, isRepeatable: isRollback).revision
    }

    func ask<Request: MethodRequest>(
        _ request: Request,
        isRepeatable: Bool
    ) async throws -> Request.Answer {
        for _ in 1..<PanelLimits.writeAttemptsMax {
            do {
                return try await self.context.ask(request)
            } catch {
                guard let pause = Self.pause(after: error, isRepeatable) else { throw error }
                try await self.context.runtime.sleep(for: pause)
            }
        }
        return try await self.context.ask(request)
    }

    /// When to repeat a write; `nil` if that is useless, or could apply it twice.
    private static func pause(after status: Status, _ isRepeatable: Bool) -> Duration? {
        let milliseconds = status.detail?.retryAfterMilliseconds ?? 0
        if status.code == .resourceExhausted, milliseconds > 0 {
            return .milliseconds(milliseconds)
        }
        guard isRepeatable, [.unavailable, .unknown].contains(status.code) else { return nil }
        return .milliseconds(50)
    }
}
