import ClusterTestKit
import Testing
import VirtualCluster

/// Exports and applies files over HTTP.
struct FileAPITests {
    struct InvalidFile: CustomTestStringConvertible {
        let text: String
        let message: String

        init(_ text: String, _ message: String) {
            self.text = text
            self.message = message
        }

        var testDescription: String { self.text.prefix(20).debugDescription }
    }

    private static let doublingAliases = (1..<40).map {
        "a\($0): &a\($0) [*a\($0 - 1), *a\($0 - 1)]\n"
    }
    private static let directives = (0..<1_000).map { "%TAG !t\($0)! x\n" }
    private static let longText = String(repeating: "x", count: 1_000_000)

    private let text =
        "segments: [{key: s}]\nflags:\n- {key: a, status: paused}\n- {key: b, description: 'ñ'}\n"
    private let export = "\(Acme.production)/export"

    @Test func aFileIsProposedOrScheduled() throws {
        let admin = try Acme.start()
        let manager = try admin.limited(to: "release_manager")
        let time = admin.cluster.inTwoDays.replacing("T", with: "+").replacing(":", with: "%3A")
        #expect(try manager.post("flags: [{key: later}]", "?at=\(time)")["state"] == "scheduled")
        #expect(try manager.post(self.text, "?proposal=true")["state"] == "proposed")
        #expect(try admin.get(self.export)["flags"].array.isEmpty)
    }

    @Test func thePermissionsAreThoseOfTheCaller() throws {
        let admin = try Acme.start()
        let other = try admin.createOrganization("other")
        let viewer = try admin.limited(to: "viewer")
        try viewer.post(self.text, status: 403)
        #expect(try viewer.post(self.text, "?compare=true")["changes"].array.count == 3)
        try admin.limited(to: "client_sdk").post(self.text, "?compare=true", status: 403)
        try viewer.post(self.text, "?compare=true", to: other, status: 403)
        try viewer.post("plans: [{id: PRO}]", "?compare=true", status: 403)
        let staging = "environment: acme/production\nflags: [{key: a, environment: acme/staging}]"
        try viewer.post(staging, "?compare=true", status: 403)
        let refusal = try admin.post("organizations: [{id: other}]", status: 400)
        #expect(refusal["detail"].string.contains("one organization"))
        #expect(try viewer.request("GET", "\(self.export)?all=true").status == 403)
        #expect(try viewer.request("GET", "\(other)/export").status == 403)
        #expect(try admin.limited(to: "server_sdk").get(self.export).members["exported"] == nil)
    }

    @Test func laterChangesOfOthersAreKept() throws {
        let admin = try Acme.start()
        let manager = try admin.limited(to: "release_manager")
        try admin.createFlag("pay")
        let exported = try manager.get(self.export)
        try admin.updateFlag("pay", ["enabled": false])
        let refusal = try manager.post(exported.description, status: 409)
        #expect(refusal["code"] == "file_conflict")
        #expect(refusal["detail"].string.contains(": enabled"))
    }

    @Test(arguments: [
        InvalidFile("", "empty"),
        InvalidFile("flags:\n- {key: a}\n- {key: b, colour: red}", "body:3: "),
        InvalidFile("flags: [a", "not valid YAML"),
        InvalidFile("flags: *none", "undefined alias"),
        InvalidFile("flags: !include other.yaml", "expected a list"),
        InvalidFile(String(repeating: "[", count: 100), "nested too deeply"),
        InvalidFile("a0: &a0 [x, x]\n\(Self.doublingAliases.joined())", "too many values"),
        InvalidFile("a: &a [x]\n*a : 1", "names must be strings"),
        InvalidFile(
            "a: &a \(Self.longText)\nb: [\(String(repeating: "*a, ", count: 100))]",
            "too large"
        ),
        InvalidFile("\(Self.directives.joined())---\na: 1", "directives"),
        InvalidFile(
            "flags:\n\(String(repeating: "- {key: a, colour: red}\n", count: 1_000))",
            "body:2: "
        ),
    ])
    func anInvalidFileIsRejected(file: InvalidFile) throws {
        let refusal = try Acme.start().post(file.text, status: 400)
        #expect(refusal["code"] == "invalid_file")
        #expect(refusal["detail"].string.contains(file.message))
    }
}

extension User {
    /// Applies a file without a content type; the response must have `status`.
    @discardableResult
    fileprivate func post(
        _ text: String,
        _ query: String = "",
        to environment: String = Acme.production,
        status: Int = 200
    ) throws -> JSON {
        try self.begin("POST", "\(environment)/apply\(query)", text: text, contentType: nil)
            .response().json(status: status)
    }
}
