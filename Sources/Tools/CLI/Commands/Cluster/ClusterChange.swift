internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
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
                try await session.require(.manageCluster)
                let status = try await session.client.status()
                let isNew = try command.isNew(to: status, doing: doing)
                session.answer(
                    ClusterRendering.document(trialOf: action, what, command, isNew: isNew)
                )
                if let node = status.nodes.first(where: { $0.id == command.leavingNode }),
                    node.health == .unreachable, await session.client.mayKeepEvents(status)
                {
                    StandardStreams.warn(
                        "node \(node.id) cannot be reached, so any raw events that only it has would be lost"
                    )
                }
                return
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
    /// Each environment costs a request.
    private static let askedEnvironmentsMax = 20

    /// False only if the cluster quickly confirms that no environment keeps raw events.
    fileprivate func mayKeepEvents(_ status: StatusResponse) async -> Bool {
        guard status.leader != nil,
            let all = try? await self.call(TenancyRequest(wantsCompanies: false)).environments,
            all.count <= Self.askedEnvironmentsMax
        else { return true }
        for environment in all {
            let settings = try? await self.call(EventSettingsRequest(environment: environment.id))
            guard settings?.days == 0 else { return true }
        }
        return false
    }
}
