import ClusterTestKit
import Testing
import VirtualCluster

struct CompanyNameTests {
    private func start() throws -> User {
        let admin = try Acme.start()
        try admin.send("PUT", "\(Acme.path)/companies/c1", ["name": "Peñalosa & Hijos"])
        try admin.send("PUT", "\(Acme.path)/companies/c2", ["name": "Globex"])
        return admin
    }

    @Test func theAPIWarnsOfANameInASegment() throws {
        let segment: JSON = ["attribute": "company", "included": ["Peñalosa & Hijos", "c2"]]
        let answer = try self.start().send("PUT", "\(Acme.production)/segments/pilots", segment)
        #expect(answer["warnings"].array.count == 1)
        #expect(answer["warnings"][0].string.hasSuffix("'Peñalosa & Hijos'; did you mean 'c1'?"))
    }

    @Test func aTokenOfOneEnvironmentGetsNoSuggestions() throws {
        let admin = try self.start()
        let member = try admin.addMember("eva", role: "viewer")
        for (user, count) in [(member, 1), (try admin.limited(to: "viewer"), 0)] {
            let found = try user.visitor().send(
                "\(Visitor.home)/suggestions",
                ["kind": "company", "q": "glob"]
            )
            #expect(found.status == 200)
            #expect(found.text.ranges(of: "Globex").count == count)
        }
    }
}
