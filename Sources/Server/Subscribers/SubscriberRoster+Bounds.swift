package import BanderaClientProtocol
internal import BanderaWire
package import Flags

extension SubscriberRoster {
    /// Sets the subscribers, and groups those that exceed the limit; the lowest revisions keep their names.
    mutating func fill(connected: [SubscriberStatus], departed: [SubscriberStatus]) {
        let connected = connected.sorted {
            ($0.isRelay ? 0 : 1, $0.revision) < ($1.isRelay ? 0 : 1, $1.revision)
        }
        var groups: [SubscriberStatus: SubscriberStatus] = [:]
        self.subscribers = departed
        for var row in connected {
            let hasName = !row.id.isEmpty || !row.host.isEmpty
            if hasName, self.subscribers.count < SubscriberLimits.singleRowsMax {
                self.subscribers.append(row)
                continue
            }
            self.isGrouped = self.isGrouped || !row.id.isEmpty
            (row.id, row.host) = ("", "")
            var key = row
            key.heardAt = Timestamp(milliseconds: 0)
            if groups[key] == nil, groups.count >= SubscriberLimits.groupRowsMax {
                (row.application, row.sdk, row.token, row.region) = (UsageRow.others, "", "", "")
                key = row
                (key.heardAt, key.revision) = (Timestamp(milliseconds: 0), .zero)
            }
            // The first of a group has its lowest revision.
            if let group = groups[key] {
                (row.count, row.revision) = (group.count + 1, group.revision)
                row.heardAt = max(row.heardAt, group.heardAt)
            }
            groups[key] = row
        }
        self.subscribers += groups.values
    }

    /// The roster of a relay within the limits: any `server_sdk` token can send one.
    package func checked(now: Timestamp) -> SubscriberRoster {
        var roster = self
        roster.id = self.id.boundedID
        roster.node = 0
        roster.server = self.server.bounded
        roster.madeAt = min(self.madeAt, now)
        let rowsMax = SubscriberLimits.singleRowsMax + 2 * SubscriberLimits.groupRowsMax
        roster.subscribers = self.subscribers.prefix(rowsMax).map { row in
            var row = row
            (row.id, row.server) = (row.id.boundedID, "")
            (row.application, row.host) = (row.application.bounded, row.host.bounded)
            (row.sdk, row.token, row.region) = (
                row.sdk.bounded, row.token.bounded, row.region.bounded
            )
            row.heardAt = max(Timestamp(milliseconds: 0), min(row.heardAt, now))
            return row
        }
        return roster
    }

    /// Its share of the limits on rows.
    var weight: Int { self.subscribers.count + 1 }
}

extension [SubscriberRoster] {
    /// The rosters in parts that each fit into a message.
    func batches(bytesMax: Int) -> [[SubscriberRoster]] {
        var batches: [[SubscriberRoster]] = []
        var room = 0
        for roster in self {
            let size = roster.encode().count + 8
            if size > room || batches.last?.count == ListMax.subscriberRoster {
                batches.append([])
                room = bytesMax
            }
            batches[batches.count - 1].append(roster)
            room -= size
        }
        return batches
    }
}
