package import Flags

extension TenancyResponse: JSONAnswer {
    /// Every list, each as the command that prints it alone has it.
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("revision", self.revision.rawValue)
        json.member("organizations", self.organizations)
        json.member("environments", self.environments)
        json.member("plans", self.plans)
        json.member("companies", self.companies)
        json.member("members", self.members)
        // Never the hashes of the secrets.
        json.member("tokens", self.tokens.map(self.tokenDocuments))
        if self.hasMoreCompanies { json.member("has_more_companies", true) }
        json.endObject()
    }
}

extension TenancyResponse {
    /// Finds the last use of each token.
    package var lastUses: (AccessToken) -> Timestamp? {
        let times = Dictionary(self.tokenUses.map { ([$0.organization, $0.token], $0.usedAt) }) {
            $1
        }
        return { times[[$0.organization, $0.id]] }
    }

    /// Makes the public document of each token, with its last use.
    package var tokenDocuments: (AccessToken) -> Value {
        let lastUse = self.lastUses
        return { token in
            let time = lastUse(token).map { Value.string($0.rfc3339) }
            return .document(token.publicDocument, and: .document(["last_used_at": time ?? .null]))
        }
    }
}

extension WhoAmIResponse: JSONAnswer {
    package func write(to json: inout JSONWriter) {
        json.beginObject()
        json.member("actor", self.actor)
        json.member("role", self.authority.role.rawValue)
        json.member("organization", self.authority.organization)
        json.member("environment", self.authority.environment)
        if !self.authority.environmentRoles.isEmpty {
            json.member("environment_roles", self.authority.environmentRoles)
        }
        if !self.authority.scopes.isEmpty { json.member("scopes", self.authority.scopes) }
        if let expiresAt = self.expiresAt { json.member("expires_at", expiresAt) }
        json.endObject()
    }
}
