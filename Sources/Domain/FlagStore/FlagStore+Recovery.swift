package import Flags

extension FlagStore {
    /// The first revision of a cluster that continues after `last`; `nil` if no revisions are left.
    ///
    /// It follows from the time, so it is ahead of all lost revisions and session ids, including those
    /// of earlier restores of the same backup.
    package static func revision(resumingAfter last: Revision, at time: Timestamp) -> Revision? {
        let limit = FlagStoreLimits.resumedRevisionMax
        guard last.rawValue < limit else { return nil }
        let gap = FlagStoreLimits.recoveryRevisionGap
        let clock =
            min(UInt64(clamping: time.milliseconds), limit)
            * FlagStoreLimits.revisionsPerMillisecond
        if max(last.rawValue, gap) < clock, clock < limit { return Revision(clock) }
        // This clock or an earlier one is wrong. Its progress still separates two restores.
        return Revision(last.rawValue + gap + clock % (1_000 * gap))
    }

    /// Makes this the state of the new cluster `id`, and records that in the platform's history.
    ///
    /// `stamp.revision` MUST be greater than `applied`. Nodes of earlier clusters are told to stop only
    /// with `stopsOldNodes`.
    package mutating func resume(
        asCluster id: UInt64,
        stopsOldNodes: Bool,
        subject: String,
        details: Value,
        stamp: CommandStamp
    ) -> (recovery: ClusterState.Recovery, applied: Applied) {
        precondition(stamp.revision > self.applied && id != 0, "a recovery moves ahead, with an id")
        let recovery = ClusterState.Recovery(
            previousID: stopsOldNodes ? self.cluster.id : 0,
            kept: self.applied,
            resumed: stamp.revision
        )
        if !stopsOldNodes {
            for index in self.cluster.recoveries.indices {
                self.cluster.recoveries[index].previousID = 0
            }
        }
        // The only member runs this build.
        self.cluster.format = max(self.cluster.format, FormatLevel.epochs)
        self.cluster.id = id
        // The lost revisions belong to the new epoch, so watches that saw them start again.
        self.cluster.begin(id, at: Revision(self.applied.rawValue + 1))
        self.cluster.recoveries =
            self.cluster.recoveries.suffix(FlagStoreLimits.recoveriesMax - 1) + [recovery]
        self.applied = stamp.revision
        self.time = max(self.time, stamp.time)
        let after = Value.document(recovery.document, and: details)
        let row = self.history(.cluster, subject, of: "", .create, after: after, stamp)
        let stopped = self.stopOverdueSets(stamp)
        let applied = Applied(
            outcome: .done(stamp.revision),
            isDuplicate: false,
            effects: [.cluster(self.cluster), row] + stopped,
            session: nil,
            expiredSessions: [],
            time: self.time
        )
        return (recovery, applied)
    }

    /// Rejects a command that is based on a revision that was lost in a recovery.
    func rejectLostBase(_ stamp: CommandStamp) throws(Refusal) {
        guard let base = stamp.basedOn,
            self.cluster.recoveries.contains(where: { $0.kept < base && base < $0.resumed })
        else { return }
        throw Refusal(code: .stale, message: .baseLost(base))
    }
}
