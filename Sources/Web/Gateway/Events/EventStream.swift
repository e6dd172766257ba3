internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import Flags
internal import NIOCore
internal import Service

/// A watch that is sent as server-sent events.
final class EventStream: WatchClient {
    let web: WebCall
    private let encoding: WatchEncoding
    private let environment: EnvironmentID
    /// The first events of the stream.
    private let greeting: [UInt8]
    /// Whether something was sent since `keepAlive` was called last.
    private var hasSent = false

    init(
        _ web: WebCall,
        in encoding: WatchEncoding,
        of environment: EnvironmentID,
        greeting: [UInt8] = []
    ) {
        self.web = web
        self.encoding = encoding
        self.environment = environment
        self.greeting = greeting
    }

    var call: any ServiceCall { self.web }
    var acknowledges: Bool { false }
    var identity: SubscriberIdentity { self.web.request.subscriber(at: self.web.clientAddress) }

    func take(_ frame: WatchFrame, isForPeople: Bool) -> Bool {
        guard self.web.isWritable else { return false }
        // Until here the call could still be refused.
        if !self.web.isWatching {
            self.web.beginStream(ServerSentEvent.headers)
            self.web.send(ByteBuffer(bytes: ServerSentEvent.greeting + self.greeting))
        }
        self.hasSent = true
        self.web.send(
            frame.bytes(in: self.encoding, of: self.environment, isForPeople: isForPeople)
        )
        return true
    }

    func keepAlive() {
        if !self.hasSent, self.web.isWatching, self.web.isWritable {
            self.web.send(ByteBuffer(bytes: ServerSentEvent.heartbeat))
        }
        self.hasSent = false
    }
}

extension WatchEncoding {
    static let news = WatchEncoding { $0.events(in: .news, of: $1) }
    static let refetch = WatchEncoding { $0.events(in: .refetch, of: $1) }
}
