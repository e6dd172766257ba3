package import BanderaClientProtocol
package import Flags

/// Moves the events of a node that is being removed to another one, its heir, each once.
extension EventFile {
    /// The node that may have copies of rows that are still here; `nil` if there is none.
    package var heir: UInt64? {
        get throws {
            let id = UInt64(bitPattern: try self.note("heir"))
            return id == 0 ? nil : id
        }
    }

    /// Whether only this file has a row up to a number.
    package func holdsRows(through end: Int64) throws -> Bool {
        try self.database.number(
            "SELECT 1 FROM feature_usage WHERE \(self.ownRows) AND +seq <= \(end) LIMIT 1"
        ) != 0
    }

    /// The next rows, and the counts of lost events; an engine gets its rows as usual, and the heir their witnesses.
    package func nextParcel(
        for heir: UInt64,
        _ policies: EventPolicies,
        now: Timestamp
    ) throws -> EventParcel {
        var parcel = EventParcel(origin: self.origin, through: 0)
        if self.hasEngine {
            parcel.witnesses =
                TabSeparatedText(try self.witnesses(policies, now: now).map(\.columns)).bytes
        } else {
            let next = try self.rows(after: 0, bytesMax: EventLimits.parcelBytesMax)
            (parcel.rows, parcel.through) = (next.text, next.through)
        }
        // Counts are cumulative, so the heir adds only what is new.
        let losses = try self.accounts.filter { $1.lost > 0 }.map {
            ["\($0)", "\($1.lost + (try self.note("gave \(heir) \($0)")))"]
        }
        parcel.losses = TabSeparatedText(losses).bytes
        if !parcel.rows.isEmpty || !losses.isEmpty {
            try self.note("heir", Int64(bitPattern: heir))
        }
        return parcel
    }

    /// Deletes the rows that the heir has taken.
    package func finish(_ parcel: EventParcel, sentTo heir: UInt64) throws {
        try self.transaction {
            try self.delete("seq <= \(parcel.through)")
            for (stream, lost) in try parcel.lostEvents {
                try self.move(lost, of: stream, sign: -1, "gave \(heir)")
            }
            try self.note("heir", 0)
        }
    }

    /// Takes the events of another node; they get new IDs.
    package func adopt(_ parcel: EventParcel, _ policies: EventPolicies, now: Timestamp) throws {
        let progress = "adopted \(parcel.origin)"
        let known = try self.note(progress)
        var rows: [UInt64: [RawEvent]] = [:]
        try TabSeparatedText.read(parcel.rows) { columns throws(EventError) in
            let event = try RawEvent(columns: Array(columns.dropFirst(4)))
            if event.position.sequence > known {
                rows[UInt64(columns[0]) ?? 0, default: []].append(event)
            }
        }
        let losses = try parcel.lostEvents
        var witnesses: [DeliveredRow] = []
        try TabSeparatedText.read(parcel.witnesses) { columns throws(EventError) in
            witnesses.append(try DeliveredRow(columns: columns))
        }
        try self.transaction {
            try self.inherit(witnesses)
            // The sender may not have known the latest erasure.
            try self.pruneInherited(policies, now: now)
            for stream in Set(rows.keys).union(losses.keys).compactMap({ policies.streams[$0] }) {
                self.open(stream, day: now.milliseconds / EventLimits.day)
                try self.append(
                    Array(events: rows[stream.id] ?? [])[...],
                    to: stream,
                    policies,
                    hashingUsers: false
                )
                if let lost = losses[stream.id] {
                    try self.move(lost, of: stream.id, sign: 1, "took \(parcel.origin)")
                }
            }
            try self.note(progress, max(known, parcel.through))
            try self.evict()
        }
    }

    /// Books the part of a cumulative count of lost events that is new since the last time.
    private func move(_ lost: Int64, of stream: UInt64, sign: Int64, _ ledger: String) throws {
        let more = lost - (try self.note("\(ledger) \(stream)"))
        guard more > 0, var account = self.accounts[stream] else { return }
        account.lost = min(max(0, account.lost + sign * more), Account.lostMax)
        self.update(stream, to: account)
        try self.note("\(ledger) \(stream)", lost)
    }
}

extension EventParcel {
    /// Only asks a node whether it takes events.
    package static let empty = EventParcel(origin: 0, through: 0)

    fileprivate var lostEvents: [UInt64: Int64] {
        get throws {
            var losses: [UInt64: Int64] = [:]
            try TabSeparatedText.read(self.losses) {
                losses[UInt64($0[0]) ?? 0] = min(
                    max(0, Int64($0.last ?? "") ?? 0),
                    EventFile.Account.lostMax
                )
            }
            return losses
        }
    }
}
