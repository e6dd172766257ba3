package import Flags

extension FlagStore {
    /// Does what concerns the cluster as a whole.
    mutating func change(
        _ command: ClusterCommand,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        switch command.kind {
        case .raiseFormat(let level, let epoch):
            guard level == self.cluster.format + 1 else {
                throw Refusal(
                    code: .illegalTransition,
                    message: "the cluster's format level is \(self.cluster.format), and levels are "
                        + "raised one by one, not to \(level)"
                )
            }
            // An upgrade deletes no usage: only a cluster without data gets the shorter default.
            if level == FormatLevel.fourth, !self.tenants.isEmpty {
                self.cluster.ownRetention = self.cluster.retention
            }
            self.cluster.format = level
            if self.cluster.id == 0 { self.cluster.id = epoch }
            self.cluster.begin(epoch, at: stamp.revision)
            var effects = [Effect.cluster(self.cluster)]
            // Removals before this level were not recorded.
            for environment in self.environments() where level == FormatLevel.events {
                effects += self.noteRemoval(in: environment.id, at: stamp.revision)
            }
            return effects
        case .notifications(let change): return try self.change(change, stamp)
        case .signIn(let change): return try self.change(change, stamp)
        case .correctTime: return self.correctTime(stamp)
        case .revokeCertificates(let certificates, let terms):
            return try self.revoke(certificates, terms, stamp)
        }
    }

    /// Notes that a leader's process began to write at `revision`, which MUST follow `applied`.
    package mutating func beginEpoch(_ epoch: UInt64, at revision: Revision) -> Applied? {
        self.skip(to: revision)
        let before = self.cluster
        self.cluster.begin(epoch, at: revision)
        guard self.cluster != before else { return nil }
        return Applied(
            outcome: .done(revision),
            isDuplicate: false,
            effects: [.cluster(self.cluster)],
            session: nil,
            expiredSessions: [],
            time: self.time
        )
    }
}
