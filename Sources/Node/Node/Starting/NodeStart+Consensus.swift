internal import BanderaWire
internal import PeerProtocol
internal import Raft
internal import Replica

/// What the configuration file means for the core and the replica.
extension NodeStart {
    func raftConfiguration(_ recovery: Recovery) throws(NodeError) -> RaftConfiguration {
        let configuration = self.configuration
        let timing = configuration.timing
        var raft = RaftConfiguration(
            id: configuration.node,
            // A node that joins waits until a leader adds it.
            voters: configuration.founders.map(\.id),
            heartbeatInterval: timing.heartbeat,
            electionTimeoutMin: timing.electionMin,
            electionTimeoutMax: timing.electionMax,
            electionDelay: self.directory(recovery).electionDelay(of: configuration.node),
            leaseDuration: configuration.reads.leaseMilliseconds,
            restartHold: timing.electionMin,
            clockDriftPermille: configuration.reads.clockDriftPermille,
            storageStallMax: max(NodeLimits.storageStallMilliseconds, timing.electionMax),
            seed: UInt64.random(in: 1...UInt64.max)
        )
        raft.cachedBytesMax = ContainerLimits.current.cacheBytes
        do throws(RaftError) {
            return try raft.validated()
        } catch {
            throw NodeError(.configuration, "configuration: \(error)")
        }
    }

    func replicaConfiguration(
        _ recovery: Recovery,
        incarnation: UInt64
    ) -> ReplicaConfiguration {
        var local = self.configuration.local
        local.diskID = recovery.diskID
        var replica =
            self.configuration.join
            ? ReplicaConfiguration(
                joining: local,
                peers: self.configuration.members.filter { $0.id != local.id },
                incarnation: incarnation
            )
            : ReplicaConfiguration(
                members: self.configuration.founders,
                local: local.id,
                incarnation: incarnation,
                diskID: recovery.diskID
            )
        replica.formatMax = self.environment.formatMax
        replica.startNumber = recovery.startNumber
        replica.adaptsTiming = self.configuration.timing.adapts
        replica.webURL = self.configuration.web?.ownURL(of: local) ?? ""
        replica.compaction = self.configuration.compaction
        replica.snapshotBytesPerSecond = self.configuration.snapshotBytesPerSecond
        replica.partialSnapshot = recovery.partial
        if self.environment.process != nil {
            CrashNote.install()
            replica.willApply = { CrashNote.note($0) }
        }
        return replica
    }

    /// Who is who by the log, or else by the configuration.
    private func directory(_ recovery: Recovery) -> Directory {
        guard let newest = recovery.log.memberships.last, !newest.context.isEmpty,
            let directory = try? Directory.decode(newest.context)
        else { return Directory(members: self.configuration.members) }
        return directory
    }
}
