package import Flags

/// The progress of an upgrade, in the words that every door shows.
extension StatusResponse {
    /// The format level of the cluster.
    package var formatLevel: UInt32 { max(self.format, FormatLevel.first) }

    /// The format level, and the state of an unfinished upgrade.
    package var formatState: Phrase { self.upgradeState ?? .formatLevelIs(self.formatLevel) }

    /// Whether an upgrade waits only for its finalization.
    package var canFinalizeUpgrade: Bool {
        (FormatLevel.immediateMax..<FormatLevel.newest).contains(self.formatLevel)
            && self.nodes.obstacle(toFormat: FormatLevel.newest) == nil
    }

    /// `nil` unless a node supports a higher format level than the cluster has.
    package var upgradeState: Phrase? {
        let (level, next) = (self.formatLevel, self.nodes.map(\.formatMax).max() ?? 0)
        guard next > level else { return nil }
        if let obstacle = self.nodes.obstacle(toFormat: next) {
            return .upgradeInProgress(level, obstacle)
        }
        guard let time = self.finalizesAt else { return .upgradeIsReady(level, next) }
        return .upgradeWaits(level, next, time.rfc3339)
    }
}

extension [NodeStatus] {
    /// The reason why a cluster of these nodes cannot get a format level; `nil` if it can.
    ///
    /// An unreachable node may come back with an earlier version.
    package func obstacle(toFormat level: UInt32) -> Phrase? {
        if let node = self.first(where: { $0.health == .unreachable }) {
            return .nodeIsUnreachable(node.id)
        }
        return self.first { $0.formatMax < level }.map { .nodeIsOlder($0.id) }
    }
}
