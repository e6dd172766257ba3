internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The role of a member.
struct RoleOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The role: organization_admin, release_manager, developer or viewer.",
            valueName: "role"
        ),
        completion: .list(Role.allCases.map(\.rawValue))
    )
    var role: String

    /// Reads the role.
    func checked() throws(CommandFailure) -> Role { try Self.role(named: self.role) }

    static func role(named name: String) throws(CommandFailure) -> Role {
        let usual = name.lowercased().replacing("-", with: "_")
        guard let role = usual == "admin" ? .organizationAdmin : Role(rawValue: usual) else {
            throw .usage(
                "'\(name)' is not a role: expected "
                    + "\(Role.allCases.map(\.rawValue).joined(separator: ", "))"
            )
        }
        return role
    }
}
