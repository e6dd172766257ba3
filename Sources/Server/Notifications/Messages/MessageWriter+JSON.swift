internal import Advice
internal import FlagStore
internal import Flags

/// The JSON that each type of receiver expects.
extension MessageWriter {
    private static let sentryActorScalarsMax = 100
    /// Further flags of a change get ids above those of history rows, and within the precision of JSON.
    private static let sentryIDStride: UInt64 = 1 << 46

    func webhook(_ event: NotificationEvent) -> Value {
        let change = Value.document([
            "revision": .whole(HistoryRowID(event.row).revision.rawValue),
            "actor": .text(event.actor),
            "reason": .text(event.reason),
        ])
        let flag = Value.document(self.place(of: event), and: change)
        let data: Value =
            switch event.subject {
            case .alert(let alert): .document(flag, and: self.details(of: alert))
            case .approval(let approval): .document(flag, and: approval.document)
            case .flag(_, _, let action): .document(flag, and: self.change(event, action))
            case .incident(let incident): incident.document
            case .test(let node): ["node": .whole(node)]
            }
        return .document([
            "id": .string(event.id), "type": .string(event.type), "timestamp": .moment(event.time),
            "cluster": .string(self.cluster), "severity": .string(event.severity),
            "summary": .string(self.text(event).title), "url": .text(self.link ?? ""),
            "drill": .text(event.drill), "data": data,
        ])
    }

    private func details(of alert: Alert) -> Value {
        let set: Value = alert.isAboutSchedule ? ["id": .whole(alert.changeSet.rawValue)] : .null
        return .document(["message": .string(alert.message), "change_set": set])
    }

    private func change(_ event: NotificationEvent, _ action: String) -> Value {
        let change = Value.document([
            "action": .string(action), "segment": .text(event.segment),
            "change_set": event.changeSet?.document ?? .null,
        ])
        guard let impact = event.impact else { return change }
        let effects = impact.notes.map { note in
            Value.document([
                "kind": .string(note.kind.rawValue), "flag": .text(note.flag),
                "message": .string(note.text.text(in: self.channel.language)),
            ])
        }
        return .document(
            change,
            and: [
                "affects_users": .bool(impact.affectsUsers),
                "affected_flags": .texts(event.affectedFlags),
                "effects": .array(effects),
            ]
        )
    }

    func slack(_ event: NotificationEvent) -> Value {
        var text = ""
        for scalar in self.lines(event).joined(separator: "\n").unicodeScalars {
            switch scalar {
            case "&": text += "&amp;"
            case "<": text += "&lt;"
            case ">": text += "&gt;"
            // Compatible services can ignore `mrkdwn`. A zero-width space breaks their mentions and links.
            case "@": text += "@\u{200B}"
            case "(" where text.unicodeScalars.last == "]": text += "\u{200B}("
            default: text.unicodeScalars.append(scalar)
            }
        }
        return [
            "text": .string(text), "mrkdwn": false, "unfurl_links": false, "unfurl_media": false,
        ]
    }

    /// Labels identify an alert, so they are the same at the start and the end of an incident.
    ///
    /// The severity of a certificate rises when it expires, so its renewal ends both alerts.
    func alertmanager(_ event: NotificationEvent) -> [Value] {
        let isRenewal = event.incident.map { $0.kind == .certificateExpiring && $0.isResolved }
        let severities = isRenewal == true ? ["warning", "critical"] : [event.severity]
        return severities.map { self.alert(event, severity: $0) }
    }

    private func alert(_ event: NotificationEvent, severity: String) -> Value {
        let incident = event.incident
        let text = self.text(event)
        let name = event.topic.split(separator: "_").map {
            $0.prefix(1).uppercased() + $0.dropFirst()
        }
        let labels = Value.document([
            "alertname": .string("Bandera" + name.joined()), "severity": .string(severity),
            "cluster_name": .string(self.cluster), "drill": .text(event.drill),
            "node_id": .text(incident?.node.description ?? ""),
            "certificate": .text(incident?.certificate ?? ""),
            "event_id": .text(incident == nil ? event.id : ""),
        ])
        let start = min(incident?.startedAt ?? event.time, self.now)
        // Alertmanager ignores an earlier end of an alert, unless its own clock has passed that end.
        let past = min(event.time, self.now).advanced(by: -NotificationLimits.alertClockMargin)
        let expiry = (event.deliveredAt ?? self.now).advanced(by: NotificationLimits.alertLifetime)
        let end = incident?.isResolved == true ? max(start, past) : expiry
        return .document([
            "labels": .document(labels, and: self.place(of: event)),
            "annotations": [
                "summary": .string(text.title),
                "description": .string(text.details.joined(separator: "\n")),
            ],
            "startsAt": .moment(start),
            "endsAt": .moment(end),
            "generatorURL": .text(self.link ?? ""),
        ])
    }

    /// An entry for each flag that a change affects; none for a test.
    ///
    /// Sentry suspects changes of causing errors, so edits without an effect on users are left out.
    func sentry(_ event: NotificationEvent) -> [Value] {
        guard case .flag(_, let key, let name) = event.subject else { return [] }
        var edits = event.changeSet?.flagChanges ?? []
        if edits.isEmpty, !key.isEmpty { edits = [.init(row: event.row, key: key, action: name)] }
        let edited = Set(edits.map(\.key))
        let dependents = event.affectedFlags.filter { !edited.contains($0) }.enumerated().map {
            ReportedChangeSet.Part(
                row: event.row + UInt64($0.offset + 1) * Self.sentryIDStride,
                key: $0.element,
                action: HistoryAction.update.rawValue
            )
        }
        // The format has no other place for the mark of a drill.
        let author = event.drill.isEmpty ? event.actor : event.drill
        let actor = String(author.unicodeScalars.suffix(Self.sentryActorScalarsMax))
        return (edits + dependents).compactMap { part -> Value? in
            let action = HistoryAction(rawValue: part.action)
            let verb =
                switch action {
                case .create: "created"
                case .archive, .remove: "deleted"
                default: "updated"
                }
            if verb == "updated", action != .emergencyRollback, event.impact?.affectsUsers == false
            {
                return nil
            }
            return [
                "action": .string(verb), "change_id": .whole(part.row),
                "created_at": .moment(event.time),
                "created_by": ["id": .string(actor), "type": "name"], "flag": .string(part.key),
            ]
        }
    }

    private func place(of event: NotificationEvent) -> Value {
        guard let (place, key) = event.flag else { return [:] }
        return [
            "organization": .string(place.organization), "environment": .string(place.environment),
            "flag": .string(key),
        ]
    }
}
