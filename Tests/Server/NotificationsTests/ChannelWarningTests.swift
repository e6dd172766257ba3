import ClusterTestKit
import Testing

struct ChannelWarningTests {
    @Test func aScopeThatMatchesNothingIsAWarning() throws {
        let scope: JSON = [
            "acme", "acme/production", "*/production", "acne", "acme/prod", "*/prod",
        ]
        let admin = try Acme.start(
            channels: Inbox(name: "typo").channel("webhook", ["scope": scope])
        )
        let warning =
            "channel typo: no organization or environment matches the scope */prod, acme/prod, acne\n"
        for verb in ["status", "test typo"] {
            #expect(try admin.outcome("notification \(verb)").error.contains(warning))
        }
    }
}
