import BanderaTransport
import Gateway
import NIOCore
import NIOEmbedded
import Testing

@Suite struct StandbyTests {
    private let standby = "GET / HTTP/1.1\r\nhost: a\r\nbandera-standby: 1\r\n\r\n"
    private let other = "GET / HTTP/1.1\r\nhost: a\r\n\r\n"

    /// A connection to a listener that is crowded by the fourth.
    private func connect(status: Int = 200) throws -> Connection {
        try Connection(admission: Admission(connectionsMax: 4)) { call in
            call.isStandbyRequest = call.request.header("bandera-standby") != nil
            call.respond(.json(status, []))
        }
    }

    private func accept(_ count: Int, beside connection: Connection) throws {
        for _ in 0..<count {
            let channel = EmbeddedChannel(loop: connection.channel.embeddedEventLoop)
            try connection.loop.accept(channel, tls: nil)
        }
    }

    @Test func aCrowdSparesTheConnectionThatAnSDKReportsOn() throws {
        let connection = try Connection(admission: Admission(connectionsMax: 16)) {
            $0.respond(.json(200, []))
        }
        _ = try connection.send(self.standby)
        connection.wait(.seconds(30))
        try self.accept(14, beside: connection)
        #expect(connection.channel.isActive)
        try self.accept(1, beside: connection)
        #expect(!connection.channel.isActive)
        connection.wait(.seconds(20))
    }

    @Test func aStandbyStaysOpenForTheTimeThatItWasTold() throws {
        let connection = try self.connect()
        for _ in 0..<2 {
            #expect(try connection.send(self.standby).contains("bandera-standby: 300\r\n"))
            connection.wait(.seconds(299))
            #expect(connection.channel.isActive)
        }
        connection.wait(.seconds(3))
        #expect(!connection.channel.isActive)
    }

    @Test func aNewConnectionReplacesAStandbyOnlyInACrowd() throws {
        let connection = try self.connect()
        _ = try connection.send(self.standby)
        try self.accept(2, beside: connection)
        #expect(connection.channel.isActive)
        try self.accept(1, beside: connection)
        #expect(!connection.channel.isActive)
        connection.wait(.seconds(20))
    }

    @Test(arguments: [false, true])
    func anOrdinaryConnectionIsReplacedOnlyWhileItIsIdle(isBusy: Bool) throws {
        let connection = try self.connect()
        _ = try connection.send(self.other)
        connection.wait(.seconds(4))
        connection.service.answer = { _ in }
        if isBusy { _ = try connection.send(self.other) }
        connection.wait(.seconds(4))
        try self.accept(3, beside: connection)
        connection.service.calls.last?.respond(.json(200, []))
        #expect(connection.channel.isActive == isBusy)
        connection.wait(.seconds(80))
    }

    @Test func anotherRequestMakesItAnOrdinaryConnection() throws {
        let connection = try self.connect()
        _ = try connection.send(self.standby)
        #expect(try !connection.send(self.other).contains("bandera-standby"))
        try self.accept(3, beside: connection)
        #expect(connection.channel.isActive)
        connection.wait(.seconds(80))
        #expect(!connection.channel.isActive)
    }

    @Test(arguments: [(403, 0), (200, 3)])
    func aFailureOrACrowdDeclines(status: Int, others: Int) throws {
        let connection = try self.connect(status: status)
        try self.accept(others, beside: connection)
        #expect(try !connection.send(self.standby).contains("bandera-standby"))
        connection.wait(.seconds(80))
        #expect(!connection.channel.isActive)
    }
}
