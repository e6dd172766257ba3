internal import Advice
internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import TimeZones

/// Prints alerts and the delivery of urgent changes.
enum AlertRendering {
    /// Alerts, a row each, with times in the zones of their organizations.
    static func document(_ response: AlertsResponse, zones: [String: TimeZoneRules]) -> Document {
        let table = Table(
            [
                .numbers("ID"), .words("ENVIRONMENT"),
                .words("FLAG"), .words("KIND"), .words("TIME"),
                .words("ACTOR"), .words("MESSAGE"),
                .words("DELIVERED"), .words("ACKNOWLEDGED"),
            ],
            rows: response.alerts.map { alert in
                let zone = zones[alert.environment.organization] ?? .utc
                return [
                    alert.id.description, alert.environment.description, alert.flag.rawValue,
                    alert.label, zone.rfc3339(alert.raisedAt),
                    alert.raisedBy, self.message(of: alert, in: zone),
                    alert.deliveries.map(self.text).joined(separator: "; "),
                    alert.acknowledgedAt == nil ? "" : alert.acknowledgedBy,
                ]
            }
        )
        return Document(table: table, json: response)
    }

    /// The result of a rollback, its delivery times, and the nodes that did not confirm it.
    static func document(_ answer: RollbackAnswer) -> Document {
        let report = answer.summary
        let table = Table(
            [
                .words("REGION"), .numbers("NODE"),
                .numbers("WATCHERS"), .numbers("ACKNOWLEDGED"),
                .numbers("DURATION"),
            ],
            rows: report.regions.map { region in
                [
                    region.region, "all", String(region.watchers), String(region.acknowledged),
                    "\(region.milliseconds) ms",
                ]
            }
                + report.deliveries.map { delivery in
                    [
                        delivery.region, String(delivery.node), String(delivery.watchers),
                        String(delivery.acknowledged),
                        "\(delivery.milliseconds) ms",
                    ]
                }
                + report.unmeasured.map { node in
                    [
                        node.region, String(node.id), "", "",
                        report.missing.contains { $0.id == node.id }
                            ? "not confirmed" : "still counting",
                    ]
                }
        )
        let done = WriteRendering.sentence(answer.change) + answer.change.effects.lines
        var text = "\(done)\n\(table.text)"
        if let reach = report.reach, !reach.subscribers.isEmpty {
            text += "\n\nNot reached:\n" + SubscriberRendering.text(reach, rowsMax: 20)
        }
        return Document(text: text, json: answer)
    }

    /// The stored message of a failed schedule has its time in UTC.
    private static func message(of alert: Alert, in zone: TimeZoneRules) -> String {
        guard alert.isAboutSchedule else { return alert.message }
        return alert.phrase.replacing { $0.time.map { .verbatim(zone.rfc3339($0)) } }.english
    }

    private static func text(_ delivery: Alert.Delivery) -> String {
        "\(delivery.region) \(delivery.acknowledged)/\(delivery.watchers) in "
            + "\(delivery.milliseconds) ms"
    }
}
