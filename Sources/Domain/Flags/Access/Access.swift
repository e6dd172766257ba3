/// An action that requires a permission.
///
/// The node checks the permission for every method. The state machine checks it again for every
/// command, because the required permission can depend on the current state.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum AccessAction: String, Hashable, Sendable, CaseIterable {
    /// Read your own identity and the cluster's topology.
    case introduceOneself
    /// Open a write session.
    case openSession
    /// Watch the evaluated flag values for one context.
    case watchValues
    /// Watch the definitions of flags and segments.
    case watchRules
    /// Evaluate a flag.
    case evaluate
    /// Report usage.
    case reportUsage
    /// Read the definitions of flags and segments.
    case readFlags
    /// Read the history (audit log).
    case readHistory
    /// Read releases and alerts.
    case readReleases
    /// Read usage and flag metrics.
    case readUsage
    /// Read organizations, environments, plans and companies.
    case readTenancy
    /// Read members and tokens.
    case readAccess
    /// Read the status of the nodes.
    case readCluster
    /// Make changes that do not affect users.
    ///
    /// This covers drafts, segments that only drafts use, names, tags, owners and schemas.
    case prepare
    /// Make changes that affect users.
    ///
    /// This covers status, the on/off switch, rollout, targeting, dates, releases, rollbacks, and
    /// segments that non-draft flags use.
    case release
    /// Perform an emergency rollback.
    case rollBack
    /// Override a flag for a plan, a company or a user.
    case overrideBelow
    /// Override a flag for an organization, and lock overrides against lower levels.
    case overrideOrganization
    /// Override a flag in every organization, and lock overrides against organizations.
    case overridePlatform
    /// Create and update environments, and create, update and remove plans and companies.
    case manageTenancy
    /// Add, update and remove members, and create and revoke tokens.
    case manageAccess
    /// Manage organizations, their quotas and hosts, and create super admins.
    case managePlatform
    /// Add and remove nodes, transfer leadership, and compare nodes.
    case manageCluster
    /// List flag keys, and upload and remove code references.
    case uploadReferences
    /// List and export raw events, which contain the IDs and metadata of users.
    case readEvents

    /// What somebody may not do, in words.
    var words: Phrase {
        switch self {
        case .introduceOneself: .askWhoTheyAre
        case .openSession: .openSession
        case .watchValues: .watchValues
        case .watchRules: .watchRules
        case .evaluate: .evaluateFlags
        case .reportUsage: .reportUsage
        case .readFlags: .readFlags
        case .readHistory: .readHistory
        case .readReleases: .readReleases
        case .readUsage: .readUsage
        case .readEvents: .readEvents
        case .readTenancy: .readOrganizations
        case .readAccess: .readMembersAndTokens
        case .readCluster: .readCluster
        case .prepare: .changeDrafts
        case .release: .changeWhatUsersGet
        case .rollBack: .rollFlagsBack
        case .overrideBelow: .setOverrides
        case .overrideOrganization: .setOrganizationOverrides
        case .overridePlatform: .setPlatformOverrides
        case .manageTenancy: .changeTenancy
        case .manageAccess: .changeMembersAndTokens
        case .managePlatform: .changeOrganizations
        case .manageCluster: .manageCluster
        case .uploadReferences: .uploadReferences
        }
    }
}

extension Authority {
    /// Returns whether this authority permits `action` in an organization and an environment.
    ///
    /// This is the central permission check, and it denies by default. An empty organization means
    /// the platform, and an empty environment means objects outside any environment. An authority
    /// that is limited to one organization or environment does not match the empty value.
    public func permits(
        _ action: AccessAction,
        organization: String = "",
        environment: String = ""
    ) -> Bool {
        guard self.isInScope(action) else { return false }
        // Whoever is known at all may do these, wherever it belongs.
        if action == .introduceOneself || action == .openSession {
            return self.role.permits(action)
                || self.environmentRoles.contains { $0.role.permits(action) }
        }
        guard self.role(in: environment).permits(action) else { return false }
        return (self.organization.isEmpty || self.organization == organization)
            && (self.environment.isEmpty || self.environment == environment)
    }

    /// Returns whether this authority permits `action` in `environment`.
    public func permits(_ action: AccessAction, in environment: EnvironmentID) -> Bool {
        self.permits(
            action,
            organization: environment.organization,
            environment: environment.environment
        )
    }

    /// Returns the effective role in an environment, or the base role if `environment` is empty.
    public func role(in environment: String) -> Role {
        guard !environment.isEmpty else { return self.role }
        return self.environmentRoles.first { $0.environment == environment }?.role ?? self.role
    }

    /// Returns the error message for a denied action.
    ///
    /// The message does not name the object or reveal whether it exists. `environment` is the
    /// request's environment, or empty if there is none.
    public func refusal(of action: AccessAction, in environment: String = "") -> String {
        self.denial(of: action, in: environment).english
    }

    /// The reason why an action is not permitted, for any language.
    package func denial(of action: AccessAction, in environment: String) -> Phrase {
        let place: Phrase =
            switch (self.organization.isEmpty, self.environment.isEmpty) {
            case (true, _): .theCluster
            case (false, true): .verbatim(self.organization)
            case (false, false): .verbatim("\(self.organization)/\(self.environment)")
            }
        guard self.isInScope(action) else {
            return .scopeMayNot(self.scopes.joined(separator: ", "), place, action.words)
        }
        let role = self.role(in: environment).rawValue
        return self.organization.isEmpty
            ? .clusterRoleMayNot(role, action.words) : .roleMayNot(role, place, action.words)
    }

    /// Returns whether this authority may grant `role`, which must not exceed its own role.
    public func permits(granting role: Role, organization: String) -> Bool {
        role == .superAdmin
            ? self.permits(.managePlatform)
            : self.permits(.manageAccess, organization: organization)
                && (!role.isHuman || self.role.rank <= role.rank)
    }
}

extension Role {
    /// Whether the role is for people rather than for applications.
    public var isHuman: Bool { self != .serverSDK && self != .clientSDK }

    /// The role's rank, where 0 is the most privileged and application roles come last.
    public var rank: Int {
        switch self {
        case .superAdmin: 0
        case .organizationAdmin: 1
        case .releaseManager: 2
        case .developer: 3
        case .viewer: 4
        case .serverSDK: 5
        case .clientSDK: 6
        }
    }

    /// Returns the less privileged of two roles.
    ///
    /// A person's role never raises or lowers an application's role.
    public func capped(by other: Role) -> Role { self.rank < other.rank ? other : self }

    /// Whether the role has a right where it holds.
    package func permits(_ action: AccessAction) -> Bool {
        switch action {
        case .introduceOneself, .watchValues, .evaluate:
            true
        case .reportUsage:
            // A person's counts would falsify the metrics.
            !self.isHuman || self == .superAdmin
        case .watchRules, .readFlags:
            self != .clientSDK
        case .readHistory, .readReleases, .readUsage, .readEvents, .readTenancy, .readCluster:
            self.rank <= Role.viewer.rank
        case .openSession, .prepare, .uploadReferences:
            self.rank <= Role.developer.rank
        case .release, .rollBack, .overrideBelow:
            self.rank <= Role.releaseManager.rank
        case .readAccess, .overrideOrganization, .manageTenancy, .manageAccess:
            self.rank <= Role.organizationAdmin.rank
        case .overridePlatform, .managePlatform, .manageCluster:
            self == .superAdmin
        }
    }
}

extension AccessAction {
    /// The least of the roles of people that has the right.
    package var leastRole: Role {
        Role.allCases.last { $0.isHuman && $0.permits(self) } ?? .superAdmin
    }
}
