import ClusterTestKit
import Testing
import VirtualCluster

/// The sentence that says why a user gets a value.
struct ReasonTests {
    private static let cases: [([String], String, String)] = [
        ([], "", "false\nthe flag was not turned on yet"),
        (["on dark", "off dark"], "", "false\nthe flag is off"),
        (["on dark", "emergency-rollback dark --reason x"], "", "false\nthe flag was rolled back"),
        (["on dark 25% --plan PRO"], "--plan FREE", "the flag is for plan PRO, not FREE"),
        (
            ["on dark", "update dark --target-plans PRO"], "--plan pro",
            "not pro (letter case matters)"
        ),
        (["on dark --user u"], "", "true\nthe flag lists user u"),
        (["on dark --if age>17"], "", "the context has no age"),
        (["on dark --if age>17"], "--attribute age=12", "the context has 12"),
        (["on dark 0.001%"], "", "the rollout is at 0.001 %, and this user gets the flag from"),
        (["on dark", "override set dark off --for user=u"], "", "false\nan override decides"),
        (["create base", "on dark", "update dark --add-prerequisite base=on"], "", "only if base"),
        (["on dark --at 2d"], "", "which this answer does not include"),
    ]

    @Test(arguments: Self.cases)
    func evaluateGivesIt(commands: [String], context: String, reason: String) throws {
        var admin = try Acme.start()
        admin.variables["BANDERA_OUTPUT"] = "table"
        for command in ["create dark"] + commands { try admin.run("flag \(command)") }
        let answer = try admin.output("evaluate dark --user u \(context)")
        #expect(answer.contains(reason))
        let sentence = try #require(answer.split(separator: "\n").dropFirst().first)
        #expect(try admin.output("flag explain dark --user u \(context)").hasPrefix(sentence))
    }
}
