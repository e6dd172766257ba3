import FlagStore
import Flags
import Testing

/// `é` is one character or two that look the same: programs compare bytes, so both are kept apart.
@Suite struct EqualityTests {
    private static let composed = "Caf\u{E9}"
    private static let decomposed = "Cafe\u{301}"

    private static func changed(_ command: (String) -> Command, in log: inout Log) -> Bool {
        log.apply(command(Self.composed))
        return !log.apply(command(Self.decomposed)).effects.isEmpty
    }

    private static let commands: [@Sendable (String) -> Command] = [
        { .putOrganization(Organization(id: "acme", name: $0)) },
        { .putEnvironment(Environment(id: Log.production, name: $0)) },
        { .putSegment(Log.production, SegmentDefinition(key: "beta", included: [$0])) },
        { .putPlan(Plan(organization: "acme", id: "pro", name: $0)) },
        { .putCompany(Self.company(named: $0)) },
        { name in
            let city = Value.Field(name: "city", value: .object([.init(name: name, value: .null)]))
            return .putCompany(Self.company(named: "", attributes: [city]))
        },
        Self.update { $0.companies = [$1] }, Self.update { $0.tags = [$1] },
        Self.update { $0.name = $1 },
        Self.update { patch, name in
            patch.variations = ["on", "off"].map { Variation(name: $0, value: .string(name)) }
        },
        Self.update { $0.targets = [Target(variation: "on", values: [$1])] },
        Self.update { patch, name in
            let clause = Clause(attribute: "city", .isIn, [.string(name)])
            patch.rules = [Rule(id: "r", clauses: [clause], serve: .variation("on"))]
        },
        { name in
            let override = Override(level: .user, subject: name, variation: "on")
            return .setOverride(Log.production, FlagKey("new"), override)
        },
    ]

    private static func company(named name: String, attributes: [Value.Field] = []) -> Company {
        Company(
            organization: "acme",
            id: "globex",
            name: name,
            plan: "",
            region: "",
            attributes: attributes
        )
    }

    private static func update(
        _ change: @escaping @Sendable (inout FlagPatch, String) -> Void
    ) -> @Sendable (String) -> Command {
        { name in
            var patch = FlagPatch()
            change(&patch, name)
            return .updateFlag(Log.production, FlagKey("new"), patch)
        }
    }

    @Test(arguments: Self.commands.indices)
    func anotherSpellingIsAChange(_ index: Int) {
        var log = Log.prepared()
        log.create("new")
        for raise in Command.formatRaises { log.apply(raise) }
        #expect(Self.changed(Self.commands[index], in: &log))
    }

    /// Release 591e845 takes them for equal, and one of its nodes may judge the same command.
    @Test(arguments: Self.commands.indices)
    func whileEarlierReleasesJudgeItIsNone(_ index: Int) {
        var log = Log.prepared()
        log.create("new")
        #expect(!Self.changed(Self.commands[index], in: &log))
    }

    @Test("A release opens a region that looks like an open one, once all nodes compare bytes")
    func regionsOfReleases() {
        for (format, count) in [(FormatLevel.first, 1), (FormatLevel.newest, 2)] {
            var log = Log.prepared()
            for raise in Command.formatRaises.prefix(Int(format) - 1) { log.apply(raise) }
            log.create("new") { $0.audience.regions = [Self.decomposed] }
            let plan = ReleasePlan(steps: [ReleaseStep(regions: [Self.composed])])
            log.apply(.startRelease(Log.production, FlagKey("new"), plan))
            #expect(log.flag("new")?.audience.regions.count == count)
        }
    }
}
