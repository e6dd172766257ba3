package import BanderaClientProtocol
internal import Flags

// The words that the health checks share with `bandera cluster status`.

extension StatusResponse {
    /// By how many milliseconds the replicated time is ahead of the cluster's; 0 when it is not.
    package var replicatedAhead: Int64 {
        self.clusterTime.map { max(0, self.replicated.milliseconds(since: $0)) } ?? 0
    }

    /// Warnings about wrong clocks and the replicated time.
    package var clockWarnings: [String] {
        let heard = self.nodes.filter { $0.health == .healthy || $0.health == .lagging }
        let difference = heard.map(\.clockAheadMilliseconds.magnitude).max() ?? 0
        if heard.count == 2, difference >= HealthLimits.clockDifferenceMin {
            return [
                "The clocks of nodes \(heard[0].id), \(heard[1].id) differ by \(difference / 1_000) "
                    + "s. With two nodes, the cluster cannot determine which clock is wrong: "
                    + "check both before you correct one."
            ]
        }
        var lines = self.nodes
            .filter { $0.clockAheadMilliseconds.magnitude >= HealthLimits.clockDifferenceMin }
            .map(\.clockWarning)
        if self.replicatedAhead >= HealthLimits.clockDifferenceMin {
            lines.append(
                "The replicated time is \(self.replicatedAhead / 1_000) s ahead of the "
                    + "cluster's time. See 'bandera help cluster correct-time'."
            )
        }
        return lines
    }
}

extension NodeStatus {
    /// The cause if it is known, because it is more useful than `lagging`.
    package var healthText: String {
        guard self.condition == .unknown else { return self.condition.rawValue }
        guard self.snapshotBytes > 0 else { return self.health.rawValue }
        let share = min(1, Double(self.snapshotReceivedBytes) / Double(self.snapshotBytes))
        return "snapshot \(Int(share * 100))%"
    }

    fileprivate var clockWarning: String {
        let seconds = self.clockAheadMilliseconds.magnitude / 1_000
        let direction = self.clockAheadMilliseconds < 0 ? "behind" : "ahead of"
        return "The clock of node \(self.id) is \(seconds) s \(direction) the cluster's time. "
            + "Correct it, and check that NTP runs on that machine."
    }
}

extension NodeTiming {
    /// The heartbeat and the election timeout.
    package var text: String {
        "heartbeat \(self.heartbeatMilliseconds) ms, election timeout "
            + "\(self.electionMilliseconds) ms (\(self.isConfigured ? "configured" : "automatic"))"
    }
}

extension NodeLink {
    /// Such as `0.4 ms` or `70 ms`.
    package var roundTripText: String {
        let tenths = self.roundTripMicroseconds / 100
        return tenths < 100 ? "\(tenths / 10).\(tenths % 10) ms" : "\(tenths / 10) ms"
    }
}
