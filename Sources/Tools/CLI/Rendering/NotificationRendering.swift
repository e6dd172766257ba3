internal import BanderaClientProtocol
internal import Flags

/// Prints notification channels, incidents and deliveries.
enum NotificationRendering {
    static func status(_ answer: NotificationsResponse) -> Document {
        guard !answer.channels.isEmpty else {
            return Document(
                text: "No channels. Add \"notifications\" to the configuration of each node.\n",
                json: answer
            )
        }
        let channels = Table(
            [
                .words("CHANNEL"), .numbers("DELIVERED"), .numbers("DROPPED"), .words("MISSING ON"),
                .words("LAST ERROR"),
            ],
            rows: answer.channels.map { channel in
                let missing = answer.senders.filter { !$0.channels.contains(channel.name) }
                return [
                    channel.name, String(channel.delivered), String(channel.dropped),
                    missing.map { String($0.node) }.joined(separator: ","), channel.error,
                ]
            }
        )
        let incidents = Table(
            [
                .words("INCIDENT"), .numbers("NODE"), .words("SINCE"), .words("CAUSE"),
                .words("CERTIFICATE"),
            ],
            rows: answer.incidents.map {
                [$0.kind.rawValue, String($0.node), $0.startedAt.rfc3339, $0.cause, $0.certificate]
            }
        )
        return Document(
            text: channels.text + (answer.incidents.isEmpty ? "" : "\n" + incidents.text),
            json: answer
        )
    }

    static func channels(_ channels: [ChannelSummary]) -> Table {
        Table(
            [
                .words("CHANNEL"), .words("KIND"), .words("RECEIVER"), .words("EVENTS"),
                .words("ENVIRONMENTS"), .words("STATE"), .words("LAST ERROR"),
            ],
            rows: channels.map { channel -> [String] in
                let last = channel.deliveries.first
                let receiver = channel.origin + channel.recipients.joined(separator: ",")
                let places = channel.environments.joined(separator: ",")
                let state = channel.isDisabled ? "off" : last?.result.rawValue ?? "unused"
                return [
                    channel.name, channel.kind, receiver, channel.events.joined(separator: ","),
                    places.isEmpty ? "all" : places, state, last?.error ?? "",
                ]
            }
        )
    }

    static func log(_ deliveries: [NotificationDelivery]) -> Document {
        Document(text: self.table(deliveries).text) {
            $0.value(["deliveries": .array(deliveries.map(\.document))])
        }
    }

    static func table(_ deliveries: [NotificationDelivery]) -> Table {
        Table(
            [
                .words("TIME"), .words("CHANNEL"), .words("ID"), .words("EVENT"), .words("RESULT"),
                .numbers("ATTEMPTS"), .numbers("NODE"), .words("ERROR"),
            ],
            rows: deliveries.map { entry in
                [
                    entry.attemptedAt.rfc3339, entry.channel, entry.id,
                    entry.count > 1 ? "\(entry.event) and \(entry.count - 1) more" : entry.event,
                    entry.result.rawValue, String(entry.attempts), String(entry.node), entry.error,
                ]
            }
        )
    }
}
