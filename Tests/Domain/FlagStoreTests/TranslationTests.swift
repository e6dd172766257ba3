import Advice
import FlagStore
import Flags
import Testing

/// Real refusals and warnings have a Spanish text, in all their parts.
struct TranslationTests {
    private static let place = EnvironmentID(organization: "acme", environment: "production")
    private static let key = FlagKey("pay")
    private var store = FlagStore()

    init() {
        let commands: [Command] = [
            .putOrganization(Organization(id: "acme", name: "Acme")),
            .putEnvironment(Environment(id: Self.place, name: "Production")),
            .putPlan(Plan(organization: "acme", id: "premium", name: "")),
            .putCompany(
                Company(organization: "acme", id: "c", name: "", plan: "premium", region: "mx")
            ),
            .putMember(TeamMember(organization: "acme", name: "ana", role: .organizationAdmin)),
            .putSegment(Self.place, SegmentDefinition(key: "beta")),
            .putSegment(
                Self.place,
                SegmentDefinition(key: "all", rules: [[Clause(attribute: "", .segment, ["beta"])]])
            ),
            .createFlag(Self.place, FlagDefinition(key: FlagKey("draft"))),
            .createFlag(Self.place, FlagDefinition(key: Self.key, enabled: true, status: .active)),
            .startRelease(Self.place, Self.key, ReleasePlan(steps: [.init(approvals: 1)])),
        ]
        for command in commands {
            let refusal = self.refusal(command)
            #expect(refusal == nil)
        }
    }

    @Test(arguments: [
        #""name": "\u0001""#, #""status": "paused""#, #""tags": [""]"#, #""on_variation": "x""#,
        #""variations": [{"name": "on", "value": 1}, {"name": "off", "value": "a"}]"#,
        #""variations": [{"name": "on", "value": 1}, {"name": "on", "value": 2}]"#,
        #""variations": [{"name": "", "value": 1}]"#,
        #""schema": {"type": "object"}"#,
        #""schema": {"required": ["a"]}, "variations": [{"name": "on", "value": {}}, {"name": "off", "value": {}}]"#,
        #""weights": [{"variation": "on", "weight": 30}]"#,
        #""weights": [{"variation": "x", "weight": 100}]"#,
        #""prerequisites": [{"flag": "new", "variations": ["on"]}]"#,
        #""prerequisites": [{"flag": "x", "variations": ["on"]}]"#,
        #""prerequisites": [{"flag": "pay", "variations": ["x"]}]"#,
        #""targets": [{"variation": "on", "values": [""]}]"#,
        #""a" 1"#, #""a": 01"#, #""a": [1"#, #""a": tru"#, #""key": 1"#, "",
    ])
    mutating func invalidFlagsAreTranslated(_ members: String) throws {
        let message: Phrase?
        do {
            let document = try JSONReader.value(Array("{\"key\": \"new\", \(members)}".utf8))
            message = self.refusal(.createFlag(Self.place, try FlagDefinition(document: document)))
        } catch {
            message = error.phrase
        }
        Self.expectSpanish(message)
    }

    @Test(arguments: [
        Clause(attribute: "", .isIn, ["a"]), Clause(attribute: "a", .isIn),
        Clause(attribute: "a", .exists, ["a"]), Clause(attribute: "a", .numberLess, ["a"]),
        Clause(attribute: "a", .versionLess, ["a b"]), Clause(attribute: "a", .inNetwork, [1]),
        Clause(attribute: "a", .before, ["soon"]), Clause(attribute: "/~", .exists),
        Clause(attribute: "", .segment, ["x"]), Clause(attribute: "", .segment, ["a b"]),
        Clause(attribute: "", .segment, ["all"]), Clause(attribute: "a", .contains, [true]),
    ])
    mutating func invalidClausesAreTranslated(_ clause: Clause) {
        Self.expectSpanish(
            self.refusal(.putSegment(Self.place, SegmentDefinition(key: "beta", rules: [[clause]])))
        )
    }

    @Test(arguments: ["(", ")", "[", "*", "[z-a]", "\\", "\\y"])
    func invalidPatternsAreTranslated(_ pattern: String) {
        let clause = Clause(attribute: "a", .matches, [.string(pattern)])
        let command = Command.putSegment(Self.place, SegmentDefinition(key: "a", rules: [[clause]]))
        let error = #expect(throws: FlagsError.self) { try command.checkPatterns() }
        Self.expectSpanish(error?.phrase)
    }

