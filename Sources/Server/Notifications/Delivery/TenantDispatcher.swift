internal import BanderaChecksum
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service
internal import Synchronization

/// Finds the events for the channels of all organizations in one pass over the history, on the leader.
///
/// A channel without pending events has no task, and causes no read and no write. A replicated cursor that
/// all channels have passed tells the next leader where to begin.
struct TenantDispatcher {
    private struct Key: Hashable, Sendable {
        let organization: String
        let name: String
    }

    private struct Pending {
        var worker: TenantWorker
        /// The row of the last event that was found for it.
        var last: UInt64
        var startedAt = ContinuousClock.now
    }

    /// A row that concerns an organization with channels.
    private enum Finding: Sendable {
        case event(TenantChannel, row: UInt64)
        case removal(organization: String)
    }

    /// Takes the workers that have ended a round.
    private final class Inbox: Sendable {
        let workers = Mutex<[Key: TenantWorker]>([:])
    }

    private static let cursorKind = "notification_cursor"
    private static let cursorName = "organizations"

    private let host: NotificationHost
    private let inbox = Inbox()
    /// The id of the last row that was searched; `nil` unless this node dispatches.
    private var cursor: UInt64?
    private var searched = Revision.zero
    private var nextSave = Pause()
    private var pending: [Key: Pending] = [:]
    /// Whether each running round is that of a failing channel.
    private var running: [Key: Bool] = [:]
    /// The organizations that may have logs of removed channels.
    private var untidy: Set<String> = []

    /// Works until the observations end.
    static func run(
        _ observations: AsyncStream<ClusterObservation>,
        on host: NotificationHost
    ) async {
        await withDiscardingTaskGroup { group in
            var dispatcher = TenantDispatcher(host: host)
            for await cluster in observations {
                for job in await dispatcher.jobs(cluster) { group.addTask { await job() } }
            }
        }
    }

    private init(host: NotificationHost) { self.host = host }

    private mutating func jobs(_ cluster: ClusterObservation) async -> [@Sendable () async -> Void]
    {
        self.collectWorkers()
        guard cluster.leader == cluster.node, let store = await self.host.store() else {
            self.cursor = nil
            self.searched = .zero
            self.pending = [:]
            return []
        }
        await self.search(store)
        let host = self.host
        let writes: [@Sendable () async -> Void] = self.housekeeping(store).map { change in
            { @Sendable in _ = await host.write(change) }
        }
        return self.rounds(store) + writes
    }

    private mutating func collectWorkers() {
        let ended = self.inbox.workers.withLock { workers in
            defer { workers = [:] }
            return workers
        }
        for (key, worker) in ended {
            self.running[key] = nil
            guard let entry = self.pending[key],
                entry.worker.channel.created == worker.channel.created
            else { continue }
            self.pending[key]?.worker = worker
            if worker.saved >= entry.last { self.pending[key] = nil }
        }
    }

    private mutating func search(_ store: FlagStore) async {
        guard self.searched != store.applied else { return }
        if self.cursor == nil { self.begin(store) }
        guard let cursor = self.cursor else {
            self.searched = store.applied
            return
        }
        let kinds = EventFilter.ofTenants.rowKinds + [TenantChannel.resourceKind]
        let page = await self.host.base.readHistory(of: store) { ledger in
            try ledger.feed(
                kinds: kinds,
                after: cursor,
                through: store.applied,
                limit: NotificationLimits.pageMax
            ) { Self.findings(in: $0, parts: $1, store) }
        }
        guard let page else { return }
        for finding in page.items.joined() { self.take(finding, store) }
        self.cursor = page.end
        guard !page.hasMore else { return }
        self.searched = store.applied
        if store.organizations(withResources: TenantChannel.resourceKind).isEmpty {
            self.cursor = nil
        }
    }

    /// Continues where the last leader stopped, if any organization has a channel.
    private mutating func begin(_ store: FlagStore) {
        self.untidy.formUnion(store.organizations(withResources: ChannelLog.resourceKind))
        let channels = store.organizations(withResources: TenantChannel.resourceKind).flatMap {
            store.channels(of: $0)
        }
        self.cursor = channels.map(\.firstCursor).min().map { max($0, Self.savedCursor(in: store)) }
    }

