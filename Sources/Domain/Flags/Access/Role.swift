/// A set of permissions, with cases listed from most to least privileged.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum Role: String, Hashable, Sendable, CaseIterable {
    /// Full access to every organization and to the platform's settings.
    case superAdmin = "super_admin"
    /// Full access to one organization, except for its quotas and the platform's locks.
    case organizationAdmin = "organization_admin"
    /// Access to changes that affect users: switches, rollouts, releases, approvals, rollbacks and
    /// overrides.
    case releaseManager = "release_manager"
    /// Access to changes that do not affect users yet, such as creating drafts and segments.
    case developer
    /// Read-only access.
    case viewer
    /// An application server, which can read rules, watch, evaluate and report usage.
    case serverSDK = "server_sdk"
    /// A user's device, which receives only evaluated values.
    case clientSDK = "client_sdk"
}

extension Authority {
    /// The cluster's own authority, for commands that the leader and the nodes issue.
    public static let platform = Authority(role: .superAdmin)
}
