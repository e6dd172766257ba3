package import Experiments
internal import FlagStore
package import Flags
package import Service
package import Synchronization
package import WebClient

/// Runs the Prometheus queries of all open experiments.
///
/// Every node does this, so that a new leader can decide at once.
package final class SignalCollector: SignalSource {
    private struct Query: Hashable {
        let organization: String
        let experiment: Revision
        let phase: Revision
        let text: String
    }

    private struct State {
        var histories: [Revision: SignalHistory] = [:]
        /// By organization.
        var running: [String: Set<Query>] = [:]
    }

    /// By organization.
    package let servers: Mutex<[String: PrometheusServer]>
    let metrics = Mutex(SteeringMetrics())
    private let state = Mutex(State())
    private let runtime: any Runtime
    private let start: Duration
    private let web: WebSenderFactory

    package init(
        servers: [String: PrometheusServer],
        on runtime: any Runtime,
        web: @escaping WebSenderFactory
    ) {
        self.servers = Mutex(servers)
        self.runtime = runtime
        self.web = web
        self.start = runtime.uptime
    }

    private var elapsed: Duration { self.runtime.uptime - self.start }

    package func hasPrometheus(for organization: String) -> Bool {
        self.servers.withLock { $0[organization] != nil }
    }

    package func signals(of experiment: Experiment) -> Signals {
        guard let history = self.state.withLock({ $0.histories[experiment.id] }),
            history.phase == experiment.phase
        else { return Signals() }
        return history.signals(at: self.elapsed)
    }

    /// Starts the queries that are due.
    func observe(_ open: [StoredExperiment]) {
        self.metrics.withLock {
            $0.experiments = open.count
            $0.units = open.reduce(0) { $0 + $1.data.unitCount }
        }
        let elapsed = self.elapsed
        var due: [(time: Duration, query: Query)] = []
        self.state.withLock { state in
            let previous = state.histories
            state.histories = [:]
            for stored in open {
                let experiment = stored.experiment
                let history =
                    previous[experiment.id].flatMap { $0.phase == experiment.phase ? $0 : nil }
                    ?? SignalHistory(phase: experiment.phase)
                state.histories[experiment.id] = history
                due += Self.queries(of: experiment).map { (history.dueTime(of: $0.text), $0) }
                    .filter { $0.0 <= elapsed }
            }
        }
        for (_, query) in due.sorted(by: { $0.time < $1.time }) where self.admit(query) {
            // Not a child task: a slow server must not delay the stop of the node.
            self.runtime.spawn {
                let timeout = SteeringLimits.queryTimeoutMilliseconds
                let reading = await self.read(query.text, of: query.organization, within: timeout)
                self.record(reading, of: query, askedAt: elapsed)
            }
        }
    }

    private static func queries(of experiment: Experiment) -> [Query] {
        experiment.plan.guardrails.filter { $0.metric == nil && experiment.isRunning }.map {
            Query(
                organization: experiment.environment.organization,
                experiment: experiment.id,
                phase: experiment.phase,
                text: $0.query
            )
        }
    }

    private func admit(_ query: Query) -> Bool {
        self.state.withLock {
            $0.running[query.organization, default: []].count < SteeringLimits.queriesMax
                && $0.running[query.organization, default: []].insert(query).inserted
        }
    }

    package func read(
        _ query: String,
        of organization: String,
        within milliseconds: Int
    ) async
        -> Signals.Reading
    {
        guard let server = self.servers.withLock({ $0[organization] }) else {
            return .problem("no Prometheus server is configured for this organization")
        }
        do {
            return try await server.read(query, within: milliseconds, over: self.web)
        } catch {
            return .problem("the request to Prometheus failed: \(error.message)")
        }
    }

    private func record(_ reading: Signals.Reading, of query: Query, askedAt: Duration) {
        self.metrics.withLock {
            if case .value = reading { $0.answeredQueries += 1 } else { $0.unknownQueries += 1 }
        }
        self.state.withLock {
            $0.running[query.organization]?.remove(query)
            if $0.running[query.organization] == [] { $0.running[query.organization] = nil }
            $0.histories[query.experiment]?.record(
                reading,
                of: query.text,
                phase: query.phase,
                askedAt: askedAt
            )
        }
    }
}
