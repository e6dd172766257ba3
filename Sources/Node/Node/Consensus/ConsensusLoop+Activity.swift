internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Measurement
internal import Operations
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

/// The state with which a node measures the uptime and the pushes.
struct NodeActivity {
    var meter = UptimeMeter()
    var pushes = PushHistory()
    /// The replicated record, decoded once for each revision.
    fileprivate var stored: (revision: Revision, record: UptimeRecord?) = (.zero, nil)
    /// By the monotonic clock.
    fileprivate var nextObservation: UInt64 = 0
    fileprivate var nextCount: UInt64 = 0
    fileprivate var watches = 0
    fileprivate var slowestPushNanoseconds: UInt64 = 0
    fileprivate var certificateEnd: Int64 = 0
}

extension ConsensusLoop {
    /// Observes the cluster when that is due, and writes the uptime if the meter asks for it.
    func measureActivity(_ tick: Tick, _ ports: Ports) {
        guard tick.rawValue >= self.activity.nextObservation else { return }
        self.activity.nextObservation = tick.rawValue + NodeLimits.uptimeMilliseconds
        let views = self.replica.nodes(tick)
        let now = self.time.now
        self.activity.pushes.observe(views, now: now)
        if self.replica.store.cluster.format >= FormatLevel.events {
            self.measureUptime(views, now: now, tick, ports)
        }
        if tick.rawValue >= self.activity.nextCount {
            self.activity.nextCount = tick.rawValue + NodeLimits.activityMilliseconds
            let loops = ports.metrics.loops.withLock { $0 }
            self.activity.watches = loops.map(\.counts).reduce(0) {
                $0 + $1.watchesOpened - $1.watchesEnded
            }
            self.activity.slowestPushNanoseconds = loops.map { $0.pushes.takeLongest() }.max() ?? 0
            let own = ports.certificates.validities.first { $0.name == "node" }
            self.activity.certificateEnd = (own?.end ?? 0) * 1_000
            let time = self.activity.meter.durableTime
            if time > 0 { ports.uptimeFile.write(time) }
        }
        self.replica.activity = Vitals.Activity(
            outageStart: self.activity.meter.outageStart,
            watches: UInt64(clamping: self.activity.watches),
            slowestPushMicroseconds: self.activity.slowestPushNanoseconds / 1_000
        )
        self.replica.activity?.certificateEnd = self.activity.certificateEnd
        self.replica.activity?.events = ports.events.vitals
        self.replica.activity?.version = ProductVersion.text
        self.replica.activity?.isMemoryLow = ports.admission.readings.isMemoryLow
        let isPeerMemoryLow = views.contains {
            $0.member.id != self.replica.raft.id && $0.isVoter && $0.isReachable
                && $0.vitals?.activity?.isMemoryLow == true
        }
        ports.admission.note { $0.isPeerMemoryLow = isPeerMemoryLow }
    }

    private func measureUptime(
        _ views: [NodeView],
        now: Timestamp,
        _ tick: Tick,
        _ ports: Ports
    ) {
        let revision = UptimeRecord.resource(in: self.replica.store)?.revision ?? .zero
        if revision != self.activity.stored.revision {
            self.activity.stored = (revision, UptimeRecord(in: self.replica.store))
        }
        var seen = UptimeObservation(
            now: now.milliseconds,
            elapsed: Int64(clamping: tick.rawValue),
            node: self.replica.raft.id.rawValue,
            term: self.replica.raft.term.rawValue
        )
        seen.isLeading = self.revisionsWhileLeading != nil
        seen.read(views, leader: self.replica.raft.leader)
        let stored = self.activity.stored.record
        guard let record = self.activity.meter.observe(seen, stored: stored) else { return }
        ports.write(WriteRequest(command: record.command(replacing: revision)))
    }
}
