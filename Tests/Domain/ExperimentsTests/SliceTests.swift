import Experiments
import FlagStore
import Flags
import Markup
import Raft
import SizeTestKit
import Testing

/// Harm to few units, or to a part of them.
struct SliceTests {
    /// 4,000 users with 20 requests each, of whom every 80th is in the slice.
    private func step(
        _ text: String,
        _ kind: UnitSlice.Kind,
        harms: (_ arm: Int) -> Bool
    ) throws -> ObservedPhase {
        var step = try ObservedPhase(guarding: text)
        step.experiment.waivesProof = true
        for user in 0..<4_000 {
            let (arm, isInside) = (user % 2, user / 2 % 80 == 0)
            let name =
                isInside && (kind != .variation || arm == 1) ? "globex" : "other-\(user / 2 % 3)"
            let isHarmed = isInside && harms(arm)
            step.serve(
                user,
                arm: arm,
                requests: 20,
                errors: isHarmed ? 20 : user / 2 % 13 == 0 ? 1 : 0,
                latencies: (0..<20).map { Double(isHarmed ? 900 : 100) + Double((user + $0) % 30) },
                labels: [kind: name]
            )
        }
        return step
    }

    @Test(
        .fullSize,
        arguments: [
            "error_rate max=2%", "error_rate margin=2pp", "latency margin=20%",
            "p95(latency) max=500ms", "p95(latency) margin=20%",
        ],
        UnitLabels.kinds
    )
    func harmToOneSliceIsNamed(text: String, kind: UnitSlice.Kind) throws {
        let step = try self.step(text, kind) { $0 == 1 }
        let decision = try #require(step.command()?.decision)
        #expect(
            decision.action == .rollback
                && decision.evidence[0].slice == UnitSlice(kind: kind, name: "globex")
        )
        guard kind != .variation else { return }
        #expect(
            try self.step(text, kind) { _ in true }.command(isStepDue: true)?.decision?.cause
                == .passed,
            "it is as bad without the feature"
        )
    }

    @Test func theEvidenceHasBothGroupsAndTheTable() throws {
        let step = try self.step("error_rate max=2%", .company) { $0 == 1 }
        let evidence = ExperimentWording(.english).about(step.experiment.plan).evidence(
            step.result.guardrails[0],
            isRelease: true
        )
        #expect(
            evidence.hasPrefix(
                "Company \"globex\": 100 % with the feature (25 users), 0.4 % in the control group (25 users). 25 of these 25 users are above 5 %, against 0 of 25;"
            )
        )
    }

    @Test func generalHarmNamesNoSlice() throws {
        var step = try ObservedPhase(guarding: "error_rate max=2%")
        for user in 0..<400 {
            step.serve(
                user,
                arm: user % 2,
                errors: UInt64(user % 2),
                labels: [.company: "c\(user / 100)"]
            )
        }
        #expect(step.status == .breached && step.result.guardrails[0].slice == nil)
    }

    @Test(arguments: ["error_rate", "error_rate max=2%", "error_rate margin=0.5pp"])
    func fortyCompaniesAreEnough(text: String) throws {
        var step = try ObservedPhase(guarding: text)
        for company in 0..<40 {
            step.serve(
                company,
                arm: company < 22 ? 1 : 0,
                requests: 100,
                errors: company < 22 ? 30 : UInt64(company % 2)
            )
        }
        #expect(step.command()?.decision?.action == .rollback)
    }

    @Test(arguments: ["error_rate margin=0.5pp", "error_rate max=2%"], [50, 100] as [UInt32])
    func hoursOfSuccessHideNoSuddenFailure(text: String, percent: UInt32) throws {
        guard percent < 100 || text.contains("max") else { return }
        var step = try ObservedPhase(guarding: text, percent: percent)
        let arm = { (user: Int) in percent == 100 ? 1 : user % 2 }
        for user in 0..<1_000 { step.serve(user, arm: arm(user), requests: 1_000, errors: 5) }
        step.wait(minutes: 120)
        for user in 0..<100 { step.serve(user, arm: arm(user)) }
        step.serve(1, arm: 1, requests: 50, errors: 50)
        #expect(step.command() == nil, "one user proves nothing")
        for user in 0..<100 { step.serve(user, arm: arm(user), errors: UInt64(arm(user))) }
        #expect(
            step.command()?.decision?.action == .rollback && step.sentence.contains("Last minute: ")
        )
    }

    @Test func anOutageHoldsTheStepUntilItIsOver() throws {
        var step = try ObservedPhase(guarding: "error_rate max=2% pause_on_prediction", percent: 90)
        step.experiment.waivesProof = true
        for user in 0..<400 { step.serve(user, arm: user < 40 ? 0 : 1, requests: 10, errors: 3) }
        let warning = try step.requireDecision()
        #expect(
            warning.action == .warn && warning.evidence[0].reason == .outage
                && step.command(isStepDue: true) == nil
        )
        step.wait(minutes: 5)
        for user in 0..<400 { step.serve(user, arm: user < 40 ? 0 : 1) }
        #expect(step.command(isStepDue: true) == nil, "the minute has only begun")
        step.wait(minutes: 1)
        #expect(step.command(isStepDue: true)?.decision?.cause == .passed)
    }

    /// 40 companies as units, of which the first has the feature and fails.
    private func stepByCompany(_ text: String, arm: Int = 1) throws -> ObservedPhase {
        var step = try ObservedPhase(guarding: text)
        step.experiment.waivesProof = true
        for company in 0..<40 {
            step.serve(
                company,
                arm: company == 0 ? arm : company % 2,
                requests: 500,
                errors: company == 0 ? 500 : 2,
                labels: [.company: "c\(company)"]
            )
        }
        step.wait(minutes: 1)
        return step
    }

    @Test func oneFailingCompanyAsAUnitHoldsTheStepByName() throws {
        var step = try self.stepByCompany("error_rate margin=0.5pp")
        let warning = try step.requireDecision()
        #expect(
            warning.action == .warn && warning.evidence[0].reason == .massFailure
                && step.command(isStepDue: true) == nil
        )
        #expect(step.sentence.contains("Company \"c0\": 100 % with the feature"))
    }

    @Test func aCompanyThatFailedWithoutTheFeatureIsNotBlamedOnIt() throws {
        let earlier = try #require(
            self.stepByCompany("error_rate margin=0.5pp", arm: 0).command(isStepDue: true)?.decision
        )
        var step = try self.stepByCompany("error_rate margin=0.5pp")
        (step.experiment.decisions, step.experiment.phase) = ([earlier], Revision(2))
        #expect(
            earlier.cause == .passed && step.command(isStepDue: true)?.decision?.cause == .passed
        )
    }

    @Test func anOutageExcusesNoCompany() throws {
        var step = try ObservedPhase(guarding: "error_rate max=2%")
        for company in 0..<40 {
            step.serve(
                company,
                arm: company % 2,
                requests: 500,
                errors: 150,
                labels: [.company: "c\(company)"]
            )
        }
        #expect(
            step.result.guardrails[0].reason == .outage
                && step.result.guardrails[0].failingCompanies.isEmpty
        )
    }

    @Test func aCompanyIsNamedBeforeThePlanThatOnlyItHas() throws {
        var step = try ObservedPhase(guarding: "error_rate max=2%")
        for user in 0..<1_000 {
            let labels: [UnitSlice.Kind: String] =
                user < 60 ? [.company: "globex", .plan: "ENTERPRISE"] : [:]
            step.serve(
                user,
                arm: user % 2,
                errors: user < 60 ? UInt64(user % 2) : 0,
                labels: labels
            )
        }
        #expect(step.result.guardrails[0].slice == UnitSlice(kind: .company, name: "globex"))
    }

    @Test func aGuardrailTurnsTheFeatureOffForOneCompanyAndGoesOnWatching() throws {
        var step = try self.step("error_rate max=1% off_for_company", .company) { $0 == 1 }
        #expect(
            step.command()?.decision?.action == .rollback,
            "the flag has no room for an override"
        )
        step.signals.canTurnOff = { _ in true }
        let decision = try step.requireDecision()
        #expect(decision.action == .pause && decision.company == "globex" && step.command() == nil)
        for user in 0..<4_000 where user % 2 == 1 {
            step.serve(user, arm: 1, requests: 5, errors: 5)
        }
        #expect(step.command()?.decision?.action == .rollback)
    }

    /// The first breach while the requests of 300 users come one by one; 70 are in the company `c0`.
    private func firstBreach(
        _ text: String,
        percent: UInt32,
        seed: UInt64,
        errors: (_ user: Int) -> Double
    ) throws -> GuardrailResult? {
        var random = SplitMix64(seed: seed)
        var step = try ObservedPhase(guarding: text, percent: percent)
        let arms = (0..<300).map { _ in random.next(in: 0...99) < percent ? 1 : 0 }
        for request in 0..<3_000 {
            let user = Int(random.next(in: 0...299))
            let fails =
                Double(random.next(in: 0...999)) / 1_000 < (arms[user] == 1 ? errors(user) : 0.005)
            step.serve(
                user,
                arm: arms[user],
                errors: fails ? 1 : 0,
                labels: [.company: user < 70 ? "c0" : "c\(user / 10)", .region: "r\(user / 100)"]
            )
            if request % 5 == 4, step.status == .breached { return step.result.guardrails[0] }
        }
        return nil
    }

    @Test(
        .fullSize,
        arguments: [
            ("error_rate max=2%", 25), ("error_rate margin=1pp", 50), ("error_rate max=2%", 100),
        ] as [(String, UInt32)]
    )
    func theFirstBreachNamesItsCause(text: String, percent: UInt32) throws {
        var (named, misnamed) = (0, 0)
        for seed in 1...20 as ClosedRange<UInt64> {
            let local = try #require(
                try self.firstBreach(text, percent: percent, seed: seed) { $0 < 70 ? 1 : 0.005 }
            )
            if local.slice?.name == "c0" { named += 1 }
            let inputs = try #require(local.proof ?? local.inputs)
            #expect(GuardrailResult(local.guardrail, in: nil, from: inputs).status == .breached)
            let general = try #require(
                try self.firstBreach(text, percent: percent, seed: seed) { _ in 0.3 }
            )
            if general.slice != nil { misnamed += 1 }
        }
        #expect(named >= 18 && misnamed <= 2, "\(named) named, \(misnamed) misnamed")
    }

    @Test func aSmallCompanyThatFailsAltogetherHoldsTheStep() throws {
        var step = try ObservedPhase(guarding: "error_rate max=2% off_for_company", percent: 90)
        for user in 3..<300 { step.serve(user, arm: user % 10 == 0 ? 0 : 1, requests: 3) }
        for user in 0..<3 {
            step.serve(user, arm: 1, requests: 2, errors: 2, labels: [.company: "tiny"])
        }
        #expect(try step.requireDecision().evidence.first?.slice?.name == "tiny")
        step.signals.canTurnOff = { _ in true }
        #expect(try step.requireDecision().company == "tiny", "a warning does not settle it")
        step.experiment.result = step.result
        let headline = ExperimentWording(.english).headline(step.experiment)
        #expect(headline.hasPrefix("A guardrail found harm to \"tiny\""))
    }

    @Test(
        arguments: TestSize.sample(
            [
                ("p95(latency) max=500ms", 10, true), ("p95(latency) margin=10%", 10, true),
                ("p95(latency) max=500ms", 33, false), ("p95(latency) margin=10%", 33, false),
            ],
            step: 3
        )
    )
    func aPercentileIsAboutRequests(text: String, period: Int, isBreach: Bool) throws {
        var step = try ObservedPhase(guarding: text)
        for user in 0..<700 {
            // The rare slow requests are on both sides, and raise the mean of some users above the threshold.
            let latencies = (0..<10).map {
                (user / 2 * 10 + $0) % period == 0 && (user % 2 == 1 || !isBreach) ? 6_000 : 80.0
            }
            step.serve(user, arm: user % 2, requests: 10, latencies: latencies)
        }
        #expect((step.status == .breached) == isBreach && step.status != .predicted)
    }

    @Test(arguments: [
        ("p95(latency) margin=25%", 0.13, false), ("p95(latency) margin=25%", 2, true),
        ("latency margin=10%", 0.13, false), ("latency margin=0.05ms", 0.13, true),
    ])
    func aRelativeMarginAllowsAMillisecond(text: String, delay: Double, isBreach: Bool) throws {
        var step = try ObservedPhase(guarding: text)
        for user in 0..<700 {
            let latency = 0.2 + Double(user % 7) / 100 + Double(user % 2) * delay
            step.serve(user, arm: user % 2, latencies: [latency])
        }
        #expect((step.status == .breached) == isBreach && step.status != .predicted)
    }

    @Test func labelsAreLimited() throws {
        var step = try ObservedPhase(guarding: "error_rate")
        for user in 0..<2_100 {
            step.serve(user, arm: user % 2, labels: [.company: "c\(user)", .plan: "p\(user)"])
        }
        let summary = step.data.summary.guardrails
        #expect(
            summary.slices.count == ExperimentLimits.testedCompaniesMax
                + ExperimentLimits.otherLabelsMax
        )
        #expect(
            [1_999, 2_000].map { summary[UnitSlice(kind: .company, name: "c\($0)")] != nil } == [
                true, false,
            ]
        )
        #expect(summary.everybody.units == 2_100)
    }
}