    private static func findings(
        in row: ChainedRow,
        parts: [ChainedRow],
        _ store: FlagStore
    ) -> [Finding]? {
        let organization = row.link.organization
        guard row.link.kind != TenantChannel.resourceKind else {
            return [.removal(organization: organization)]
        }
        let found = store.channels(of: organization).filter {
            !$0.isDisabled && row.link.id > $0.firstCursor
                && $0.filter.event(of: row, parts: parts, in: store) != nil
        }
        return found.isEmpty ? nil : found.map { Finding.event($0, row: row.link.id) }
    }

    private mutating func take(_ finding: Finding, _ store: FlagStore) {
        switch finding {
        case .removal(let organization): self.untidy.insert(organization)
        case .event(let channel, let row):
            let key = Key(organization: channel.organization, name: channel.name)
            if self.pending[key]?.worker.channel.created == channel.created {
                self.pending[key]?.last = row
            } else {
                let worker = TenantWorker(channel, at: row, in: store, node: self.host.id)
                self.pending[key] = Pending(worker: worker, last: row)
            }
        }
    }

    /// Starts the channels that are due, the longest waiting first; failing ones have a limit of their own.
    private mutating func rounds(_ store: FlagStore) -> [@Sendable () async -> Void] {
        var byState = Dictionary(self.running.values.map { ($0, 1) }, uniquingKeysWith: +)
        var byTenant = Dictionary(
            self.running.keys.map { ($0.organization, 1) },
            uniquingKeysWith: +
        )
        var jobs: [@Sendable () async -> Void] = []
        for key in self.due(store) {
            guard let entry = self.pending[key] else { continue }
            let worker = entry.worker
            let last = entry.last
            let isFailing = entry.worker.isFailing
            // Half of an organization's share stays free for its working channels.
            let share = NotificationLimits.sendersPerTenantMax / (isFailing ? 2 : 1)
            guard byState[isFailing, default: 0] < NotificationLimits.tenantSendersMax,
                byTenant[key.organization, default: 0] < share
            else { continue }
            byState[isFailing, default: 0] += 1
            byTenant[key.organization, default: 0] += 1
            self.running[key] = isFailing
            self.pending[key]?.startedAt = .now
            let host = self.host.serving(key.organization)
            let inbox = self.inbox
            jobs.append {
                var worker = worker
                await worker.work(through: last, in: store, on: host)
                let ended = worker
                inbox.workers.withLock { $0[key] = ended }
            }
        }
        return jobs
    }

    /// Follows edits of the waiting channels, and returns those that can start.
    private mutating func due(_ store: FlagStore) -> [Key] {
        let now = self.host.now
        var due: [(key: Key, since: ContinuousClock.Instant)] = []
        for (key, entry) in self.pending where self.running[key] == nil {
            var worker = entry.worker
            let stored = store.resource(TenantChannel.resourceKind, key.name, of: key.organization)
            if stored?.revision != worker.channel.revision {
                guard let channel = store.channel(key.name, of: key.organization),
                    !channel.isDisabled, channel.created == worker.channel.created
                else {
                    self.pending[key] = nil
                    self.untidy.insert(key.organization)
                    continue
                }
                worker.reload(channel)
                self.pending[key]?.worker = worker
            }
            if worker.progress.isDue(at: now) || !worker.progress.unsaved.isEmpty {
                due.append((key, entry.startedAt))
            }
        }
        return due.sorted { $0.since < $1.since }.map { $0.key }
    }

    /// The writes that remove the logs of removed channels, and move the replicated cursor.
    private mutating func housekeeping(_ store: FlagStore) -> [ResourceChange] {
        var changes = self.untidy.compactMap { ChannelLog.cleanup(of: $0, in: store) }
        self.untidy = []
        guard let cursor = self.cursor, self.nextSave.isOver(at: self.host.now) else {
            return changes
        }
        self.nextSave = Pause(NotificationLimits.cursorInterval, from: self.host.now)
        let passed = self.pending.values.reduce(cursor) { min($0, $1.worker.saved) }
        guard passed > Self.savedCursor(in: store) else { return changes }
        let resource = Resource(
            kind: Self.cursorKind,
            name: Self.cursorName,
            unrecorded: .string(String(passed))
        )
        changes.append(
            ResourceChange(edits: [ResourceEdit(resource: resource, isUnconditional: true)])
        )
        return changes
    }

    private static func savedCursor(in store: FlagStore) -> UInt64 {
        let stored = store.resource(self.cursorKind, self.cursorName, of: "")
        guard case .string(let text)? = stored?.unrecorded else { return 0 }
        return UInt64(text) ?? 0
    }
}
