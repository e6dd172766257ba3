internal import BanderaCrypto
package import Flags

/// A passkey, or a password with its second factor.
package struct AccountCredential: Sendable {
    package enum Kind: String, Sendable, CaseIterable {
        case passkey, password

        /// Its name as the token of a member in the history.
        package var token: String { self == .passkey ? SignIn.passkeyToken : SignIn.passwordToken }
    }

    /// Random; also the salt of a password.
    package let id: String
    package let kind: Kind
    package let createdAt: Timestamp
    package var usedAt: Timestamp
    /// The owner's name for a passkey.
    package var label = ""
    /// The credential ID of a passkey, in base64url.
    package var passkeyID = ""
    /// The RP ID of a passkey: the only host at which it works.
    package var host = ""
    /// The public key of a passkey, or the TOTP seed, sealed with the key of the password.
    package var material = ""
    /// The signature counter of a passkey, or the time step of the last code.
    var counter: Int64 = 0
    /// An operator's credential ends with this certificate, or with the token that has this hash.
    package internal(set) var certificate: SignInCertificate?
    package var tokenHash = ""

    package init(_ kind: Kind, now: Timestamp) {
        self.id = Base64Address.random()
        self.kind = kind
        self.createdAt = now
        self.usedAt = now
    }

    /// The `tokenHash` of the sessions that it opens.
    package var sessionHash: String { "\(self.kind.token)-\(self.id)" }

    /// Makes an operator's new credential end with the identity behind their session.
    package mutating func bind(to session: SignIn, of account: Account) {
        guard account.organization.isEmpty else { return }
        let used = account.credential(of: session)
        self.certificate = used?.certificate ?? session.certificate
        self.tokenHash = used?.tokenHash ?? (session.isByAccount ? "" : session.tokenHash)
    }

    /// Whether it ends with the same identity as a credential that the session would add.
    package func isBound(to session: SignIn, of account: Account) -> Bool {
        var new = self
        new.bind(to: session, of: account)
        return new.certificate?.serial == self.certificate?.serial
            && new.tokenHash == self.tokenHash
    }
}

extension AccountCredential: Documented {
    package var document: Value {
        .document([
            "id": .string(self.id), "kind": .string(self.kind.rawValue),
            "created_at": .moment(self.createdAt), "used_at": .moment(self.usedAt),
            "label": .string(self.label), "passkey_id": .string(self.passkeyID),
            "host": .string(self.host), "material": .string(self.material),
            "counter": .whole(self.counter), "certificate": self.certificate?.document ?? .null,
            "token_hash": .string(self.tokenHash),
        ])
    }

    package init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(opening: document, "a credential")
        self.id = try reader.text("id")
        self.kind = try reader.choice("kind")
        self.createdAt = try reader.moment("created_at")
        self.usedAt = try reader.moment("used_at")
        self.label = try reader.text("label")
        self.passkeyID = try reader.text("passkey_id")
        self.host = try reader.text("host")
        self.material = try reader.text("material")
        self.counter = try reader.whole("counter")
        self.certificate = try reader.itemIfAny("certificate")
        self.tokenHash = try reader.text("token_hash")
    }
}