    @Test mutating func refusalsAreTranslated() throws {
        let (place, key, draft) = (Self.place, Self.key, FlagKey("draft"))
        let commands: [Command] = [
            .putOrganization(Organization(id: "A B", name: "")),
            .putOrganization(Organization(id: "", name: "")),
            .putOrganization(
                Organization(id: "a", name: "", branding: Branding(primaryColor: "red"))
            ),
            .putOrganization(Organization(id: "a", name: "", branding: Branding(host: "a b"))),
            .putPlan(Plan(organization: "x", id: "a", name: "")),
            .putMember(TeamMember(organization: "acme", name: "bo", role: .clientSDK)),
            .removePlan("acme", "premium"), .removeCompany("acme", "x"), .revokeToken("acme", "x"),
            .removeSegment(place, key: "beta"), .archiveFlag(place, FlagKey("x")),
            .createFlag(place, FlagDefinition(key: key)),
            .updateFlag(place, draft, try FlagPatch(document: ["status": "completed"])),
            .updateFlag(place, key, try FlagPatch(document: ["rollout_percentage": 5])),
            .setOverride(place, key, Override(level: .user, variation: "on")),
            .setOverride(place, key, Override(level: .platform, subject: "x", variation: "on")),
            .removeOverride(place, key, .user, subject: "x"),
            .startRelease(place, draft, ReleasePlan(steps: [])),
            .startRelease(place, draft, ReleasePlan(steps: [.init(approvals: 1)])),
            .controlRelease(place, key, .approve, step: 0),
            .controlRelease(place, key, .skip, step: 5),
            .controlRelease(place, key, .resume, step: 0),
            .controlRelease(place, draft, .pause, step: 0),
        ]
        for command in commands { Self.expectSpanish(self.refusal(command)) }
        for command in [Command.archiveFlag(place, draft), .removeCompany("acme", "c")] {
            Self.expectSpanish(self.refusal(command, basedOn: Revision(1)))
            Self.expectSpanish(
                self.refusal(command, as: Authority(role: .clientSDK, organization: "acme"))
            )
        }
    }

    @Test func warningsAreTranslated() {
        let audience = Audience(plans: ["premiun"], companies: ["unknown"])
        let warnings =
            self.store.warnings(about: .removeMember("acme", "ana"))
            + self.store.warnings(
                about: .createFlag(Self.place, FlagDefinition(key: Self.key, audience: audience))
            )
        #expect(warnings.count == 3)
        for warning in warnings { Self.expectSpanish(warning) }
    }

    @Test mutating func quotedTextIsCopied() {
        let clauses = [
            Clause(attribute: "a", .exists), Clause(attribute: "", .segment, ["{0} or ñ"]),
        ]
        let refusal = self.refusal(
            .putSegment(Self.place, SegmentDefinition(key: "beta", rules: [clauses]))
        )
        #expect(
            refusal?[.spanish]
                == "regla 1: cláusula 2: la clave de un segmento «{0} or ñ» solo puede contener a-z A-Z 0-9 . _ -"
        )
    }

    @Test func aStoredRefusalEqualsTheOriginalButHasNoTranslation() {
        let original = Refusal(code: .notFound, message: Phrase(en: "no {0}", es: "sin {0}")(7))
        let stored = Refusal(code: .notFound, message: original.message)
        #expect(stored == original && stored.hashValue == original.hashValue)
        #expect(original.phrase[.spanish] == "sin 7" && stored.phrase[.spanish] == nil)
    }

    private static func expectSpanish(_ message: Phrase?) {
        let spanish = message?[.spanish]
        #expect(
            spanish?.contains(" the ") == false,
            "\(message?.english ?? "the command succeeded")"
        )
    }

    private mutating func refusal(
        _ command: Command,
        as authority: Authority = .platform,
        basedOn: Revision? = nil
    ) -> Phrase? {
        let stamp = CommandStamp(
            revision: Revision(self.store.applied.rawValue + 1),
            time: Timestamp(milliseconds: 0),
            actor: "ana",
            authority: authority,
            basedOn: basedOn
        )
        guard case .refused(let refusal) = self.store.apply(command, stamp: stamp).outcome else {
            return nil
        }
        return refusal.needed.map { self.store.advising(refusal.phrase, on: $0, to: authority) }
            ?? refusal.phrase
    }
}
