extension RemovalBlocker {
    /// The values of `kind` that this version knows.
    package enum Kind: String, CaseIterable, Sendable {
        /// Users get different variations, or the flag is not released yet.
        case varies
        /// All users get another value than in the requested environment.
        case differs
        /// The flag changed within the requested number of days.
        case recent
        /// The flag has a future end date or temporary-until date.
        case scheduled
        /// A change of the flag waits for approval.
        case proposal
        /// Another flag has this one as a prerequisite.
        case prerequisite
        /// The flag is archived or does not exist, so the code uses its own default.
        case missing
        /// No repository was scanned, or a scan is older than the flag.
        case notScanned = "not_scanned"
        /// The caller cannot read all environments.
        case limitedAccess = "limited_access"
    }

    package init(_ kind: Kind, in environment: EnvironmentID, dependent: FlagKey? = nil) {
        self.init(
            kind: kind.rawValue,
            environment: environment.environment,
            dependent: dependent?.rawValue ?? ""
        )
    }
}
