import ClusterTestKit
import Testing
import VirtualCluster

struct FlagPageTests {
    /// Creates the flag `theme` with markup in its texts, and signs a viewer in.
    private func viewer() throws -> Visitor {
        let admin = try Acme.start()
        let markup: JSON = "\"><script>alert(1)</script>'&"
        let variations: JSON = [
            ["name": "on", "value": "blue"], ["name": "off", "value": "green"],
        ]
        try admin.createFlag("theme", ["variations": variations])
        try admin.send(
            "PATCH",
            "\(Acme.flags)/theme",
            ["name": markup, "owner": markup, "tags": ["checkout"]]
        )
        return try admin.limited(to: "viewer").visitor()
    }

    @Test(arguments: ["flags", "flags/theme"])
    func textsAreEscaped(path: String) throws {
        let page = try self.viewer().page(path)
        #expect(page.text.contains("&lt;script&gt;"))
        #expect(!page.text.contains("<script>"))
        #expect(page.headers("content-security-policy").joined().contains("default-src 'none'"))
    }

    @Test func theStartOfAReleaseRefusesOnlyWhatNoApprovalAllows() throws {
        let admin = try Acme.start()
        try admin.send("POST", Acme.flags, ["key": "draft"])
        try admin.createFlag("busy")
        try admin.run("release start busy --steps 100%:1h")
        let ana = try admin.addMember("ana").visitor()
        _ = try admin.addMember("luis")
        try admin.requireApproval()
        #expect(try ana.page("releases/new?flag=draft").text.contains("The start turns it on"))
        #expect(try ana.page("releases/new?flag=busy").text.contains("cannot start now"))
    }

    @Test func flagsAreFiltered() throws {
        let viewer = try self.viewer()
        #expect(try viewer.page("flags?q=CHECKOUT").text.contains("theme</a>"))
        #expect(try !viewer.page("flags?q=nothing").text.contains("theme</a>"))
        #expect(try !viewer.page("flags?state=paused").text.contains("theme</a>"))
    }

    @Test func theLanguageIsRemembered() throws {
        let viewer = try self.viewer()
        #expect(try viewer.page("flags/theme").text.contains("Who gets it"))
        viewer.headers["accept-language"] = "es-MX,es;q=0.9,en;q=0.8"
        #expect(try viewer.page("flags/theme").text.contains("Quién lo recibe"))
        viewer.headers["accept-language"] = nil
        #expect(try viewer.page("flags/theme?lang=es").text.contains("Quién lo recibe"))
        #expect(try viewer.page("flags/theme").text.contains("Quién lo recibe"))
    }

    @Test func assetsAreImmutable() throws {
        let viewer = try self.viewer()
        let matches = try viewer.page("flags/theme").text.matches(
            of: #/(?:href|src)="(/panel/_assets/[^"#]+)/#
        )
        let links = Set(matches.map { String($0.1) })
        #expect(links.count >= 3)
        for link in links {
            let response = try Visitor(viewer.cluster).visit(link)
            #expect(response.status == 200)
            #expect(response.headers("cache-control") == ["public, max-age=31536000, immutable"])
        }
    }
}
