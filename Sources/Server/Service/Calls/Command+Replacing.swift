package import FlagStore
package import Flags

extension Command {
    /// The same as a whole replacement: what it leaves out is taken away, rather than left as it was.
    ///
    /// An environment keeps its approvals, and hides new flags as before, unless these are named: nobody lifts a
    /// safeguard by an omission.
    package func replacing(in store: FlagStore) -> Command {
        switch self {
        case .putMember(var member):
            let named = Set(member.environmentRoles.map(\.environment))
            let before = store.member(named: member.name, of: member.organization)
            // One that has the general role is no exception any more.
            for exception in before?.environmentRoles ?? []
            where !named.contains(exception.environment) {
                member.environmentRoles.append(
                    EnvironmentRole(environment: exception.environment, role: member.role)
                )
            }
            member.environmentRoles.sort { $0.environment < $1.environment }
            return .putMember(member)
        case .putEnvironment(var environment):
            if environment.webOrigins == nil,
                store.environment(environment.id)?.webOrigins?.isEmpty == false
            {
                environment.webOrigins = ""
            }
            return .putEnvironment(environment)
        default: return self
        }
    }
}
