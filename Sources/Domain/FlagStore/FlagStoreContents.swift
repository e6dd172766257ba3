package import BanderaReleases
package import BanderaUsage
package import Flags

/// Everything in a `FlagStore`, in a form that can be stored and restored.
///
/// Each list is sorted.
package struct FlagStoreContents: Hashable, Sendable {
    /// A flag and where it lives.
    package struct EnvironmentFlag: Hashable, Sendable {
        package let environment: EnvironmentID
        package let flag: Flag

        /// Places a flag.
        package init(environment: EnvironmentID, flag: Flag) {
            self.environment = environment
            self.flag = flag
        }
    }

    /// A segment and where it lives.
    package struct EnvironmentSegment: Hashable, Sendable {
        package let environment: EnvironmentID
        package let segment: Segment

        /// Places a segment.
        package init(environment: EnvironmentID, segment: Segment) {
            self.environment = environment
            self.segment = segment
        }
    }

    /// How far an organization has used up its writes of a second.
    package struct TenantWindow: Hashable, Sendable {
        package let organization: String
        package let window: WriteWindow

        /// Notes a window.
        package init(organization: String, window: WriteWindow) {
            self.organization = organization
            self.window = window
        }
    }

    /// The last revision that is in it.
    package var applied: Revision
    /// The store's clock: the latest time of any command.
    package var time: Timestamp
    /// What the nodes have agreed on about the cluster itself.
    package var cluster: ClusterState
    package var organizations: [Organization]
    package var environments: [Environment]
    package var plans: [Plan]
    package var companies: [Company]
    /// Archived flags too.
    package var flags: [EnvironmentFlag]
    /// Sorted by organization and name.
    package var members: [TeamMember]
    /// Sorted by organization and id; revoked and expired ones too.
    package var tokens: [AccessToken]
    /// Sorted by hash.
    package var signIns: [SignIn]
    /// Sorted by `Resource.path`.
    package var resources: [Resource]
    /// Sorted by environment and repository.
    package var codeScans: [CodeScan]
    /// Sorted by id.
    package var experiments: [StoredExperiment]
    /// Sorted by environment and key.
    package var segments: [EnvironmentSegment]
    /// Sorted by id: those that run, and the last ones that ended.
    package var releases: [Release]
    /// Sorted by id: the last ones.
    package var alerts: [Alert]
    /// Sorted by id: those that are open, and the last ones that ended.
    package var proposals: [Proposal]
    /// Sorted by id: those that are not finished, and the last ones that are.
    package var changeSets: [StoredChangeSet]
    /// Sorted by environment and flag.
    package var totals: [UsageTotals]
    /// Sorted by organization: those with a quota of writes that have written.
    package var windows: [TenantWindow]
    /// Evaluations and events that were not counted.
    package var dropped: UInt64
    /// Sorted by id.
    package var sessions: [Session]
    /// Sorted by organization, table and revision.
    package var marks: [StoredMarks]
    /// Sorted by environment.
    package var uncounted: [UncountedEvents]
    /// Sorted by environment.
    package var removals: [LastRemoval]

    /// Gathers contents; by default there are none.
    package init(
        applied: Revision = .zero,
        time: Timestamp = Timestamp(milliseconds: 0),
        cluster: ClusterState = ClusterState(),
        organizations: [Organization] = [],
        environments: [Environment] = [],
        plans: [Plan] = [],
        companies: [Company] = [],
        flags: [EnvironmentFlag] = [],
        members: [TeamMember] = [],
        tokens: [AccessToken] = [],
        signIns: [SignIn] = [],
        resources: [Resource] = [],
        codeScans: [CodeScan] = [],
        experiments: [StoredExperiment] = [],
        segments: [EnvironmentSegment] = [],
        releases: [Release] = [],
        alerts: [Alert] = [],
        proposals: [Proposal] = [],
        changeSets: [StoredChangeSet] = [],
        totals: [UsageTotals] = [],
        windows: [TenantWindow] = [],
        dropped: UInt64 = 0,
        marks: [StoredMarks] = [],
        uncounted: [UncountedEvents] = [],
        removals: [LastRemoval] = [],
        sessions: [Session] = []
    ) {
        self.applied = applied
        self.time = time
        self.cluster = cluster
        self.organizations = organizations
        self.environments = environments
        self.plans = plans
        self.companies = companies
        self.flags = flags
        self.members = members
        self.tokens = tokens
        self.signIns = signIns
        self.resources = resources
        self.codeScans = codeScans
        self.experiments = experiments
        self.segments = segments
        self.releases = releases
        self.alerts = alerts
        self.proposals = proposals
        self.changeSets = changeSets
        self.totals = totals
        self.windows = windows
        self.dropped = dropped
        self.marks = marks
        self.uncounted = uncounted
        self.removals = removals
        self.sessions = sessions
    }
}
