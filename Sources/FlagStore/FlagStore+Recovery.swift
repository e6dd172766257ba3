package import Flags

extension FlagStore {
    /// The first revision of a cluster that continues after `last`; `nil` if no revisions are left.
    ///
    /// It is far ahead, so that no lost revision or session id is used again, and clients never see
    /// revisions decrease. The time separates two restores of the same backup.
    package static func revision(resumingAfter last: Revision, at time: Timestamp) -> Revision? {
        let limit = FlagStoreLimits.resumedRevisionMax
        guard last.rawValue < limit else { return nil }
        let clock = min(UInt64(clamping: time.milliseconds), limit)
        return Revision(max(last.rawValue + FlagStoreLimits.recoveryRevisionGap, clock))
    }

    /// Makes this the state of the new cluster `id`, and records that in the platform's history.
    ///
    /// `stamp.revision` MUST be greater than `applied`.
    package mutating func resume(
        asCluster id: UInt64,
        subject: String,
        details: Value,
        stamp: CommandStamp
    ) -> (recovery: ClusterState.Recovery, applied: Applied) {
        precondition(stamp.revision > self.applied && id != 0, "a recovery moves ahead, with an id")
        let recovery = ClusterState.Recovery(
            previousID: self.cluster.id,
            kept: self.applied,
            resumed: stamp.revision
        )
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
        let applied = Applied(
            outcome: .done(stamp.revision),
            isDuplicate: false,
            effects: [.cluster(self.cluster), row],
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
        throw Refusal(
            code: .stale,
            message: "revision \(base) was lost in a recovery of the cluster: read the object again"
        )
    }
}
