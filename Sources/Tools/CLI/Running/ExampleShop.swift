internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaCrypto
internal import Flags

/// The example shop, a page that every node serves at `/shop/`.
enum ExampleShop {
    /// Creates a `client_sdk` token for the shop, and returns its secret.
    static func makeToken(in client: AdministrationClient) async throws -> String {
        let secret = TokenSecret.random(for: Role.clientSDK.rawValue)
        let token = AccessToken(
            id: "example-shop-\(secret.sha256.prefix(8))",
            organization: ExampleTenant.environment.organization,
            environment: ExampleTenant.environment.environment,
            role: .clientSDK,
            sha256: secret.sha256
        )
        _ = try await client.write(.createToken(token))
        return secret.text
    }

    /// Lets the page of one node fail over to the others, and keeps the origins that are allowed.
    static func allow(_ origins: [String], in client: AdministrationClient) async throws {
        let id = ExampleTenant.environment
        let known = try await client.tenancy(organization: id.organization).environments
        guard var environment = known.first(where: { $0.id == id }) else { return }
        let allowed = (environment.webOrigins ?? "").split(separator: " ").map(String.init)
        let missing = origins.filter { !allowed.contains($0) }
        guard !missing.isEmpty, allowed != ["*"] else { return }
        environment.webOrigins = (allowed + missing).joined(separator: " ")
        _ = try await client.write(
            .putEnvironment(environment),
            on: ChangeTerms(reason: "example shop")
        )
    }

    /// The link to the shop on the first origin, with the token in the fragment, which browsers do not send.
    static func link(origins: [String], token: String) -> String {
        let ports = origins.compactMap { $0.split(separator: ":").last.flatMap { UInt16($0) } }
        let list = ports.map { String($0) }.joined(separator: ",")
        return "\(origins.first ?? "")/shop/#ports=\(list)&token=\(token)"
    }
}
