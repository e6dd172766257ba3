internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Raft
internal import Replica

/// One fault in an otherwise sound cluster, with a writer beside each node.
package final class FailoverTrial {
    /// The fault that hits the leader.
    package enum Fault: String, CaseIterable, Sendable {
        /// Its process dies, and its connections close.
        case kill
        case pause
        /// All its links drop everything.
        case partition
        /// One of its links drops everything.
        case brokenLink = "broken-link"
        /// No fault, but every link loses 5 % of its packets.
        case loss
        case none
    }

    /// Times are microseconds.
    package struct Outcome: Sendable {
        /// The longest time in which no write was acknowledged at any node that is left.
        package let withoutWrites: UInt64
        /// The same at the node that waited longest.
        package let withoutWritesAtOneNode: UInt64
        /// By how much the term rose.
        package let elections: UInt64
        /// The median latency of a write before the fault, over the round trips that Raft needs for it,
        /// at the node where that is worst; 0 in one rack.
        package let latencyRatio: Double
        package let failedWrites: Int
        package let violations: [String]
    }

    private struct Writer {
        var call: CallID?
        var askedAt: SimulatedTime = 0
        var acknowledged: [SimulatedTime] = []
        var latencies: [SimulatedTime] = []
    }

    private let world: SimulatedWorld
    private let fault: Fault
    private var writers: [Writer]
    private var failedWrites = 0

    /// - Parameter regionDelays: see `SimulationParameters.Network.regionDelays`.
    package init(
        _ fault: Fault,
        nodes: Int,
        regionDelays: [UInt64],
        seed: UInt64,
        log: ((String) -> Void)? = nil
    ) {
        var parameters = SimulationParameters(sound: nodes, seed: seed)
        parameters.network.regionDelays = regionDelays
        parameters.network.retransmitPermille = fault == .loss ? 50 : 0
        self.world = SimulatedWorld(parameters, log: log)
        self.fault = fault
        self.writers = Array(repeating: Writer(), count: nodes)
    }

    /// Lets the cluster settle, injects the fault, and watches it for some seconds.
    package func run() -> Outcome {
        let world = self.world
        world.onReply = { [unowned self] in self.answered($0, by: $1) }
        for index in world.nodes.indices { world.start(index) }
        let roundTrip = 4 * (world.parameters.network.regionDelays.max() ?? 0)
        self.advance(by: 3_000_000 + 40 * roundTrip, writes: false)
        self.advance(by: world.draw(500_000...750_000) + 10 * roundTrip)
        guard let leader = world.nodes.firstIndex(where: { $0.seen.role == .leader }) else {
            return self.outcome(since: 0, term: .zero, at: [], latencyRatio: 0)
        }
        let (start, term) = (world.now, world.nodes[leader].seen.term)
        let latencyRatio = self.latencyRatio(leader: leader)
        let isLost = self.inject(into: leader)
        let isLong = self.fault == .brokenLink || self.fault == .loss
        self.advance(by: (isLong ? 20_000_000 : 1_000_000) + 30 * roundTrip)
        let left = world.nodes.indices.filter { !isLost || $0 != leader }
        return self.outcome(since: start, term: term, at: left, latencyRatio: latencyRatio)
    }

    /// Returns whether the leader is lost to the others.
    private func inject(into leader: Int) -> Bool {
        let world = self.world
        let others = world.nodes.indices.filter { $0 != leader }
        switch self.fault {
        case .kill: world.endProcess(leader, losesPower: false, operations: nil)
        case .pause: world.pause(leader, for: world.parameters.downTime.upperBound)
        case .partition, .brokenLink:
            let peers = self.fault == .partition ? others : world.pick(others).map { [$0] } ?? []
            for peer in peers {
                world.cut(leader, peer, until: .max)
                world.cut(peer, leader, until: .max)
            }
        case .loss, .none: break
        }
        return [.kill, .pause, .partition].contains(self.fault)
    }

    private func advance(by duration: SimulatedTime, writes: Bool = true) {
        let end = self.world.now + duration
        while self.world.now < end, self.world.step() {
            guard writes else { continue }
            for index in self.writers.indices where self.writers[index].call == nil {
                if self.writers[index].askedAt <= self.world.now { self.write(at: index) }
            }
        }
    }

    private func write(at index: Int) {
        let world = self.world
        world.nextCall += 1
        self.writers[index].call = CallID(world.nextCall)
        self.writers[index].askedAt = world.now
        let request = WriteRequest(command: .putOrganization(Organization(id: "a", name: "A")))
        // As in a session: a second copy of this command changes nothing.
        world.ask(index, world.write(request, call: world.nextCall, index, isRepeatable: true))
    }

    private func answered(_ reply: Reply, by index: Int) {
        guard self.writers[index].call == reply.call else { return }
        let now = self.world.now
        if case .judged(.done) = reply.result {
            self.writers[index].acknowledged.append(now)
            self.writers[index].latencies.append(now - self.writers[index].askedAt)
        } else {
            self.failedWrites += 1
        }
        self.writers[index].call = nil
        self.writers[index].askedAt = now + self.world.draw(5_000...20_000)
    }

    private func latencyRatio(leader: Int) -> Double {
        let distances = self.writers.indices.map { 2 * self.world.distance(leader, $0) }
        let quorum = distances.sorted()[distances.count / 2]
        guard quorum > 0 else { return 0 }
        return zip(self.writers, distances).map { writer, distance in
            let median = writer.latencies.sorted().dropFirst(writer.latencies.count / 2).first
            return Double(median ?? .max) / Double(distance + quorum)
        }.max() ?? 0
    }

    private func outcome(
        since start: SimulatedTime,
        term: Term,
        at nodes: [Int],
        latencyRatio: Double
    ) -> Outcome {
        func longestGap(_ times: [SimulatedTime]) -> SimulatedTime {
            let times = [start] + times.filter { $0 > start }.sorted() + [self.world.now]
            return zip(times.dropFirst(), times).map { $0 - $1 }.max() ?? 0
        }
        let acknowledged = nodes.map { self.writers[$0].acknowledged }
        let newest = self.world.nodes.map(\.seen.term).max() ?? term
        return Outcome(
            withoutWrites: longestGap(acknowledged.flatMap(\.self)),
            withoutWritesAtOneNode: acknowledged.map(longestGap).max() ?? self.world.now,
            elections: newest.rawValue - term.rawValue,
            latencyRatio: latencyRatio,
            failedWrites: self.failedWrites,
            violations: self.world.invariants.violations
        )
    }
}

extension SimulationParameters {
    /// Nodes with the default configuration, on good disks and TCP connections, without clients.
    fileprivate init(sound nodes: Int, seed: UInt64) {
        self.init(seed: seed)
        (self.nodes, self.clients, self.watchers) = (nodes, 0, 0)
        (self.network, self.disks) = (Network(), Disks())
        (self.core, self.snapshots) = (Core(), Snapshots())
        self.network.isOrdered = true
        self.network.delay = 50...300
        self.disks.fsync = 200...2_000
        self.disks.segmentBytes = 1 << 20
        self.core.adaptsTiming = true
        self.core.storageStallTimeouts = 16
        self.isUpgrade = false
        self.faults = []
        self.ambushPermille = self.ambushPermille.map { _ in 0 }
        self.crashIsSeenPermille = 1_000
        self.downTime = 3_600_000_000...3_600_000_000
        self.turnDelay = 0...200
    }
}
