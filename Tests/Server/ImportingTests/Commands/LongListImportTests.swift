import ClusterTestKit
import SizeTestKit
import Testing

/// Other systems keep their IDs in conditions, which have less room here than a segment's list.
struct LongListImportTests {
    private static let files = [
        "growthbook":
            #"{"features": {"pay": {"defaultValue": false, "rules": [{"condition": {"id": {"$inGroup": "beta"}}, "force": true}]}}, "savedGroups": {"beta": IDS}}"#,
        "unleash":
            #"{"version": 2, "features": [{"name": "pay", "enabled": true, "strategies": [{"name": "default", "constraints": [{"contextName": "userId", "operator": "IN", "values": IDS}]}]}]}"#,
        "flagd":
            #"{"flags": {"pay": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off", "targeting": {"if": [{"in": [{"var": "targetingKey"}, IDS]}, "on", "off"]}}}}"#,
    ]

    @Test(.fullSize, arguments: [("growthbook", "id"), ("unleash", "userId"), ("flagd", "other")])
    func aConditionCanHaveTheLongestList(system: String, attribute: String) throws {
        let admin = try Acme.start()
        let id = { (number: Int) in "3f2504e0-4f89-41d3-9a0c-0305e8\(100_000 + number)" }
        let list = (0..<100_000).map { "\"\(id($0))\"" }.joined(separator: ",")
        let file = try #require(Self.files[system]).replacing("IDS", with: "[\(list)]")
        try admin.command("import \(system) - --yes", input: file)
        let served = try [0, 99_999, 100_000].map(id).map {
            try admin.run("evaluate pay --user \($0) --attribute \(attribute)=\($0)")["value"]
        }
        #expect(served == [true, true, false])
    }
}
