import BanderaTLS
import BanderaTransport
import BanderaWire
import NIOCore
import Testing

/// Connections that are cut or delayed without being closed.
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
            link.set(LinkConditions(isCut: true))
            await #expect(throws: Status.self) {
                try await connection.unary("echo", body: [2], timeout: .milliseconds(50))
            }
            async let late = connection.unary("echo", body: [3])
            // Behind the call on the same loop.
            try await connection.eventLoop.submit {}.get()
            link.set(LinkConditions())
            #expect(try await late == [3])
            #expect(try await connection.unary("echo", body: [4]) == [4])
            connection.close()
        }
    }

    @Test func aLongAndLossyLinkDeliversEverythingLate() async throws {
        try await LoopbackServer.run { server in
            let link = LinkSwitch(LinkConditions(roundTrip: .milliseconds(20), lossPercent: 5))
            let connection = try await self.connect(server, link)
            let start = ContinuousClock.now
            // Many TLS records, which can be read only in order.
            let body = (0..<100_000).map { UInt8(truncatingIfNeeded: $0) }
            #expect(try await connection.unary("echo", body: body) == body)
            #expect(ContinuousClock.now - start >= .milliseconds(20))
            async let underWay = connection.unary("echo", body: body)
            link.set(LinkConditions())
            #expect(try await underWay == body)
            connection.close()
        }
    }

    @Test func eachLossStallsForLonger() {
        var generator = SystemRandomNumberGenerator()
        let link = LinkConditions(roundTrip: .milliseconds(70), lossPercent: 30)
        let times = (0..<20_000).map { _ in link.transit(using: &generator).nanoseconds / 1_000_000
        }
        #expect(Set(times) == [35, 155, 425, 965, 2_045, 4_205])
        #expect((13_000...15_000).contains(times.count { $0 == 35 }))
    }

    @Test func aConnectionThatIsOpenedDuringACutWaits() async throws {
        try await LoopbackServer.run { server in
            let link = LinkSwitch()
            link.set(LinkConditions(isCut: true))
            async let connecting = self.connect(server, link)
            try await server.loop.submit {}.get()
            link.set(LinkConditions())
            let connection = try await connecting
            #expect(try await connection.unary("echo", body: [5]) == [5])
            connection.close()
        }
    }
}
