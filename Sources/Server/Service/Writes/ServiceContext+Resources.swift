package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
package import Flags

extension ServiceContext {
    /// Checks a write of resources, and returns its answer as far as it is known before the commit.
    package func check(_ write: WriteRequest, isDryRun: Bool) throws(Status) -> WriteResponse {
        try write.checkFormat(self.store.cluster.format)
        var answer = WriteResponse(revision: self.store.applied)
        if isDryRun {
            answer.previews = try write.previews(on: self.store, by: self.caller, at: self.now)
        } else {
            try write.checkQuota(in: self.store, now: self.now)
        }
        return answer
    }

    /// Commits resources that a method has validated, in the caller's name.
    ///
    /// - Parameter warnings: runs after the checks and before the commit.
    package func write(
        _ change: ResourceChange,
        reason: String,
        isDryRun: Bool,
        warnings: () async throws(Status) -> [Phrase] = { [] }
    ) async throws(Status) -> WriteResponse {
        let write = WriteRequest(change, reason: reason)
        var answer = try self.check(write, isDryRun: isDryRun)
        answer.warnings = try await warnings().map(\.english)
        if !isDryRun { answer.revision = try await self.commit(write, answer: answer) }
        return answer
    }
}

extension ResourceChange {
    /// Edits that the history records.
    package init(_ edits: [ResourceEdit], of organization: String, needing action: AccessAction) {
        self.init(
            organization: organization,
            edits: edits,
            permission: action.rawValue,
            isRecorded: true
        )
    }
}
