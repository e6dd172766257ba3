import ClusterTestKit
import Testing
import VirtualCluster

struct SessionTests {
    @Test func aPersonSignsInAndOut() throws {
        let viewer = try Acme.start().limited(to: "viewer")
        let visitor = Visitor(viewer.cluster)
        #expect(try visitor.signIn(token: viewer.token).status == 200)
        // The overview needs access to all environments.
        #expect(visitor.location == "\(Visitor.home)/flags")
        try visitor.visit("/panel/sign-out", [:])
        #expect(visitor.location == "/panel/sign-in")
        try visitor.visit("/panel")
        #expect(visitor.location == "/panel/sign-in")
    }

    @Test func aLinkOpensOneSessionInTheCluster() throws {
        let cluster = try VirtualCluster(nodes: 3)
        let code = try Acme.start(on: cluster).linkCode()
        for node in cluster.nodeIDs {
            let page = try Visitor(cluster, at: node).visit("/panel/sign-in/link?code=\(code)")
            #expect(page.text.contains("operator/admin"))
        }
        #expect(try cluster.identity(of: code) == nil)

        let visitors = (cluster.nodeIDs + cluster.nodeIDs).map { Visitor(cluster, at: $0) }
        let connections = try visitors.map { try $0.open("/panel/sign-in/link", ["code": code]) }
        let statuses = try zip(visitors, connections).map { try $0.response(of: $1).status }
        #expect(statuses.sorted() == [303, 401, 401, 401, 401, 401])
        let sessions = visitors.compactMap { $0.cookies[Visitor.sessionCookie] }
        try #require(sessions.count == 1)
        for node in cluster.nodeIDs {
            #expect(try cluster.identity(of: sessions[0], at: node) == "operator/admin")
        }
        let other = Visitor(cluster)
        #expect(try other.step("link", ["code": sessions[0]]).status == 401)
        #expect(other.cookies.isEmpty)
    }

    @Test func aSessionOutlivesARestartAndEndsOnAllNodes() throws {
        let cluster = try VirtualCluster(nodes: 3)
        let admin = try Acme.start(on: cluster)
        let visitor = try admin.visitorByLink()
        let session = try #require(visitor.cookies[Visitor.sessionCookie])
        try cluster.kill(3)
        try cluster.start(3)
        try cluster.waitUntilCurrent()
        #expect(try cluster.identity(of: session, at: 3) == "operator/admin")
        try admin.run("cluster verify")
        try visitor.visit("/panel/sign-out", [:])
        try cluster.waitUntilCurrent()
        for node in cluster.nodeIDs { #expect(try cluster.identity(of: session, at: node) == nil) }
    }

    @Test func aLinkHasTheIdentityOfItsToken() throws {
        let viewer = try Acme.start().limited(to: "viewer")
        let visitor = Visitor(viewer.cluster)
        let code = try viewer.linkCode()
        #expect(try visitor.step("link", ["code": code]).status == 303)
        let session = try #require(visitor.cookies[Visitor.sessionCookie])
        #expect(try viewer.cluster.identity(of: session) == "token/acme/viewer")
    }

    @Test func anUnknownSessionIsRejected() throws {
        let cluster = try Acme.start().cluster
        for session in ["", ".", "1.a", "18446744073709551615.a", "18446744073709551616.a"] {
            #expect(try cluster.identity(of: session) == nil, "\(session)")
        }
    }

    @Test func aWrongTokenIsRejected() throws {
        let visitor = Visitor(try Acme.start().cluster)
        for token in ["", "wrong", String(repeating: "é", count: 20_000)] {
            let response = try visitor.signIn(token: token)
            #expect(response.status == 401)
            #expect(response.text.contains(#"role="alert""#))
            #expect(visitor.cookies.isEmpty)
        }
    }

    @Test(arguments: ["server_sdk", "client_sdk"])
    func theTokenOfAnApplicationIsRejected(role: String) throws {
        let application = try Acme.start().limited(to: role)
        #expect(try Visitor(application.cluster).signIn(token: application.token).status == 401)
    }

    @Test(arguments: [
        ["sec-fetch-site": "same-site"], ["origin": "http://localhost:8081"], ["origin": "null"],
    ])
    func theFormOfAnotherSiteIsRejected(headers: [String: String]) throws {
        let viewer = try Acme.start().limited(to: "viewer")
        let visitor = Visitor(viewer.cluster)
        visitor.headers = headers
        #expect(try visitor.signIn(token: viewer.token).status == 403)
        #expect(visitor.cookies.isEmpty)
        visitor.headers = ["origin": visitor.origin]
        try visitor.signIn(token: viewer.token)
        #expect(visitor.cookies[Visitor.sessionCookie] != nil)
    }

    @Test func aSessionEndsWithItsToken() throws {
        let admin = try Acme.start()
        try admin.createFlag("theme")
        let visitor = Visitor(admin.cluster)
        try visitor.signIn(token: admin.limited(to: "viewer").token)
        let flag = "\(Visitor.home)/flags/theme"
        #expect(try visitor.send(flag).status == 200)
        try admin.send("DELETE", "\(Acme.path)/tokens/viewer")
        try visitor.visit(flag)
        #expect(visitor.location.hasPrefix("/panel/sign-in?next="))
    }
}

extension VirtualCluster {
    /// The identity that a node shows for a session; `nil` if it asks to sign in.
    fileprivate func identity(of session: String, at node: UInt64 = 1) throws -> String? {
        let visitor = Visitor(self, at: node, session: session)
        let page = try visitor.page("settings")
        #expect(page.status == 200)
        if visitor.location.contains("/sign-in") { return nil }
        let match = page.text.firstMatch(of: /<dd><code>([^<]+)/)
        return String(try #require(match).1)
    }
}
