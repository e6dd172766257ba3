/// The least permissions that depend on a command's contents; `(needs)` in `proto/` has the others.
extension Command {
    static func leastAction(ofCreateToken token: AccessToken) -> AccessAction { token.accessAction }

    static func leastAction(ofRevokeToken organization: String, _: String) -> AccessAction {
        organization.isEmpty ? .managePlatform : .manageAccess
    }

    static func leastAction(ofCreateFlag _: EnvironmentID, _ flag: FlagDefinition) -> AccessAction {
        flag.status == .draft ? .prepare : .release
    }

    static func leastAction(
        ofUpdateFlag _: EnvironmentID,
        _: FlagKey,
        _ patch: FlagPatch
    ) -> AccessAction {
        patch.accessAction(on: .draft)
    }

    static func leastAction(
        ofSetOverride _: EnvironmentID,
        _: FlagKey,
        _ override: Override
    ) -> AccessAction {
        override.accessAction
    }

    static func leastAction(
        ofRemoveOverride _: EnvironmentID,
        _: FlagKey,
        _ level: OverrideLevel,
        _: String
    ) -> AccessAction {
        Override(level: level, variation: "").accessAction
    }
}

extension TenancyCommand {
    /// Anybody may withdraw their own proposal.
    static func leastAction(
        ofDecideProposal _: EnvironmentID,
        _: Revision,
        _ isApproved: Bool
    ) -> AccessAction {
        isApproved ? .release : .prepare
    }

    static func leastAction(ofChangeResources change: ResourceChange) -> AccessAction {
        AccessAction(rawValue: change.permission) ?? .manageCluster
    }
}

extension FlagPatch {
    /// The permission that applying the patch to a flag in `status` requires.
    public func accessAction(on status: FlagStatus) -> AccessAction {
        let staysDraft = status == .draft && (self.status ?? .draft) == .draft
        return staysDraft || self.isDescription ? .prepare : .release
    }

    /// Whether it changes nothing that evaluation looks at.
    package var isDescription: Bool {
        self.fields.isSubset(of: FlagLabels.fields.union([.name, .description]))
    }
}

extension FlagDefinition {
    /// The permissions that creating the flag, or replacing `previous`, requires; each once, in
    /// the order of `AccessAction.allCases`.
    public func accessActions(replacing previous: FlagDefinition? = nil) -> [AccessAction] {
        var actions: Set<AccessAction> = [
            self.status == .draft && (previous?.status ?? .draft) == .draft ? .prepare : .release
        ]
        let before = previous?.targeting.overrides ?? []
        let after = self.targeting.overrides
        for override in before where !after.contains(override) {
            actions.insert(override.accessAction)
        }
        for override in after where !before.contains(override) {
            actions.insert(override.accessAction)
        }
        return AccessAction.allCases.filter { actions.contains($0) }
    }
}

extension Override {
    /// The permission that setting or removing it requires.
    public var accessAction: AccessAction {
        switch self.level {
        case .platform: .overridePlatform
        case .organization: .overrideOrganization
        case .plan, .company, .user: self.isLocked ? .overrideOrganization : .overrideBelow
        }
    }
}

extension AccessToken {
    /// The permission that creating or revoking it requires.
    public var accessAction: AccessAction {
        self.organization.isEmpty || self.role == .superAdmin
            ? .managePlatform : .manageAccess
    }
}

extension Organization {
    /// The permission that creating the organization, or replacing `previous`, requires.
    ///
    /// Setting a host name requires the platform permission, because all organizations share one
    /// namespace. Otherwise an administrator could discover or claim another organization's host.
    public func accessAction(replacing previous: Organization?) -> AccessAction {
        let keepsHost =
            self.branding.host.isEmpty || previous?.branding.host == self.branding.host
        return previous?.quotas == self.quotas && keepsHost ? .manageTenancy : .managePlatform
    }
}
