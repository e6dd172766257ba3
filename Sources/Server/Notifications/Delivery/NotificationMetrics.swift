internal import Flags
internal import Service
internal import Synchronization

/// What this node has sent, by configured channel.
final class NotificationMetrics: Sendable {
    private struct Counts {
        var events: [NotificationDelivery.Result: Double] = [:]
        var oldest: Timestamp?
    }

    private let channels = Mutex<[String: Counts]>([:])
    private let missing = Atomic(0)

    func observe(_ cluster: ClusterObservation) {
        self.missing.store(cluster.missingChannels.count, ordering: .relaxed)
        self.channels.withLock { channels in
            let old = channels
            channels = cluster.settings.channels.reduce(into: [:]) {
                $0[$1.name] = old[$1.name] ?? Counts()
            }
        }
    }

    func count(_ delivery: NotificationDelivery) {
        self.channels.withLock {
            $0[delivery.channel]?.events[delivery.result, default: 0] += Double(delivery.count)
        }
    }

    /// Sets the time of the oldest event that waits.
    func setOldest(_ time: Timestamp?, of channel: String) {
        self.channels.withLock { $0[channel]?.oldest = time }
    }

    func add(to text: inout PrometheusText, now: Timestamp) {
        let channels = self.channels.withLock { $0 }.sorted { $0.key < $1.key }
        text.add(
            "bandera_notifications_total",
            "Events by channel and result; failed counts every attempt.",
            samples: channels.flatMap { name, counts in
                NotificationDelivery.Result.allCases.map { result -> PrometheusText.Sample in
                    ([("channel", name), ("result", result.rawValue)], counts.events[result] ?? 0)
                }
            }
        )
        text.add(
            "bandera_notification_delay_seconds",
            "Age of the oldest event that this node has to send.",
            by: "channel",
            channels.map { ($0.key, Double(now.milliseconds(since: $0.value.oldest ?? now)) / 1e3) }
        )
        text.add(
            "bandera_notification_channels_missing",
            "Channels that other nodes have and this node lacks.",
            Double(self.missing.load(ordering: .relaxed))
        )
    }
}
