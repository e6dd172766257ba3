internal import BanderaClientProtocol
internal import Flags
internal import Node

extension ClusterRendering {
    /// The status, followed by the expiry of the nodes' certificates, by node ID.
    static func document(
        _ status: StatusResponse,
        expiries: [UInt64: Timestamp],
        disks: [UInt64: DiskUseResponse]
    ) -> Document {
        let now = status.clusterTime ?? SystemClock.now
        let sorted = expiries.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
        func isSoon(_ end: Timestamp) -> Bool {
            end.milliseconds(since: now) <= ExpiryNotices.firstNoticeSeconds * 1_000
        }
        func when(_ end: Timestamp) -> String {
            "\(end.rfc3339) (\(RemainingTime.text(until: end, now: now)))"
        }
        var lines = sorted.filter { isSoon($0.value) }.map { id, end in
            "The certificate of node \(id) expires at \(when(end)). Renew it with 'bandera "
                + "certificates renew node \(id)'."
        }
        if lines.isEmpty, let (id, end) = sorted.first {
            lines.append("Next certificate expiry: node \(id), \(when(end)).")
        }
        // Only operators receive the addresses of nodes.
        let unread = status.nodes.filter { !$0.clientAddress.isEmpty && expiries[$0.id] == nil }
        if !unread.isEmpty {
            lines.append(
                "Certificate expiry is unknown for \(Texts.nodes(unread.map(\.id))): no connection."
            )
        }
        return Document(
            text: ([self.document(status).text] + self.lines(disks) + lines).joined(separator: "\n")
        ) {
            json in
            json.beginObject()
            status.writeMembers(to: &json)
            self.write(disks, to: &json)
            json.name("certificates")
            json.beginArray()
            for (id, end) in sorted {
                json.beginObject()
                json.member("node", id)
                json.member("not_after", end.rfc3339)
                json.member("expires_soon", isSoon(end))
                json.endObject()
            }
            json.endArray()
            json.endObject()
        }
    }
}
