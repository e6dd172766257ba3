extension Authority {
    /// The permissions within a change that others must approve: a developer has those of a release manager.
    ///
    /// The scopes of a token still apply.
    package var proposing: Authority {
        func raised(_ role: Role) -> Role { role == .developer ? .releaseManager : role }
        return Authority(
            role: raised(self.role),
            organization: self.organization,
            environment: self.environment,
            environmentRoles: self.environmentRoles.map {
                EnvironmentRole(environment: $0.environment, role: raised($0.role))
            },
            scopes: self.scopes
        )
    }
}
