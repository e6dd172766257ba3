import BanderaTLS
import BanderaTransport
import BanderaWire
import NIOCore
import Testing

/// Connections that are cut without being closed.
@Suite struct LinkSwitchTests {
    private func connect(
        _ server: LoopbackServer,
        _ link: LinkSwitch
    ) async throws -> TransportConnection {
        try await TransportConnection.dial(
            host: "127.0.0.1",
            port: server.port,
            tls: try LoopbackServer.context(.client, name: .operator("ana")),
            settings: .test(cluster: "north"),
            linkSwitch: link,
            on: server.loop
        ).get()
    }

    @Test func whatIsSentOverACutConnectionArrivesLater() async throws {
        try await LoopbackServer.run { server in
            let link = LinkSwitch()
            let connection = try await self.connect(server, link)
            #expect(try await connection.unary("echo", body: [1]) == [1])
            link.set(isCut: true)
            await #expect(throws: Status.self) {
                try await connection.unary("echo", body: [2], timeout: .milliseconds(50))
            }
            async let late = connection.unary("echo", body: [3])
            // Behind the call on the same loop.
            try await connection.eventLoop.submit {}.get()
            link.set(isCut: false)
            #expect(try await late == [3])
            #expect(try await connection.unary("echo", body: [4]) == [4])
            connection.close()
        }
    }

    @Test func aConnectionThatIsOpenedDuringACutWaits() async throws {
        try await LoopbackServer.run { server in
            let link = LinkSwitch()
            link.set(isCut: true)
            async let connecting = self.connect(server, link)
            try await server.loop.submit {}.get()
            link.set(isCut: false)
            let connection = try await connecting
            #expect(try await connection.unary("echo", body: [5]) == [5])
            connection.close()
        }
    }
}
