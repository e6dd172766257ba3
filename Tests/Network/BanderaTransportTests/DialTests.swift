import BanderaTLS
import BanderaTransport
import BanderaWire
import NIOCore
import Testing
import TransportTestKit

/// Host names that have several addresses, not all of which answer.
@Suite struct DialTests {
    @Test(arguments: [Obstruction.Kind.refuses, .silent])
    func connectsToTheAddressThatAnswers(first kind: Obstruction.Kind) async throws {
        try await LoopbackServer.run { server in
            let obstruction = try await Obstruction.open(kind)
            let address = try SocketAddress(ipAddress: "127.0.0.1", port: server.port)
            let connection = try await server.connect(
                resolver: TwoAddresses(obstruction.address, address)
            )
            #expect(try await connection.unary("echo", body: [7]) == [7])
            // What becomes of the other address says nothing about this connection.
            try await obstruction.close()
            #expect(try await connection.unary("echo", body: [8]) == [8])
            #expect(try await server.onLoop { $0.connections.count } == 1)
            connection.close()
            #expect(try await connection.closeFuture.get().code == .closed)
        }
    }

    @Test func namesEveryAddressWhenNoneAnswers() async throws {
        try await LoopbackServer.run { server in
            let first = try await Obstruction.open(.refuses).address
            let second = try await Obstruction.open(.refuses).address
            let error = await #expect(throws: TransportError.self) {
                try await server.connect(resolver: TwoAddresses(first, second))
            }
            #expect(error?.code == .connectFailed)
            let text = error?.description ?? ""
            #expect(text.contains("\(first)") && text.contains("\(second)"), "\(text)")
        }
    }

    @Test func aPeerThatNeverAnswersIsSilentAndRefusesNothing() async throws {
        try await LoopbackServer.run { server in
            let mute = try await MutePort.open()
            let error = await #expect(throws: TransportError.self) {
                try await TransportConnection.connect(
                    host: "127.0.0.1",
                    port: mute.port,
                    tls: try LoopbackServer.context(
                        .client,
                        name: .node(2),
                        handshakeTimeoutMilliseconds: 50
                    ),
                    settings: .test(cluster: "north"),
                    on: server.loop
                )
            }
            #expect(error?.code == .handshakeTimeout)
            try await mute.close()
        }
    }

    @Test func saysThatAHostNameIsUnknown() async throws {
        try await LoopbackServer.run { server in
            let error = await #expect(throws: TransportError.self) {
                try await server.connect(host: "no..host")
            }
            #expect(error?.message.contains("cannot resolve the host name no..host") == true)
        }
    }
}
