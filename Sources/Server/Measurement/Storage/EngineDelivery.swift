internal import BanderaClientProtocol
internal import BanderaWire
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
    /// How long the health reports a loss; nothing shows when an operator has dealt with it.
    private static let lossWarningMilliseconds: Int64 = 3_600_000

    private let events: EventService
    private let engine: any EventEngine
    private let host: any FeatureHost
    /// False at the start and after a failure, when the tables may be gone.
    private var isPrepared = false
    /// `nil` at the start and after a new kind of failure, when somebody may have replaced the database.
    private var identity: String?
    private var nextCopy = Duration.zero
    private var nextCheck = Duration.zero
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
                self.isPrepared = false
                pause = min(max(pause * 2, EventService.interval), Self.retryIntervalMax)
            }
            guard !Task.isCancelled else { return }
            if self.report(problem), problem != nil { self.identity = nil }
            try? await self.host.runtime.sleep(for: pause)
        }
    }

    /// Makes one delivery, and returns whether more is due at once.
    private mutating func step(_ store: FlagStore) async throws(EventError) -> Bool {
        let (keeper, start) = (self.events.keeper, self.host.runtime.uptime)
        let isCheckDue = !self.isPrepared || start >= self.nextCheck
        if isCheckDue { try await self.inspect(store) }
        let delivery =
            try await keeper.withFile(following: store) { try $0.nextDelivery($1) }
            ?? nil
        let rejected = try await self.events.delivery.attempt { [engine, now = self.host.now] in
            try delivery.map { try engine.deliver($0, now: now) } ?? Rejections()
        }
        // Once a delivery is finished, its rows are the witnesses; they cannot show a restore before the insert.
        if isCheckDue || delivery != nil, try await self.repairLoss(store) { return true }
        if let delivery { try await self.finish(delivery, without: rejected, store) }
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

    private func finish(
        _ delivery: Delivery,
        without rejected: Rejections,
        _ store: FlagStore
    ) async throws(EventError) {
        let logger = self.host.node.logger
        try await self.events.keeper.withFile(following: store) { file, _ in
            let names = rejected.rows.prefix(Self.namedRowsMax).map(file.describe)
            try file.finish(delivery, without: rejected)
            guard !names.isEmpty else { return }
            logger.error(
                "the event engine has rejected events, which are lost",
                metadata: [
                    "rows": "\(rejected.rows.count)", "first": "\(names.joined(separator: "; "))",
                ]
            )
        }
    }

    /// Prepares the engine if that may be needed, and takes its warnings.
    private mutating func inspect(_ store: FlagStore) async throws(EventError) {
        let (engine, isPrepared) = (self.engine, self.isPrepared)
        let state = try await self.events.delivery.attempt {
            if !isPrepared { try engine.prepare() }
            return try engine.inspect()
        }
        var warnings = state.warnings
        warnings[.lostEvents] = self.recentLoss(in: store)
        self.events.warn(warnings, of: .delivery, on: self.host)
        if state.identity != self.identity { try await self.distrust(store) }
        (self.identity, self.isPrepared) = (state.identity, true)
        self.nextCheck = self.host.runtime.uptime + Self.checkInterval
    }

    /// The details of a loss that any node has recently noticed.
    private func recentLoss(in store: FlagStore) -> String? {
        let start = self.host.now.advanced(by: -Self.lossWarningMilliseconds)
        let loss = EventCustody(in: store).incidents(since: start).first {
            $0.cause == EventIncident.Cause.engineLost.rawValue
        }
        return loss.map {
            "events before \($0.time.rfc3339) may be missing: restore them from a backup of the engine"
        }
    }

    /// Forgets which deletions and copies the engine has done.
    private mutating func distrust(_ store: FlagStore) async throws(EventError) {
        self.copied = [:]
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
        let current = try await self.commit { _ in }
        let isLost = try await keeper.withFile(following: current) { file, policies in
            lacking.contains { file.isKept($0, policies, now: now) }
        }
        guard isLost == true else { return false }
        try await self.commit { $0.record(.engineLost, now: now) }
        try await keeper.withFile(following: current) { file, _ in
            try file.repeatDeliveries(now: now)
        }
        try await self.distrust(current)
        self.host.node.logger.error(
            "the event engine has lost events: this node delivers those of the last minutes again; restore older ones from a backup of the engine"
        )
        return true
    }

    /// Writes the list of event files, and returns a state that has every earlier write.
    @discardableResult
    private func commit(
        _ change: @Sendable (inout EventCustody) -> Void
    ) async throws(EventError) -> FlagStore {
        do {
            while case let store = try await self.host.state(), store.hasEventCustody {
                var custody = EventCustody(in: store)
                change(&custody)
                if try await self.host.save(custody) { break }
            }
            return try await self.host.state()
        } catch {
            throw EventError("cannot record that the engine has lost events: \(error.message)")
        }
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
        if page.hasMore { self.nextCopy = .zero }
    }

    /// Publishes the state of the engine, and tells whether it has changed.
    private func report(_ problem: String?) -> Bool {
        let old = self.events.keeper.metrics.withLock { exchange(&$0.engineProblem, with: problem) }
        guard old != problem else { return false }
        if let problem {
            self.host.node.logger.error(
                "cannot deliver raw events; they wait on this node",
                metadata: ["error": "\(problem)"]
            )
        } else {
            self.host.node.logger.notice("the event engine works again")
        }
        return true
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
