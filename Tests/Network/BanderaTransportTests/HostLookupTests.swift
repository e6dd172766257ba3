import BanderaTransport
import NIOCore
import NIOPosix
import Synchronization
import Testing

@Suite struct HostLookupTests {
    private let eventLoop = MultiThreadedEventLoopGroup.singleton.any()

    @Test(.timeLimit(.minutes(1))) func aNameThatIsNotAnsweredHoldsUpNoOther() async throws {
        let server = NameServer()
        try await server.withLookup { lookup in
            let slow = lookup.addresses(of: "slow", on: self.eventLoop)
            _ = try await lookup.addresses(of: "quick", on: self.eventLoop).get()
            // Whoever dials the slow name meanwhile joins the lookup that is under way.
            let again = lookup.addresses(of: "slow", on: self.eventLoop)
            server.answerSlow()
            #expect(try await slow.get() == again.get())
            // The next dial finds the answer that came too late for the first.
            _ = try await lookup.addresses(of: "slow", on: self.eventLoop).get()
            #expect(server.questions.filter { $0 == "slow" }.count == 1)
        }
    }

    @Test func aFailureIsNotKept() async throws {
        let server = NameServer()
        try await server.withLookup { lookup in
            for _ in 0..<2 {
                await #expect(throws: NameServer.Unknown.self) {
                    try await lookup.addresses(of: "unknown", on: self.eventLoop).get()
                }
            }
            #expect(server.questions == ["unknown", "unknown"])
        }
    }
}

/// Answers at once, except for the name `slow`.
private final class NameServer: Sendable {
    struct Unknown: Error {}

    private let asked = Mutex<[String]>([])
    private let answer = MultiThreadedEventLoopGroup.singleton.any().makePromise(of: Void.self)

    var questions: [String] { self.asked.withLock { $0 } }

    func answerSlow() { self.answer.succeed() }

    func withLookup(_ body: (HostLookup) async throws -> Void) async throws {
        let threads = NIOThreadPool(numberOfThreads: 2)
        try await body(HostLookup(threads: threads) { try self.addresses(of: $0) })
        self.answer.succeed()
        try await threads.shutdownGracefully()
    }

    private func addresses(of host: String) throws -> [SocketAddress] {
        self.asked.withLock { $0.append(host) }
        if host == "unknown" { throw Unknown() }
        if host == "slow" { try self.answer.futureResult.wait() }
        return [try SocketAddress(ipAddress: "127.0.0.1", port: 0)]
    }
}
