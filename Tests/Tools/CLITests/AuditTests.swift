import ArgumentParser
import BanderaClientProtocol
import Flags
import Testing

@testable import CLI

@Suite struct AuditTests {
    private static let change = AuditEvent.change(
        AuditRow(
            id: 72,
            revision: Revision(9),
            organization: "acme",
            environment: "production",
            kind: "flag",
            subject: "new_search",
            time: Timestamp(milliseconds: 5_000),
            actor: "member/acme/luis#laptop",
            action: "update",
            reason: "half",
            before: #"{"enabled":false}"#,
            after: #"{"enabled":true}"#,
            previousHash: "",
            hash: ""
        )
    )

    private static func calls(_ count: UInt64, isDenied: Bool = false) -> HourlyCalls {
        HourlyCalls(
            start: Timestamp(milliseconds: 0),
            last: Timestamp(milliseconds: 6_000),
            actor: "operator/ana",
            method: "bandera.v1.Flags/List",
            count: count,
            isDenied: isDenied
        )
    }

    @Test func eventsAsATable() {
        let rendering = AuditEventRendering(format: .table)
        let text = [
            rendering.heading ?? "", rendering.line(Self.change),
            rendering.line(.calls(Self.calls(1, isDenied: true), organization: "acme")),
        ]
        #expect(text.count == 3 && text[0].hasPrefix("TIME  "))
        for (line, words) in zip(
            text.dropFirst(),
            [
                [
                    "1970-01-01T00:00:05Z", "change", "member/acme/luis#laptop", "update",
                    "flag production/new_search", "(half)",
                ],
                ["1970-01-01T00:00:06Z", "denied", "operator/ana", "Flags/List", "1 call"],
            ]
        ) {
            for word in words { #expect(line.contains(word), "\(line)") }
        }
    }

    @Test func eventsAsJSON() {
        #expect(
            Self.change.json == """
                {"time":"1970-01-01T00:00:05Z","type":"change","actor":"member/acme/luis",\
                "token":"laptop","action":"update","organization":"acme",\
                "environment":"production","kind":"flag","subject":"new_search","reason":"half",\
                "revision":9,"before":{"enabled":false},"after":{"enabled":true}}
                """
        )
        #expect(
            AuditEvent.calls(Self.calls(7), organization: "acme").json == """
                {"time":"1970-01-01T00:00:06Z","type":"read","actor":"operator/ana",\
                "action":"bandera.v1.Flags/List","organization":"acme","count":7,\
                "hour":"1970-01-01T00:00:00Z"}
                """
        )
    }

    @Test func optionsThatExcludeEachOtherAreRefused() throws {
        func types(_ arguments: String...) throws -> Set<AuditEvent.Kind> {
            let command = try Bandera.parseAsRoot(["audit"] + arguments)
            return try #require(command as? AuditCommand).types()
        }
        #expect(try types() == Set(AuditEvent.Kind.allCases))
        #expect(try types("--kind", "flag") == [.change])
        #expect(try types("--type", "read") == [.read])
        for arguments in [
            ["--type", "reads"], ["--kind", "flags"], ["--type", "read", "--kind", "flag"],
            ["--type", "denied", "--subject", "x"], ["--follow", "--until", "1h"],
        ] {
            let command = try Bandera.parseAsRoot(["audit"] + arguments)
            let audit = try #require(command as? AuditCommand)
            #expect(throws: CommandFailure.self, "\(arguments)") { _ = try audit.types() }
        }
    }

    @Test func whoFollowsIsToldOfNewCallsOnly() {
        var news = NewCalls()
        func counts(_ found: HourlyCalls...) -> [UInt64] { news.take(found).map(\.count) }
        #expect(counts(Self.calls(3), Self.calls(2, isDenied: true)) == [3, 2])
        #expect(counts(Self.calls(3), Self.calls(3, isDenied: true)) == [1])
        #expect(counts(Self.calls(5)) == [2])
    }
}
