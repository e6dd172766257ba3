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

    init(_ call: GRPCCall, on stream: GRPCStream, of environment: EnvironmentID) {
        self.grpc = call
        self.stream = stream
        self.environment = environment
        self.encoding = call.compresses ? .compressedGRPC : .grpc
    }

    var call: any ServiceCall { self.grpc }
    /// A client that has ended its request cannot acknowledge anything.
    var acknowledges: Bool { !self.stream.hasRequestEnded }
    var sdk: String { self.grpc.request.sdk }

    func prepare() throws(Status) {
        guard self.grpc.isOpen else { throw Status(code: .cancelled) }
    }

    func watchOpened() { self.grpc.connection.watchCount += 1 }

    func watchEnded() { self.grpc.connection.watchCount -= 1 }

    func take(_ frame: WatchFrame, isForPeople: Bool) -> Bool {
        self.stream.push(
            frame.bytes(in: self.encoding, of: self.environment, isForPeople: isForPeople)
        )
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
