import ClusterTestKit
import Declarative
import Testing
import VirtualCluster

struct ExportTests {
    @Test func anExportOfAnotherEnvironmentDoesNotOverwriteChanges() throws {
        let admin = try Acme.start()
        try admin.run("environment put acme/staging")
        var staging = admin
        staging.variables["BANDERA_ENVIRONMENT"] = "acme/staging"
        try staging.apply(file(live("pay")))
        func renamed() throws -> JSON {
            let text = try staging.command("export").output
            return try JSON(parsing: text.replacing("/staging", with: "/production"))
        }
        try admin.apply(renamed())
        try admin.limited(to: "release_manager").run("flag disable pay")
        let refusal = try admin.apply(renamed(), status: 1).error
        #expect(refusal.contains("flag promote KEY --from acme/staging --to acme/production"))

        let document = try renamed()
        let origin = document["exported"]
        #expect(origin.members.keys.sorted() == ["cluster", "revision"])
        let cluster: JSON = "\(origin["cluster"].string.prefix { $0 != "#" })"
        let yaml = try admin.request("GET", "\(Acme.staging)/export?format=yaml")
        let parsed = JSON(try DeclarativeFile.parse(yaml.body, path: "export.yaml").root.value)
        #expect(parsed["exported"]["cluster"] == cluster)
        let text = yaml.text.replacing("/staging", with: "/production")
        #expect(try admin.apply("\(text)", status: 1).error.contains("flag promote"))
        // Without the suffix, the file does not name the environment that it comes from.
        try admin.apply(document.merging(["exported": origin.merging(["cluster": cluster])]))
    }

    @Test func oneFlagIsExportedWithItsDependencies() throws {
        let admin = try Acme.start()
        let flags: JSON = [
            ["key": "a", "prerequisites": [["flag": "base", "variations": ["on"]]]],
            ["key": "base", "rules": .rules(forSegment: "s")], ["key": "other"],
        ]
        try admin.apply(["segments": [["key": "s"], ["key": "unused"]], "flags": flags])
        let exported = try admin.run("export --flag a")
        #expect(exported["flags"].each("key") == ["a", "base"])
        #expect(exported["segments"].each("key") == ["s"])
        try admin.command("export --flag none", status: 1)
    }
}
