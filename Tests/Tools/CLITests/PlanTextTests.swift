import Changes
import Flags
import Testing

@testable import CLI

@Suite struct PlanTextTests {
    @Test func aStepIsAShareATimeAndWhatElseItWaitsFor() throws {
        let plan = try PlanText.plan("5%:30m, 25%:1h30m:approvals=2:evaluations=500, 100%")
        #expect(plan.steps.map { $0.rollout?.thousandths } == [5_000, 25_000, 100_000])
        #expect(plan.steps.map(\.holdMilliseconds) == [1_800_000, 5_400_000, 0])
        #expect(plan.steps.map(\.approvals) == [0, 2, 0])
        #expect(plan.steps.map(\.evaluationsMin) == [0, 500, 0])
    }

    @Test func aWaveNamesItsRegionsAndAnAudienceItsLists() throws {
        let plan = try PlanText.plan("regions=MX+CO:1d, plans=PREMIUM:roles=ADMIN+OWNER:10%")
        #expect(plan.steps[0].regions == ["MX", "CO"])
        #expect(plan.steps[0].rollout == nil && plan.steps[0].audience == nil)
        #expect(plan.steps[1].audience == Audience(plans: ["PREMIUM"], roles: ["ADMIN", "OWNER"]))
    }

    @Test func aStepIsWrittenAsItIsRead() throws {
        let text = "5%:30m, 25%:1h:approvals=1, 2d:evaluations=7:regions=MX+CO, 100%:plans=A+B"
        let plan = try PlanText.plan(text)
        #expect(plan.steps.map(PlanText.text).joined(separator: ", ") == text)
    }

    @Test(arguments: [
        "", "5%,", "5%:", "5%:5", "5%:soon", "101%", "5%:approvals=x", "5%:color=red",
    ])
    func whatIsNotUnderstoodIsNamed(_ text: String) {
        #expect(throws: CommandFailure.self) { try PlanText.plan(text) }
    }

    @Test(arguments: [
        ("100%:approvals=1", "0%:approvals=1, 100%"),
        ("25%:1h, 100%:1d:approvals=2", "25%:1h:approvals=2, 100%:1d"),
    ])
    func approvalsOfTheLastStepBelongToTheOneBefore(_ text: String, _ right: String) throws {
        let failure = #expect(throws: CommandFailure.self) { try PlanText.plan(text) }
        #expect(failure?.description.contains("--steps '\(right)'") == true)
        #expect(try PlanText.plan(right).steps.last?.approvals == 0)
    }

    @Test("A step changes only the lists that it names, and * opens one to everybody")
    func namedLists() throws {
        let flag = makeFlag()
        var expected = flag.audience
        func last(_ text: String, isTyped: Bool = true) throws -> ReleaseStep? {
            let plan = try PlanText.plan(text)
            #expect(plan.dependsOnAudience)
            return plan.completed(for: flag, isTyped: isTyped).steps.last
        }
        expected.roles = ["OWNER"]
        #expect(try last("roles=OWNER:100%")?.audience == expected)
        #expect(try last("roles=OWNER, 5%:1d, roles=OWNER")?.audience == expected)
        expected.regions = []
        #expect(try last("roles=OWNER:1d, 100%:regions=*")?.audience == expected)
        expected.plans = []
        #expect(try last("roles=OWNER:plans=*:regions=*")?.audience == expected)
        // The audience of a step in a file is whole.
        #expect(try last("plans=FREE", isTyped: false)?.audience == Audience(plans: ["FREE"]))
    }

    @Test func aMomentIsADateOrADistance() throws {
        let now = Timestamp(milliseconds: 1_000_000_000)
        let ago = try MomentText.checked("2h", .ago, from: "--at", now: now)
        #expect(ago.milliseconds == 992_800_000)
        let ahead = try MomentText.checked("90d", .ahead, from: "--expires", now: now)
        #expect(ahead.milliseconds == 1_000_000_000 + 90 * 86_400_000)
        let date = try MomentText.checked("2026-01-01T00:00:00Z", .ago, from: "--at", now: now)
        #expect(date.milliseconds == 1_767_225_600_000)
        #expect(throws: CommandFailure.self) {
            try MomentText.checked("yesterday", .ago, from: "--at", now: now)
        }
    }
}
