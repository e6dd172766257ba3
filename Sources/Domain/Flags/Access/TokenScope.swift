/// A task that a token is limited to, such as one job of a pipeline; narrower scopes come first.
///
/// Scopes only take permissions away from a role. No scope reads raw events, manages tokens or signs in to the panel.
package enum TokenScope: String, Hashable, Sendable, CaseIterable {
    /// Read releases, proposals and alerts, and wait for releases.
    case wait
    /// Read flags, releases, history and metrics, and evaluate flags.
    case read
    /// `wait`, and make emergency rollbacks.
    case rollback
    /// `read`, and change drafts and descriptions.
    case prepare
    /// `prepare` and `rollback`, and change what users get, except for overrides.
    case release
    /// List flag keys, and upload and remove code references.
    case references

    /// Reads the name of a scope.
    package init(named name: String) throws(FlagsError) {
        guard let scope = Self(rawValue: name) else {
            throw FlagsError(
                .invalidToken,
                "unknown scope: expected " + Self.allCases.map(\.rawValue).joined(separator: ", ")
            )
        }
        self = scope
    }

    /// Whether the scope includes an action.
    package func permits(_ action: AccessAction) -> Bool {
        switch action {
        case .introduceOneself: true
        case .openSession: self != .wait && self != .read
        case .uploadReferences: self == .references
        case .readReleases: self != .references
        case .readFlags, .readHistory, .readUsage, .evaluate, .watchValues, .watchRules:
            self == .read || self == .prepare || self == .release
        case .rollBack: self == .rollback || self == .release
        case .prepare: self == .prepare || self == .release
        case .release: self == .release
        default: false
        }
    }

    /// The weakest role that has all permissions of the named scopes.
    package static func leastRole(for names: [String]) throws(FlagsError) -> Role {
        let scopes = try names.map(Self.init(named:))
        return AccessAction.allCases.filter { action in scopes.contains { $0.permits(action) } }
            .map(\.leastRole).min { $0.rank < $1.rank } ?? .viewer
    }
}

extension Authority {
    /// Whether the scopes, if there are any, include an action; an unknown scope includes nothing.
    package func isInScope(_ action: AccessAction) -> Bool {
        self.scopes.isEmpty
            || self.scopes.contains { TokenScope(rawValue: $0)?.permits(action) == true }
    }
}

extension AccessToken {
    /// Requires known and distinct scopes, an environment, and a role that has their permissions.
    func checkScopes() throws(FlagsError) {
        guard !self.scopes.isEmpty else { return }
        let needed = try TokenScope.leastRole(for: self.scopes)
        guard Set(self.scopes).count == self.scopes.count else {
            throw FlagsError(.invalidToken, "a token cannot have the same scope twice")
        }
        guard !self.environment.isEmpty else {
            throw FlagsError(.invalidToken, .scopesWithoutEnvironment)
        }
        guard self.role.rank <= needed.rank else {
            throw FlagsError(
                .invalidToken,
                .scopeRequiresRole(
                    self.scopes.joined(separator: ", "),
                    needed.rawValue,
                    self.role.rawValue
                )
            )
        }
    }
}
