internal import ArgumentParser
internal import Flags

/// The role and the scopes of a new token.
struct TokenRoleOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The role: \(Role.allCases.map(\.rawValue).joined(separator: ", ")). Required without "
                + "--scope.",
            valueName: "role"
        ),
        completion: .list(Role.allCases.map(\.rawValue))
    )
    var role: String?

    @Option(
        name: .customLong("scope"),
        help: ArgumentHelp(
            "Limit the token to one task in one environment: "
                + "\(TokenScope.allCases.map(\.rawValue).joined(separator: ", ")). Can be repeated.",
            valueName: "scope"
        ),
        completion: .list(TokenScope.allCases.map(\.rawValue))
    )
    var scopes: [String] = []

    /// The role of --role, or else the weakest one that the scopes need.
    func checked() throws(CommandFailure) -> Role {
        if let role { return try RoleOption.role(named: role) }
        guard !self.scopes.isEmpty else { throw .usage("a token needs --role or --scope") }
        do throws(FlagsError) {
            return try TokenScope.leastRole(for: self.scopes)
        } catch {
            throw .usage(error.message)
        }
    }
}
