internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import Flags
internal import NIOCore
internal import Service

/// A watch that is sent as a stream of gRPC.
final class GRPCWatch: WatchClient {
    private let grpc: GRPCCall
    private let stream: GRPCStream
    private let environment: EnvironmentID
    private let encoding: WatchEncoding
    /// Where the client would resume; `nil` at the start, and between the parts of an event.
    private var place: (revision: Revision, epoch: UInt64)?
    /// Whether something was sent since `keepAlive` was called last.
    private var hasSent = false

    init(_ call: GRPCCall, on stream: GRPCStream, of environment: EnvironmentID) {
        self.grpc = call
        self.stream = stream
        self.environment = environment
        self.encoding = call.compresses ? .compressedGRPC : .grpc
    }

    var call: any ServiceCall { self.grpc }
    /// A client that has ended its request cannot acknowledge anything.
    var acknowledges: Bool { !self.stream.hasRequestEnded }
    var identity: SubscriberIdentity { self.grpc.request.subscriber(at: self.grpc.clientAddress) }

    func prepare() throws(Status) {
        guard self.grpc.isOpen else { throw Status(code: .cancelled) }
    }

    func watchOpened() { self.grpc.connection.watchCount += 1 }

    func watchEnded() { self.grpc.connection.watchCount -= 1 }

    func take(_ frame: WatchFrame, isForPeople: Bool) -> Bool {
        let bytes = frame.bytes(in: self.encoding, of: self.environment, isForPeople: isForPeople)
        guard self.stream.push(bytes) else { return false }
        self.place = frame.message.event.reached.map { ($0, frame.message.epoch) }
        self.hasSent = true
        return true
    }

    /// Repeats the client's revision as a bookmark: proxies do not count pings as activity of a stream.
    func keepAlive() {
        defer { self.hasSent = false }
        guard !self.hasSent, self.stream.isWritable, let place = self.place else { return }
        let bookmark = WatchMessage(event: .bookmark(revision: place.revision), epoch: place.epoch)
        _ = self.take(WatchFrame(bookmark), isForPeople: false)
    }
}

extension WatchEncoding {
    fileprivate static let grpc = WatchEncoding.grpc(compresses: false)
    fileprivate static let compressedGRPC = WatchEncoding.grpc(compresses: true)

    private static func grpc(compresses: Bool) -> WatchEncoding {
        // The hub keeps its frames far below the limit of clients.
        let packer = GRPCPacker(bytesMax: .max, compresses: compresses)
        return WatchEncoding { message, _ in
            Array(buffer: ByteBuffer(message: packer.pack(message)))
        }
    }
}
