internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import NIOCore
internal import NIOPosix
internal import Raft
internal import Synchronization

/// What a node whose configuration allows drills can be asked to suffer.
///
/// Its faults reach the node through its ``NodeEnvironment``. A node that does not allow drills has no
/// such object, and nothing asks for faults there.
package final class DrillFaults: Sendable {
    private struct State {
        var faults = ActiveFaults()
        /// One for each peer that was dialled, with the configured distance.
        var switches: [UInt64: (link: LinkSwitch, roundTrip: TimeAmount)] = [:]
        var timer: Scheduled<Void>?
        var snapshots: UInt32 = 0
        var compacted = LogIndex.zero
    }

    private let clock: NodeClock
    private let process: NodeProcess?
    /// The node's data folder.
    private let folder: String
    private let roundTrips: [String: UInt32]
    private let left: DrillRemains
    private let state = Mutex(State())

    /// - Parameters:
    ///   - folder: the node's data folder.
    ///   - roundTrips: the simulated distance of regions, as in the configuration.
    ///   - left: what the last drill has left for this start.
    init(
        _ environment: NodeEnvironment,
        in folder: String,
        roundTrips: [String: UInt32],
        left: DrillRemains
    ) {
        self.clock = environment.clock
        self.process = environment.process
        self.folder = folder
        self.roundTrips = roundTrips
        self.left = left
    }

    /// The environment with the faults in it.
    func environment(over base: NodeEnvironment) -> NodeEnvironment {
        var environment = base
        environment.clock = NodeClock(
            monotonicNanoseconds: base.clock.monotonicNanoseconds,
            wallMilliseconds: {
                base.clock.wallMilliseconds() + self.ask { $0.clockAhead(now: $1) }
            }
        )
        environment.disk = { step, path throws(NodeEnvironment.DiskFault) in
            switch step {
            case .synchronize:
                // What was written has its place, also on a full disk.
                let delay = self.ask { $0.diskDelay(now: $1) }
                if delay > 0 { NodeProcess.sleep(milliseconds: delay) }
            case .write:
                if self.ask({ $0.isDiskFull(now: $1) }) { throw .full }
            }
            try base.disk?(step, path)
        }
        environment.route = { peer, address in
            self.ask { $0.isCut(peer, now: $1) } ? nil : base.route(peer, address)
        }
        environment.linkSwitch = { self.linkSwitch(of: $0, in: $1) }
        return environment
    }

    /// Delays a client's connection by the simulated distance of its region.
    func place(_ connection: ServerConnection) {
        let conditions = LinkConditions(roundTrip: self.roundTrip(to: connection.settings.region))
        if !conditions.isClear { connection.route(through: LinkSwitch(conditions)) }
    }

    /// Whether a fault is under way.
    func suffers(_ fault: NodeFault) -> Bool { self.ask { $0.faults($1).contains(fault) } }

    /// A snapshot from another node was installed.
    func countSnapshot() { self.state.withLock { $0.snapshots += 1 } }

    /// The log begins after this entry.
    func logCompacted(through index: LogIndex) { self.state.withLock { $0.compacted = index } }

    /// Begins a fault, or ends all.
    ///
    /// - Returns: for a fault of the process, the function that begins it; call it after answering.
    func inject(
        _ fault: NodeFault,
        milliseconds: UInt32
    ) throws(NodeError) -> (@Sendable () -> Void)? {
        guard fault.concernsProcess else {
            let now = self.now
            self.state.withLock { state in
                if fault == .end {
                    state.faults.end()
                } else if fault != .none {
                    state.faults.begin(fault, until: now + UInt64(milliseconds), now: now)
                }
            }
            if fault == .end { self.left.end() }
            self.followLinks()
            return nil
        }
        guard let process = self.process else {
            throw NodeError(.configuration, "this node shares its process with others")
        }
        if fault == .pause { return { process.pause(milliseconds) } }
        let end = self.clock.wallMilliseconds() + Int64(milliseconds)
        try HeldStart(after: fault, until: end).write(to: self.folder)
        return { process.restart(fault == .restart) }
    }

    /// How the node is, for who rehearses.
    func report(of node: UInt64) -> InjectResponse {
        let (snapshots, compacted) = self.state.withLock { ($0.snapshots, $0.compacted) }
        return InjectResponse(
            node: node,
            process: NodeProcess.id,
            snapshots: snapshots,
            finding: self.left.finding,
            compacted: Revision(compacted.rawValue)
        )
    }

    private var now: UInt64 { self.clock.monotonicNanoseconds() / 1_000_000 }

    private func ask<Answer: Sendable>(_ question: (ActiveFaults, UInt64) -> Answer) -> Answer {
        let now = self.now
        return self.state.withLock { question($0.faults, now) }
    }

    private func roundTrip(to region: String) -> TimeAmount {
        .milliseconds(Int64(self.roundTrips[region.uppercased()] ?? 0))
    }

    private func linkSwitch(of peer: UInt64, in region: String) -> LinkSwitch {
        defer { self.followLinks() }
        return self.state.withLock { state in
            let link = state.switches[peer]?.link ?? LinkSwitch()
            state.switches[peer] = (link, self.roundTrip(to: region))
            return link
        }
    }

    /// Has the connections go by the faults that there are now, and again when the next one ends.
    private func followLinks() {
        let now = self.now
        self.state.withLock { state in
            for (peer, (link, roundTrip)) in state.switches {
                var conditions = state.faults.conditions(of: peer, now: now)
                conditions.roundTrip += roundTrip
                link.set(conditions)
            }
            state.timer?.cancel()
            state.timer = state.faults.nextEnd(now: now).map { end in
                MultiThreadedEventLoopGroup.singleton.next().scheduleTask(
                    in: .milliseconds(Int64(end - now) + 1)
                ) { self.followLinks() }
            }
        }
    }
}
