package import BanderaClientProtocol
package import Flags

/// How one urgent change reached the watches of one client loop.
package struct UrgentDelivery: Hashable, Sendable {
    /// The change, which is also the alert that it raised.
    package let revision: Revision
    /// How many watches it was for.
    package let watchers: UInt32
    /// How many of them said that they have it.
    package let acknowledged: UInt32
    /// From when the command was taken in to the last acknowledgement, or else to its arrival here.
    ///
    /// It is at least the whole wait if a watch stayed connected and did not acknowledge.
    package let milliseconds: UInt32
}

/// The urgent changes whose acknowledgements are awaited, oldest first.
struct UrgentDeliveries: Sendable {
    private struct Open: Sendable {
        let revision: Revision
        /// When the command was taken in.
        let asked: Timestamp
        /// When nobody waits for acknowledgements any more.
        let until: Timestamp
        var watchers: Int
        var acknowledged = 0
        var milliseconds: UInt32
        var missing: Set<WatcherSlot>
        /// What the missing watches of relays count for in `watchers` and `acknowledged`.
        var tallies: [WatcherSlot: RelayTally] = [:]

        /// Counts a relay's subscribers in place of its watch, or of its earlier tally.
        mutating func count(_ tally: RelayTally, for slot: WatcherSlot) {
            let old = self.tallies.updateValue(tally, forKey: slot)
            self.watchers += Int(tally.subscribers) - Int(old?.subscribers ?? 1)
            self.acknowledged += Int(tally.acknowledged) - Int(old?.acknowledged ?? 0)
        }
    }

    private var open: [Open] = []
    private var finished: [UrgentDelivery] = []
    /// The subscribers behind the watches of relays, as they last said.
    private(set) var relays: [WatcherSlot: UInt32] = [:]

    var isEmpty: Bool { self.open.isEmpty && self.finished.isEmpty }

    /// An urgent change goes out to these watches.
    ///
    /// - Parameter asked: when the command was taken in, by the clock of the node that took it; not
    ///   the replicated clock, which may be ahead of all of them.
    mutating func began(
        _ revision: Revision,
        _ slots: [WatcherSlot],
        asked: Timestamp?,
        now: Timestamp
    ) {
        if self.open.count >= ReplicaLimits.urgentDeliveriesMax { self.close(0) }
        let wait = Int64(Alert.Delivery.waitMilliseconds)
        let asked = asked ?? now
        var open = Open(
            revision: revision,
            asked: asked,
            until: Timestamp(milliseconds: now.milliseconds &+ wait),
            watchers: slots.count,
            milliseconds: UInt32(clamping: now.milliseconds &- asked.milliseconds),
            missing: Set(slots)
        )
        for (slot, subscribers) in self.relays where open.missing.contains(slot) {
            // A relay without subscribers may have got some since, so it is awaited as one.
            open.count(RelayTally(subscribers: max(1, subscribers), acknowledged: 0), for: slot)
        }
        self.open.append(open)
    }

    /// The change also concerns this watch.
    mutating func add(_ slot: WatcherSlot, to revision: Revision) {
        guard let index = self.open.firstIndex(where: { $0.revision == revision }),
            self.open[index].missing.insert(slot).inserted
        else { return }
        self.open[index].watchers += 1
    }

    /// - Parameter tally: `nil` unless the watch is a relay's.
    mutating func acknowledged(
        _ slot: WatcherSlot,
        revision: Revision,
        tally: RelayTally?,
        now: Timestamp
    ) {
        var tally = tally
        if let said = tally {
            tally?.acknowledged = min(said.acknowledged, said.subscribers)
            self.relays[slot] = said.subscribers
        }
        guard !self.open.isEmpty else { return }
        for index in self.open.indices where self.open[index].revision <= revision {
            guard self.open[index].missing.contains(slot) else { continue }
            if let tally {
                // Later, the relay has given up too, and no longer tells of this change.
                guard now < self.open[index].until else { continue }
                self.open[index].count(tally, for: slot)
                if tally.isPending { continue }
            } else {
                self.open[index].acknowledged += 1
            }
            self.open[index].missing.remove(slot)
            let elapsed = now.milliseconds &- self.open[index].asked.milliseconds
            self.open[index].milliseconds = UInt32(clamping: elapsed)
        }
    }

    /// The watch has gone: its acknowledgement will not come, and a new one may get its slot.
    mutating func left(_ slot: WatcherSlot) {
        self.relays[slot] = nil
        for index in self.open.indices {
            self.open[index].missing.remove(slot)
            self.open[index].tallies[slot] = nil
        }
    }

    /// How far each open delivery is, oldest first.
    var progress: [WatchAcknowledgement] {
        self.open.map { open in
            WatchAcknowledgement(
                revision: open.revision,
                tally: RelayTally(
                    subscribers: UInt32(clamping: open.watchers),
                    acknowledged: UInt32(clamping: open.acknowledged),
                    isPending: !open.missing.isEmpty
                )
            )
        }
    }

    /// Those of which all is known by now, or will be known.
    mutating func takeFinished(now: Timestamp) -> [UrgentDelivery] {
        for index in self.open.indices.reversed()
        where self.open[index].missing.isEmpty || self.open[index].until <= now {
            if !self.open[index].missing.isEmpty {
                let measured = self.open[index].milliseconds
                self.open[index].milliseconds = max(measured, Alert.Delivery.waitMilliseconds)
            }
            self.close(index)
        }
        defer { self.finished = [] }
        return self.finished.sorted { $0.revision < $1.revision }
    }

    private mutating func close(_ index: Int) {
        let open = self.open.remove(at: index)
        self.finished.append(
            UrgentDelivery(
                revision: open.revision,
                watchers: UInt32(clamping: open.watchers),
                acknowledged: UInt32(clamping: open.acknowledged),
                milliseconds: open.milliseconds
            )
        )
    }
}

extension WatchHub {
    /// Whether acknowledgements of urgent changes are awaited, or known and not taken.
    package var hasDeliveries: Bool { !self.deliveries.isEmpty }

    /// How far the urgent changes are that have not been taken, as a relay tells its upstream.
    package var deliveryProgress: [WatchAcknowledgement] { self.deliveries.progress }

    /// The number of watches, in which that of a relay counts as the subscribers behind it.
    package var subscriberCount: UInt32 {
        let relayed = self.deliveries.relays.values.reduce(0) { $0 + Int($1) - 1 }
        return UInt32(clamping: self.count + relayed)
    }

    /// Awaits the acknowledgements of a revision that may hide an urgent change.
    package mutating func awaitDelivery(of revision: Revision, in environment: EnvironmentID) {
        self.deliveries.began(revision, self.slots[environment] ?? [], asked: nil, now: self.now)
    }

    /// How urgent changes reached the watches here: those of which all is known, or that were
    /// waited for long enough.
    ///
    /// One for every urgent change, also when nobody watched.
    package mutating func takeDeliveries() -> [UrgentDelivery] {
        self.deliveries.takeFinished(now: self.now)
    }
}
