extension SignIn: Documented {
    /// All properties, for the record store.
    package var document: Value {
        .document([
            "sha256": .string(self.sha256),
            "organization": .string(self.organization),
            "actor": .string(self.actor),
            "token_hash": .string(self.tokenHash),
            "certificate": self.certificate?.document ?? .null,
            "link": .bool(self.isLink),
            "authenticated_at": .moment(self.authenticatedAt),
            "expires_at": .moment(self.expiresAt),
        ])
    }

    /// Reads `document`.
    package init(document: Value) throws(FlagsError) {
        let names = [
            "sha256", "organization", "actor", "token_hash", "certificate", "link",
            "authenticated_at", "expires_at",
        ]
        let reader = try DocumentReader(document, "a sign-in", names)
        self.init(
            sha256: try reader.text("sha256"),
            organization: try reader.text("organization"),
            actor: try reader.text("actor"),
            tokenHash: try reader.text("token_hash"),
            certificate: try reader.itemIfAny("certificate"),
            isLink: try reader.bool("link"),
            authenticatedAt: try reader.moment("authenticated_at"),
            expiresAt: try reader.moment("expires_at")
        )
    }
}

extension SignInCertificate: Documented {
    /// `serial`, `issued_at` and `expires_at`.
    package var document: Value {
        .document([
            "serial": .string(self.serial),
            "issued_at": .moment(self.issuedAt),
            "expires_at": .moment(self.expiresAt),
        ])
    }

    /// Reads `document`.
    package init(document: Value) throws(FlagsError) {
        let names = ["serial", "issued_at", "expires_at"]
        let reader = try DocumentReader(document, "a certificate", names)
        self.init(
            serial: try reader.text("serial"),
            issuedAt: try reader.moment("issued_at"),
            expiresAt: try reader.moment("expires_at")
        )
    }
}
