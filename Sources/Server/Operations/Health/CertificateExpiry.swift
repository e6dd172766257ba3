package import Flags

/// The end of the nodes' certificates, in words.
package enum CertificateExpiry {
    /// A sentence for each certificate that expires soon, the earliest first.
    package static func warnings(_ expiries: [UInt64: Timestamp], now: Timestamp) -> [String] {
        let soon = expiries.filter { self.isSoon($0.value, now: now) }
        return soon.sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map { id, end in
            "The certificate of node \(id) expires at \(self.text(end, now: now)). Renew it with "
                + "'bandera certificates renew node \(id)'."
        }
    }

    /// Whether somebody should renew the certificate.
    package static func isSoon(_ end: Timestamp, now: Timestamp) -> Bool {
        end.milliseconds(since: now) <= HealthLimits.certificateNoticeDays * 86_400_000
    }

    /// The moment, and how long that is from now.
    package static func text(_ end: Timestamp, now: Timestamp) -> String {
        "\(end.rfc3339) (\(RemainingTime.text(until: end, now: now)))"
    }
}
