import BanderaCrypto
import ClusterTestKit
import Flags
import Testing
import VirtualCluster

extension User {
    /// The code of a new one-time link.
    func linkCode() throws -> String { try self.run("panel")["link"].string.code }

    /// Signs in with a one-time link.
    func visitorByLink(at node: UInt64 = 1) throws -> Visitor {
        let visitor = Visitor(self.cluster, at: node)
        try #require(try visitor.step("link", ["code": self.linkCode()]).status == 303)
        return visitor
    }

    /// Adds a release manager, and returns the code of a new invitation.
    @discardableResult
    func invite(_ name: String) throws -> String {
        try self.send("PUT", "\(Acme.path)/members/\(name)", ["role": "release_manager"])
        return try self.send("POST", "\(Acme.path)/members/\(name)/invitation")["path"].string.code
    }
}

extension Visitor {
    func invitation(_ code: String) throws -> VirtualResponse {
        try self.visit("/panel/sign-in/setup?code=\(code)")
    }

    /// Accepts an invitation with a password and an authenticator app.
    func accept(
        _ code: String,
        password: String = "a quiet horse in the morning"
    ) throws -> VirtualResponse {
        let page = try self.invitation(code).text
        let seed = String(page.firstMatch(of: /name="seed" value="(.*?)"/)?.1 ?? "")
        let key = page.firstMatch(of: /data-key>(.*?)</)?.1.filter { $0 != " " }
        let app = try #require(TOTP(seed: Base64Address.decode(seed) ?? []))
        #expect(key.map { String($0) } == app.key)
        let form = [
            "code": code, "seed": seed, "new_password": password, "repeated": password,
            "otp": app.code(at: self.cluster.now.milliseconds / 30_000),
        ]
        return try self.step("setup/password", form)
    }
}

extension String {
    /// The code at the end of a link.
    var code: String { String(self.split(separator: "code=").last ?? "") }
}
