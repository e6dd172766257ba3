/// What somebody may do, from most to least.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum Role: String, Hashable, Sendable, CaseIterable {
    /// Everything, in every organization, and the platform's own settings.
    case superAdmin = "super_admin"
    /// Everything within an organization but its quotas and what the platform locked.
    case organizationAdmin = "organization_admin"
    /// Changes what users get: switches, rollouts, releases, approvals, rollbacks, overrides.
    case releaseManager = "release_manager"
    /// Prepares: creates drafts and segments, changes what no user gets yet.
    case developer
    /// Reads.
    case viewer
    /// An application's server: reads rules, watches, evaluates, reports usage.
    case serverSDK = "server_sdk"
    /// A device of a user: only ever sees evaluated values.
    case clientSDK = "client_sdk"
}

extension Authority {
    /// The cluster itself: what the leader and the nodes write on their own.
    public static let platform = Authority(role: .superAdmin)
}
