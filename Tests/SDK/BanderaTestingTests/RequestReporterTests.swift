import BanderaClient
import BanderaTesting
import Flags
import Testing

@Suite("The reports of a middleware", .timeLimit(.minutes(1)))
struct RequestReporterTests {
    private struct Failure: Error {}

    private let flags = InMemoryFlags()
    private let ana = EvaluationContext("ana")

    init() { self.flags.set("search", to: true) }

    /// The reported events, as user, variant and kind.
    private var events: [String] {
        self.flags.trackedEvents.map {
            let kind = if case .latency = $0.event { "latency" } else { "\($0.event)" }
            return "\($0.context.targetingKey) \($0.variation ?? "") \(kind)"
        }.sorted()
    }

    private var variant: String {
        self.flags.preview("search", context: self.ana).evaluation.variation ?? ""
    }

    @discardableResult
    private func read(for user: String = "ana") -> Bool {
        self.flags.boolValue("search", default: false, context: EvaluationContext(user))
    }

    private func request(
        by reporter: RequestReporter? = nil,
        _ handler: () async throws -> Void
    ) async throws {
        try await (reporter ?? RequestReporter(to: self.flags, timeout: .seconds(30)))
            .measure(isFailure: { (try? $0.get()) == nil }, handler)
    }

    @Test func readsCountOnceForEachContextAlsoInChildTasks() async throws {
        try await self.request {
            await withDiscardingTaskGroup { group in
                for user in ["ana", "ana", "ben", "ana"] { group.addTask { self.read(for: user) } }
            }
            #expect(self.read())
            #expect(self.flags.boolValue("unknown", default: true))
        }
        #expect(self.flags.evaluations(of: "search").count == 2)
        #expect(self.events == ["ana \(self.variant) latency", "ben \(self.variant) latency"])
    }

    @Test func anErrorIsPassedOnAndHasTheVariantOfTheRequest() async throws {
        let before = self.variant
        await #expect(throws: Failure.self) {
            try await self.request {
                self.read()
                self.flags.set("search", to: false, for: .user("ana"))
                throw Failure()
            }
        }
        #expect(self.variant != before)
        #expect(self.events == ["ana \(before) error", "ana \(before) latency"])
    }

    @Test func anotherVariantIsAnotherEvaluation() async throws {
        try await self.request {
            #expect(self.read())
            self.flags.set("search", to: false, for: .user("ana"))
            #expect(!self.read() && !self.read())
        }
        #expect(self.flags.evaluations(of: "search").count == 2)
        #expect(Set(self.events).count == 2)
    }

    @Test func aRequestThatHangsIsReportedOnce() async throws {
        let reporter = RequestReporter(to: self.flags, timeout: .milliseconds(20))
        // A request that times out before its read reports nothing, which a busy machine can cause.
        while self.events.isEmpty {
            try await self.request(by: reporter) {
                self.read()
                for _ in 0..<500 where self.events.count < 2 {
                    try await Task.sleep(for: .milliseconds(10))
                }
            }
        }
        #expect(self.events == ["ana \(self.variant) error", "ana \(self.variant) latency"])
    }

    @Test func otherReadsCountAsUsual() async throws {
        let other = InMemoryFlags()
        other.set("search", to: true)
        try await self.request {
            for _ in 0..<2 { #expect(other.boolValue("search", default: false)) }
        }
        for _ in 0..<2 { self.read() }
        #expect([self.flags, other].map { $0.evaluations(of: "search").count } == [2, 2])
        #expect(self.events.isEmpty && other.trackedEvents.isEmpty)
    }

    @Test func readsBeyondTheLimitAreOnlyCounted() async throws {
        let limit = ClientLimits.readsPerRequestMax
        try await self.request { for number in 0...limit { self.read(for: "u\(number)") } }
        #expect(self.flags.evaluations(of: "search").count == limit + 1)
        #expect(self.events.count == limit)
    }
}
