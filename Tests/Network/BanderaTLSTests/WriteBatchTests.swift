import BanderaTLS
import Glibc
import NIOCore
import NIOPosix
import Testing

/// Writes of several connections that go out together, over real sockets.
@Suite struct WriteBatchTests {
    /// How much of each write the sender gets into its socket.
    enum Share: CaseIterable {
        case nothing, oneByte, half, all

        func count(of bytes: Int) -> Int {
            switch self {
            case .nothing: 0
            case .oneByte: 1
            case .half: bytes / 2
            case .all: bytes
            }
        }
    }

    /// What happens to a connection while its first write waits in the batch.
    enum Sequel: CaseIterable {
        case nothing, writeNow, twoMore, pipelineWrite, moreThanASocketTakes, close
    }

    private final class Sender: BatchSender {
        let share: Share
        var isUsable = true
        var batches: [Int] = []

        init(_ share: Share) { self.share = share }

        func send(_ writes: [SocketWrite], of bytes: UnsafeRawBufferPointer) -> [Int] {
            self.batches.append(writes.count)
            return writes.map { write in
                let start = bytes.baseAddress?.advanced(by: write.range.lowerBound)
                let count = self.share.count(of: write.range.count)
                return max(0, Glibc.send(write.descriptor, start, count, CInt(MSG_NOSIGNAL)))
            }
        }
    }

    /// Completes with everything that arrived, when the connection has ended.
    private final class Reader: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        let end: EventLoopPromise<ByteBuffer>
        private var received = ByteBuffer()

        init(_ end: EventLoopPromise<ByteBuffer>) { self.end = end }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            self.received.writeImmutableBuffer(self.unwrapInboundIn(data))
        }

        func errorCaught(context: ChannelHandlerContext, error: any Error) { self.end.fail(error) }

        func channelInactive(context: ChannelHandlerContext) { self.end.succeed(self.received) }
    }

    /// The server's end of a connection, and what was written to it.
    private final class Writer: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        let tls: TLSHandler
        let channel: any Channel
        let ready: EventLoopPromise<Void>
        private(set) var written = ByteBuffer()

        init(_ tls: TLSHandler, _ channel: any Channel, ready: EventLoopPromise<Void>) {
            (self.tls, self.channel, self.ready) = (tls, channel, ready)
        }

        func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
            if event is TLSHandshakeCompleted { self.ready.succeed() }
        }

        func writeNow(_ count: Int = 100) { self.tls.writeNow(self.next(count)) }

        func perform(_ sequel: Sequel) {
            switch sequel {
            case .nothing: break
            case .writeNow: self.writeNow()
            case .twoMore: for _ in 0..<2 { self.writeNow() }
            case .pipelineWrite: self.channel.writeAndFlush(self.next(100), promise: nil)
            case .moreThanASocketTakes: self.writeNow(1 << 20)
            case .close: self.channel.close(promise: nil)
            }
        }

        private func next(_ count: Int) -> ByteBuffer {
            let bytes = ByteBuffer(repeating: UInt8(self.written.readableBytes % 251), count: count)
            self.written.writeImmutableBuffer(bytes)
            return bytes
        }
    }

    private final class Server {
        let buffers = TLSLoopBuffers()
        var writers: [Writer] = []
    }

    /// Runs `body` on a server with `count` connections, and expects each client to get what was written.
    private func serve(
        _ count: Int,
        _ body: @escaping @Sendable (TLSLoopBuffers, [Writer]) -> Void
    ) async throws {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let (serverContext, clientContext) = (try Fixture.server(), try Fixture.client())
        let server = try await loop.submit { NIOLoopBound(Server(), eventLoop: loop) }.get()
        let readies = (0..<count).map { _ in loop.makePromise(of: Void.self) }
        let listener = try await ServerBootstrap(group: loop)
            .childChannelOption(.socketOption(.so_sndbuf), value: 65_536)
            .childChannelInitializer { channel in
                loop.makeCompletedFuture {
                    let tls = TLSHandler(context: serverContext, buffers: server.value.buffers)
                    let writer = Writer(tls, channel, ready: readies[server.value.writers.count])
                    server.value.writers.append(writer)
                    try channel.pipeline.syncOperations.addHandlers([tls, writer])
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        let ends = (0..<count).map { _ in loop.makePromise(of: ByteBuffer.self) }
        for (end, ready) in zip(ends, readies) {
            _ = try await ClientBootstrap(group: loop)
                .channelInitializer { channel in
                    loop.makeCompletedFuture {
                        let tls = TLSHandler(context: clientContext, buffers: server.value.buffers)
                        try channel.pipeline.syncOperations.addHandlers([tls, Reader(end)])
                    }
                }
                .connect(to: try #require(listener.localAddress)).get()
            try await ready.futureResult.get()
        }
        let written = try await loop.submit {
            body(server.value.buffers, server.value.writers)
            for writer in server.value.writers {
                let channel = writer.channel
                channel.writeAndFlush(ByteBuffer()).whenComplete { _ in channel.close(promise: nil)
                }
            }
            return server.value.writers.map(\.written)
        }.get()
        for (end, written) in zip(ends, written) {
            #expect(try await end.futureResult.get() == written)
        }
        try await listener.close()
    }

    @Test(arguments: Share.allCases)
    func everyConnectionGetsItsBytesInOrder(share: Share) async throws {
        let sequels = Sequel.allCases + [.nothing]
        try await self.serve(sequels.count) { buffers, writers in
            let sender = Sender(share)
            buffers.batchWrites(through: sender) {
                for writer in writers { writer.writeNow() }
                for (writer, sequel) in zip(writers, sequels) { writer.perform(sequel) }
            }
            // Those without a sequel, and the third write of another.
            #expect(sender.batches == [3])
            buffers.batchWrites(through: sender) {
                for (writer, sequel) in zip(writers, sequels) where sequel != .close {
                    writer.writeNow()
                }
            }
            #expect(sender.batches.count == 2)
        }
    }

    @Test func whatDoesNotFitIntoTheBatchIsWrittenAtOnce() async throws {
        try await self.serve(3) { buffers, writers in
            let sender = Sender(.all)
            buffers.batchWrites(through: sender) {
                for writer in writers { writer.writeNow(TLSLimits.batchBytesMax * 2 / 5) }
            }
            #expect(sender.batches == [2])
        }
    }

    @Test func aSenderThatHasFailedIsNotAskedAgain() async throws {
        try await self.serve(2) { buffers, writers in
            let sender = Sender(.all)
            sender.isUsable = false
            buffers.batchWrites(through: sender) { for writer in writers { writer.writeNow() } }
            #expect(sender.batches.isEmpty)
        }
    }
}
