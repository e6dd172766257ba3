internal import Synchronization
internal import Testing

@testable internal import Node

struct TenantTurnsTests {
    @Test func allRunButOnlyAFewAtOnce() async {
        let turns = TenantTurns(atOnce: 2)
        let counts = Counts()
        await withTaskGroup { group in
            for _ in 0..<100 {
                group.addTask {
                    await turns.take(of: "acme") {
                        let running = counts.running.add(1, ordering: .relaxed).newValue
                        #expect(running <= 2)
                        await Task.yield()
                        counts.running.subtract(1, ordering: .relaxed)
                    }
                }
            }
        }
    }

    @Test func aBusyOrganizationDoesNotDelayAnother() async {
        let turns = TenantTurns(atOnce: 1)
        let found = await turns.take(of: "busy") { await turns.take(of: "quiet") { "done" } }
        #expect(found == "done")
    }

    private final class Counts: Sendable {
        let running = Atomic(0)
    }
}
