import BanderaReleases
import FlagStore
import Flags
import Testing

/// The state machine refuses effects that the record store cannot hold.
struct RecordableTests {
    private static let bytesMax = 20_000

    private static func log(isCurrent: Bool = true) -> Log {
        var limits = FlagStoreLimits()
        limits.objectBytesMax = Self.bytesMax
        return Log.prepared(limits: limits, isCurrent: isCurrent)
    }

    /// Entries of 200 bytes, which JSON doubles.
    private static func entries(_ range: Range<Int>) -> [String] {
        range.map { String(repeating: "\"", count: 200) + "\($0)" }
    }

    private static func put(_ entries: [String]) -> Command {
        .putSegment(Log.production, SegmentDefinition(key: "beta", included: entries))
    }

    @Test(arguments: [false, true]) func anObjectIsMeasuredAsJSONAtEveryLevel(isCurrent: Bool) {
        var log = Self.log(isCurrent: isCurrent)
        #expect(log.apply(Self.put(Self.entries(0..<45))).refusal == nil)
        let before = log.store.contents()
        let applied = log.apply(Self.put(Self.entries(0..<50)))
        #expect(applied.refusal == .limitExceeded && applied.effects.isEmpty)
        #expect(log.store.contents().segments == before.segments)
    }

    @Test func oneLargePartRefusesItsWholeSet() {
        var log = Self.log()
        let creation = Command.createFlag(Log.production, FlagDefinition(key: FlagKey("a")))
        #expect(log.submit([creation, Self.put(Self.entries(0..<50))]).refusal == .limitExceeded)
        #expect(log.flag("a") == nil)
    }

    @Test func aProposalStopsGrowingByComments() {
        var log = Self.log()
        let id = log.apply(Self.put(Self.entries(0..<40)), isProposal: true).answer
        let comment = String(repeating: "c", count: 1_000)
        let refusals = (0..<5).map { _ in
            log.apply(.commentOnProposal(Log.production, id, comment)).refusal
        }
        #expect(refusals[0] == nil && refusals[4] == .limitExceeded)
        #expect(
            log.store.contents().proposals.allSatisfy {
                $0.document.json.utf8.count <= Self.bytesMax
            }
        )
    }

    @Test func aScheduleThatHasOutgrownTheLimitIsCancelledOnce() {
        var log = Self.log()
        log.apply(Self.put(["ana"]))
        let later = log.submit([Self.put(["ana"] + Self.entries(0..<30))], inDays: 3, isEdit: true)
            .answer
        log.submit([Self.put(["ana"] + Self.entries(30..<60))], inDays: 1, isEdit: true)
        log.pass(days: 1)
        log.pass(days: 2)
        #expect(log.set(later)?.state == .cancelled)
        #expect(log.set(later)?.problem.contains("stored object") == true)
        #expect(log.store.segment(Log.production, "beta")?.definition.included.count == 31)
        #expect(log.store.nextDue == nil)
    }

    @Test(arguments: [8, 9]) func aRevisionHasAtMostEightHistoryRows(count: Int) {
        var log = Self.log()
        let edits = (0..<count).map {
            ResourceEdit(
                resource: Resource(
                    kind: "release_plan",
                    name: "plan-\($0)",
                    content: .string("steps")
                )
            )
        }
        let change = ResourceChange(
            organization: "acme",
            edits: edits,
            permission: "release",
            isRecorded: true
        )
        let applied = log.apply(.changeResources(change))
        #expect(applied.refusal == (count == 8 ? nil : .limitExceeded))
        #expect(log.store.resources("release_plan", of: "acme").count == applied.rows.count)
    }

    @Test func aRollbackIsNeverRefusedForItsSize() {
        var log = Self.log()
        log.create("checkout")
        let audience = Audience(companies: Self.entries(0..<40))
        let plan = ReleasePlan(steps: [
            ReleaseStep(audience: audience, isManual: true), ReleaseStep(rollout: .all),
        ])
        #expect(log.apply(.startRelease(Log.production, Log.checkout, plan)).refusal == nil)
        var limits = FlagStoreLimits()
        limits.objectBytesMax = 1_000
        log.store = FlagStore(restoring: log.store.contents(), limits: limits)
        #expect(
            log.apply(.controlRelease(Log.production, Log.checkout, .pause, step: 0)).refusal
                == .limitExceeded
        )
        #expect(
            log.apply(.emergencyRollback(Log.production, Log.checkout)).releases.map(\.state) == [
                .rolledBack
            ]
        )
    }

    @Test func theLargestFlagNeedsNoCheck() throws {
        var log = Log.prepared(isCurrent: true)
        let value = String(repeating: "\u{1}", count: 65_000)
        log.create("large") {
            $0.variations = ["on", "off", "a", "b"].map {
                Variation(name: $0, value: .string($0 + value))
            }
        }
        let flag = try #require(log.flag("large"))
        #expect(4 * flag.document.json.utf8.count < FlagStoreLimits().objectBytesMax)
    }
}
