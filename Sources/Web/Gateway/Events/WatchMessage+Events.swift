package import BanderaClientProtocol
package import Flags

/// How a watch is told to clients of HTTP.
package enum EventFormat: Hashable, Sendable, CaseIterable {
    /// Everything that happens, as JSON.
    case news
    /// The same for SDKs: changes that arrive together have one id, and say whether they are urgent.
    case sdk
    /// Only that the values are to be fetched again (OFREP, ADR-0008).
    case refetch
}

extension WatchMessage {
    /// The events that say the same; empty when there is nothing to say.
    package func events(in format: EventFormat, of environment: EnvironmentID) -> [UInt8] {
        var bytes: [UInt8] = []
        switch format {
        case .news: self.writeNews(of: environment, to: &bytes)
        case .sdk: self.writeForSDK(of: environment, to: &bytes)
        case .refetch: self.writeRefetch(to: &bytes)
        }
        return bytes
    }

    private func place(_ revision: Revision) -> String {
        EventPlace(revision: revision, epoch: self.epoch).text
    }

    private func writeNews(of environment: EnvironmentID, to bytes: inout [UInt8]) {
        switch self.event {
        case .snapshot(let part):
            // A client that comes back in the middle begins anew.
            let id = part.isLast ? self.place(part.revision) : nil
            ServerSentEvent.write(id: id, name: "snapshot", to: &bytes) { json in
                json.beginObject()
                json.member("revision", part.revision.rawValue)
                json.member("environment", environment.description)
                json.member("first", part.isFirst)
                json.member("last", part.isLast)
                json.members("flags", part.flags) { $1.flag($0, withPrograms: true) }
                json.member("segments", part.segments.map(\.document.withPrograms))
                json.endObject()
            }
        case .changes(let changes):
            for change in changes.changes {
                ServerSentEvent.write(
                    id: self.place(change.revision),
                    name: change.event,
                    to: &bytes
                ) {
                    change.write(to: &$0, withPrograms: true)
                }
            }
        case .bookmark(let revision):
            ServerSentEvent.write(id: self.place(revision), name: "bookmark", to: &bytes) { json in
                json.beginObject()
                json.member("revision", revision.rawValue)
                json.endObject()
            }
        case .resync(let reason):
            ServerSentEvent.write(id: nil, name: "resync", to: &bytes) { json in
                json.beginObject()
                json.member("reason", reason)
                json.endObject()
            }
        case .values(let values):
            let id = values.isPartial ? nil : self.place(values.revision)
            ServerSentEvent.write(id: id, name: "values", to: &bytes) { json in
                json.beginObject()
                json.member("revision", values.revision.rawValue)
                json.member("snapshot", values.isSnapshot)
                json.member("partial", values.isPartial)
                json.member("flags", values.values)
                json.endObject()
            }
        }
    }

    private func writeForSDK(of environment: EnvironmentID, to bytes: inout [UInt8]) {
        guard case .changes(let news) = self.event else {
            return self.writeNews(of: environment, to: &bytes)
        }
        // The latest state of a flag may hide its rollback.
        let isUrgent = news.coalesced || news.changes.contains(where: \.isUrgent)
        for (index, change) in news.changes.enumerated() {
            let isLast = index == news.changes.count - 1
            // SDKs hold events until one has an id, and so never show a part of a change set.
            let id = isLast && !news.isPartial ? self.place(change.revision) : nil
            let asUrgent = change.isUrgent || isUrgent && isLast
            ServerSentEvent.write(id: id, name: change.event, to: &bytes) {
                change.write(to: &$0, withPrograms: true, asUrgent: asUrgent)
            }
        }
    }

    private func writeRefetch(to bytes: inout [UInt8]) {
        switch self.event {
        // Whoever connects fetches everything anyway.
        case .values(let values) where !values.isSnapshot && !values.isPartial:
            Self.writeRefetch(id: self.place(values.revision), to: &bytes)
        default: bytes.append(contentsOf: ServerSentEvent.heartbeat)
        }
    }

    /// Writes the only event that OFREP has.
    package static func writeRefetch(id: String, to bytes: inout [UInt8]) {
        ServerSentEvent.write(id: id, name: "message", to: &bytes) { json in
            json.beginObject()
            json.member("type", "refetchEvaluation")
            json.endObject()
        }
    }
}
