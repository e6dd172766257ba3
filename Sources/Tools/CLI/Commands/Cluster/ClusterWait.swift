internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags

/// The option of commands that change the cluster's members or its leader.
struct ClusterWaitOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "How long to wait until the nodes have caught up and applied the change, such as 5m. "
                + "The exit status is 7 if that takes longer.",
            valueName: "duration"
        )
    )
    var wait: String?
}

/// Makes a change of the cluster when its node is ready, and waits until the change is in effect.
struct ClusterWait {
    private static let pause = Duration.milliseconds(200)

    let action: ClusterAction
    let cluster: FailoverSession
    let deadline: ContinuousClock.Instant

    /// Waits until the node that gets a vote or the leadership has caught up, and makes the change.
    func administer(doing what: String) async throws -> AdministerResponse {
        try await self.cluster.session.require(.manageCluster)
        await self.cluster.discoverNodes()
        while true {
            var commit: UInt64?
            let obstacle = try await self.poll { status in
                let target = commit ?? status.nodes.map(\.commit).max() ?? 0
                commit = target
                return self.action.obstacle(before: status, commit: target)
            }
            if let obstacle { throw Self.timeout("\(what): \(obstacle)") }
            do {
                return try await self.cluster.session.client.administer(self.action)
            } catch {
                guard error.isNodeLate else { throw error }
                guard self.deadline > .now else { throw Self.timeout("\(what): \(error.message)") }
                try await Task.sleep(for: Self.pause)
            }
        }
    }

    /// Waits until all reachable nodes have applied the change.
    func confirm(_ response: AdministerResponse) async throws {
        let obstacle = try await self.poll { status in
            self.action.obstacle(after: status, revision: response.revision.rawValue)
        }
        if let obstacle { throw Self.timeout("the change is committed, but \(obstacle)") }
    }

    /// Returns `nil` as soon as there is no obstacle, or the obstacle that remains at the deadline.
    private func poll(_ check: (StatusResponse) -> String?) async throws -> String? {
        var announced: String?
        while true {
            let obstacle: String?
            do {
                obstacle = check(try await self.cluster.session.client.status())
            } catch {
                guard error.isOutage else { throw error }
                obstacle = "the cluster does not answer"
            }
            guard let obstacle, self.deadline > .now else { return obstacle }
            if obstacle != announced { StandardStreams.error("waiting: \(obstacle)\n") }
            announced = obstacle
            try await Task.sleep(for: Self.pause)
        }
    }

    private static func timeout(_ what: String) -> CommandFailure {
        CommandFailure(
            .waitTimedOut,
            what,
            next: "check 'bandera cluster status' and the node's log, or repeat the command with "
                + "a longer --wait"
        )
    }
}

extension BanderaError {
    /// Whether the change failed because its node was behind, or did not take over in time.
    ///
    /// New writes or one slow fsync are enough for that, so another attempt can succeed.
    fileprivate var isNodeLate: Bool {
        self.code == .refused
            && [.notCaughtUp, .nodeBehind, .transferFailed].contains(self.reason)
    }
}
