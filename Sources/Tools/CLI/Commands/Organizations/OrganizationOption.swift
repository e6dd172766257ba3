internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The organization of a command.
struct OrganizationOption: ParsableArguments {
    @Option(help: "The organization's ID (default: the organization of --environment).")
    var organization: String?

    /// The ID: that of --organization, or of the environment.
    func id(_ settings: ConnectionSettings) throws(CommandFailure) -> String {
        guard let id = self.organization ?? settings.environment?.organization else {
            throw .setting(Texts.noOrganization, next: Texts.nextNoOrganization)
        }
        return id
    }
}
