internal import BanderaClientProtocol
package import BanderaWire
package import Events
package import Flags
package import Service
internal import Synchronization

/// Takes events from their intake to a decision: usage, raw events, experiments and guardrails.
package final class MeasurementFeature: Feature {
    package let usage: UsageCounter
    package let events: EventService
    package let signals: SignalCollector
    /// The writes that wait for the first results of their queries.
    private let queryChecks = ConcurrencyLimit(
        perOrganization: SteeringLimits.queriesMax,
        refusal: .busy(.tooManyQueryChecks)
    )

    package init(usage: UsageCounter, events: EventService, signals: SignalCollector) {
        self.usage = usage
        self.events = events
        self.signals = signals
    }

    /// Where the node stores raw events.
    package var storage: SQLDialect { self.events.storage }

    package func addMethods(to methods: inout MethodTable) {
        methods.add(UsageReport.self, readsState: false) { report, context in
            try report.check(from: context.caller)
            return try await self.usage.count(report, from: context.caller, in: context)
        }
        methods.add(RelayedUsage.self, readsState: false) { try await self.usage.count($0, in: $1) }
        methods.add(ExperimentsRequest.self) {
            try await $0.answer(in: $1, self.events, self.signals)
        }
        methods.add(RawEventsRequest.self, readsState: false) {
            try await $0.answer(in: $1, self.events)
        }
        methods.add(ExportEventsRequest.self, readsState: false) {
            try await $0.answer(in: $1, self.events)
        }
        methods.add(BreakdownRequest.self, readsState: false) {
            try await $0.answer(in: $1, self.events)
        }
        methods.add(EraseEventsRequest.self, readsState: false) {
            try await $0.answer(in: $1, self.events)
        }
        methods.add(LocalEventsRequest.self, readsState: false) {
            try await self.events.answer($0, in: $1)
        }
        methods.add(HandoverRequest.self, readsState: false) {
            try await self.events.answer($0, in: $1)
        }
        methods.add(CheckRemovalRequest.self)
        methods.add(EventSettingsRequest.self) { try $0.answer(in: $1, storage: self.storage) }
        methods.add(PutEventSettingsRequest.self)
        methods.add(SavedMetricsRequest.self)
        methods.add(SaveMetricRequest.self)
        methods.add(RemoveMetricRequest.self)
    }

    package func run(on host: any FeatureHost) async {
        await withDiscardingTaskGroup { group in
            group.addTask { await self.usage.replicate(on: host) }
            group.addTask(executorPreference: host.runtime.executor) {
                await SteeringWorker(self.signals, on: host).run()
            }
            group.addTask(executorPreference: host.runtime.executor) {
                await self.events.run(on: host)
            }
        }
    }

    package func flush(to host: any FeatureHost) async { await self.usage.flush(to: host) }

    package func addMetrics(to text: inout PrometheusText, now: Timestamp) {
        self.signals.metrics.withLock { $0 }.add(to: &text)
        self.events.keeper.addMetrics(to: &text)
        let uncounted = self.usage.uncounted
        text.add(
            "bandera_events_uncounted_total",
            "Reported events that were dropped, late or repeated.",
            by: "cause",
            UncountedCause.allCases.filter { $0 != .notKept }.map(\.rawValue).map { cause in
                (cause, Double(uncounted.first { $0.cause == cause }?.count ?? 0))
            }
        )
    }

    /// Runs the Prometheus queries of a command, and returns warnings; throws if one is invalid.
    package func checkQueries(
        of command: Command,
        in context: ServiceContext
    ) async throws(Status) -> [Phrase] {
        guard !command.queries.isEmpty else { return [] }
        let permit = try context.enter(self.queryChecks, for: command.organization)
        // The write needs the rest of the caller's time.
        let timeout = min(
            .milliseconds(SteeringLimits.queryTimeoutMilliseconds),
            context.timeRemaining / 2
        )
        return try await context.host.runtime.inBackground {
            defer { extendLifetime(permit) }
            return try await self.signals.checkQueries(
                of: command,
                within: max(1, Int(timeout / .milliseconds(1)))
            )
        }
    }
}
