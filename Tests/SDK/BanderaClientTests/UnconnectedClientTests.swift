import BanderaClient
import Flags
import Glibc
import Testing

/// Clients that take their flags from files.
@Suite struct UnconnectedClientTests {
    /// A file that is gone when the test ends.
    private final class Scratch {
        let path = "/tmp/bandera-flags-\(UInt64.random(in: .min ... .max)).json"

        func write(_ bytes: [UInt8]) throws { try SmallFile.replace(self.path, by: bytes) }

        deinit { unlink(self.path) }
    }

    @Test(.timeLimit(.minutes(1))) func flagsComeFromAFileAndFollowIt() async throws {
        let file = Scratch()
        try file.write(Array(#"{"values": {"new_search": true, "theme": "dark"}}"#.utf8))
        let client = try BanderaClient(.file(file.path))
        #expect(try await client.waitUntilReady() == .live)
        #expect(client.isEnabled("new_search"))
        #expect(client.stringDetails("theme", default: "light").reason == .static)
        var updates = client.updates(of: TypedFlagKey("theme", default: "light"))
            .makeAsyncIterator()
        #expect(await updates.next() == "dark")
        try file.write(Array(#"{"values": {"theme": "blue"}}"#.utf8))
        #expect(await updates.next() == "blue")
        var events = client.events.makeAsyncIterator()
        #expect(await events.next() == .ready)
        try file.write(Array("{".utf8))
        #expect(await events.next() == .error(BanderaError(.invalidConfiguration, "")))
        #expect(client.stringValue("theme", default: "light") == "blue", "the last good flags stay")
        await client.shutdown()
        #expect(await updates.next() == nil)
    }

    @Test func anExportIsEvaluatedWithItsRules() throws {
        let text = """
            {"environment": "acme/production", "exported": {"cluster": "x", "revision": 3},
             "$schema": "bandera.schema.json", "ignore": ["state"],
             "segments": [{"key": "beta", "included": ["ana"]}],
             "flags": [
               {"key": "new_search", "enabled": true, "status": "active", "rollout_percentage": 0,
                "ignore": ["tags"],
                "rules": [{"id": "beta", "serve": {"variation": "on"},
                  "clauses": [{"operator": "segment", "values": ["beta"]}]}]},
               {"key": "other", "environment": "acme/staging", "enabled": true}
             ]}
            """
        // As editors save it: with a byte-order mark, in UTF-16, with the line ends of Windows.
        let windows = text.split(separator: "\n", omittingEmptySubsequences: false)
            .joined(separator: "\r\n")
        let utf16: [UInt8] =
            [0xFF, 0xFE] + windows.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] as [UInt8] }
        for bytes in [Array(text.utf8), [0xEF, 0xBB, 0xBF] + Array(windows.utf8), utf16] {
            let ruleset = try FlagFile.ruleset(bytes, revision: Revision(1))
            #expect(ruleset.environment == "acme/production" && ruleset.count == 1)
            let now = Timestamp(milliseconds: 1)
            let ana = EvaluationContext("ana")
            #expect(ruleset.bool("new_search", ana, default: false, now: now).value)
            let luis = EvaluationContext("luis")
            #expect(!ruleset.bool("new_search", luis, default: true, now: now).value)
        }
    }

    private static let export = """
        {"environment": "acme/production", "values": {"theme": "blue"},
         "flags": [
           {"key": "theme", "enabled": true, "status": "active", "rollout_percentage": 100,
            "variations": [{"name": "a", "value": "dark"}, {"name": "b", "value": "light"}],
            "on_variation": "a", "off_variation": "b"},
           {"key": "beta", "enabled": true, "status": "active", "rollout_percentage": 0,
            "targets": [{"variation": "on", "values": ["ana"]}]},
           {"key": "beta", "environment": "acme/staging", "enabled": true, "status": "active",
            "rollout_percentage": 100}
         ]}
        """

    @Test(.timeLimit(.minutes(1))) func aFileServesOneUserToo() async throws {
        let file = Scratch()
        try file.write(Array(Self.export.utf8))
        var configuration = ClientConfiguration.file(file.path)
        configuration.context = EvaluationContext("ana")
        let client = try BanderaClient(configuration)
        try await client.waitUntilReady()
        let luis = EvaluationContext("luis")
        #expect(client.isEnabled("beta", context: luis), "its own context counts")
        #expect(client.stringValue("theme", default: "") == "blue", "values are over flags")
        try await client.setContext(luis)
        #expect(!client.isEnabled("beta") && client.freshness == .live)
        try await client.flush()
        await client.shutdown()
    }

    @Test func anExportOfAllHasEachEnvironment() throws {
        let bytes = Array(Self.export.utf8)
        let luis = EvaluationContext("luis")
        let now = Timestamp(milliseconds: 1)
        for (environment, isOn) in [("acme/production", false), ("acme/staging", true)] {
            let ruleset = try FlagFile.ruleset(
                bytes,
                of: try EnvironmentID(parsing: environment),
                revision: Revision(1)
            )
            #expect(ruleset.bool("beta", luis, default: false, now: now).value == isOn)
        }
    }

    @Test(arguments: [
        (#"{"flags": [{"key": "a"}, {"key": "a"}]}"#, "flags[1] 'a': the flag a is there twice"),
        (#"{"flags": [{"key": "a", "status": "actve"}]}"#, "flags[0] 'a': "),
        (#"{"flags": [7]}"#, "flags[0] is 7"), (#"{"values": {"a": null}}"#, "values.a: "),
    ])
    func aMistakeNamesItsPlace(text: String, place: String) {
        #expect {
            try FlagFile.ruleset(Array(text.utf8), revision: Revision(1))
        } throws: { error in
            "\(error)".contains(place)
        }
    }

    @Test(.timeLimit(.minutes(1)), arguments: ["flags:\n  - key: a", "", "[1]", #"{"flag": []}"#])
    func whatCannotBeReadIsRefusedAtOnce(text: String) async throws {
        let file = Scratch()
        try file.write(Array(text.utf8))
        let client = try BanderaClient(.file(file.path))
        await #expect(throws: BanderaError(.invalidConfiguration, "")) {
            try await client.waitUntilReady(timeout: .seconds(30))
        }
        await client.shutdown()
    }

    @Test(.timeLimit(.minutes(1))) func offlineEveryFlagHasItsDefault() async throws {
        let client = try BanderaClient(.offline())
        #expect(try await client.waitUntilReady() == .cached)
        let details = client.boolDetails("new_search", default: true)
        #expect(details.value && details.errorCode == .flagNotFound)
        await client.shutdown()
    }
}
