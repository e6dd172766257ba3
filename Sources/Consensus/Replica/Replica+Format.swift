internal import FlagStore
internal import Flags
internal import PeerProtocol
internal import Raft

/// The format level that the cluster writes by, and the epochs of its log, see ``FormatLevel``.
extension Replica {
    /// The leader's next step towards a higher level: it raises the level, or changes the countdown.
    ///
    /// A member that is down may come back with an older build, so it is waited for.
    func formatCommand(at time: Timestamp) -> Command? {
        let next = self.store.cluster.format + 1
        guard next <= self.configuration.formatMax else { return nil }
        let members = self.raft.membership.configuration.members
        let raise = ClusterCommand(.raiseFormat(to: next, epoch: self.configuration.incarnation))
        guard next > FormatLevel.immediateMax, !self.isFounder else {
            return members.allSatisfy { self.knows(next, $0) } ? .cluster(raise) : nil
        }
        // An upgrade that skips a version waits once, for the highest level of all members.
        let level = members.compactMap { self.links[$0]?.format }.reduce(
            self.configuration.formatMax,
            min
        )
        let isSupported = members.allSatisfy { self.knows(level, $0) }
        let countdown = UpgradeCountdown(in: self.store)
        if let countdown, countdown.level > level {
            return UpgradeCountdown.command(ending: nil, for: countdown.level)
        }
        guard level >= next else { return nil }
        // A later end was set while the clocks were ahead.
        let latest = time.advanced(by: self.configuration.finalizationMilliseconds)
        guard let countdown, countdown.level == level, countdown.end <= latest else {
            return isSupported ? UpgradeCountdown.command(ending: latest, for: level) : nil
        }
        guard countdown.isConfirmed else {
            return UpgradeCountdown.command(ending: countdown.end, for: level)
        }
        return isSupported && countdown.end <= time ? .cluster(raise) : nil
    }

    /// Whether a node's build said that it knows a level, on the connection that is open now.
    private func knows(_ format: UInt32, _ node: NodeID) -> Bool {
        if node == self.configuration.local.id { return true }
        guard let link = self.links[node], link.isUp else { return false }
        return (link.format ?? 0) >= format
    }

    /// Whether a node can read what is in the log.
    ///
    /// One that is added with an older build would pass over what it does not know, and hold
    /// something else than the others for good. So it is sent nothing.
    func canFollow(_ node: NodeID) -> Bool {
        guard self.store.cluster.format > FormatLevel.first, let index = self.links.index(of: node)
        else {
            return true
        }
        return (self.links.links[index].format ?? 0) >= self.store.cluster.format
    }

    /// Whether a node said that its build is older than what the log holds.
    func isOlderBuild(_ node: NodeID) -> Bool {
        self.links[node]?.format.map { $0 < self.store.cluster.format } ?? false
    }

    /// From level 2 on a leader's first entry names its process.
    mutating func followFormat() {
        self.outboxes.clusterID = self.store.cluster.id
        guard self.store.cluster.format >= FormatLevel.epochs else { return }
        self.raft.leadershipMark = unsafe withUnsafeBytes(
            of: self.configuration.incarnation.littleEndian
        ) { unsafe Array($0) }
    }

    /// Notes who began to lead, if the entry says so.
    mutating func applyNoOp(_ payload: [UInt8], at revision: Revision) {
        guard let applied = self.store.applyNoOp(payload, at: revision) else { return }
        self.unrecorded.append(AppliedRecord(revision: revision, applied: applied))
    }
}
