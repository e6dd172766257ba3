internal import BanderaTransport
internal import Glibc
internal import NIOCore
internal import NIOEmbedded

/// The client ports of nodes and relays: TLS and the binary protocol, over channels in memory.
final class VirtualPorts {
    private struct Pipe {
        let origin: String
        let host: String
        let client: EmbeddedChannel
        let server: EmbeddedChannel
    }

    /// The time that bytes take.
    private static let delay = TimeAmount.milliseconds(5)

    /// The servers, by host.
    var listeners: [String: (any Channel) throws -> Void] = [:]
    /// The hosts whose own connections carry nothing.
    var cutOff: Set<String> = []
    private let loop: EmbeddedEventLoop
    private var pipes: [Pipe] = []
    private var isPumping = false

    init(on loop: EmbeddedEventLoop) { self.loop = loop }

    /// The connections of one host.
    func connector(of origin: String) -> Connector {
        let ports = NIOLoopBound(self, eventLoop: self.loop)
        return { host, _ in try ports.value.connect(origin, to: host) }
    }

    /// Closes the port and all connections of a host.
    func close(_ host: String) {
        self.listeners[host] = nil
        for pipe in self.pipes where [pipe.origin, pipe.host].contains(host) { Self.close(pipe) }
    }

    private func connect(_ origin: String, to host: String) throws -> any Channel {
        guard let accept = self.listeners[host] else {
            throw IOError(errnoCode: ECONNREFUSED, reason: "connect")
        }
        let pipe = Pipe(
            origin: origin,
            host: host,
            client: EmbeddedChannel(loop: self.loop),
            server: EmbeddedChannel(loop: self.loop)
        )
        try accept(pipe.server)
        let address = try SocketAddress(ipAddress: "127.0.0.1", port: 1)
        for channel in [pipe.server, pipe.client] { channel.connect(to: address, promise: nil) }
        self.pipes.append(pipe)
        if !self.isPumping { self.pumpSoon() }
        return pipe.client
    }

    private func pumpSoon() {
        self.isPumping = !self.pipes.isEmpty
        guard self.isPumping else { return }
        self.loop.assumeIsolated().scheduleTask(in: Self.delay) {
            for pipe in self.pipes where !self.cutOff.contains(pipe.origin) {
                let isBroken = !pipe.client.isActive || !pipe.server.isActive
                for (from, to) in [(pipe.client, pipe.server), (pipe.server, pipe.client)] {
                    while to.isActive, let bytes = try? from.readOutbound(as: ByteBuffer.self) {
                        _ = try? to.writeInbound(bytes)
                    }
                }
                if isBroken { Self.close(pipe) }
            }
            self.pipes.removeAll { !$0.client.isActive && !$0.server.isActive }
            self.pumpSoon()
        }
    }

    private static func close(_ pipe: Pipe) {
        for channel in [pipe.client, pipe.server] where channel.isActive {
            channel.close(promise: nil)
        }
    }
}
