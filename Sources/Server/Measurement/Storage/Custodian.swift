internal import BanderaClientProtocol
internal import BanderaWire
internal import Events
internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

/// Keeps the cluster's list of event files true, and hands this node's events over when it is being removed.
struct Custodian {
    private let events: EventService
    private let host: any FeatureHost
    /// The last row that must leave before the node can; later ones are only evaluations that it still serves.
    private var end: Int64?

    init(events: EventService, host: any FeatureHost) { (self.events, self.host) = (events, host) }

    /// Works until the task is cancelled.
    consuming func run() async {
        while !Task.isCancelled, let store = try? await self.host.state() {
            if store.hasEventCustody { try? await self.step(store) }
            try? await self.host.runtime.sleep(for: EventService.interval)
        }
    }

    private mutating func step(_ store: FlagStore) async throws {
        let keeper = self.events.keeper
        let (custody, id, now) = (EventCustody(in: store), self.host.node.id, self.host.now)
        // Read before the file, so that its end includes the last report.
        let hasSettled = keeper.hasSettledForLeaving
        let file = try? await keeper.withFile(following: store) { file, _ in
            (origin: file.origin, end: file.last, heir: try file.heir)
        }
        guard file != nil || !custody.holdings.isEmpty else { return }
        let report = try await self.host.nodes()
        var next = custody
        if report.isLeading { next.keep(report.nodes.map(\.member.id.rawValue), now: now) }
        if let file {
            var holding = EventCustody.Holding(
                origin: file.origin,
                storage: self.events.storage.rawValue
            )
            self.end = hasSettled ? self.end ?? file.end : nil
            if self.end != nil || file.heir != nil {
                holding.isHandedOver = try await self.handOver(
                    to: report.nodes.filter { $0.member.id.rawValue != id },
                    resuming: file.heir,
                    store
                )
            }
            next.register(holding, of: id, now: now)
        }
        if next != custody { _ = try await self.host.save(next) }
    }

    /// Sends parcels while the node is leaving, at least one, and tells whether it can go.
    private func handOver(
        to others: [NodeView],
        resuming interrupted: UInt64?,
        _ store: FlagStore
    ) async throws -> Bool {
        let keeper = self.events.keeper
        var held: [UInt64: Int64] = [:]
        for node in others where node.isReachable {
            held[node.member.id.rawValue] = try? await self.events.ask(
                HandoverRequest(parcel: .empty),
                of: node.member
            ).heldBytes
        }
        // An interrupted parcel is repeated to the same heir, which recognizes its rows.
        var pinned = others.map(\.member.id.rawValue).first { $0 == interrupted }
        if pinned == nil {
            try await keeper.withFile(following: store) { file, _ in
                try file.finish(.empty, sentTo: 0)
            }
        }
        repeat {
            // The emptiest node, so that none deletes events for its quota while another has room.
            guard let id = pinned.take() ?? held.min(by: { $0.value < $1.value })?.key,
                let heir = others.first(where: { $0.member.id.rawValue == id })?.member
            else { return false }
            let next = try await keeper.withFile(following: store) {
                [end = self.end, now = self.host.now] file, policies in
                (
                    try file.nextParcel(for: id, policies, now: now),
                    try file.holdsRows(through: end ?? 0)
                )
            }
            guard let (parcel, holdsRows) = next else { return false }
            held[id] = try await self.events.ask(
                HandoverRequest(parcel: parcel, atLeast: try await self.host.state().applied),
                of: heir
            ).heldBytes
            try await keeper.withFile(following: store) { file, _ in
                try file.finish(parcel, sentTo: id)
            }
            if !holdsRows || parcel.rows.isEmpty { return !holdsRows && self.end != nil }
        } while keeper.isLeaving
        return false
    }
}

extension FlagStore {
    /// Whether all nodes keep the list of event files.
    var hasEventCustody: Bool { self.cluster.format >= FormatLevel.fourth }
}

extension EventKeeper {
    /// Enters a new file into the list at once: the loss of an unlisted one would not be noticed.
    func enterCustody(following store: FlagStore, on host: any FeatureHost) async throws(Status) {
        let (id, revision) = (host.node.id, EventCustody.revision(in: store))
        guard store.hasEventCustody, self.listedAt.withLock({ $0 != revision }) else { return }
        guard EventCustody(in: store).holdings[id] == nil else {
            return self.listedAt.withLock { $0 = revision }
        }
        guard let origin = try? await self.withFile(following: store, { file, _ in file.origin })
        else { return }
        let holding = EventCustody.Holding(origin: origin, storage: self.settings.storage.rawValue)
        while case var custody = EventCustody(in: try await host.state()),
            custody.holdings[id] == nil
        {
            custody.register(holding, of: id, now: host.now)
            if try await host.save(custody) { return }
        }
    }
}

extension FeatureHost {
    /// Writes the list of event files; false if another write has changed it since it was read.
    func save(_ custody: EventCustody) async throws(Status) -> Bool {
        let outcome = try await self.commit(WriteRequest(command: custody.command))
        guard case .refused(let refusal) = outcome else { return true }
        guard refusal.code == .stale else { throw Status(refusal) }
        return false
    }
}
