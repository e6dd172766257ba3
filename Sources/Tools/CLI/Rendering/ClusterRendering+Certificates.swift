internal import BanderaClientProtocol
internal import Flags
internal import Node

extension ClusterRendering {
    /// A sentence for each certificate that expires soon, the earliest first.
    static func certificateWarnings(
        _ status: StatusResponse,
        expiries: [UInt64: Timestamp]
    ) -> [String] {
        let now = status.clusterTime ?? SystemClock.now
        let soon = expiries.filter { self.isSoon($0.value, now: now) }
        return soon.sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map { id, end in
            "The certificate of node \(id) expires at \(self.expiry(end, now: now)). Renew it with "
                + "'bandera certificates renew node \(id)'."
        }
    }

    private static func isSoon(_ end: Timestamp, now: Timestamp) -> Bool {
        end.milliseconds(since: now) <= ExpiryNotices.firstNoticeSeconds * 1_000
    }

    private static func expiry(_ end: Timestamp, now: Timestamp) -> String {
        "\(end.rfc3339) (\(RemainingTime.text(until: end, now: now)))"
    }

    /// The status, followed by the expiry of the nodes' certificates, by node ID.
    static func document(
        _ status: StatusResponse,
        expiries: [UInt64: Timestamp],
        disks: [UInt64: DiskUseResponse]
    ) -> Document {
        let now = status.clusterTime ?? SystemClock.now
        let sorted = expiries.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
        var lines = self.certificateWarnings(status, expiries: expiries)
        if lines.isEmpty, let (id, end) = sorted.first {
            lines.append("Next certificate expiry: node \(id), \(self.expiry(end, now: now)).")
        }
        // Only operators receive the addresses of nodes.
        let unread = status.nodes.filter { !$0.clientAddress.isEmpty && expiries[$0.id] == nil }
        if !unread.isEmpty {
            lines.append(
                "Certificate expiry is unknown for \(Texts.nodes(unread.map(\.id))): no connection."
            )
        }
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
                json.member("expires_soon", self.isSoon(end, now: now))
                json.endObject()
            }
            json.endArray()
            json.endObject()
        }
    }
}
