package import Flags

extension StatusResponse: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        self.writeMembers(to: &json)
        json.endObject()
    }

    /// Writes the members of the status into an open object.
    package func writeMembers(to json: inout JSONWriter) {
        json.member("cluster", self.cluster)
        json.member("leader", self.leader)
        json.member("answered_by", self.answeredBy)
        json.member("log_appends", self.logAppends)
        json.member("log_entries", self.logEntries)
        json.name("time")
        json.time(self.clusterTime)
        json.name("replicated_time")
        json.time(self.clusterTime == nil ? nil : self.replicated)
        json.member("nodes", self.nodes)
        json.members("links", self.links) { link, json in
            json.beginObject()
            json.member("first", link.first)
            json.member("second", link.second)
            json.member("state", link.state)
            json.member("round_trip_us", link.isMeasured ? link.roundTripMicroseconds : nil)
            json.endObject()
        }
        self.writeBackups(to: &json)
        json.member("drill", self.drill.isEmpty ? nil : self.drill)
        json.members("findings", self.findings) { finding, json in
            json.beginObject()
            json.member("check", finding.check.rawValue)
            json.member("status", finding.isCritical ? "critical" : "warning")
            json.member("message", finding.text(in: .english))
            json.endObject()
        }
        json.member("format_level", self.formatLevel)
        json.member("finalizes_at", self.finalizesAt)
    }

    private func writeBackups(to json: inout JSONWriter) {
        json.name("backups")
        guard let backups = BackupSummary(self.nodes) else { return json.null() }
        json.beginObject()
        json.member("configured", !backups.scheduled.isEmpty)
        json.member("interval_ms", backups.scheduled.isEmpty ? nil : backups.intervalMilliseconds)
        json.member("newest_at", backups.newest)
        json.member("age_ms", backups.age(at: self.reportedAt))
        json.member("overdue", backups.isOverdue(at: self.reportedAt))
        json.members("failing_nodes", backups.failing) { node, json in json.integer(node) }
        json.endObject()
    }

    /// The cluster's time; `nil` if the node does not report it.
    package var clusterTime: Timestamp? {
        self.time > 0 ? Timestamp(milliseconds: self.time) : nil
    }

    /// The latest time of any command.
    package var replicated: Timestamp { Timestamp(milliseconds: self.replicatedTime) }
}

extension NodeStatus: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("id", self.id)
        json.member("name", self.name)
        json.member("region", self.region)
        json.member("zone", self.zone)
        json.member("role", self.role.rawValue)
        json.member("term", self.term)
        json.member("commit", self.commit)
        json.member("applied", self.applied)
        // Scripts compare the health, so the cause has its own member.
        json.member("health", self.health.rawValue)
        json.member("condition", self.condition == .unknown ? nil : self.condition.rawValue)
        json.member("client_address", self.clientAddress)
        json.member("peer_address", self.peerAddress)
        // Always a number: some languages read null as 0, which means "just now".
        json.member("last_heard_ms", self.lastHeardMilliseconds)
        json.member("heard", self.wasHeard)
        json.member("clock_ahead_ms", self.clockAheadMilliseconds)
        json.member("snapshot_bytes", self.snapshotBytes)
        json.member("snapshot_received_bytes", self.snapshotReceivedBytes)
        json.name("timing")
        if let timing = self.timing { timing.write(to: &json) } else { json.null() }
        json.member("version", self.version.isEmpty ? nil : self.version)
        json.member("format_level_max", self.formatMax == 0 ? nil : UInt64(self.formatMax))
        guard let load = self.load else { return json.endObject() }
        json.member("subscribers", load.subscribers)
        json.members("pushes", load.pushes) { minute, json in
            json.beginObject()
            json.member("start", minute.start)
            json.member("slowest_us", minute.slowestMicroseconds)
            json.endObject()
        }
        json.endObject()
    }

    /// Whether the node that answered has ever received a message from this one.
    package var wasHeard: Bool { self.lastHeardMilliseconds != .max }
}

extension NodeTiming: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("heartbeat_ms", self.heartbeatMilliseconds)
        json.member("election_ms", self.electionMilliseconds)
        json.member("configured", self.isConfigured)
        json.member("too_short", self.isTooShort)
        json.endObject()
    }
}

extension NodeLink {
    /// `up`, `broken`, or `down` if one end is lost or the failure is new.
    package var state: String { self.isBroken ? "broken" : self.isUp ? "up" : "down" }

    /// Whether it has a round trip.
    package var isMeasured: Bool { self.roundTripMicroseconds > 0 }
}

/// The result of a change of the cluster's members.
package struct ClusterChangeAnswer: JSONAnswer {
    package let command: ClusterAction
    package let response: AdministerResponse

    package init(_ command: ClusterAction, _ response: AdministerResponse) {
        self.command = command
        self.response = response
    }

    package func write(to json: inout JSONWriter) {
        json.beginObject()
        self.command.writeMembers(to: &json)
        json.member("revision", self.response.revision.rawValue)
        json.member("leader", self.response.leader)
        if !self.response.warnings.isEmpty { json.member("warnings", self.response.warnings) }
        json.endObject()
    }
}

extension AdministerRequest {
    package func document(of answer: AdministerResponse) -> ClusterChangeAnswer {
        ClusterChangeAnswer(self.command, answer)
    }
}

extension ClusterAction {
    /// Writes the action and the nodes that it is about.
    package func writeMembers(to json: inout JSONWriter) {
        switch self {
        case .add(let member):
            json.member("action", "add")
            json.member("id", member.id)
        case .promote(let id):
            json.member("action", "promote")
            json.member("id", id)
        case .remove(let id):
            json.member("action", "remove")
            json.member("id", id)
        case .replace(let old, let new):
            json.member("action", "replace")
            json.member("id", new)
            json.member("replaces", old)
        case .transfer: json.member("action", "transfer")
        }
    }
}

extension StateHashResponse: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("revision", self.revision.rawValue)
        json.member("digest", Self.digits(of: self.hash))
        json.member("node", self.node)
        json.endObject()
    }

    /// A digest as 16 hexadecimal digits: JSON's numbers cannot hold every one.
    package static func digits(of hash: UInt64) -> String {
        let digits = String(hash, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }
}
