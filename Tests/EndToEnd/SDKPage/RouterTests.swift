import BanderaClient
import BanderaTesting
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import NIOEmbedded
import Synchronization
import Testing

@testable import Shop

@Suite("The page's router")
struct RouterTests {
    private let flags = InMemoryFlags()

    private func answer(to user: String?) async throws -> String {
        var head = HTTPRequest(method: .get, scheme: "http", authority: "shop", path: "/forecasts")
        let name = try #require(HTTPField.Name("X-User"))
        head.headerFields[name] = user
        let context = BasicRequestContext(
            source: ApplicationRequestContextSource(
                channel: EmbeddedChannel(),
                logger: Logger(label: "test")
            )
        )
        let response = try await makeRouter(self.flags).buildResponder().respond(
            to: Request(head: head, body: RequestBody(buffer: ByteBuffer())),
            context: context
        )
        let writer = BodyCollector()
        try await response.body.write(writer)
        return writer.text
    }

    @Test("Each request is evaluated for its own user")
    func requestsHaveTheirUser() async throws {
        self.flags.set(.forecasts, to: true, for: .user("ana"))
        #expect(try await self.answer(to: "ana") == "rain")
        #expect(try await self.answer(to: "luis") == "sun")
        #expect(try await self.answer(to: nil) == "sun")
        let users = self.flags.evaluations(of: .forecasts).map(\.context.targetingKey)
        #expect(users == ["ana", "luis", ""])
    }
}

/// The body of an answer, as text.
private final class BodyCollector: ResponseBodyWriter {
    private let written = Mutex(ByteBuffer())

    var text: String { self.written.withLock { String(buffer: $0) } }

    func write(_ buffer: ByteBuffer) {
        self.written.withLock { _ = $0.writeImmutableBuffer(buffer) }
    }

    func finish(_ trailingHeaders: HTTPFields?) {}
}
