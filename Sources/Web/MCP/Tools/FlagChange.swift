internal import BanderaClientProtocol
internal import Flags

/// A change of one flag: previewed as a difference, and then made or proposed.
struct FlagChange {
    private let write: WriteRequest
    private let backend: any ToolBackend
    private let environment: EnvironmentID
    /// `nil` for a new flag.
    private let key: FlagKey?

    /// Accepts only commands that can wait for an approval.
    init(_ write: WriteRequest, backend: any ToolBackend) throws(ToolFailure) {
        self.write = write
        self.backend = backend
        switch write.command {
        case .createFlag(let environment, _): (self.environment, self.key) = (environment, nil)
        case .updateFlag(let environment, let key, _), .archiveFlag(let environment, let key),
            .startRelease(let environment, let key, _):
            (self.environment, self.key) = (environment, key)
        default: throw ToolFailure("assistants cannot make this change")
        }
    }

    func result(under policy: WritePolicy) async throws(ToolFailure) -> ToolResult {
        try policy.check(self.environment)
        var write = self.write
        let flag = try await self.currentFlag()
        // The write fails unless it has the difference of the preview.
        write.basedOn = write.basedOn ?? flag?.revision
        let (preview, needsApproval) = try await self.preview(write, of: flag)
        write.isProposal = needsApproval || WritePolicy.isProduction(self.environment)
        let changes = preview.differences.filter { !$0.isEmpty }.map { change -> Value in
            [
                "kind": .string(change.kind), "subject": .string(change.subject),
                "differences": .documents(change.entries),
            ]
        }
        let outcome = changes.isEmpty ? ["outcome": "unchanged"] : try await self.finish(write)
        let details = Value.document([
            "changes": ToolResult.fitting(.array(changes)),
            "warnings": ToolResult.fitting(.texts(preview.warnings)),
            "effects": ToolResult.fitting(preview.effects.document),
        ])
        return ToolResult(data: .document(outcome, and: details))
    }

    private func currentFlag() async throws(ToolFailure) -> Flag? {
        guard let key = self.key else { return nil }
        let request = GetFlagRequest(environment: self.environment, key: key, isLinearizable: true)
        return try await self.backend.call(request).flag
    }

    private func preview(
        _ write: WriteRequest,
        of flag: Flag?
    ) async throws(ToolFailure) -> (WriteResponse, needsApproval: Bool) {
        var trial = write
        trial.isDryRun = true
        do throws(ToolFailure) {
            return (try await self.backend.call(trial), false)
        } catch {
            guard error.isConflict || WritePolicy.isProduction(self.environment) else {
                throw error
            }
        }
        // With required approvals, or for a developer, only the proposal has a preview. Other refusals occur again.
        trial.isProposal = true
        var response = try await self.backend.call(trial)
        response.previews = response.previews.map { Self.effect(ofProposal: $0.after, on: flag) }
        return (response, true)
    }

    private static func effect(ofProposal proposal: Value, on flag: Flag?) -> WritePreview {
        let (before, after): (Value, Value) =
            switch (proposal["flag"], proposal["plan"]) {
            case (.null, .null): ([:], ["archived": true])
            case (.null, let plan): (.null, ["plan": plan])
            case (let definition, _): (flag?.definition.document ?? .null, definition)
            }
        return WritePreview(
            kind: proposal["kind"].description,
            subject: proposal["subject"].description,
            before: before,
            after: after
        )
    }

    /// Commits the change or its proposal, unless it is a dry run.
    private func finish(_ write: WriteRequest) async throws(ToolFailure) -> Value {
        guard !write.isDryRun else {
            return ["outcome": "preview", "needs_approval": .bool(write.isProposal)]
        }
        let revision = try await self.backend.write(write).revision
        guard write.isProposal else {
            return ["outcome": "applied", "revision": .revision(revision)]
        }
        return WritePolicy.proposed(revision, in: self.environment)
    }
}
