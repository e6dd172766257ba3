import BanderaCrypto
import ClusterTestKit
import Testing
import VirtualCluster

struct PasskeyTests {
    @Test func onlyACompleteFreshAssertionSignsIn() throws {
        let cluster = try VirtualCluster(nodes: 3)
        let code = try Acme.start(on: cluster).invite("ana")
        let passkey = try SoftwarePasskey()
        #expect(try passkey.register(in: Visitor(cluster), invitation: code) == 303)
        func status(_ form: Visitor.Form) throws -> Int {
            try Visitor(cluster, at: 3).step("passkey", form).status
        }

        let zeros = Base64Address.encode([UInt8](repeating: 0, count: 60))
        for client: JSON in [
            ["type": "webauthn.create"], ["origin": "\(Visitor(cluster).origin)"],
            ["challenge": "\(zeros)"], ["crossOrigin": true],
        ] {
            #expect(try status(passkey.assertion(for: cluster, client)) == 401, "\(client)")
        }
        #expect(try status(passkey.assertion(for: cluster, host: "example.com")) == 401)
        for flags in [SoftwarePasskey.userPresent, SoftwarePasskey.userVerified] {
            #expect(try status(passkey.assertion(for: cluster, flags: flags)) == 401, "\(flags)")
        }
        for name in ["proof", "id", "handle", "authenticator_data", "client_data"] {
            var form = try passkey.assertion(for: cluster)
            form[name] = "AAAA"
            #expect(try status(form) == 401, "\(name)")
        }
        var mixed = try passkey.assertion(for: cluster)
        mixed["proof"] = try passkey.assertion(for: cluster)["proof"]
        #expect(try status(mixed) == 401)

        let challenge: JSON = ["challenge": try Visitor(cluster).step("options").json["challenge"]]
        let good = try passkey.assertion(for: cluster, challenge)
        #expect(try status(good) == 303)
        #expect(try status(good) == 401)
        #expect(try status(passkey.assertion(for: cluster, challenge)) == 401)
        passkey.counter = 1
        #expect(try status(passkey.assertion(for: cluster)) == 401)
    }

    @Test func aTokenAddsNoCredentialAndAResetEndsItsSession() throws {
        let admin = try Acme.start()
        let code = try admin.invite("ana")
        let laptop = Visitor(admin.cluster)
        try laptop.signIn(
            token: admin.createToken("laptop", role: "viewer", ["member": "ana"]).token
        )
        #expect(try laptop.step("setup/options").status == 403)
        #expect(try laptop.send(Visitor.home).status == 200)
        #expect(try SoftwarePasskey().register(in: Visitor(admin.cluster), invitation: code) == 303)
        #expect(try laptop.send(Visitor.home).status == 303)
    }

    @Test func theCredentialOfAnOperatorEndsWithTheirToken() throws {
        let cluster = try VirtualCluster(nodes: 3)
        let admin = try Acme.start(on: cluster)
        let token = try admin.send("POST", "/api/v1/tokens", ["id": "eva", "role": "super_admin"])
        let visitor = Visitor(cluster)
        let passkey = try SoftwarePasskey()
        func signIn() throws -> VirtualResponse {
            try Visitor(cluster, at: 3).step("passkey", passkey.assertion(for: cluster))
        }
        try visitor.signIn(token: token["secret"].string)
        #expect(try passkey.register(in: visitor) == 303)
        #expect(try signIn().status == 303)
        #expect(try visitor.step("setup/options").json["excludeCredentials"].array.count == 1)
        try admin.send("DELETE", "/api/v1/tokens/eva")
        #expect(try signIn().text.contains("was revoked"))
        #expect(try visitor.send("/panel").headers("location").joined().hasPrefix("/panel/sign-in"))
    }

    @Test func aPasskeyWorksBehindAProxyThatChangesTheHost() throws {
        let admin = try Acme.start()
        let visitor = Visitor(admin.cluster)
        visitor.headers["host"] = "node-1.internal:8080"
        visitor.headers["origin"] = visitor.origin
        visitor.headers["sec-fetch-site"] = "same-origin"
        #expect(try SoftwarePasskey().register(in: visitor, invitation: admin.invite("ana")) == 303)
    }
}
