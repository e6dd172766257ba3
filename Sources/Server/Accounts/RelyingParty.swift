internal import BanderaCrypto
package import FlagStore
package import Flags

/// The node's side of passkeys (Web Authentication level 2, sections 7.1 and 7.2), without attestation.
///
/// A challenge is its time, sealed with a key that all nodes share. Nodes store nothing until it is answered.
package struct RelyingParty: Sendable {
    /// The response of an authenticator.
    package struct Response: Sendable {
        let clientData: [UInt8]
        /// Empty for a new passkey, whose attestation object contains it.
        var authenticatorData: [UInt8]
        /// The attestation object of a new passkey, or the signature of a sign-in.
        let proof: [UInt8]

        /// Reads the three parts from base64url.
        package init(clientData: String, authenticatorData: String, proof: String) {
            self.clientData = Base64Address.decode(clientData) ?? []
            self.authenticatorData = Base64Address.decode(authenticatorData) ?? []
            self.proof = Base64Address.decode(proof) ?? []
        }
    }

    package static let challengeMilliseconds: Int64 = 5 * 60_000
    package static let keyKind = "passkey_key"
    package static let handleKind = "passkey_handle"
    /// A user handle has 22 characters of its own, and then the start of the organization's ID.
    package static let handleLengths = (own: 22, organization: 42)

    let key: String
    /// Such as `https://flags.example.com`.
    let origin: String
    /// The RP ID.
    package let host: String
    let now: Timestamp

    /// The change that gives a cluster its key.
    package static func keyCreation() -> ResourceChange {
        let key = Resource(
            kind: self.keyKind,
            name: "key",
            unrecorded: .string(Base64Address.random())
        )
        return ResourceChange(edits: [ResourceEdit(resource: key)])
    }

    /// A challenge in base64url: for a new passkey of an account, or for a sign-in.
    package func challenge(for account: Account?) throws -> String {
        let text = "\(self.now.milliseconds) \(Base64Address.random())"
        return try SealedText.seal(Array(text.utf8), with: self.key + (account?.actor ?? ""))
    }

    /// The user handle, which does not reveal the person's name.
    package func handle(of account: Account) -> String {
        let code = SHA256.hmac(Array(account.actor.utf8), key: Array(self.key.utf8))
        return String(Base64Address.encode(code).prefix(Self.handleLengths.own))
            + account.organization.prefix(Self.handleLengths.organization)
    }

    /// The change after which the user handle leads to the account.
    package func indexing(_ account: Account) -> ResourceChange {
        let entry = Resource(
            kind: Self.handleKind,
            name: self.handle(of: account),
            member: account.organization.isEmpty ? "" : account.name,
            unrecorded: .string(account.actor)
        )
        return ResourceChange(
            organization: account.organization,
            edits: [ResourceEdit(resource: entry, isUnconditional: true)]
        )
    }

    /// The new passkey in a response, whose challenge is then used up; `nil` if a check fails.
    package func register(_ response: Response, for account: inout Account) -> AccountCredential? {
        guard let attestation = Attestation(response.proof) else { return nil }
        var response = response
        response.authenticatorData = attestation.authenticatorData
        guard let counter = self.check(response, isNew: true, &account) else { return nil }
        var passkey = AccountCredential(.passkey, now: self.now)
        passkey.passkeyID = Base64Address.encode(attestation.credentialID)
        passkey.material = Base64Address.encode(attestation.publicKey)
        passkey.host = self.host
        passkey.counter = counter
        return account.passkeys.contains { $0.passkeyID == passkey.passkeyID } ? nil : passkey
    }

    /// The passkey after a sign-in, whose challenge is then used up; `nil` if a check fails.
    package func authenticate(
        _ response: Response,
        by id: String,
        of account: inout Account
    ) -> AccountCredential? {
        guard var passkey = account.passkeys.first(where: { $0.passkeyID == id }),
            passkey.host == self.host, let key = Base64Address.decode(passkey.material),
            let counter = self.check(response, isNew: false, &account)
        else { return nil }
        let signed = response.authenticatorData + Self.digest(response.clientData)
        // Passkeys that are synchronized between devices always count 0.
        guard EncodedPublicKey(key).verifies(response.proof, of: signed),
            counter > passkey.counter || (counter == 0 && passkey.counter == 0)
        else { return nil }
        passkey.counter = counter
        passkey.usedAt = self.now
        return passkey
    }

    /// The checks of both ceremonies; returns the signature counter.
    private func check(_ response: Response, isNew: Bool, _ account: inout Account) -> Int64? {
        let client = (try? JSONReader.value(response.clientData))?.fields ?? [:]
        let data = response.authenticatorData
        let presentAndVerified: UInt8 = 0x05
        guard client["type"] == Value.string(isNew ? "webauthn.create" : "webauthn.get"),
            client["origin"] == Value.string(self.origin),
            client["crossOrigin"] != Value.bool(true),
            data.count >= 37, data.starts(with: Self.digest(Array(self.host.utf8))),
            data[32] & presentAndVerified == presentAndVerified,
            case .string(let challenge)? = client["challenge"],
            let text = SealedText.open(challenge, with: self.key + (isNew ? account.actor : "")),
            let issued = Int64(String(decoding: text.prefix { $0 != 0x20 }, as: UTF8.self)),
            abs(self.now.milliseconds - issued) <= Self.challengeMilliseconds
        else { return nil }
        // A time from when the cluster's clock was ahead must not lock the person out.
        let isAhead = account.challengedAt > self.now.advanced(by: 2 * Self.challengeMilliseconds)
        guard issued > account.challengedAt.milliseconds || isAhead else { return nil }
        account.challengedAt = Timestamp(milliseconds: issued)
        return data[33..<37].reduce(Int64(0)) { $0 << 8 | Int64($1) }
    }

    private static func digest(_ bytes: [UInt8]) -> [UInt8] {
        let digest = SHA256.digest(bytes.span)
        return digest.indices.map { digest[$0] }
    }
}

extension RelyingParty {
    /// `nil` until `keyCreation` is applied.
    package init?(in store: FlagStore, origin: String, host: String, now: Timestamp) {
        guard case .string(let key)? = store.resource(Self.keyKind, "key", of: "")?.unrecorded
        else { return nil }
        self.init(key: key, origin: origin, host: host, now: now)
    }
}
