import Advice
import FlagStore
import Flags
import Testing

/// A change that names what does not exist is made, and says so.
@Suite struct WarningTests {
    private static func log() -> Log {
        var log = Log.prepared()
        let acme = Log.production.organization
        log.apply(.putPlan(Plan(organization: acme, id: "PREMIUM", name: "")))
        log.apply(
            .putCompany(
                Company(organization: acme, id: "globex", name: "", plan: "PREMIUM", region: "MX")
            )
        )
        log.create("old")
        log.update("old") { $0.roles = ["ADMIN"] }
        return log
    }

    private func warnings(_ change: (inout FlagPatch) -> Void) -> [String] {
        var patch = FlagPatch()
        change(&patch)
        return Self.log().store.warnings(
            about: .updateFlag(Log.production, FlagKey("old"), patch)
        ).map(\.english)
    }

    @Test func unknownPlansAndCompaniesAreNamedWithTheNearest() {
        #expect(self.warnings { $0.plans = ["PREMIUM"] }.isEmpty)
        #expect(
            self.warnings { $0.plans = ["PREMUM"] }
                == ["organization acme has no plan 'PREMUM'; did you mean 'PREMIUM'?"]
        )
        #expect(
            self.warnings { $0.companies = ["initech"] }
                == ["organization acme has no company 'initech'"]
        )
    }

    @Test func rulesAreLookedAtToo() {
        let clause = Clause(attribute: "plan", .isIn, [.string("PREMUM")])
        let rule = Rule(id: "a", clauses: [clause], serve: .variation("on"))
        #expect(self.warnings { ($0.rules, $0.roles) = ([rule], []) }.count == 1)
        #expect(
            self.warnings { $0.rules = [rule] }.last?.contains("only within the audience") == true
        )
    }

    @Test func rolesAndRegionsAreWarnedOfOnlyWhenTheyLookMistyped() {
        #expect(self.warnings { $0.roles = ["ADMN"] }.first?.contains("'ADMIN'") == true)
        #expect(self.warnings { $0.regions = ["mx"] }.first?.contains("'MX'") == true)
        #expect(
            self.warnings {
                $0.roles = ["CASHIER", "ADMIN"]
                $0.regions = ["AR"]
            }.isEmpty
        )
    }

    @Test func overridesAndReleasesAreLookedAtToo() {
        let store = Self.log().store
        let key = FlagKey("old")
        let override = Override(level: .company, subject: "globx", variation: "on", isLocked: false)
        #expect(store.warnings(about: .setOverride(Log.production, key, override)).count == 1)
        let plan = ReleasePlan(steps: [ReleaseStep(audience: Audience(plans: ["GOLD"]))])
        #expect(store.warnings(about: .startRelease(Log.production, key, plan)).count == 1)
    }

    @Test func aReleaseThatTakesAFlagAwayOrGoesOnAfterItsEndIsWarnedOf() {
        var log = Self.log()
        let end = log.store.time.advanced(by: 1_000)
        log.update("old") {
            $0.rollout = .all
            $0.end = .at(end)
        }
        let steps = [
            ReleaseStep(rollout: RolloutPercentage(thousandths: 5_000), holdMilliseconds: 1_000),
            ReleaseStep(rollout: .all),
        ]
        let warnings = log.store.warnings(
            about: .startRelease(Log.production, FlagKey("old"), ReleasePlan(steps: steps))
        ).map(\.english)
        #expect(warnings.contains { $0.contains("begins with 5 %, and the flag has 100 %") })
        #expect(warnings.contains { $0.contains("before step 2 can start") })
    }

    @Test func anExplanationSaysThatTheCompanysPlanIsNotUsed() throws {
        var log = Self.log()
        log.update("old") { $0.plans = ["PREMIUM"] }
        func steps(_ context: EvaluationContext) throws -> [Explanation.Step] {
            try #require(
                log.store.explain(Log.production, FlagKey("old"), context, now: log.store.time)
            ).steps
        }
        let first = try steps(EvaluationContext(targetingKey: "ana", company: "globex")).first
        #expect(first?.outcome == "has no plan: the plan of the company is not used")
        let whole = EvaluationContext(targetingKey: "ana", company: "globex", plan: "PREMIUM")
        #expect(try steps(whole).first?.name != "context")
    }

    @Test(arguments: [
        ("prodution", Role.viewer, true), ("prodution", .developer, false),
        ("production", .viewer, false),
    ])
    func aRoleNeedsItsEnvironment(environment: String, role: Role, warns: Bool) {
        let member = TeamMember(
            organization: "acme",
            name: "ana",
            role: .developer,
            environmentRoles: [EnvironmentRole(environment: environment, role: role)]
        )
        let text = "organization acme has no environment 'prodution'; did you mean 'production'?"
        let warnings = Self.log().store.warnings(about: .putMember(member))
        #expect(warnings.map(\.english) == (warns ? [text] : []))
    }

    @Test func whoRecordsNoPlansIsNotWarned() {
        var patch = FlagPatch()
        patch.plans = ["GOLD"]
        let store = Log.prepared().store
        #expect(store.warnings(about: .updateFlag(Log.production, FlagKey("x"), patch)).isEmpty)
    }
}
