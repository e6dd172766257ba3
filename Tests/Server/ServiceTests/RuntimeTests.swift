import BanderaWire
import Node
import Service
import Synchronization
import Testing

struct RuntimeTests {
    private let runtime = SystemRuntime()

    @Test func aPromiseKeepsItsFirstResult() async throws {
        let found: Int = try await Promise.wait { promise in
            promise.resolve(.success(1))
            promise.resolve(.success(2))
            promise.fulfill {
                Issue.record("work runs for a wait that has ended")
                return 3
            }
        }
        #expect(found == 1)
    }

    @Test func aCancellationAtAnyMomentEndsTheWaitAndIsReportedOnce() async {
        for round in 0..<200 {
            let balance = Atomic(0)
            let task = self.runtime.spawn {
                await Result<Int, Status>(awaiting: {
                    try await Promise.wait { promise in
                        balance.add(1, ordering: .relaxed)
                        promise.onCancel { balance.subtract(1, ordering: .relaxed) }
                    }
                })
            }
            if round % 100 == 0 { await Task.yield() }
            task.cancel()
            #expect(await task.value == .failure(Status(code: .cancelled)))
            let open = balance.load(ordering: .relaxed)
            #expect(open == 0)
        }
    }

    @Test func periodicTasksShareTheirWakeUps() {
        func end(every seconds: Int, from start: Duration) -> Duration {
            start + SystemRuntime.pause(every: .seconds(seconds), at: start)
        }
        let shared = end(every: 60, from: .seconds(1_000))
        for seconds in [1, 5, 60] {
            for lead in [Duration.nanoseconds(1), .milliseconds(333), .seconds(seconds)] {
                #expect(end(every: seconds, from: shared - lead) == shared)
            }
            #expect(end(every: seconds, from: shared) == shared + .seconds(seconds))
        }
    }

    @Test func aTimeoutCancelsTheWork() async {
        await #expect(throws: Status(code: .deadlineExceeded)) {
            try await self.runtime.within(.milliseconds(1)) {
                try await self.runtime.sleep(for: .seconds(3_600))
            }
        }
    }

    @Test func aCancelledTaskWaitsForItsRunningJob() async throws {
        let pool = self.runtime.makePool(threads: 1)
        let (started, start) = AsyncStream.makeStream(of: Void.self)
        let mayEnd = Atomic(false)
        let task = self.runtime.spawn {
            try? await pool.run {
                start.finish()
                while !mayEnd.load(ordering: .acquiring) {}
                return "ended"
            }
        }
        for await _ in started {}
        task.cancel()
        mayEnd.store(true, ordering: .releasing)
        #expect(await task.value == "ended")
        await pool.drain()
    }

    @Test func aStoppedPoolRefusesWork() async {
        let pool = self.runtime.makePool(threads: 1)
        await pool.drain()
        await #expect(throws: Status.shuttingDown) { try await pool.run { 1 } }
    }

    @Test func aLimitCountsPermitsUntilTheyAreReleased() throws {
        let limit = ConcurrencyLimit(perOrganization: 2, total: 3, refusal: .shuttingDown)
        var permits = try ["acme", "acme"].map(limit.admit)
        #expect(throws: Status.self) { try limit.admit("acme") }
        permits.append(try limit.admit("globex"))
        #expect(throws: Status.self) { try limit.admit("initech") }
        permits.removeFirst()
        permits.append(try limit.admit("acme"))
        #expect(permits.count == 3)
    }
}
