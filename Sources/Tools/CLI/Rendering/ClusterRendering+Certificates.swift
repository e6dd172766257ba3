internal import BanderaClientProtocol
internal import Flags
internal import Operations

extension ClusterRendering {
    /// The status, followed by the expiry of the nodes' certificates, by node ID.
    static func document(
        _ status: StatusResponse,
        expiries: [UInt64: Timestamp],
        disks: [UInt64: DiskUseResponse],
        relays: RelaysResponse? = nil
    ) -> Document {
        let now = status.clusterTime ?? SystemClock.now
        let sorted = expiries.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
        var lines = CertificateExpiry.warnings(expiries, now: now)
        if lines.isEmpty, let (id, end) = sorted.first {
            lines.append(
                "Next certificate expiry: node \(id), \(CertificateExpiry.text(end, now: now))."
            )
        }
        // Only operators receive the addresses of nodes.
        let unread = status.nodes.filter { !$0.clientAddress.isEmpty && expiries[$0.id] == nil }
        if !unread.isEmpty {
            lines.append(
                "Certificate expiry is unknown for \(Texts.nodes(unread.map(\.id))): no connection."
            )
        }
        if let summary = relays?.summary { lines.insert(summary, at: 0) }
        lines = [self.document(status).text] + self.details(status) + self.lines(disks) + lines
        return Document(text: lines.joined(separator: "\n")) { json in
            json.beginObject()
            status.writeMembers(to: &json)
            self.write(disks, to: &json)
            json.name("certificates")
            json.beginArray()
            for (id, end) in sorted {
                json.beginObject()
                json.member("node", id)
                json.member("not_after", end.rfc3339)
                json.member("expires_soon", CertificateExpiry.isSoon(end, now: now))
                json.endObject()
            }
            json.endArray()
            json.endObject()
        }
    }
}
