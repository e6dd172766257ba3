package import BanderaClientProtocol
internal import Doors
internal import Flags
internal import Replica
internal import Service
internal import Subscribers

/// The calls behind the watches of one client loop: where `WatchHub` sends its events.
package struct WatchConnections: WatchSink {
    /// One watch's call.
    package final class Watch {
        let slot: WatcherSlot
        /// What was asked for.
        package let request: WatchRequest
        /// The organization whose quota it is counted by, if it has one.
        let counted: String?
        /// Whether a person watches, who may know who changed things.
        let isPerson: Bool
        let subscription: Subscription
        /// Whether it waits for the server to catch up, and then gets a bookmark.
        var wantsBookmark = false
        /// `nil` if push latency is not measured for this watch.
        var pushes: CommitTimes.Cursor?
        /// `nil` unless the client evaluates rules, and lacks the newest level.
        var olderGroup: ClientLevels.Group?
        /// `nil` once the watch has ended.
        fileprivate(set) var client: (any WatchClient)?

        init(
            slot: WatcherSlot,
            client: any WatchClient,
            counted: String?,
            request: WatchRequest,
            isPerson: Bool,
            subscription: Subscription
        ) {
            self.subscription = subscription
            self.isPerson = isPerson
            self.slot = slot
            self.client = client
            self.counted = counted
            self.request = request
        }
    }

    private var watches: [Watch?] = []
    /// What was handed to clients that acknowledge nothing.
    private var delivered: [(slot: WatcherSlot, revision: Revision)] = []

    /// Every watch, in order of its slot.
    package var all: [Watch] { self.watches.compactMap(\.self) }

    /// One more than the last slot that was ever used.
    var slotCount: Int { self.watches.count }

    func watch(at slot: WatcherSlot) -> Watch? { self.watches[slot.rawValue] }

    mutating func add(
        _ client: any WatchClient,
        at slot: WatcherSlot,
        counted: String?,
        _ request: WatchRequest,
        isPerson: Bool,
        subscription: Subscription
    ) -> Watch {
        let watch = Watch(
            slot: slot,
            client: client,
            counted: counted,
            request: request,
            isPerson: isPerson,
            subscription: subscription
        )
        while self.watches.count <= slot.rawValue { self.watches.append(nil) }
        self.watches[slot.rawValue] = watch
        client.watchOpened()
        return watch
    }

    mutating func remove(_ watch: Watch) {
        watch.client?.watchEnded()
        watch.client = nil
        self.watches[watch.slot.rawValue] = nil
    }

    mutating func prepare(_ message: WatchMessage) -> WatchFrame { WatchFrame(message) }

    func conversionCount(of frame: WatchFrame) -> Int { frame.encodingCount }

    mutating func deliver(_ frame: WatchFrame, to slot: WatcherSlot) -> Bool {
        guard let watch = self.watches[slot.rawValue], let client = watch.client else {
            return false
        }
        if frame.hasValues { watch.subscription.sent(valuesOf: frame.revision) }
        guard client.take(frame.form(for: watch.request), isForPeople: watch.isPerson) else {
            return false
        }
        if !client.acknowledges { self.delivered.append((slot, frame.revision)) }
        return true
    }

    func evaluates(_ isEvaluating: Bool, for slot: WatcherSlot) {
        self.watches[slot.rawValue]?.subscription.awaitsValues(isEvaluating)
    }

    /// What clients got that acknowledge nothing, since this was asked last.
    mutating func takeDelivered() -> [(slot: WatcherSlot, revision: Revision)] {
        defer { self.delivered.removeAll(keepingCapacity: true) }
        return self.delivered
    }
}
