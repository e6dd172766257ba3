package import BanderaClientProtocol
package import FlagStore
package import Flags
package import PeerProtocol
package import Raft
internal import Synchronization

/// The connected SDKs of all nodes that lack the newest evaluation level; all loops of a node share it.
///
/// Nodes tell each other in their vitals, so the numbers are a moment old, and are not replicated.
package final class ClientLevels: Sendable {
    /// Equal clients of this node.
    package struct Group: Hashable, Sendable {
        fileprivate let environment: String
        fileprivate let level: UInt32
        fileprivate var sdk: String

        /// `nil` for clients that understand everything; those that name no level have the first.
        package init?(environment: EnvironmentID, level: UInt32, sdk: String) {
            guard level < EvaluationLevel.newest else { return nil }
            self.environment = environment.description
            self.level = max(level, EvaluationLevel.first)
            self.sdk = sdk
        }
    }

    private struct State {
        var own: [Group: UInt32] = [:]
        /// `nil` if the other nodes have not been told of the last change.
        var announcedAt: Tick?
        var peers: [NodeID: (clients: [Vitals.OlderClients], heardAt: Tick)] = [:]

        /// One entry for each environment and level, however many names their clients make up.
        var ownClients: [Vitals.OlderClients] {
            var sums: [Group: (count: UInt32, sdk: String)] = [:]
            for (group, count) in self.own {
                let sum = sums[group.unnamed] ?? (0, "")
                sums[group.unnamed] = (sum.count &+ count, max(sum.sdk, group.sdk))
            }
            return sums.map {
                Vitals.OlderClients(
                    environment: $0.environment,
                    level: $0.level,
                    count: $1.count,
                    sdk: $1.sdk
                )
            }
        }
    }

    private static let relayedNameMax = 64

    private let state = Mutex(State())

    package init() {}

    /// Counts a client that has connected to this node.
    package func add(_ group: Group) {
        self.state.withLock { state in
            state.own[group, default: 0] &+= 1
            state.announcedAt = nil
        }
    }

    package func remove(_ group: Group) {
        self.state.withLock { state in
            state.own[group] = state.own[group].flatMap { $0 > 1 ? $0 - 1 : nil }
            state.announcedAt = nil
        }
    }

    /// Replaces the clients that a relay has reported.
    package func replace(
        _ old: [RelayClients],
        by new: [RelayClients],
        in environment: EnvironmentID
    ) {
        self.state.withLock { state in
            for (clients, sign) in old.map({ ($0, -1) }) + new.map({ ($0, 1) }) {
                let sdk = String(clients.sdk.prefix(Self.relayedNameMax))
                guard let group = Group(environment: environment, level: clients.level, sdk: sdk)
                else { continue }
                let sum = Int(state.own[group] ?? 0) + sign * Int(clients.count)
                state.own[group] = sum > 0 ? UInt32(clamping: sum) : nil
            }
            state.announcedAt = nil
        }
    }

    /// The clients of an environment, as a relay reports them.
    package func clients(of environment: EnvironmentID) -> [RelayClients] {
        self.state.withLock { $0.ownClients }.filter { $0.environment == environment.description }
            .map { RelayClients(level: $0.level, sdk: $0.sdk, count: $0.count) }
            .sorted { $0.level < $1.level }
    }

    /// This node's clients if the other nodes are to be told now.
    ///
    /// Also forgets the clients of silent nodes.
    package func announcement(at now: Tick) -> [Vitals.OlderClients]? {
        self.state.withLock { state in
            if let last = state.announcedAt, now < last + ServiceLimits.levelsRepeatMilliseconds {
                return nil
            }
            state.announcedAt = now
            state.peers = state.peers.filter {
                now < $1.heardAt + ServiceLimits.levelsExpiryMilliseconds
            }
            return Array(state.ownClients.prefix(PeerProtocolLimits.olderClientsMax))
        }
    }

    /// Replaces the clients of another node.
    package func heard(_ clients: [Vitals.OlderClients], from peer: NodeID, at now: Tick) {
        self.state.withLock { $0.peers[peer] = (clients, now) }
    }

    /// Warns if connected SDKs cannot evaluate the flag or the segment that a command writes.
    package func warnings(about command: Command, in store: FlagStore) -> [Phrase] {
        let level = command.resultingLevel(in: store)
        guard level > EvaluationLevel.first, let environment = command.place?.description else {
            return []
        }
        let older = self.state.withLock { $0.ownClients + $0.peers.values.flatMap(\.clients) }
            .filter { $0.environment == environment && $0.level < level }
        guard let lowest = older.map(\.level).min() else { return [] }
        let count = older.reduce(0) { $0 + UInt64($1.count) }
        let sdk = older.map(\.sdk).max() ?? ""
        let clients = sdk.isEmpty ? "\(count)" : "\(count) (\(sdk)\(count > 1 ? ", …" : ""))"
        return [.olderClients(level, lowest, clients)]
    }
}

extension ClientLevels.Group {
    fileprivate var unnamed: Self {
        var group = self
        group.sdk = ""
        return group
    }
}

extension Command {
    /// The level of the whole flag or segment, of which a command may write only a part, and of all that it depends on.
    fileprivate func resultingLevel(in store: FlagStore) -> UInt32 {
        var walk = LevelWalk(store: store)
        switch self {
        case .createFlag(let environment, let flag), .restoreFlag(let environment, _, let flag, _):
            walk.visit(flag.targeting, in: environment)
        case .putSegment(let environment, let segment):
            walk.visit(segment, in: environment)
        case .updateFlag(let environment, let key, let patch):
            guard var flag = store.flag(environment, key)?.flag.definition else {
                return self.level
            }
            patch.fill(&flag)
            walk.visit(flag.targeting, in: environment)
        default: break
        }
        return walk.level
    }
}

/// Finds the highest evaluation level among segments and prerequisites, each of which it visits once.
private struct LevelWalk {
    private(set) var level = EvaluationLevel.first
    private let store: FlagStore
    private var flags: Set<FlagKey> = []
    private var segments: Set<String> = []

    init(store: FlagStore) { self.store = store }

    mutating func visit(_ targeting: Targeting, in environment: EnvironmentID) {
        self.level = max(self.level, targeting.level)
        self.visit(segments: targeting.segmentKeys, in: environment)
        for prerequisite in targeting.prerequisites {
            guard self.flags.insert(prerequisite.flag).inserted,
                let flag = self.store.flag(environment, prerequisite.flag)?.flag
            else { continue }
            self.visit(flag.targeting, in: environment)
        }
    }

    mutating func visit(_ segment: SegmentDefinition, in environment: EnvironmentID) {
        self.level = max(self.level, segment.level)
        self.visit(segments: segment.segmentKeys, in: environment)
    }

    private mutating func visit(segments keys: [String], in environment: EnvironmentID) {
        for key in keys {
            guard self.segments.insert(key).inserted,
                let segment = self.store.segment(environment, key)
            else { continue }
            self.visit(segment.definition, in: environment)
        }
    }
}
