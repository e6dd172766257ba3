package import BanderaClient
internal import BanderaClientProtocol
package import Flags
internal import Synchronization

extension AdministrationClient {
    /// What a followed environment tells.
    package enum News: Sendable {
        /// All flags, as they are at a revision: at the start, and after too long an absence.
        case snapshot([Flag], Revision)
        /// One change, each exactly once, in order.
        case change(Change)
    }

    /// Follows an environment across reconnects until `body` answers false.
    ///
    /// Begins with a snapshot, or with what changed after `basis`, which must be a revision that the
    /// cluster has reached. Returns when the task is cancelled; throws when the watch is refused, or
    /// when no node can be reached from the start. A watch that has begun is resumed for as long as it
    /// takes. `served` is told when a node serves it, `interrupted` once each time that none does.
    package func follow(
        _ environment: EnvironmentID,
        after basis: Revision? = nil,
        served: () -> Void = {},
        interrupted: (BanderaError) -> Void = { _ in },
        _ body: (News) throws -> Bool
    ) async throws {
        var receiver =
            basis.map { WatchReceiver(environment: environment, after: $0) }
            ?? WatchReceiver(environment: environment)
        let backoff = Backoff(millisecondsMin: 20, millisecondsMax: 1_000)
        var generator = SystemRandomNumberGenerator()
        var failures = 0
        var hasBegun = false
        // Whether a node served it since it was last said that none does.
        var isServed = true
        while !Task.isCancelled {
            var isOpen = false
            var node: Endpoint?
            do {
                receiver.reopened()
                var request = receiver.request
                request.isStrict = request.hasBasis && !hasBegun
                request.level = EvaluationLevel.newest
                // An interruption is told soon; the attempts after that have the whole timeout.
                let patience = min(self.configuration.timeout, ClientLimits.resumeTimeout)
                let events = try await self.watch(
                    request,
                    timeout: hasBegun && isServed ? patience : nil
                )
                node = self.state.withLock { $0.nodes.current }
                let mover = node.flatMap { self.move(events, from: $0) }
                defer { mover?.cancel() }
                served()
                isOpen = true
                isServed = true
                for try await event in events {
                    failures = 0
                    hasBegun = true
                    switch receiver.received(event) {
                    case .nothing, .advanced, .valuesChanged: continue
                    case .broken(let reason): throw BanderaError(.unavailable, reason)
                    case .replaced:
                        let ruleset = receiver.ruleset
                        guard try body(.snapshot(ruleset.flags, ruleset.revision)) else { return }
                    case .changed(let changes):
                        for change in changes {
                            guard try body(.change(change.delivered(asEdit: false))) else { return }
                        }
                    }
                }
            } catch let error as BanderaError {
                guard !Task.isCancelled else { return }
                // The files of credentials that were revoked may have been renewed since it was opened.
                let isPassing = error.isOutage || isOpen && error.code == .unauthorized
                // Opening has its own attempts and deadline; these are of a cluster never reached.
                guard isPassing, hasBegun || failures < ClientLimits.attemptsMax else {
                    throw error
                }
                // A connection that broke is no interruption while another node takes its place.
                if !isOpen, isServed {
                    interrupted(error)
                    isServed = false
                }
                if let node { self.state.withLock { $0.nodes.leave(node) } }
            }
            failures += 1
            let pause = backoff.delay(after: failures, using: &generator)
            try? await Task.sleep(for: .milliseconds(pause))
        }
    }

    /// Ends a watch as soon as there is a better node to continue it at.
    private func move(_ events: WatchStream, from node: Endpoint) -> Task<Void, Never>? {
        guard self.configuration.choice != .asGiven else { return nil }
        return Task {
            guard let better = await self.betterNode(than: node), !Task.isCancelled else { return }
            self.state.withLock { $0.nodes.settle(at: better) }
            events.cancel()
        }
    }
}
