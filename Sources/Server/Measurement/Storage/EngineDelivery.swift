internal import BanderaClientProtocol
internal import Events
internal import FlagStore
internal import Flags
internal import Ledger
internal import Logging
internal import Service
internal import Synchronization

/// Brings a node's events into the engine, and notices if the engine loses them.
struct EngineDelivery {
    private static let retryIntervalMax = Duration.seconds(15)
    private static let copyInterval = Duration.seconds(10)
    private static let checkInterval = Duration.seconds(10)
    /// The rejected rows of one delivery that the log names.
    private static let namedRowsMax = 20

    private let events: EventService
    private let engine: any EventEngine
    private let host: any FeatureHost
    /// `nil` at the start and after a failure, when somebody may have replaced the database.
    private var identity: String?
    private var nextCopy = ContinuousClock.now
    private var nextCheck = ContinuousClock.now
    /// By stream, the last row of the history that the engine has.
    private var copied: [UInt64: UInt64] = [:]

    init(events: EventService, engine: any EventEngine, host: any FeatureHost) {
        (self.events, self.engine, self.host) = (events, engine, host)
    }

    /// Works until the task is cancelled.
    consuming func run() async {
        if (self.engine as? Postgres)?.address.isUnprotected == true {
            self.host.node.logger.warning(
                "events and the password go to PostgreSQL without TLS: remove sslmode=disable, or confirm it with events.allow_plaintext"
            )
        }
        var pause = EventService.interval
        while !Task.isCancelled, let store = try? await self.host.state() {
            var problem: String?
            do throws(EventError) {
                pause = try await self.step(store) ? .zero : EventService.interval
            } catch {
                problem = error.message
                self.identity = nil
                pause = min(max(pause * 2, EventService.interval), Self.retryIntervalMax)
            }
            guard !Task.isCancelled else { return }
            self.report(problem)
            try? await self.host.runtime.sleep(for: pause)
        }
    }

    /// Makes one delivery, and returns whether more is due at once.
    private mutating func step(_ store: FlagStore) async throws(EventError) -> Bool {
        let (keeper, start) = (self.events.keeper, ContinuousClock.now)
        let isCheckDue = self.identity == nil || start >= self.nextCheck
        if isCheckDue { try await self.inspect(store) }
        let delivery =
            try await keeper.withFile(following: store) { try $0.nextDelivery($1) }
            ?? nil
        // The next delivery would cover the traces of a loss.
        if isCheckDue || delivery != nil, try await self.repairLoss(store) { return true }
        if let delivery { try await self.deliver(delivery, store) }
        if delivery?.isLast != false { keeper.metrics.withLock { $0.caughtUp = start } }
        if let postgres = self.engine as? Postgres, start >= self.nextCopy {
            self.nextCopy = start + Self.copyInterval
            let streams = try await keeper.withFile(following: store) { _, policies in
                Array(policies.streams.values)
            }
            for stream in streams ?? [] {
                try await self.copyFlags(of: stream, in: store, to: postgres)
            }
        }
        return delivery?.isLast == false
    }

    private func deliver(_ delivery: Delivery, _ store: FlagStore) async throws(EventError) {
        let (engine, now, logger) = (self.engine, self.host.now, self.host.node.logger)
        let rejected = try await self.events.delivery.attempt {
            try engine.deliver(delivery, now: now)
        }
        try await self.events.keeper.withFile(following: store) { file, _ in
            let names = try rejected.prefix(Self.namedRowsMax).map(file.describe)
            try file.finish(delivery, without: rejected)
            guard !rejected.isEmpty else { return }
            logger.error(
                "the event engine has rejected events, which are lost",
                metadata: [
                    "rows": "\(rejected.count)", "first": "\(names.joined(separator: "; "))",
                ]
            )
        }
    }

    /// Prepares the engine if that may be needed, and takes its warnings.
    private mutating func inspect(_ store: FlagStore) async throws(EventError) {
        let (engine, isPrepared) = (self.engine, self.identity != nil)
        let state = try await self.events.delivery.attempt {
            if !isPrepared { try engine.prepare() }
            return try engine.inspect()
        }
        self.events.warn(state.warnings, of: .delivery, on: self.host)
        if state.identity != self.identity { try await self.distrust(store) }
        self.identity = state.identity
        self.nextCheck = .now + Self.checkInterval
    }

    /// Forgets which deletions and copies the engine has done.
    private mutating func distrust(_ store: FlagStore) async throws(EventError) {
        self.copied = [:]
        self.events.needsSweep.store(true, ordering: .relaxed)
        try await self.events.keeper.withFile(following: store) { file, _ in file.repeatDeletions()
        }
    }

    /// Returns whether the engine has lost delivered events; it then gets those again that the node still has.
    private mutating func repairLoss(_ store: FlagStore) async throws(EventError) -> Bool {
        let (keeper, now) = (self.events.keeper, self.host.now)
        let lacking = try await self.events.lostRows(
            following: store,
            now: now,
            on: self.events.delivery
        )
        guard !lacking.isEmpty else { return false }
        // Another node may know of an erasure already; after a write, this one does too.
        let current = try await self.host.changeCustody { _ in }
        guard
            try await keeper.withFile(following: current, { $0.kept(lacking, $1, now: now) })?
                .isEmpty == false
        else { return false }
        try await self.host.changeCustody { $0.record(.engineLost, now: now) }
        try await keeper.withFile(following: current) { file, _ in
            try file.repeatDeliveries(now: now)
        }
        try await self.distrust(current)
        self.host.node.logger.error(
            "the event engine has lost events: this node delivers those of the last minutes again; restore older ones from a backup of the engine"
        )
        return true
    }

    /// Every change of a flag has a row in the history, so the history tells when to copy.
    private mutating func copyFlags(
        of stream: KeptStream,
        in store: FlagStore,
        to postgres: Postgres
    ) async throws(EventError) {
        let environment = stream.environment
        let thread = self.events.delivery
        let logger = self.host.node.logger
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
            do throws(EventError) {
                try postgres.copy(flags, at: store.applied, history: rows, of: stream)
            } catch {
                // The flags of one tenant must not hold the events of all.
                guard let code = error.rejection else { throw error }
                logger.error(
                    "PostgreSQL has rejected the copy of flags",
                    metadata: ["environment": "\(environment)", "code": "\(code)"]
                )
            }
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
