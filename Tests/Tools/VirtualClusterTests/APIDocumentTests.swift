import ClusterTestKit
import Testing
import VirtualCluster

/// Checks a real response against edited copies of the OpenAPI document.
struct APIDocumentTests {
    private static let operation =
        "paths /environments/{organization}/{environment}/flags/{key} get"
    private static let success = "\(operation) responses 200"
    private static let flag = "components schemas Flag"
    private static let member = "\(flag) properties"

    /// The place of an edit, its value (`nil` removes it), and the expected error.
    private static let edits: [(String, JSON?, String)] = [
        (operation, nil, "is not in the OpenAPI document"),
        (success, nil, "the status is not declared"),
        ("\(success) headers ETag", nil, "the header etag is not declared"),
        ("\(success) headers Bandera-Node", nil, "the header bandera-node is not declared"),
        ("\(success) content", nil, "application/json is not declared"),
        (flag, nil, "the schema of body is missing"),
        ("\(flag) required", ["colour"], "body/colour is missing"),
        ("\(member) key", nil, "body/key is not declared"),
        ("\(member) key type", ["integer", "null"], "violates type"),
        ("\(member) key enum", ["other"], "violates enum"),
        ("\(member) key anyOf", [["type": "null"], ["type": "array"]], "violates type"),
        ("\(member) name format", "date-time", "violates format"),
        ("\(member) tags items type", "boolean", "body/tags/0"),
        ("\(member) rollout_percentage type", "integer", "violates type"),
        ("\(member) rollout_percentage minimum", 13, "violates minimum"),
        ("\(member) rollout_percentage maximum", 12, "violates maximum"),
        ("\(member) key $ref", "#/components/schemas/ExtensibleHistoryAction", "violates enum"),
        ("\(member) key anyOf", [[:], ["pattern": "."]], "does not support pattern"),
        ("\(member) key format", "uuid", "does not support format"),
    ]

    @Test func everyKindOfMismatchFails() throws {
        let admin = try Acme.start()
        try admin.createFlag(
            "pay",
            ["name": "2040-01-01", "tags": ["a"], "rollout_percentage": 12.5]
        )
        let path = "\(Acme.flags)/pay?linearizable=true"
        let response = try admin.request("GET", path)
        let document = try admin.get("/api/v1/openapi.json")
        try APIDocument(document).check(response, to: "GET", path)
        for (place, value, words) in Self.edits {
            let edited = APIDocument(document.setting(place.split(separator: " ")[...], to: value))
            let error = #expect(throws: UnexpectedResult.self, "\(place)") {
                try edited.check(response, to: "GET", path)
            }
            #expect(error?.description.contains(words) == true, "\(place)")
        }
    }
}

extension JSON {
    fileprivate func setting(_ path: ArraySlice<Substring>, to value: JSON?) -> JSON {
        let name = String(path[path.startIndex])
        var members = self.members
        members[name] = path.count == 1 ? value : self[name].setting(path.dropFirst(), to: value)
        return JSON(members)
    }
}
