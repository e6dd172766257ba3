internal import BanderaClientProtocol
internal import BanderaTransport
internal import BanderaWire
internal import Flags
internal import Replica
internal import Service

/// The calls behind the watches of one client loop: where `WatchHub` sends its events.
struct WatchConnections: WatchSink {
    /// One watch's call.
    final class Watch {
        let slot: WatcherSlot
        /// What was asked for.
        let request: WatchRequest
        /// The organization whose quota it is counted by, if it has one.
        let counted: String?
        /// Whether a person watches, who may know who changed things.
        let isPerson: Bool
        /// `nil` if push latency is not measured for this watch.
        var pushes: CommitTimes.Cursor?
        /// `nil` once the watch has ended.
        fileprivate(set) var client: (any WatchClient)?

        init(
            slot: WatcherSlot,
            client: any WatchClient,
            counted: String?,
            request: WatchRequest,
            isPerson: Bool
        ) {
            self.isPerson = isPerson
            self.slot = slot
            self.client = client
            self.counted = counted
            self.request = request
        }
    }

    /// The watches of one connection, kept in its `userState`.
    final class List {
        fileprivate(set) var watches: [Watch] = []
    }

    private var watches: [Watch?] = []
    /// What was handed to clients that acknowledge nothing.
    private var delivered: [(slot: WatcherSlot, revision: Revision)] = []

    /// Every watch, in order of its slot.
    var all: [Watch] { self.watches.compactMap(\.self) }

    /// One more than the last slot that was ever used.
    var slotCount: Int { self.watches.count }

    func watch(at slot: WatcherSlot) -> Watch? { self.watches[slot.rawValue] }

    mutating func add(
        _ client: any WatchClient,
        at slot: WatcherSlot,
        counted: String?,
        _ request: WatchRequest,
        isPerson: Bool
    ) -> Watch {
        let watch = Watch(
            slot: slot,
            client: client,
            counted: counted,
            request: request,
            isPerson: isPerson
        )
        while self.watches.count <= slot.rawValue { self.watches.append(nil) }
        self.watches[slot.rawValue] = watch
        if let connection = (client as? ServerCall)?.connection {
            let list = connection.userState as? List ?? List()
            list.watches.append(watch)
            connection.userState = list
        }
        return watch
    }

    mutating func remove(_ watch: Watch) {
        if let list = (watch.client as? ServerCall)?.connection.userState as? List {
            list.watches.removeAll { $0 === watch }
        }
        watch.client = nil
        self.watches[watch.slot.rawValue] = nil
    }

    static func watches(on connection: ServerConnection) -> [Watch] {
        (connection.userState as? List)?.watches ?? []
    }

    mutating func prepare(_ message: WatchMessage) -> WatchFrame { WatchFrame(message) }

    mutating func deliver(_ frame: WatchFrame, to slot: WatcherSlot) -> Bool {
        guard let watch = self.watches[slot.rawValue], let client = watch.client else {
            return false
        }
        guard client.take(frame, isForPeople: watch.isPerson) else { return false }
        if !client.acknowledges { self.delivered.append((slot, frame.revision)) }
        return true
    }

    /// What clients got that acknowledge nothing, since this was asked last.
    mutating func takeDelivered() -> [(slot: WatcherSlot, revision: Revision)] {
        defer { self.delivered.removeAll(keepingCapacity: true) }
        return self.delivered
    }
}

/// Who is told what a watch is about.
protocol WatchClient: AnyObject {
    var call: any ServiceCall { get }
    /// Whether the client says how far it has got; otherwise what it takes counts as processed.
    var acknowledges: Bool { get }
    /// Makes ready for the first frame, or says why the client cannot have any.
    func prepare() throws(Status)
    /// Whether the client took the frame.
    func take(_ frame: WatchFrame, isForPeople: Bool) -> Bool
    /// Sends something if nothing was sent since the last time, so that a connection that is gone is noticed, and
    /// proxies keep one that is not.
    func keepAlive()
}

extension ServerCall: WatchClient {
    var call: any ServiceCall { self }
    var acknowledges: Bool { true }

    /// The transport does that.
    func keepAlive() {}

    func prepare() throws(Status) {
        let frameBytesMax = self.connection.settings.frameBytesMax
        guard frameBytesMax >= NodeLimits.watchFrameBytesMin else {
            throw Status(
                code: .failedPrecondition,
                message: "this client takes frames of \(frameBytesMax) bytes, but a watch needs "
                    + "\(NodeLimits.watchFrameBytesMin); raise frame_bytes_max in its settings"
            )
        }
    }

    func take(_ frame: WatchFrame, isForPeople: Bool) -> Bool {
        guard self.connection.isWritable else { return false }
        return self.sendPreparedFrame(frame.frame(isForPeople: isForPeople))
    }
}
