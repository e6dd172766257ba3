internal import Backups
internal import Events
internal import Flags
internal import Raft
internal import Replica

extension NodeConfiguration {
    /// The settings in effect that an operator can pass on to others.
    ///
    /// This is an allow-list: of paths, URLs, tokens and the settings of organizations, it has at most the number.
    var shareableSettings: Value {
        let limits = ContainerLimits.current
        return .document([
            "cluster": .string(self.cluster),
            "node": .whole(self.node.rawValue),
            "members": .whole(self.members.count),
            "join": .bool(self.join),
            "group": self.group.map { ["replace_lost": .bool($0.replacesLost)] } ?? .null,
            "listen": .document([
                "peer": self.listen.peer.map(Value.string) ?? .null,
                "client": self.listen.client.map(Value.string) ?? .null,
            ]),
            "probes": self.probesAddress.map { ["address": .string($0)] } ?? .null,
            "web": self.web?.shareableSettings ?? .null,
            "client_threads": .whole(self.clientThreads),
            "timing": self.timing.shareableSettings,
            "reads": [
                "lease_ms": .whole(self.reads.leaseMilliseconds),
                "clock_drift_permille": .whole(self.reads.clockDriftPermille),
            ],
            "compaction": self.compaction.shareableSettings,
            "snapshots": ["bytes_per_second": .whole(self.snapshotBytesPerSecond)],
            "backup": self.backup.map {
                ["interval_ms": .whole($0.intervalMilliseconds), "keep": .whole($0.keep)]
            } ?? .null,
            "events": self.events.shareableSettings,
            "drills": .bool(self.allowsDrills),
            "tokens": .whole(self.tokens.count),
            "container": .document([
                "memory_bytes": limits.memoryBytes.map { .whole($0) } ?? .null,
                "millicores": limits.millicores.map { .whole($0) } ?? .null,
            ]),
        ])
    }
}

extension NodeConfiguration.Web {
    fileprivate var shareableSettings: Value {
        [
            "address": .string(self.address), "tls": .bool(self.certificate != nil),
            "allow_plaintext": .bool(self.allowsPlaintext),
            "trusted_proxies": .array(self.trustedProxies.map(Value.string)),
            "providers": .whole(self.providers.count),
        ]
    }
}

extension NodeConfiguration.Timing {
    fileprivate var shareableSettings: Value {
        [
            "heartbeat_ms": .whole(self.heartbeat), "election_ms_min": .whole(self.electionMin),
            "election_ms_max": .whole(self.electionMax), "automatic": .bool(self.adapts),
        ]
    }
}

extension CompactionPolicy {
    fileprivate var shareableSettings: Value {
        [
            "tail_entries": .whole(self.tailEntries), "tail_bytes": .whole(self.tailBytes),
            "step_entries": .whole(self.stepEntries), "step_bytes": .whole(self.stepBytes),
            "retention_seconds": .whole(self.retentionSeconds),
        ]
    }
}

extension EventSettings {
    fileprivate var shareableSettings: Value {
        [
            "storage": .string(self.storage.rawValue), "bytes_max": .whole(self.quotas.bytes),
            "organization_bytes_max": .whole(self.quotas.organizationBytes),
            "organization_events_per_day": .whole(self.quotas.organizationEventsPerDay),
        ]
    }
}
