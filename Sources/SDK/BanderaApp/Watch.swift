internal import Foundation

/// Follows one user's values from node to node.
@MainActor
final class Watch {
    enum Update {
        case current(Values)
        /// All nodes failed. One of them may still have evaluated the flags.
        case failed(AppFlagsError, Values?)
    }

    private struct Round {
        var errors: [AppFlagsError] = []
        /// A node without a quorum has no events, but still evaluates.
        var fallbacks: [URL] = []
    }

    let context: FlagContext
    private let nodes: Nodes
    private var hasStreamed = false

    init(_ context: FlagContext, nodes: Nodes) {
        self.context = context
        self.nodes = nodes
    }

    /// Tries the nodes in rounds, and publishes nothing once its task is cancelled.
    func run(publish: (Update) -> Void) async {
        var pause = Limits.firstPause
        while !Task.isCancelled {
            let round = await self.round(pause: &pause, publish: publish)
            let answer = try? await self.nodes.evaluate(self.context, at: round.fallbacks)
            let errors = round.errors
            guard !Task.isCancelled, let error = errors.first(where: \.isRejection) ?? errors.first
            else { return }
            publish(.failed(error, answer?.values))
            let mean = error.isRejection ? Limits.pauseAfterRejection : pause
            try? await Task.sleep(for: mean * Double.random(in: 0.5...1.5))
            pause = min(pause * 2, Limits.pauseMax)
        }
    }

    /// Returns when all nodes have failed in a row.
    private func round(pause: inout Duration, publish: (Update) -> Void) async -> Round {
        var untried = self.nodes.configuration.urls
        var round = Round()
        while let first = untried.first {
            let nearest = await self.nodes.nearest(of: self.nodes.current.map { [$0] } ?? untried)
            // The app waits for the first round, so silent nodes get their turn in the next.
            if nearest == nil, pause == Limits.firstPause, !round.fallbacks.isEmpty { break }
            let url = nearest ?? first
            var since: ContinuousClock.Instant?
            // The timeout grows with the pause, for slow networks.
            let patience = min(pause / Limits.firstPause, 8)
            let error = await self.nodes.watch(self.context, at: url, patience: patience) {
                since = since ?? .now
                self.hasStreamed = true
                self.nodes.current = url
                publish(.current($0))
            }
            guard !Task.isCancelled else { return Round() }
            self.nodes.current = nil
            if let since, since.duration(to: .now) > .seconds(1) {
                untried = self.nodes.configuration.urls
                round = Round()
                pause = Limits.firstPause
            }
            untried.removeAll { $0 == url }
            round.errors.append(error)
            if !self.hasStreamed, error.httpStatus ?? 0 > 408 { round.fallbacks.append(url) }
        }
        return round
    }
}
