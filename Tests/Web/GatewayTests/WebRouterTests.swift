import BanderaClientProtocol
import BanderaValues
import BanderaWire
import Doors
import FlagStore
import Gateway
import NIOCore
import NIOEmbedded
import Node
import Service
import Testing

@Suite struct WebRouterTests {
    private let host = EmptyHost()
    private let held = HeldDoor()

    private func connect() throws -> Connection {
        let doors: [any WebDoor] = [
            APIDoor(host: self.host, streams: SDKStreams(node: 1, region: "MX")),
            OFREPDoor(host: self.host), self.held,
        ]
        let router = WebRouter(host: self.host, doors: doors, count: { _, _ in }, observe: { _ in })
        return try Connection(answer: router.received)
    }

    @Test(arguments: [
        ("/api/v1/whoami", "401", ["api/v1"]),
        ("/ofrep/v1/evaluate/flags", "401", ["ofrep/v1"]),
        ("/elsewhere", "404", []),
        ("/api/v1/whoami?token=a", "400", []),
    ])
    func aRequestReachesTheHostThroughItsDoor(
        path: String,
        status: String,
        methods: [String]
    ) throws {
        let response = try self.connect().send("GET \(path) HTTP/1.1\r\nhost: a\r\n\r\n")
        #expect(response.hasPrefix("HTTP/1.1 \(status) "))
        #expect(self.host.dispatched == methods)
    }

    @Test(arguments: [
        ("/ofrep/v1/evaluate/flags", "204"), ("/api/v1/whoami", "403"), ("/held", "403"),
        ("/elsewhere", "403"),
    ])
    func theDoorDecidesAPreflight(path: String, status: String) throws {
        let head = "OPTIONS \(path) HTTP/1.1\r\nhost: a\r\norigin: https://shop.example\r\n\r\n"
        #expect(try self.connect().send(head).hasPrefix("HTTP/1.1 \(status) "))
        #expect(self.host.dispatched.isEmpty)
    }

    @Test func stoppingTellsTheDoorAndTheHost() throws {
        let router = WebRouter(
            host: self.host,
            doors: [self.held],
            count: { _, _ in },
            observe: { _ in }
        )
        let connection = try Connection(answer: router.received)
        #expect(try connection.send("GET /held HTTP/1.1\r\nhost: a\r\n\r\n") == "")
        router.stopping(try #require(connection.service.calls.first))
        #expect(try connection.read().hasPrefix("HTTP/1.1 503 "))
        #expect(self.held.cancellations == 1 && self.host.abandoned == 1)
    }
}

/// A door that never answers.
private final class HeldDoor: WebDoor {
    var cancellations = 0

    func serves(_ path: [String]) -> Bool { path == ["held"] }
    func answer(_ call: WebCall) {}
    func cancelled(_ call: WebCall) { self.cancellations += 1 }
}

/// A host that is not a node, and accepts no caller.
private final class EmptyHost: DoorHost {
    let eventLoop: any EventLoop = EmbeddedEventLoop()
    let runtime: any Runtime = SystemRuntime()
    let store = FlagStore()
    let now = Timestamp(milliseconds: 0)
    let isStale = false
    var dispatched: [String] = []
    var abandoned = 0

    func refusal(ofUnknown environment: EnvironmentID) -> Status { .noEnvironment(environment) }

    func collect() {}
    func checkCurrent() {}
    func caller(of call: any ServiceCall) throws(Status) -> Caller {
        throw Status(code: .unauthenticated)
    }
    func authorize(_ asked: MethodCall, by caller: Caller) {}
    func countUnauthenticated(method: String) {}
    func countRefusedWrite(_ status: Status) {}

    func dispatch(
        _ call: any ServiceCall,
        method name: String,
        read: (Caller) throws(Status) -> (asked: MethodCall, packed: [UInt8]),
        watch: (WatchRequest) throws(Status) -> Void
    ) {
        self.dispatched.append(name)
        call.refuse(Status(code: .unauthenticated))
    }

    func abandon(_ call: any ServiceCall) { self.abandoned += 1 }
    func watch(_ client: any WatchClient, _ request: WatchRequest) {}
    func resumeWatch(of call: any ServiceCall) {}
    func needsCatchUp(for call: any ServiceCall) -> Bool { false }
    func catchUp(for call: any ServiceCall, then proceed: @escaping () -> Void) { proceed() }
    func deliver(_ acknowledgement: StreamAcknowledgement, then finish: @escaping (Status?) -> Void)
    {}
    func acknowledge(_ progress: WatchAcknowledgement, of call: any ServiceCall) -> Bool { false }
}
