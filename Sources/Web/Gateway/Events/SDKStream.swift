internal import BanderaClientProtocol
internal import BanderaCompression
internal import BanderaWire
internal import Doors
internal import Flags
internal import NIOCore
internal import Service

/// A watch of rules for a client that names its level, as `Clients/Specification.md` describes it.
///
/// Unlike an ``EventStream``, it has a greeting and heartbeats, can be compressed, and is acknowledged.
final class SDKStream: WatchClient {
    private let web: WebCall
    private let request: WatchRequest
    private let host: any DoorHost
    private let streams: SDKStreams
    private let expiresAt: Timestamp?
    private let number = UInt64.random(in: 0 ... .max)
    /// `nil` if the client does not accept gzip.
    private var gzip: GzipStream?
    /// What the client was told last.
    private var isStale: Bool
    private var sentAt: NIODeadline
    private var toldTimeAt: NIODeadline
    private var timer: Scheduled<Void>?

    init(
        _ web: WebCall,
        _ request: WatchRequest,
        host: any DoorHost,
        streams: SDKStreams
    ) throws(Status) {
        self.web = web
        self.request = request
        self.host = host
        self.streams = streams
        self.expiresAt = try host.caller(of: web).expiresAt
        self.gzip = Gzip.isAccepted(by: web.request.header("accept-encoding")) ? GzipStream() : nil
        self.isStale = !request.hasBasis
        self.sentAt = host.eventLoop.now
        self.toldTimeAt = self.sentAt
    }

    var call: any ServiceCall { self.web }
    var acknowledges: Bool { true }
    var identity: SubscriberIdentity { self.web.request.subscriber(at: self.web.clientAddress) }

    func watchOpened() {
        let bound = NIOLoopBound(self, eventLoop: self.host.eventLoop)
        self.streams.add(self.number, of: self.web.streamOwner, in: self.request.environment) {
            progress in
            bound.eventLoop.execute {
                _ = bound.value.host.acknowledge(progress, of: bound.value.web)
            }
        }
        self.scheduleHeartbeat()
    }

    func watchEnded() {
        self.streams.remove(self.number)
        self.timer.take()?.cancel()
        if self.web.isWatching, let trailer = self.gzip?.trailer { self.web.send(trailer) }
    }

    func take(_ frame: WatchFrame, isForPeople: Bool) -> Bool {
        guard self.web.isWritable else { return false }
        // Until here the call could still be refused.
        if !self.web.isWatching { self.begin() }
        self.send(
            self.keepingEpoch(frame).bytes(
                in: self.gzip == nil ? .sdk : .compressedSDK,
                of: self.request.environment,
                isForPeople: isForPeople
            )
        )
        return true
    }

    /// A node that lags bookmarks the client's own revision without its epoch, which the id must not lose.
    private func keepingEpoch(_ frame: WatchFrame) -> WatchFrame {
        guard frame.message.epoch == 0, case .bookmark(self.request.from) = frame.message.event
        else { return frame }
        return WatchFrame(WatchMessage(event: frame.message.event, epoch: self.request.epoch))
    }

    private func begin() {
        let coding: [WebResponse.Field] = self.gzip == nil ? [] : [("content-encoding", "gzip")]
        self.web.beginStream(ServerSentEvent.headers + coding)
        if self.gzip != nil { self.web.send(GzipStream.header) }
        self.isStale = self.isNodeStale
        let hello = StreamHello(
            stream: self.streams.id(of: self.number),
            node: self.streams.node,
            region: self.streams.region,
            heartbeat: StreamHeartbeat(time: self.host.now, isStale: self.isStale),
            expiresAt: self.expiresAt
        )
        self.send(text: ServerSentEvent.greeting + hello.event)
        if self.isStale { self.scheduleHeartbeat() }
    }

    private func send(text: [UInt8]) {
        self.send(ByteBuffer(bytes: self.gzip == nil ? text : GzipStream.segment(of: text)))
    }

    private func send(_ bytes: ByteBuffer) {
        self.sentAt = self.host.eventLoop.now
        self.web.send(self.gzip?.append(bytes) ?? bytes)
    }

    // MARK: Heartbeats

    /// As in the binary protocol, a doubt after a start or a pause concerns only clients without current flags.
    private var isNodeStale: Bool {
        self.isStale ? self.host.isStale : (try? self.host.checkCurrent()) == nil
    }

    private func scheduleHeartbeat() {
        // Streams that have received the same change must not all be due at once.
        let jitter = Int64.random(in: 0..<GatewayLimits.quietJitter.nanoseconds)
        let quietUntil = self.sentAt + GatewayLimits.quietMin + .nanoseconds(jitter)
        let soon = self.host.eventLoop.now + GatewayLimits.staleInterval
        let bound = NIOLoopBound(self, eventLoop: self.host.eventLoop)
        self.timer?.cancel()
        self.timer = self.host.eventLoop.scheduleTask(
            deadline: self.isStale && self.web.isWatching ? soon : max(quietUntil, soon)
        ) { bound.value.beat() }
    }

    private func beat() {
        self.timer = nil
        defer { self.scheduleHeartbeat() }
        guard self.web.isWatching, self.web.isWritable else { return }
        let (now, isStale) = (self.host.eventLoop.now, self.isNodeStale)
        guard
            now - self.sentAt >= GatewayLimits.quietMin || isStale != self.isStale
                || now - self.toldTimeAt >= GatewayLimits.timeInterval
        else { return }
        (self.isStale, self.toldTimeAt) = (isStale, now)
        self.send(text: StreamHeartbeat(time: self.host.now, isStale: isStale).event)
    }
}

@available(*, unavailable)
extension SDKStream: Sendable {}

extension WatchEncoding {
    fileprivate static let sdk = WatchEncoding { $0.events(in: .sdk, of: $1) }
    fileprivate static let compressedSDK = WatchEncoding {
        GzipStream.segment(of: $0.events(in: .sdk, of: $1))
    }
}
