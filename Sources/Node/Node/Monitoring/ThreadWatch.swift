internal import BanderaWire
internal import Flags
internal import Logging
internal import Service
internal import Synchronization

/// Measures and logs the stalls of a node's threads.
///
/// It pings them from Swift's thread pool, so it keeps running while any of them hangs.
final class ThreadWatch: Feature {
    /// A watched thread.
    struct Subject: Sendable {
        let name: String
        /// Calls its argument when the thread can take new work.
        let ping: @Sendable (@escaping @Sendable () -> Void) -> Void
    }

    /// The pings of one thread.
    private struct Pings {
        /// When the unanswered ping was sent.
        var sentAt: Duration?
        var isLogged = false
        /// The sum of the stalls that have ended.
        var stalled = Duration.zero

        /// The length of the current stall; zero without one.
        func stall(at now: Duration) -> Duration {
            let wait = now - (self.sentAt ?? now)
            return wait >= NodeLimits.threadStallMin ? wait : .zero
        }
    }

    private let subjects: [Subject]
    private let runtime: any Runtime
    private let logger: Logger
    /// In the order of `subjects`.
    private let pings: Mutex<[Pings]>

    init(_ subjects: [Subject], on runtime: any Runtime, logger: Logger) {
        self.subjects = subjects
        self.runtime = runtime
        self.logger = logger
        self.pings = Mutex(subjects.map { _ in Pings() })
    }

    func run(on host: any FeatureHost) async {
        try? await self.runtime.inBackground {
            await self.runtime.every(NodeLimits.threadPingInterval) { self.look() }
        }
    }

    /// Pings the threads that have answered, and logs the new stalls of the others.
    func look() {
        for (index, subject) in self.subjects.enumerated() {
            let (hasAnswered, isNewStall) = self.pings.withLock { pings in
                let now = self.runtime.uptime
                guard pings[index].sentAt != nil else {
                    pings[index].sentAt = now
                    return (true, false)
                }
                guard pings[index].stall(at: now) > .zero else { return (false, false) }
                return (false, !exchange(&pings[index].isLogged, with: true))
            }
            if hasAnswered { subject.ping { self.answered(index) } }
            if isNewStall {
                self.logger.warning("thread stalled", metadata: ["thread": "\(subject.name)"])
            }
        }
    }

    private func answered(_ index: Int) {
        let stall = self.pings.withLock { pings in
            let stall = pings[index].stall(at: self.runtime.uptime)
            pings[index] = Pings(stalled: pings[index].stalled + stall)
            return stall
        }
        guard stall > .zero else { return }
        self.logger.notice(
            "thread resumed",
            metadata: [
                "thread": "\(self.subjects[index].name)",
                "duration_ms": .stringConvertible(Int(stall / .milliseconds(1))),
            ]
        )
    }

    func addMetrics(to text: inout PrometheusText, now _: Timestamp) {
        let (pings, now) = self.pings.withLock { ($0, self.runtime.uptime) }
        func add(_ name: String, _ help: String, _ value: (Pings) -> Duration) {
            let values = zip(self.subjects, pings).map { ($0.name, value($1) / .seconds(1)) }
            text.add(name, help, by: "thread", values)
        }
        add("bandera_thread_stall_seconds", "Length of the current stall of a thread.") {
            $0.stall(at: now)
        }
        add("bandera_thread_stalled_seconds_total", "Time that a thread has spent in stalls.") {
            $0.stalled + $0.stall(at: now)
        }
    }
}
