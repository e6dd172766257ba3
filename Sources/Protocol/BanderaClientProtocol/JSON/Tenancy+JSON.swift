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
        json.member("tokens", self.tokens.map(\.publicDocument))
        if self.hasMoreCompanies { json.member("has_more_companies", true) }
        json.endObject()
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
