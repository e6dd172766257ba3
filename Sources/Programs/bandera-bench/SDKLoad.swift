internal import Administration
internal import BanderaClient
internal import Flags
internal import NIOPosix
internal import Synchronization

/// Changes a flag and waits until an application's evaluations have it.
final class SDKLoad: Sendable {
    /// How long changes took.
    struct Times {
        /// From the request until the change was acknowledged.
        var acknowledged = Latencies()
        /// From the request until an evaluation had it.
        var evaluated = Latencies()

        var report: Report {
            var report = Report()
            report.add("acknowledged_p50_ms", self.acknowledged.milliseconds(50))
            report.add("evaluated_p50_ms", self.evaluated.milliseconds(50))
            report.add("evaluated_p99_ms", self.evaluated.milliseconds(99))
            return report
        }
    }

    private let client: BanderaClient
    private let key: FlagKey
    private let context: EvaluationContext
    private let isStopped = Atomic<Bool>(false)
    /// The value that is waited for, the last one that an evaluation had, and when it first did.
    private let awaited = Atomic<UInt64>(0)
    private let seen = Atomic<UInt64>(0)
    private let seenAt = Atomic<UInt64>(0)

    init(client: BanderaClient, key: FlagKey, context: EvaluationContext) {
        self.client = client
        self.key = key
        self.context = context
    }

    /// Makes `changes`, one after the other, while `threads` threads evaluate without a pause.
    func follow(
        _ changes: Int,
        with administration: AdministrationClient,
        in environment: EnvironmentID,
        threads: Int
    ) async throws -> Times {
        let pool = NIOThreadPool(numberOfThreads: max(1, threads))
        pool.start()
        self.isStopped.store(false, ordering: .relaxed)
        // An idle application looks now and then.
        for _ in 0..<max(1, threads) { pool.submit { _ in self.evaluate(pausing: threads == 0) } }
        var times = Times()
        for _ in 0..<changes {
            let number = self.awaited.load(ordering: .relaxed) + 1
            self.awaited.store(number, ordering: .releasing)
            var patch = FlagPatch()
            patch.variations = LoadTenant.variations(String(number))
            let start = BenchProcess.nanoseconds()
            _ = try await administration.write(.updateFlag(environment, self.key, patch))
            let end = BenchProcess.nanoseconds()
            // The thread that saw it first says when, a moment later.
            while self.seenAt.load(ordering: .acquiring) < start
                || self.seen.load(ordering: .relaxed) < number
            {
                try await Task.sleep(for: .milliseconds(1))
            }
            times.acknowledged.record(nanoseconds: end - start)
            times.evaluated.record(nanoseconds: self.seenAt.load(ordering: .relaxed) - start)
        }
        self.isStopped.store(true, ordering: .relaxed)
        try await pool.shutdownGracefully()
        return times
    }

    private func evaluate(pausing: Bool) {
        while !self.isStopped.load(ordering: .relaxed) {
            let awaited = self.awaited.load(ordering: .acquiring)
            let value = self.client.stringValue(self.key, default: "", context: self.context)
            if awaited > 0, UInt64(value) == awaited {
                let isFirst = self.seen.compareExchange(
                    expected: awaited - 1,
                    desired: awaited,
                    ordering: .relaxed
                ).exchanged
                if isFirst { self.seenAt.store(BenchProcess.nanoseconds(), ordering: .releasing) }
            }
            if pausing { BenchProcess.pause() }
        }
    }
}
