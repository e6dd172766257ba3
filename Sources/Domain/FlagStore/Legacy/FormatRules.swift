internal import Flags

/// Every way in which the state machine depends on the format level.
///
/// Old logs are replayed, and nodes of two releases apply the same entries. A rule of a released level is therefore
/// frozen, and so is the behaviour without it. A change of behaviour adds a rule to the newest level.
///
/// A rule that only refuses commands is a *guard*, and compares `guardLevel`: nodes apply it before the log while an
/// upgrade is not finalized.
struct FormatRules {
    private let level: UInt32
    private let guardLevel: UInt32

    init(_ level: UInt32, guardsEarly: Bool = false) {
        self.level = level
        self.guardLevel = guardsEarly ? FormatLevel.newest : level
    }

    // MARK: Level 2

    /// Commands are checked with their caller's current permissions, not with those at their submission.
    var usesCurrentRights: Bool { self.level >= FormatLevel.epochs }
    /// Only operators set an organization's host.
    var reservesHosts: Bool { self.level >= FormatLevel.epochs }
    /// The placeholder of a logo keeps the stored image.
    var resolvesLogoPlaceholders: Bool { self.level >= FormatLevel.epochs }
    /// A change of what an override forces needs the permission for that override.
    var protectsForcedValues: Bool { self.level >= FormatLevel.epochs }
    /// A restore can bring an archived flag back.
    var restoresArchivedFlags: Bool { self.level >= FormatLevel.epochs }
    /// A release waits for its flag's start date, and ends at its end date.
    var releasesFollowDates: Bool { self.level >= FormatLevel.epochs }
    /// The creator of a token cannot approve what its holder proposes.
    var followsTokenCreators: Bool { self.level >= FormatLevel.epochs }
    /// The audit log counts reads.
    var recordsReads: Bool { self.level >= FormatLevel.epochs }
    /// The digest of the state includes what release 591e845 lacks.
    var digestsClusterState: Bool { self.level >= FormatLevel.epochs }

    // MARK: Level 3

    /// A restore undoes the completion of a flag.
    var undoesCompletion: Bool { self.level >= FormatLevel.events }
    /// Two refusals, which sessions store, have their newer texts.
    var hasLevel3Refusals: Bool { self.level >= FormatLevel.events }
    /// A repeated proposal returns the open one.
    var reusesEqualProposals: Bool { self.level >= FormatLevel.events }
    /// Changes rebase proposals, and mark the change sets that they conflict with.
    var followsWaitingChanges: Bool { self.level >= FormatLevel.events }
    /// An environment has the revision of its last removal.
    var recordsRemovals: Bool { self.level >= FormatLevel.events }
    /// Idempotency keys leave receipts.
    var keepsReceipts: Bool { self.level >= FormatLevel.events }
    /// Measurements count from a unit's first exposure, and take late reports.
    var measuresFromExposure: Bool { self.level >= FormatLevel.events }
    /// Phases also ask for the errors of eligible units.
    var countsEligibleErrors: Bool { self.level >= FormatLevel.events }
    /// A larger share does not end an experiment's phase.
    var growsExperimentShares: Bool { self.level >= FormatLevel.events }
    /// A guardrail can warn after its release has ended, as those of release aa2d5af do.
    var warnsAfterReleases: Bool { self.level >= FormatLevel.events }

    // MARK: Level 4

    /// A proposal runs with its author's current permissions and token, not with the platform's.
    var checksProposalAuthors: Bool { self.guardLevel >= FormatLevel.fourth }
    /// Schedules and steps of releases run only while their author and their approvals are valid.
    var checksMandates: Bool { self.level >= FormatLevel.fourth }
    /// A rollback stops the waiting sets that change the prerequisites of the flags that depend on it.
    var protectsRolledBackPrerequisites: Bool { self.level >= FormatLevel.fourth }
    /// A schedule that ends stops the releases and experiments that were reviewed on it, and no set that was approved before it.
    var stopsExactDependents: Bool { self.level >= FormatLevel.fourth }
    /// A release takes no step while a prerequisite of its flag is off.
    var releasesFollowPrerequisites: Bool { self.level >= FormatLevel.fourth }
    /// Every organization keeps a share of the cluster's experiments and of their units.
    var sharesGuardrails: Bool { self.level >= FormatLevel.fourth }
    /// Units keep their slices, their single values and the times of their reports, and steps can end without proof.
    var measuresSlices: Bool { self.level >= FormatLevel.fourth }
    /// A guarded release keeps the phase of each step, for breakdowns.
    var recordsMeasuredSteps: Bool { self.level >= FormatLevel.fourth }
    /// A developer can propose what a release manager can change.
    var letsDevelopersPropose: Bool { self.level >= FormatLevel.fourth }
    /// An administrator cannot require more approvals than the other members can give.
    var limitsApprovalsToTeam: Bool { self.guardLevel >= FormatLevel.fourth }
    /// Rebased schedules keep the limits of change sets.
    var limitsRebasedSchedules: Bool { self.level >= FormatLevel.fourth }
    /// An actor of no known kind has no permissions, instead of the platform's.
    var deniesUnknownActors: Bool { self.guardLevel >= FormatLevel.fourth }
    /// A change of the value that a draft serves needs the permission to release, and approvals.
    var guardsValuesOfDrafts: Bool { self.guardLevel >= FormatLevel.fourth }
    /// Usage by company, plan, role and region can expire before its totals.
    var hasRetention: Bool { self.level >= FormatLevel.fourth }
    /// History and watches have only the entries of a segment's long lists that changed.
    var recordsSegmentEdits: Bool { self.level >= FormatLevel.fourth }
    /// Removals and erasures reach everything that a person holds, created or waits for.
    ///
    /// A name is one member in any letter case, and an address can contain `+` and `'`.
    var completesRemovals: Bool { self.level >= FormatLevel.fourth }

    // MARK: Level 5

    /// A new rollout and the steps of a release move the `FlagGroups` of a flag.
    var movesGroups: Bool { self.level >= FormatLevel.fifth }
    /// An override of a plan, or a wider one, leaves the companies and users off that targets have turned off.
    var overridesKeepExceptions: Bool { self.level >= FormatLevel.fifth }
    /// A change is merged into the proposals and schedules that edit other elements of the same lists.
    var mergesWaitingChanges: Bool { self.level >= FormatLevel.fifth }
    /// The stop of an experiment needs approvals also without a winner.
    var guardsExperimentStops: Bool { self.level >= FormatLevel.fifth }
    /// A stale revision is refused also with the guardrails that a release has already.
    var checksUnchangedGuardrails: Bool { self.level >= FormatLevel.fifth }
    /// A member who returns in another letter case is still the author of their earlier changes and tokens.
    var knowsReturningMembers: Bool { self.level >= FormatLevel.fifth }
}

extension FlagStore {
    var rules: FormatRules { FormatRules(self.cluster.format, guardsEarly: self.guardsEarly) }

    /// Whether rollouts and releases move the groups that rules store.
    package var movesGroups: Bool { self.rules.movesGroups }
}
