internal import BanderaClientProtocol
internal import Events
internal import FlagStore
internal import Flags
internal import Ledger
internal import Logging
internal import Service
internal import Synchronization

/// Maintains a node's file of raw events, and brings the engine up to date with it.
struct EventUpkeep {
    private static let interval = Duration.seconds(1)
    private static let retryIntervalMax = Duration.seconds(15)
    private static let copyInterval = Duration.seconds(10)
    private static let checkInterval = Duration.seconds(10)

    private let events: EventService
    private let host: any FeatureHost
    private var isPrepared = false
    private var nextCopy = ContinuousClock.now
    private var nextCheck = ContinuousClock.now
    /// The row that the next check looks for.
    private var witness: DeliveredRow?
    /// Whether the last check, or the preparation before it, has failed.
    private var wasAway = false
    private var tableIdentity: String?
    /// By stream, the last row of the history that the engine has.
    private var copied: [UInt64: UInt64] = [:]

    /// Works until the task is cancelled.
    static func run(_ events: EventService, on host: any FeatureHost) async {
        async let delivery: Void = Self(events: events, host: host).deliver()
        while !Task.isCancelled, let store = try? await host.state() {
            let now = host.now
            _ = try? await events.keeper.withFile(following: store) { file, policies in
                try file.maintain(policies, store, now: now)
            }
            try? await host.runtime.sleep(for: Self.interval)
        }
        await delivery
    }

    private consuming func deliver() async {
        guard let engine = self.events.keeper.settings.engine else { return }
        var pause = Self.interval
        while !Task.isCancelled, let store = try? await self.host.state() {
            var problem: String?
            do throws(EventError) {
                pause = try await self.step(engine, store) ? .zero : Self.interval
            } catch {
                // Somebody may have replaced the database.
                problem = error.message
                self.isPrepared = false
                self.copied = [:]
                self.nextCheck = .now
                pause = min(max(pause * 2, Self.interval), Self.retryIntervalMax)
            }
            guard !Task.isCancelled else { return }
            self.report(problem)
            try? await self.host.runtime.sleep(for: pause)
        }
    }

    /// Does one part of each kind of work, and returns whether more is due at once.
    private mutating func step(
        _ engine: any EventEngine,
        _ store: FlagStore
    ) async throws(EventError) -> Bool {
        let keeper = self.events.keeper
        let thread = self.events.delivery
        let now = self.host.now
        let start = ContinuousClock.now
        if start >= self.nextCheck { try await self.check(engine, store) }
        let duties =
            try await keeper.withFile(following: store) { file, policies in
                [try file.nextInsert(), file.nextDeletion(policies, now: now)].compactMap(\.self)
            } ?? []
        for duty in duties {
            try await thread.attempt { try engine.perform(duty) }
            try await keeper.withFile(following: store) { file, _ in
                try file.finish(duty)
            }
        }
        if !duties.contains(where: \.leavesRows) { keeper.metrics.withLock { $0.caughtUp = start } }
        if let postgres = engine as? Postgres, start >= self.nextCopy {
            self.nextCopy = start + Self.copyInterval
            let streams = try await keeper.withFile(following: store) { _, policies in
                Array(policies.streams.values)
            }
            for stream in streams ?? [] {
                try await self.copyFlags(of: stream, in: store, to: postgres)
            }
        }
        return duties.contains { $0.leavesRows || !$0.isInsert }
    }

    /// Prepares the engine, and repairs what it can if the engine's database was replaced or restored.
    private mutating func check(
        _ engine: any EventEngine,
        _ store: FlagStore
    ) async throws(EventError) {
        let keeper = self.events.keeper
        let now = self.host.now
        let known = self.witness
        let isPrepared = self.isPrepared
        let rows = try await keeper.withFile(following: store) { file, policies in
            [
                known?.isKept(by: policies, now: now) == true ? known : nil,
                try file.lastDeliveredRow(),
            ]
        }
        let sought = rows?[0]
        let newest = rows?[1]
        let wasAway = exchange(&self.wasAway, with: true)
        let (hasLost, identity) = try await self.events.delivery.attempt {
            if !isPrepared { try engine.prepare() }
            return (try engine.lacks(sought), try (engine as? Postgres)?.tableIdentity())
        }
        let isReplaced = exchange(&self.tableIdentity, with: identity) != identity
        if hasLost || wasAway || isReplaced {
            try await keeper.withFile(following: store) { file, _ in
                if hasLost { try file.repeatDeliveries(now: now) }
                file.repeatErasures()
            }
        }
        if hasLost {
            self.copied = [:]
            self.host.node.logger.error(
                "the event engine has lost events: this node delivers those of the last minutes again; restore older ones from a backup of the engine"
            )
        }
        self.isPrepared = true
        self.wasAway = false
        self.witness = hasLost ? nil : newest ?? sought
        self.nextCheck = .now + Self.checkInterval
    }

    /// Every change of a flag has a row in the history, so the history tells when to copy.
    private mutating func copyFlags(
        of stream: KeptStream,
        in store: FlagStore,
        to postgres: Postgres
    ) async throws(EventError) {
        let environment = stream.environment
        let thread = self.events.delivery
        let known = self.copied[stream.id]
        let last =
            if let known { known } else {
                try await thread.attempt {
                    try postgres.lastHistoryRow(of: stream)
                }
            }
        guard
            let page = await self.host.readHistory(
                of: store,
                { try $0.flagHistory(of: environment, after: last) }
            )
        else { return }
        let rows = page.rows.filter { $0.revision <= store.applied }
        guard known == nil || !rows.isEmpty else { return }
        try await thread.attempt {
            let flags = store.flags(in: environment, includeArchived: true)?.map(\.flag) ?? []
            try postgres.copy(flags, at: store.applied, history: rows, of: stream)
        }
        self.copied[stream.id] = rows.last?.id ?? last
        if page.hasMore { self.nextCopy = .now }
    }

    private func report(_ problem: String?) {
        guard
            self.events.keeper.metrics.withLock({ exchange(&$0.engineProblem, with: problem) })
                != problem
        else { return }
        guard let problem else {
            return self.host.node.logger.notice("the event engine works again")
        }
        self.host.node.logger.error(
            "cannot deliver raw events; they wait on this node",
            metadata: ["error": "\(problem)"]
        )
    }
}

extension Ledger {
    /// The next rows of the history of an environment's flags, oldest first.
    fileprivate func flagHistory(
        of environment: EnvironmentID,
        after: UInt64
    ) throws -> (rows: [AuditRow], hasMore: Bool) {
        let selection = AuditSelection(
            organization: environment.organization,
            environment: environment.environment,
            kind: "flag",
            subject: "",
            after: after,
            limit: ServiceLimits.historyRowsMax
        )
        let page = try self.audit(selection)
        return (page.rows.map { AuditRow($0, changeSet: .zero) }, page.hasMore)
    }
}
