internal import BanderaWire
internal import Flags
internal import Gateway
internal import NIOCore
internal import Service

/// A client of HTTP that is told what happens, as server-sent events.
final class EventStream: WatchClient {
    let web: WebCall
    private let format: EventFormat
    private let environment: EnvironmentID
    /// What the stream begins with.
    private let greeting: [UInt8]
    /// Whether something was sent since `keepAlive` was called last.
    private var hasSent = false

    init(
        _ web: WebCall,
        in format: EventFormat,
        of environment: EnvironmentID,
        greeting: [UInt8] = []
    ) {
        self.web = web
        self.format = format
        self.environment = environment
        self.greeting = greeting
    }

    var call: any ServiceCall { self.web }
    var acknowledges: Bool { false }

    func prepare() throws(Status) {}

    func take(_ frame: WatchFrame, isForPeople: Bool) -> Bool {
        guard self.web.isWritable else { return false }
        // Until here the call could still be refused.
        if !self.web.isWatching {
            self.web.beginStream(ServerSentEvent.headers)
            self.web.send(ByteBuffer(bytes: ServerSentEvent.greeting + self.greeting))
        }
        self.hasSent = true
        self.web.send(
            frame.events(in: self.format, of: self.environment, isForPeople: isForPeople)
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
