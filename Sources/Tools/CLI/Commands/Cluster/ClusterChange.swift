internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags

/// Runs a command that changes the cluster's members.
enum ClusterChange {
    static func run(
        _ options: some ConnectionSource,
        _ action: String,
        _ what: String,
        _ trial: TrialOption,
        _ waiting: ClusterWaitOption,
        _ command: ClusterAction
    ) async throws {
        let doing = Texts.cannot(action, what)
        let limit = try waiting.wait.map { try DurationText.checked($0, from: "--wait") }
        try await ClusterSession.run(
            options,
            doing: doing,
            limiting: limit == nil ? .command : .request
        ) { session in
            guard !trial.isDryRun else {
                let (isNew, warnings) = try await session.client.check(command, doing: doing)
                session.answer(
                    ClusterRendering.document(trialOf: action, what, command, isNew: isNew)
                )
                return warnings.forEach(StandardStreams.warn)
            }
            let wait = limit.map {
                ClusterWait(action: command, cluster: FailoverSession(session), deadline: .now + $0)
            }
            let before =
                if case .remove = command { try? await session.client.status() } else {
                    StatusResponse?.none
                }
            do {
                let response =
                    if let wait {
                        try await wait.administer(doing: doing)
                    } else {
                        try await session.client.administer(command)
                    }
                session.answer(ClusterRendering.document(response, action, what, command))
                response.warnings.forEach(StandardStreams.warn)
                if case .remove(let id) = command, let nodes = before?.nodes,
                    !nodes.contains(where: { $0.id == id })
                {
                    let members = nodes.map { "\($0.id) (\($0.name))" }.joined(separator: ", ")
                    StandardStreams.warn(
                        "node \(id) was removed before; the members are \(members)"
                    )
                }
                try await wait?.confirm(response)
            } catch let error as BanderaError where error.code == .outcomeUnknown {
                throw CommandFailure(
                    .unavailable,
                    code: FailureCode(error),
                    "\(doing): \(error.message)",
                    next:
                        "the change may have been applied: check 'bandera cluster status'; it "
                        + "is safe to repeat the command"
                )
            } catch let error as BanderaError where error.code == .notFound {
                throw CommandFailure(
                    .failed,
                    code: FailureCode(error),
                    "\(doing): \(error.message)",
                    next: Texts.nextNodeNotFound
                )
            }
        }
    }
}

extension AdministrationClient {
    /// Makes a dry run; the node checks a removal, unless it runs an earlier release.
    fileprivate func check(
        _ command: ClusterAction,
        doing: String
    ) async throws -> (isNew: Bool, warnings: [String]) {
        try await self.require(.manageCluster)
        if let request = CheckRemovalRequest(command) {
            do throws(BanderaError) {
                return (true, try await self.call(request).warnings)
            } catch {
                if let status = error.status,
                    [.notFound, .failedPrecondition].contains(status.code)
                {
                    throw CommandFailure(ofCheck: status, doing: doing)
                }
                guard error.status?.code == .unimplemented else { throw error }
            }
        }
        return try await self.status().check(command, doing: doing)
    }
}

extension StatusResponse {
    /// Makes a dry run from the status alone, which does not show whether any environment keeps raw events.
    func check(
        _ command: ClusterAction,
        doing: String
    ) throws(CommandFailure) -> (isNew: Bool, warnings: [String]) {
        let silent = self.nodes.filter { $0.id == command.leavingNode && $0.health == .unreachable }
        do {
            let isNew = try command.isNew(to: self.nodes, leader: self.leader)
            return (isNew, silent.map { CheckRemovalResponse.warning(ofEventsOn: $0.id) })
        } catch { throw CommandFailure(ofCheck: error, doing: doing) }
    }
}

extension CommandFailure {
    fileprivate init(ofCheck refusal: Status, doing: String) {
        self.init(
            .failed,
            code: refusal.code == .notFound ? .notFound : nil,
            "\(doing): \(refusal.message)",
            next: Texts.nextNodeNotFound
        )
    }
}
