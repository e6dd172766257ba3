internal import BanderaReleases
internal import BanderaUsage
package import Flags

/// The replicated state machine: the only judge of commands, and the flags as they are.
///
/// A value: a copy is a consistent snapshot and costs nothing. Deterministic: the same commands
/// with the same stamps give the same store and the same outcomes on every node.
package struct FlagStore: Sendable {
    /// A flag of the store, with what it is evaluated by.
    package struct StoredFlag: Sendable {
        package let compiled: CompiledFlag
        /// Only in this node's memory, and absent after a restart: no command may depend on it.
        package var replaced: ReplacedFlag?
        let weight: Int

        init(compiled: CompiledFlag, replaced: ReplacedFlag? = nil) {
            self.compiled = compiled
            self.replaced = replaced
            self.weight = compiled.flag.packedWeight + compiled.flag.targeting.patternWeight
        }

        /// The flag as it is stored, listed and pushed.
        package var flag: Flag { self.compiled.flag }
    }

    /// A segment of the store, with what is asked whether a context is in it.
    package struct StoredSegment: Sendable {
        package let compiled: CompiledSegment

        /// The segment as it is stored, listed and pushed.
        package var segment: Segment { self.compiled.segment }
    }

    /// An environment with its flags and segments.
    struct EnvironmentState: Sendable, EvaluationScope {
        var environment: Environment
        var flags: WeighedDictionary<FlagKey, StoredFlag> = [:]
        /// The keys of all flags, archived ones too: whoever lists a part need not sort all.
        var keys = SortedChunks<FlagKey>()
        /// Flags that are not archived.
        var unarchivedCount = 0
        private(set) var segments: WeighedDictionary<String, StoredSegment> = [:]
        private(set) var segmentKeys = SortedChunks<String>()
        /// Of flags that were ever used.
        var totals: WeighedDictionary<FlagKey, UsageTotals> = [:]
        /// Sorted by cause.
        var uncounted: [EventCount] = []
        /// See ``LastRemoval``; zero without one.
        var lastRemoval = Revision.zero
        /// The flags, archived ones aside, that have a flag as a prerequisite.
        var dependents = ReferenceIndex<FlagKey, FlagKey>()
        /// The flags, archived ones aside, and segments whose rules name a segment.
        var segmentUsers = ReferenceIndex<String, SegmentUser>()
        /// The latest scan of each repository.
        var codeScans: WeighedDictionary<String, CodeScan> = [:]

        func compiledFlag(_ key: FlagKey) -> CompiledFlag? { self.flags[key]?.compiled }

        func compiledSegment(_ key: String) -> CompiledSegment? { self.segments[key]?.compiled }

        /// Adds a segment, replaces it, or removes it.
        mutating func setSegment(_ key: String, _ segment: StoredSegment?) {
            let isThere = self.segments[key] != nil
            self.segments[key] = segment
            if !isThere, segment != nil { self.segmentKeys.insert(key) }
            if isThere, segment == nil { self.segmentKeys.remove(key) }
        }

        /// Adds a flag that is not there yet.
        mutating func add(_ flag: StoredFlag) {
            let key = flag.compiled.flag.key
            self.flags[key] = flag
            self.keys.insert(key)
        }

        /// Forgets a flag, and how it was used.
        mutating func remove(_ key: FlagKey) {
            self.flags[key] = nil
            self.totals[key] = nil
            self.keys.remove(key)
        }
    }

    /// A release, with when it is on the agenda.
    struct StoredRelease: Sendable {
        var release: Release
        /// `nil` when it waits for more than time.
        var due: Timestamp?
    }

    /// An organization with what it owns.
    struct Tenant: Sendable {
        @Indirect var organization: Organization
        /// The names of its environments, in no order.
        var environments: [String] = []
        /// Flags of all environments, archived ones aside.
        var flagCount = 0
        /// Flags that are active and enabled.
        var servingCount = 0
        var plans: WeighedDictionary<String, Plan> = [:]
        var companies: WeighedDictionary<String, Company> = [:]
        var members: WeighedDictionary<String, TeamMember> = [:]
        var releases = RecentItems<StoredRelease>()
        var alerts = RecentItems<Alert>()
        var proposals = RecentItems<Proposal>()
        var experiments = RecentItems<StoredExperiment>()
        /// The size of the code scans of all environments.
        var codeScanBytes = 0
        /// Who used any of its flags.
        var users = HyperLogLog()
        var marks: [EventMarks.Table: MarkTable] = [:]
        /// `nil` before the first write under a quota.
        var window: WriteWindow?
    }

    /// The last revision that was applied or skipped.
    package internal(set) var applied: Revision
    /// The latest time of any command: it never goes back, whatever the nodes' clocks do, unless an
    /// operator corrects it.
    package internal(set) var time: Timestamp
    /// What all nodes of the cluster agree on.
    package let limits: FlagStoreLimits
    /// What the nodes have agreed on about the cluster itself.
    @Indirect package internal(set) var cluster: ClusterState
    /// Evaluations and events that nobody had room to count.
    package internal(set) var dropped: UInt64
    var tenants: PersistentDictionary<String, Tenant>
    var states: PersistentDictionary<EnvironmentID, EnvironmentState>
    /// Which organization a host shows.
    var hosts: PersistentDictionary<String, String>
    @Indirect var tokens: TokenTable
    @Indirect var signIns = SignInTable()
    /// By kind, organization and name.
    var resources:
        PersistentDictionary<
            String, PersistentDictionary<String, WeighedDictionary<String, Resource>>
        > = [:]
    @Indirect var receipts = ReceiptOrder()
    /// The organizations that the kept alerts are of.
    var alertHomes: PersistentDictionary<Revision, String>
    /// The organizations of the experiments without a final result.
    var openExperimentHomes: PersistentDictionary<Revision, String> = [:]
    @Indirect var agenda: Agenda
    @Indirect var changeSets = ChangeSetTable()
    /// Dates that are recorded and have not come: the time was ahead, and was corrected.
    var earlyDates = SortedChunks<Agenda.Item>()
    /// Organizations with a quota of writes: while there are none, no write looks for one.
    var writeQuotaCount: Int
    /// Environments that ask for approvals.
    var guardedCount: Int
    @Indirect var sessions: SessionTable
    /// Whether guards of later format levels act; only in copies, see `guardingEarly`.
    var guardsEarly = false

    /// Creates an empty store.
    package init(limits: FlagStoreLimits = FlagStoreLimits()) {
        self.applied = .zero
        self.time = Timestamp(milliseconds: 0)
        self.limits = limits
        self.cluster = ClusterState()
        self.dropped = 0
        self.tenants = [:]
        self.states = [:]
        self.hosts = [:]
        self.tokens = TokenTable()
        self.alertHomes = [:]
        self.agenda = Agenda()
        self.writeQuotaCount = 0
        self.guardedCount = 0
        self.sessions = SessionTable()
    }

    /// Notes that the log entries up to `revision` were not commands.
    package mutating func skip(to revision: Revision) {
        precondition(revision >= self.applied, "skipping back to \(revision) from \(self.applied)")
        self.applied = revision
    }
}
