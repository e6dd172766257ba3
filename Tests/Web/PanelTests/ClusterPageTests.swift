import ClusterTestKit
import Testing
import VirtualCluster

struct ClusterPageTests {
    @Test func everyNodeTranslatesAnErrorOfTheLeader() throws {
        let admin = try Acme.start(on: VirtualCluster(nodes: 3))
        for node in admin.cluster.nodeIDs {
            let visitor = try admin.visitorByLink(at: node)
            visitor.headers["accept-language"] = "es"
            let page = try visitor.visit("\(Visitor.home)/do/cluster-transfer", ["to": "99"])
            #expect(page.text.contains("El nodo 99 no pertenece a este clúster"))
        }
    }
}
