/// Everything that can be asked for, as far as rights are concerned.
///
/// What a call or a command asks for is decided where it is known: by the node for every method, and
/// by the state machine again for every command, which may depend on what is there.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum AccessAction: String, Hashable, Sendable, CaseIterable {
    /// To know oneself, and where the nodes are.
    case introduceOneself
    /// To open a session for writes.
    case openSession
    /// To be told what flags are for one context, when that changes.
    case watchValues
    /// To be told flags and segments as they are stored, when they change.
    case watchRules
    /// To have a flag evaluated.
    case evaluate
    /// To report what was used.
    case reportUsage
    /// To read flags and segments as they are stored.
    case readFlags
    /// To read what was done, by whom, and why.
    case readHistory
    /// To read releases and alerts.
    case readReleases
    /// To read what was used, and how flags do.
    case readUsage
    /// To read organizations, environments, plans and companies.
    case readTenancy
    /// To read members and tokens.
    case readAccess
    /// To see how the nodes are.
    case readCluster
    /// To change what no user gets yet: drafts, segments that only drafts ask for, names, tags,
    /// owners, schemas.
    case prepare
    /// To change what users get: status, switch, rollout, targeting, dates, releases, rollbacks, and
    /// segments that flags ask for which are no drafts.
    case release
    /// To make an emergency rollback.
    case rollBack
    /// To override a flag for a plan, a company or a user.
    case overrideBelow
    /// To override a flag for an organization, and to lock what levels below may decide.
    case overrideOrganization
    /// To override a flag in every organization, and to lock what organizations may decide.
    case overridePlatform
    /// To put environments, to put and remove plans and companies.
    case manageTenancy
    /// To put and remove members, to create and revoke tokens.
    case manageAccess
    /// To put and remove organizations, their quotas and hosts, and to make super admins.
    case managePlatform
    /// To add and remove nodes, to move leadership, to compare nodes.
    case manageCluster
    /// To list flag keys, and to upload and remove code references.
    case uploadReferences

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
    /// Whether it allows `action` on something of an organization and an environment: the one table
    /// of rights.
    ///
    /// An empty organization stands for the platform's own, an empty environment for what belongs to
    /// none; an authority that is limited to one allows neither. What is not listed is denied.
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

    /// Whether it allows `action` on what lives in `environment`.
    public func permits(_ action: AccessAction, in environment: EnvironmentID) -> Bool {
        self.permits(
            action,
            organization: environment.organization,
            environment: environment.environment
        )
    }

    /// The role that holds in an environment; with an empty one, that for what belongs to none.
    public func role(in environment: String) -> Role {
        guard !environment.isEmpty else { return self.role }
        return self.environmentRoles.first { $0.environment == environment }?.role ?? self.role
    }

    /// What is said when it does not: the same whatever is there or not, and without its name.
    ///
    /// - Parameter environment: where it was asked for; empty for what belongs to none.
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

    /// Whether it may hand out `role`: never more than it is itself.
    public func permits(granting role: Role, organization: String) -> Bool {
        role == .superAdmin
            ? self.permits(.managePlatform)
            : self.permits(.manageAccess, organization: organization)
                && (!role.isHuman || self.role.rank <= role.rank)
    }
}

extension Role {
    /// Whether somebody of flesh and blood has it, and not an application.
    public var isHuman: Bool { self != .serverSDK && self != .clientSDK }

    /// 0 for the role that may do the most; roles of applications come after all others.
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

    /// The lesser of two roles; an application's role is never raised nor lowered by a person's.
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
        case .readHistory, .readReleases, .readUsage, .readTenancy, .readCluster:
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
