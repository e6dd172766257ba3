import Flags
import Notifications
import Testing

struct SettingsTests {
    static let mistakes: [(String, String)] = [
        ("\(slack)}, {\(slack)", "two notification channels"),
        (#"\#(slack), "events": ["rolback"]"#, "unknown event"),
        (#"\#(slack), "scope": []"#, "empty"),
        (#"\#(slack), "scope": ["a/b/c"]"#, "the scope"),
        (#"\#(slack), "url_file": "x""#, "either"),
        (#"\#(slack), "to": []"#, "unknown member"),
        (#"\#(slack), "user": "u", "allow_plaintext": true"#, "needs TLS"),
        (#""name": "a b", "type": "slack""#, "name must"),
        (#""name": "a", "type": "slack", "url": "http://example.com/hidden""#, "allow_plaintext"),
        (slack.replacing("slack", with: "webhook") + #", "secret_file": "hidden""#, "16 bytes"),
        (email, "1 to 50"),
        (#"\#(email), "to": ["b@example.com\r\nBcc: c"]"#, "not an address"),
    ]

    @Test(arguments: Self.mistakes)
    func mistakesAreRejectedWithoutSecrets(channel: String, message: String) throws {
        let error = try #require(throws: FlagsError.self) { try settings(channel) }
        #expect(error.message.contains(message) && !error.message.contains("hidden"))
    }

    @Test(arguments: Alert.Kind.allCases)
    func everyKindOfAlertIsSentByDefault(kind: Alert.Kind) throws {
        #expect(try settings(slack).channels[0].filter.matches(alert(kind)))
    }

    @Test func aScopeHidesOtherTenantsAndTheNodes() throws {
        let filter = try settings(#"\#(slack), "scope": ["acme", "globex/dev", "*/qa"]"#).channels[
            0
        ]
        .filter
        let places: [EnvironmentID] = [
            "acme/x", "globex/dev", "other/qa", "acme2/x", "globex/acme",
        ]
        #expect(places.filter { filter.matches(alert(in: $0)) } == Array(places[..<3]))
        let incident = NodeIncident(kind: .noLeader, node: 1, startedAt: start)
        #expect(!filter.matches(NotificationEvent(incident, now: start)))
    }
}
