import ClusterTestKit
import Testing

struct FileFormTests {
    @Test func aManifestCanHaveSeveralDocumentsAndOtherKinds() throws {
        let admin = try Acme.start()
        let namespace = "apiVersion: v1\nkind: Namespace\n"
        let resources = ["a", "b"].map {
            "kind: FeatureFlag\nspec: {flagSpec: {flags: {\($0): \(Sample.flagd([:]))}}}\n"
        }
        let manifest = (["", namespace, "# Empty.\n"] + resources + [""]).joined(separator: "---\n")
        #expect(try admin.importFile("flagd", "\(manifest)").changed == ["a", "b"])
        #expect(try admin.importFile("flagd", "\(namespace)", status: 2).error.contains("no flags"))
        let stray = try admin.importFile("flagd", "\(namespace)---\nname: x\n", status: 2)
        #expect(stray.error.contains("standard input:4"))
    }

    @Test func aBackupOfEdgeHasEnvironments() throws {
        let admin = try Acme.start()
        let development: JSON = ["development", Sample.unleash(["a": 100])]
        try admin.importFile("unleash", [development, ["production", Sample.unleash(["a": 20])]])
        #expect(try admin.flag("a")["rollout_percentage"] == 20)
        let empty: JSON = [development, ["production", Sample.unleash([:])]]
        #expect(try admin.importFile("unleash", empty, status: 2).error.contains("no flags"))
    }
}
