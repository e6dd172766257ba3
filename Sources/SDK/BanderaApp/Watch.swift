internal import Foundation

/// Follows one user's values from node to node.
@MainActor
final class Watch {
    enum Update {
        case current(Values)
        /// All nodes failed. One of them may still have evaluated the flags.
        case failed(AppFlagsError, Values?)
    }

    let context: FlagContext
    private let nodes: Nodes
    private var latest: EventReader.Revision?

    init(_ context: FlagContext, nodes: Nodes) {
        self.context = context
        self.nodes = nodes
    }

    /// Tries the nodes in rounds, and publishes nothing once its task is cancelled.
    func run(publish: (Update) -> Void) async {
        var pause = Limits.firstPause
        while !Task.isCancelled {
            let errors = await self.round(pause: &pause, publish: publish)
            // A node without a quorum has no events, but still evaluates.
            let asksOnce = self.latest == nil && errors.contains { $0.httpStatus ?? 0 > 408 }
            let values = asksOnce ? try? await self.nodes.evaluate(self.context) : nil
            guard !Task.isCancelled, let error = errors.first(where: \.isRejection) ?? errors.first
            else { return }
            publish(.failed(error, values))
            let mean = error.isRejection ? Limits.pauseAfterRejection : pause
            try? await Task.sleep(for: mean * Double.random(in: 0.5...1.5))
            pause = min(pause * 2, Limits.pauseMax)
        }
    }

    /// Returns when all nodes have failed in a row.
    private func round(pause: inout Duration, publish: (Update) -> Void) async -> [AppFlagsError] {
        var untried = self.nodes.configuration.urls
        var errors: [AppFlagsError] = []
        while let url = await self.nodes.nearest(of: self.nodes.current.map { [$0] } ?? untried) {
            var since: ContinuousClock.Instant?
            // The timeout grows with the pause, for slow networks.
            let patience = min(pause / Limits.firstPause, 8)
            let error = await self.nodes.watch(self.context, at: url, patience: patience) {
                revision in
                if let latest = self.latest, revision.isBehind(latest) {
                    throw AppFlagsError.behind
                }
                since = since ?? .now
                self.latest = revision
                self.nodes.current = url
                publish(.current(revision.values))
            }
            guard !Task.isCancelled else { return [] }
            self.nodes.current = nil
            if let since, since.duration(to: .now) > .seconds(1) {
                untried = self.nodes.configuration.urls
                errors = []
                pause = Limits.firstPause
            }
            untried.removeAll { $0 == url }
            errors.append(error)
        }
        return errors
    }
}
