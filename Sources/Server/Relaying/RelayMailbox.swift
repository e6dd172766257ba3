package import BanderaClientProtocol
package import Flags
internal import Synchronization

/// Acknowledgements for the streams of relays, which fetch them with their announcements; all loops share it.
package final class RelayMailbox: Sendable {
    private let mail = Mutex<[EnvironmentID: [(item: StreamAcknowledgement, at: Timestamp)]]>([:])

    /// Keeps an acknowledgement; `false` if too many wait.
    func post(_ item: StreamAcknowledgement, now: Timestamp) -> Bool {
        self.mail.withLock { mail in
            guard mail[item.environment]?.count ?? 0 < ListMax.streamAcknowledgement else {
                return false
            }
            mail[item.environment, default: []].append((item, now))
            return true
        }
    }

    /// The IDs of the relays for which something waits.
    package var addressees: [EnvironmentID: Set<UInt64>] {
        self.mail.withLock { $0.mapValues { Set($0.map(\.item.server)) } }
    }

    /// Removes and returns what waits for the relays of an announcement.
    package func take(for request: RelaySyncRequest) -> [StreamAcknowledgement] {
        let ids = Set(request.relays.map(\.id))
        return self.mail.withLock { mail in
            defer { mail[request.environment]?.removeAll { ids.contains($0.item.server) } }
            return (mail[request.environment] ?? []).map(\.item).filter { ids.contains($0.server) }
        }
    }

    /// Drops what no relay has fetched.
    func expire(now: Timestamp) {
        self.mail.withLock { mail in
            mail = mail.mapValues {
                $0.filter { now.milliseconds(since: $0.at) <= RelayLimits.silenceMilliseconds }
            }
            .filter { !$0.value.isEmpty }
        }
    }
}
