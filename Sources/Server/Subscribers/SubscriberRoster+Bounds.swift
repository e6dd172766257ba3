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
        self.subscribers = []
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
                row.joinOthers()
                key = row
                (key.heardAt, key.revision) = (Timestamp(milliseconds: 0), .zero)
            }
            groups[key] = row.joined(to: groups[key])
        }
        self.subscribers += groups.values + departed
    }

    /// The roster of a relay within the limits: any `server_sdk` token can send one.
    package func checked(now: Timestamp) -> SubscriberRoster {
        var roster = self
        roster.id = self.id.boundedID
        roster.node = 0
        roster.server = self.server.bounded
        roster.madeAt = min(self.madeAt, now)
        let rowsMax =
            SubscriberLimits.singleRowsMax + SubscriberLimits.departedMax + 2
            * SubscriberLimits.groupRowsMax
        roster.subscribers = self.subscribers.prefix(rowsMax).map { row in
            var row = row
            (row.id, row.server) = (row.id.boundedID, "")
            (row.application, row.host) = (row.application.bounded, row.host.bounded)
            (row.sdk, row.token, row.region) = (
                row.sdk.boundedWord, row.token.bounded, row.region.boundedWord
            )
            row.heardAt = max(Timestamp(milliseconds: 0), min(row.heardAt, now))
            return row
        }
        return roster
    }

    /// Its share of the limits on rows.
    var weight: Int { self.subscribers.count + 1 }
}

extension SubscriberStatus {
    /// Removes its names.
    mutating func joinOthers() {
        (self.id, self.application, self.host) = ("", UsageRow.others, "")
        (self.sdk, self.token, self.region) = ("", "", "")
    }

    /// The row of a group with this subscriber.
    func joined(to group: SubscriberStatus?) -> SubscriberStatus {
        guard var group else { return self }
        group.count &+= 1
        (group.revision, group.heardAt) = (
            min(self.revision, group.revision), max(self.heardAt, group.heardAt)
        )
        return group
    }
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
