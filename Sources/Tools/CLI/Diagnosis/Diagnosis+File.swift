internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The file of `cluster diagnose`.
///
/// Operators pass it on to others. It takes from each response only what cannot contain a secret or
/// the data of an organization.
extension Diagnosis: JSONAnswer {
    func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("created_at", self.time.rfc3339)
        json.member("program", ProgramVersion.value)
        json.member("missing", self.missing)
        json.name("nodes")
        json.beginArray()
        for node in self.answered { node.write(to: &json) }
        json.endArray()
        json.endObject()
    }

    /// Whether a file is empty, or begins as `write(to:)` begins a diagnosis.
    static func mayReplace(_ path: String) -> Bool {
        guard let start = Files.start(of: path, byteCount: 100) else { return false }
        let text = String(decoding: start, as: UTF8.self).filter { !$0.isWhitespace }
        return start.isEmpty
            || text.hasPrefix(#"{"created_at":""#) && text.contains(#"","program":{"#)
    }

    /// The gaps of all nodes.
    var missing: Value {
        .array(
            self.nodes.flatMap { node in
                node.gaps.map { gap -> Value in
                    [
                        "address": .string(node.address), "part": .string(gap.part),
                        "error": .string(gap.error.message),
                    ]
                }
            }
        )
    }
}

extension NodeDiagnosis {
    fileprivate func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("address", self.address)
        if let status = try? self.status.get() {
            json.member("format_level", status.formatLevel)
            json.name("status")
            status.write(to: &json)
        }
        if let health = try? self.health.get() { json.member("health", health.shareable) }
        if let disk = try? self.disk.get() {
            json.name("disk")
            disk.write(to: &json)
        }
        if let relays = try? self.relays.get() { json.member("relays", relays.shareable) }
        if let details = try? self.details.get() { json.member("details", details.shareable) }
        json.endObject()
    }
}

extension ClusterHealthResponse {
    /// The checks whose messages are only about nodes; that of `notifications` can quote a receiver.
    private static let quoted: Set = [
        "connection", "leader", "nodes", "disks", "clocks", "certificates", "links", "timing",
        "backups", "group", "events", "upgrade", "memory",
    ]

    fileprivate var shareable: Value {
        let checks = self.checks.map { check in
            Value.document([
                "name": .string(check.name), "status": .string(check.status.rawValue),
                "message": Self.quoted.contains(check.name) ? .string(check.message) : .null,
            ])
        }
        return ["status": .string(self.status.rawValue), "checks": .array(checks)]
    }
}

extension RelaysResponse {
    /// Leaves out environments, and only counts sidecars: organizations choose the names of both.
    fileprivate var shareable: Value {
        let regional = Dictionary(grouping: self.relays.filter(\.isCertified), by: \.name)
        let relays = regional.sorted { $0.key < $1.key }.map { name, rows in
            Value.document([
                "name": .string(name), "region": .string(rows[0].region),
                "version": .string(rows[0].version), "node": .whole(rows[0].node),
                "seen_at": .string(rows[0].seenAt.rfc3339), "environments": .whole(rows.count),
                "subscribers": .whole(rows.reduce(0) { $0 + Int($1.subscribers) }),
            ])
        }
        let sidecars = Set(self.relays.filter { !$0.isCertified }.map(\.id))
        return [
            "regional": .array(relays), "sidecars": .whole(sidecars.count),
            "omitted": .whole(self.omitted),
        ]
    }
}

extension DiagnoseResponse {
    fileprivate var shareable: Value {
        let lines = String(decoding: self.metrics, as: UTF8.self).split(separator: "\n")
        return .document([
            "version": .string(self.version),
            "commit": self.commit.isEmpty ? .null : .string(self.commit),
            "settings": (try? JSONReader.settings(Array(self.settings.utf8))) ?? .null,
            "metrics": .array(lines.filter { !$0.hasPrefix("#") }.map { .string(String($0)) }),
        ])
    }
}
