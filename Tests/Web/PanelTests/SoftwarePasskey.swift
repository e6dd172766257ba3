import BanderaCrypto
import CBanderaOpenSSL
import ClusterTestKit
import Testing
import VirtualCluster

/// A WebAuthn authenticator with one P-256 key.
final class SoftwarePasskey {
    static let userPresent: UInt8 = 0x01
    static let userVerified: UInt8 = 0x04
    private static let hasCredential: UInt8 = 0x40

    /// The signatures so far.
    var counter: UInt8 = 0
    private let key: OpaquePointer
    private let id = (0..<16).map { _ in UInt8.random(in: 0...255) }
    private var handle = ""

    init() throws {
        OpenSSLLibrary.initialize()
        self.key = try #require(copenssl_generate_p256())
    }

    deinit { EVP_PKEY_free(self.key) }

    /// Registers the key for an invitation, or for the visitor's session; returns the HTTP status.
    func register(in visitor: Visitor, invitation code: String = "") throws -> Int {
        let options = try visitor.step("setup/options", ["code": code]).json
        self.handle = options["user"]["id"].string
        let client: JSON = [
            "type": "webauthn.create", "challenge": options["challenge"],
            "origin": "\(visitor.origin)",
        ]
        var data = self.authenticatorData(
            host: "localhost",
            flags: Self.userPresent | Self.userVerified | Self.hasCredential
        )
        // The AAGUID, and the length of the ID.
        data += [UInt8](repeating: 0, count: 16) + [0, 16]
        data += self.id + self.coseKey
        // A CBOR map with one member.
        var object: [UInt8] = [0xA1, 0x68] + Array("authData".utf8)
        object += [0x58, UInt8(data.count)] + data
        var form = Self.form(client, [], proof: object)
        form["code"] = code
        return try visitor.step("setup/passkey", form).status
    }

    /// The form that signs in at the last node, with a challenge of the first.
    ///
    /// - Parameter changes: members that replace those of the client data.
    func assertion(
        for cluster: VirtualCluster,
        _ changes: JSON = [:],
        host: String = "localhost",
        flags: UInt8 = userPresent | userVerified
    ) throws -> Visitor.Form {
        // A challenge must be newer than the last one that the account has used.
        cluster.advance(by: .milliseconds(1))
        let challenge = try Visitor(cluster).step("options").json["challenge"]
        let origin = Visitor(cluster, at: UInt64(cluster.nodeIDs.count)).origin
        let usual: JSON = ["type": "webauthn.get", "challenge": challenge, "origin": "\(origin)"]
        let client = usual.merging(changes)
        let data = self.authenticatorData(host: host, flags: flags)
        var form = Self.form(
            client,
            data,
            proof: try self.sign(data + Self.digest(client.description))
        )
        form["id"] = Base64Address.encode(self.id)
        form["handle"] = self.handle
        return form
    }

    private func authenticatorData(host: String, flags: UInt8) -> [UInt8] {
        self.counter += 1
        return Self.digest(host) + [flags, 0, 0, 0, self.counter]
    }

    private var coseKey: [UInt8] {
        let point = self.publicKey.suffix(64)
        let parts: [ArraySlice<UInt8>] = [
            [0xA5, 1, 2, 3, 0x26, 0x20, 1], [0x21, 0x58, 32], point.prefix(32), [0x22, 0x58, 32],
            point.suffix(32),
        ]
        return Array(parts.joined())
    }

    private var publicKey: [UInt8] {
        [UInt8](unsafeUninitializedCapacity: Int(i2d_PUBKEY(self.key, nil))) { buffer, count in
            var start = buffer.baseAddress
            count = Int(i2d_PUBKEY(self.key, &start))
        }
    }

    private func sign(_ message: [UInt8]) throws -> [UInt8] {
        let context = EVP_MD_CTX_new()
        defer { EVP_MD_CTX_free(context) }
        var count = Int(EVP_PKEY_get_size(self.key))
        var signature = [UInt8](repeating: 0, count: count)
        guard EVP_DigestSignInit(context, nil, EVP_sha256(), nil, self.key) == 1,
            EVP_DigestSign(context, &signature, &count, message, message.count) == 1
        else { throw UnexpectedResult("OpenSSL could not sign") }
        return Array(signature.prefix(count))
    }

    private static func form(_ client: JSON, _ data: [UInt8], proof: [UInt8]) -> Visitor.Form {
        ["client_data": Array(client.description.utf8), "authenticator_data": data, "proof": proof]
            .mapValues(Base64Address.encode)
    }

    private static func digest(_ text: String) -> [UInt8] {
        let bytes = Array(text.utf8)
        let digest = BanderaCrypto.SHA256.digest(bytes.span)
        return digest.indices.map { digest[$0] }
    }
}
