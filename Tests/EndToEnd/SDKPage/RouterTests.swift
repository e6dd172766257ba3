import BanderaClient
import BanderaHummingbird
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

    private func answer(
        to user: String?,
        by router: Router<BasicRequestContext>? = nil
    ) async throws -> String {
        var head = HTTPRequest(method: .get, scheme: "http", authority: "shop", path: "/forecasts")
        let name = try #require(HTTPField.Name("X-User"))
        head.headerFields[name] = user
        let context = BasicRequestContext(
            source: ApplicationRequestContextSource(
                channel: EmbeddedChannel(),
                logger: Logger(label: "test")
            )
        )
        let response = try await (router ?? makeRouter(self.flags)).buildResponder().respond(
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
        #expect(self.flags.trackedEvents.map(\.context.targetingKey) == users)
    }

    @Test(
        "A status of 500 or more is an error, also a thrown one",
        arguments: [200, 404, 503],
        [false, true]
    )
    func failuresAreReported(code: Int, isThrown: Bool) async throws {
        let flags = self.flags
        flags.set(.forecasts, to: true)
        let router = Router()
        router.add(middleware: EvaluationContextMiddleware(reportingTo: flags) { _, _ in nil })
        router.get("forecasts") { _, _ -> HTTPResponse.Status in
            _ = flags.isEnabled(.forecasts) && flags.isEnabled(.forecasts)
            if isThrown { throw HTTPError(.init(code: code)) }
            return .init(code: code)
        }
        _ = try await self.answer(to: nil, by: router)
        #expect(flags.evaluations.count == 1)
        #expect(
            flags.trackedEvents.map { $0.event == .error }
                == (code == 503 ? [false, true] : [false])
        )
    }

    @Test("A cancelled handler has failed, unless its client has left", arguments: [true, false])
    func cancellation(byTimeout: Bool) async throws {
        let flags = self.flags
        flags.set(.forecasts, to: true)
        let router = Router()
        router.add(middleware: EvaluationContextMiddleware(reportingTo: flags) { _, _ in nil })
        router.get("forecasts") { _, _ -> String in
            _ = flags.isEnabled(.forecasts)
            if byTimeout { withUnsafeCurrentTask { $0?.cancel() } }
            throw CancellationError()
        }
        _ = await Task { try await self.answer(to: nil, by: router) }.result
        #expect(
            flags.trackedEvents.map { $0.event == .error } == (byTimeout ? [false, true] : [false])
        )
    }

    @Test("Without a client, the middleware only sets the context")
    func onlyTheContext() async throws {
        let flags = self.flags
        flags.set(.forecasts, to: true, for: .user("ana"))
        let router = Router()
        router.add(middleware: EvaluationContextMiddleware { _, _ in EvaluationContext("ana") })
        router.get("forecasts") { _, _ in "\(flags.isEnabled(.forecasts))" }
        #expect(try await self.answer(to: nil, by: router) == "true")
        #expect(flags.trackedEvents.isEmpty)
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
