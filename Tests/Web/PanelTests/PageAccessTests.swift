import ClusterTestKit
import Testing
import VirtualCluster

struct PageAccessTests {
    /// Also creates the organization globex with the flag `theme`.
    private func start() throws -> User {
        let admin = try Acme.start()
        let other = try admin.createOrganization("globex")
        try admin.createFlag("theme", in: other)
        return admin
    }

    @Test func thePagesOfOtherOrganizationsAreHidden() throws {
        let viewer = try self.start().limited(to: "viewer").visitor()
        for page in ["", "/flags", "/flags/theme", "/cluster"] {
            let foreign = try viewer.visit("/panel/globex/production\(page)")
            #expect(foreign.status == 403)
            #expect(!foreign.text.contains("theme</"))
            #expect(try viewer.visit("/panel/nobody/production\(page)").status == 403)
        }
    }

    @Test func anAdministratorSeesOnlyTheirOrganization() throws {
        let ana = try self.start().addMember("ana", role: "organization_admin").visitor()
        let page = try ana.page("organizations")
        #expect(page.status == 200)
        #expect(!page.text.contains("globex"))
        #expect(try ana.page("organizations?download=organizations").status == 404)
        #expect(try ana.page("audit?env=_platform").status == 403)
    }

    @Test func aTokenOfOneEnvironmentSeesNoOther() throws {
        let admin = try Acme.start()
        try admin.send("PUT", "/api/v1/environments/acme/unreleased", [:])
        let viewer = try admin.limited(to: "viewer").visitor()
        #expect(try admin.visitor().page("audit").text.contains("unreleased"))
        for path in ["audit", "audit?download=json", "organizations"] {
            #expect(try !viewer.page(path).text.contains("unreleased"), "\(path)")
        }
    }
}
