internal import Administration
internal import BanderaClientProtocol
internal import Flags

/// The environments of objects that commands name by an ID of their organization.
extension ClusterSession {
    /// Refuses a proposal or a schedule outside the environment that an option names.
    func checkEnvironment(ofChange id: Revision, in places: [String]) throws(CommandFailure) {
        guard let typed = self.typedEnvironment, !places.isEmpty,
            !places.contains(typed.description)
        else { return }
        throw CommandFailure(
            .failed,
            "nothing was changed: change \(id) is for \(places.joined(separator: ", ")), not for \(typed)",
            next: "check the ID, or name its environment with -e"
        )
    }

    /// The environment of the token or the alert of a command; empty if it has none, or cannot be read.
    func environments(of command: Command) async -> [String] {
        switch command {
        case .revokeToken(let owner, let id):
            let tenancy = try? await self.client.tenancy(organization: owner, wantsAccess: true)
            return tenancy?.tokens.first { $0.organization == owner && $0.id == id }?.places ?? []
        case .acknowledgeAlert(let owner, let id):
            let found = try? await self.client.alerts(AlertsRequest(organization: owner))
            let alerts = found?.alerts.filter { $0.id == id } ?? []
            return alerts.map(\.environment).filter { !$0.environment.isEmpty }.map(\.description)
        default: return []
        }
    }
}

extension AccessToken {
    /// The environment to which it is limited, if any.
    var places: [String] {
        self.environment.isEmpty ? [] : ["\(self.organization)/\(self.environment)"]
    }
}
