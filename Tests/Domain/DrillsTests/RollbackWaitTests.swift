import BanderaValues
import Drills
import Markup
import Testing

struct RollbackWaitTests {
    private static let objectives = DrillObjectives([.rollbackDelay: 50])

    private static func span(_ start: UInt64, lasting length: UInt64) -> ClosedRange<UInt64> {
        (start * 1_000_000)...((start + length) * 1_000_000)
    }

    /// Idle rollbacks of 2, 4 and 10 ms; beside large sets one waits for 500 ms, beyond the end of the load.
    private static func recording(requests: Int = 1) -> DrillRecording {
        var recording = DrillRecording(startedAt: 0)
        recording.inject(at: 1_000_000_000)
        let waits: [(UInt64, UInt64)] = [
            (100, 2), (200, 10), (300, 4), (1_100, 8), (2_500, 900), (4_100, 4), (4_200, 4),
            (4_900, 500),
        ]
        recording.rollbacks = waits.map { Self.span($0.0, lasting: $0.1) }
        recording.greedyRuns = [
            .init(.patterns, during: Self.span(1_000, lasting: 1_000), requests: 7),
            .init(.changeSets, during: Self.span(4_000, lasting: 1_000), requests: requests),
        ]
        return recording
    }

    @Test func oneStallFailsTheDrillAlthoughTheMedianIsIdle() {
        let waits = Self.recording().rollbackWaits
        #expect(waits.map(\.rollbacks) == [1, 3] && waits.map(\.idleMedian) == [4, 4])
        #expect(waits.map(\.medianRatio) == [2, 1] && waits.map(\.maxRatio) == [0.8, 50])
        let judged = Self.objectives.judge(Self.recording(), DrillFindings())
        #expect(judged.map(\.value) == [490] && judged.map(\.isMet) == [false])
    }

    @Test func aLoadThatWasRefusedMeasuresNothing() {
        let judged = Self.objectives.judge(Self.recording(requests: 0), DrillFindings())
        #expect(judged.map(\.value) == [nil])
    }

    @Test func thePageHasARowForEachLoad() {
        var report = DrillReportFixture.leaderKill()
        #expect(!DrillPage(report, language: .english).html.contains("Idle median"))
        report.rollbacks = Self.recording().rollbackWaits
        let html = DrillPage(report, language: .english).html
        #expect(
            html.contains("Idle median") && html.contains("Large change sets")
                && html.contains("0.50 s")
        )
    }

    @Test func onlyAGreedyStepHasALoad() throws {
        let step = try DrillStep(document: ["greedy": "leader", "for": "1s", "with": "change_sets"])
        #expect(step.load == .changeSets && step.fault.needsPermission)
        #expect(try DrillStep(document: step.document) == step)
        let wrong: [Value] = [
            ["greedy": "leader", "for": "1s"], ["kill": "leader", "for": "1s", "with": "patterns"],
        ]
        for document in wrong {
            #expect(throws: FlagsError.self) { try DrillStep(document: document) }
        }
    }
}
