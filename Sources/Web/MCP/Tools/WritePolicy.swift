internal import Flags

/// What an assistant may change, in addition to the checks of the cluster.
struct WritePolicy {
    private static let testWords: Set<Substring> = [
        "dev", "development", "local", "preview", "qa", "sandbox", "stage", "staging", "test",
        "testing", "desarrollo", "pruebas",
    ]

    let authority: Authority

    /// Whether the caller can change flags in some environment.
    ///
    /// Operators and super admins cannot: a shell often has their credentials for other work.
    var allowsChanges: Bool {
        let own = self.authority
        guard !own.organization.isEmpty else { return false }
        return ([own.environment] + own.environmentRoles.map(\.environment)).contains {
            own.permits(.prepare, organization: own.organization, environment: $0)
        }
    }

    /// Whether every change needs a person's approval.
    ///
    /// The panel highlights names that look like production. Here a wrong guess would change what users
    /// receive, so that every name counts as production unless it says otherwise.
    static func isProduction(_ id: EnvironmentID) -> Bool {
        let words = id.environment.split { !$0.isLetter }
        return words.contains { $0.hasPrefix("prod") || $0 == "prd" || $0 == "live" }
            || !words.contains(where: self.testWords.contains)
    }

    /// The outcome of a change that waits for a person.
    static func proposed(_ id: Revision, in environment: EnvironmentID) -> Value {
        let review =
            "Nothing has changed yet. A person must approve the proposal, in the panel or after "
            + "reading it with: bandera proposal show \(id) -e \(environment)"
        return ["outcome": "proposed", "proposal": .revision(id), "review": .string(review)]
    }

    /// Rejects a caller who can neither make nor propose a change in the environment.
    func check(_ environment: EnvironmentID) throws(ToolFailure) {
        guard self.allowsChanges else {
            throw ToolFailure(
                "these credentials are read-only for assistants: ask the user for a token of one "
                    + "organization with the role developer or release_manager"
            )
        }

        if Self.isProduction(environment),
            !self.authority.proposing.permits(.release, in: environment)
        {
            throw ToolFailure(
                "proposing a change in \(environment) requires the role developer there, and no scope but release"
            )
        }
    }
}
