internal import BanderaClientProtocol
internal import Flags

extension ToolBackend {
    /// Plans a change set, and then makes, schedules or proposes exactly that.
    func result(
        of request: some ChangeSetMessage,
        under policy: WritePolicy
    ) async throws(ToolFailure) -> ToolResult {
        let places = try request.places()
        for place in places { try policy.check(place) }
        var set = request
        set.terms.isDryRun = true
        set.terms.isProposal = places.contains(where: WritePolicy.isProduction)
        let plan = try await self.call(set)
        if request is ApplyRequest {
            for change in plan.changes { try change.checkHasTool(in: places) }
        }
        set.terms.listed = 1
        set.terms.isProposal = set.terms.isProposal || plan.approvals > 0
        set.terms.isDryRun = false
        set.terms.confirm(plan)
        var outcome: Value = ["outcome": "unchanged"]
        if plan.state == ChangeResponse.planned, request.terms.isDryRun {
            outcome = ["outcome": "preview", "needs_approval": .bool(set.terms.isProposal)]
        } else if plan.state == ChangeResponse.planned {
            let made = try await self.call(set)
            outcome = ["outcome": .string(made.state), "change_set": .revision(made.id)]
            if made.state == ChangeSet.State.proposed.rawValue, let place = places.first {
                outcome = WritePolicy.proposed(made.id, in: place)
            }
        }
        let details = Value.document([
            "at": plan.at.map { .moment($0) } ?? .null,
            "counts": .documents(plan.counts),
            "changes": ToolResult.fitting(
                .array(plan.changes.prefix(AssistantLimits.pageItemsMax).map(\.summary))
            ),
            "warnings": ToolResult.fitting(.texts(plan.warnings)),
            "effects": ToolResult.fitting(plan.effects.document),
        ])
        return ToolResult(data: .document(outcome, and: details))
    }
}

extension ChangeSetMessage {
    /// The environments that it changes; rejects changes for which assistants have no tool.
    fileprivate func places() throws(ToolFailure) -> [EnvironmentID] {
        if let promotion = self as? PromoteRequest {
            return [EnvironmentID(organization: self.organization, environment: promotion.to)]
        }
        if let request = self as? SwitchFlagRequest {
            guard !request.isExclusive, !request.isAfterRollback else {
                throw ToolFailure("assistants cannot make this change")
            }
            return [
                EnvironmentID(organization: self.organization, environment: request.environment)
            ]
        }
        if let file = self as? ApplyRequest {
            return [
                try ToolFailure.parsing { () throws(FlagsError) in
                    try EnvironmentID(parsing: file.environment)
                }
            ]
        }
        var places: Set<EnvironmentID> = []
        for write in (self as? ChangeRequest)?.changes ?? [] {
            switch write.command {
            case .createFlag(let place, _), .updateFlag(let place, _, _),
                .archiveFlag(let place, _),
                .startRelease(let place, _, _):
                places.insert(place)
            default: throw ToolFailure("assistants cannot make this change")
            }
        }
        guard !places.isEmpty else { throw ToolFailure("assistants cannot make this change") }
        return places.sorted()
    }
}

extension ObjectChange {
    /// Rejects a change in a file that the other tools could not make in these environments.
    fileprivate func checkHasTool(in places: [EnvironmentID]) throws(ToolFailure) {
        guard self.kind == "flag", places.contains(where: { $0.description == self.environment }),
            self.after == .null || self.before["overrides"] == self.after["overrides"]
        else {
            throw ToolFailure(
                "assistants cannot make the change of \(self.kind) \(self.subject): they can only change the flags "
                    + "of the given environment, without their overrides"
            )
        }
    }

    /// The change without the whole object before and after.
    var summary: Value {
        .document([
            "object": .string("\(self.kind)/\(self.subject)"), "action": .string(self.action),
            "environment": .text(self.environment),
            "differences": .documents(self.difference.entries),
        ])
    }
}
