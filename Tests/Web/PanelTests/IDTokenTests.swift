import BanderaCrypto
import Flags
import Testing
import WebClient

@testable import OpenID

struct IDTokenTests {
    private func settings(
        issuer: String = "https://id.example",
        client: String = "bandera"
    ) throws -> ProviderSettings {
        ProviderSettings(
            organization: "acme",
            issuer: try #require(RemoteURL(issuer)),
            clientID: client
        )
    }

    @Test(
        arguments: [
            ("", false, nil), ("", true, 100_000), (#","auth_time":7"#, false, 7_000),
            (#","auth_time":7"#, true, 7_000),
        ] as [(String, Bool, Int64?)]
    )
    func aMissingAuthenticationTimeIsUnknown(
        claim: String,
        assumesRecent: Bool,
        expected: Int64?
    ) throws {
        var settings = try self.settings()
        settings.assumesRecentSignIn = assumesRecent
        let claims = """
            {"iss":"https://id.example","aud":["bandera"],"nonce":"n","iat":100,"exp":200,
            "email":"ana@acme.example","email_verified":true\(claim)}
            """
        let parts = ["{}", claims, "signature"].map { Base64Address.encode(Array($0.utf8)) }
        let identity = try IDToken(parts.joined(separator: ".")).identity(
            for: settings,
            now: Timestamp(milliseconds: 100_000)
        )
        #expect(identity.authenticatedAt?.milliseconds == expected)
    }

    @Test func theFingerprintDependsOnIssuerAndClient() throws {
        var rotated = try self.settings()
        rotated.clientSecret = "new"
        #expect(try self.settings().fingerprint == rotated.fingerprint)
        #expect(try self.settings(client: "other").fingerprint != rotated.fingerprint)
        #expect(try self.settings(issuer: "https://b.example").fingerprint != rotated.fingerprint)
    }
}
