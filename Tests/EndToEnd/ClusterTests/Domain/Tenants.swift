import Administration
import BanderaClient
import BanderaClientProtocol
import BanderaCrypto
import BanderaTLS
import Flags
import LocalCluster

/// Two organizations with something of everything, and a token for whoever is asked for.
struct Tenants {
    /// Whose credentials are used.
    static let own = EnvironmentID(organization: "acme", environment: "production")
    /// Whose objects are asked for.
    static let foreign = EnvironmentID(organization: "globex", environment: "production")
    /// A flag that both have.
    static let flag = FlagKey("shared")
    /// A name that nobody has.
    static let nobody = "nobody"

    let cluster: LocalCluster
    let client: AdministrationClient

    /// Puts a plan, a company, a member, a segment, flags, a release and an alert into both.
    func prepare() async throws {
        for place in [Self.own, Self.foreign] {
            let owner = place.organization
            let commands: [Command] = [
                .putOrganization(Organization(id: owner, name: owner)),
                .putEnvironment(Environment(id: place, name: "Production")),
                .putPlan(Plan(organization: owner, id: "PRO", name: "Pro")),
                .putCompany(
                    Company(organization: owner, id: "hooli", name: "Hooli", plan: "", region: "")
                ),
                .putMember(
                    TeamMember(organization: owner, name: "ana", role: .organizationAdmin)
                ),
                .putSegment(place, SegmentDefinition(key: "beta", included: ["ana"])),
                .createFlag(place, ClusterTests.definition("shared")),
                .createFlag(place, ClusterTests.definition("released")),
                .startRelease(place, FlagKey("released"), Self.plan),
                .createFlag(place, ClusterTests.definition("burnt")),
                .emergencyRollback(place, FlagKey("burnt")),
            ]
            for command in commands { _ = try await self.client.write(command) }
        }
    }

    static let plan = ReleasePlan(steps: [
        ReleaseStep(rollout: RolloutPercentage.none, holdMilliseconds: 3_600_000),
        ReleaseStep(rollout: .all),
    ])

    /// A client that shows a new token of the own organization.
    func caller(
        _ role: Role,
        in environment: String = "",
        named name: String? = nil
    ) async throws -> AdministrationClient {
        let secret = "secret-\(name ?? role.rawValue)-\(environment)"
        let token = AccessToken(
            id: name ?? "\(role.rawValue)\(environment)",
            organization: Self.own.organization,
            environment: environment,
            role: role,
            sha256: SHA256.hex(Array(secret.utf8))
        )
        _ = try await self.client.write(.createToken(token))
        return try self.caller(secret)
    }

    /// A client that shows a token.
    func caller(_ secret: String) throws -> AdministrationClient {
        guard let certificates = self.cluster.certificates else {
            throw LocalClusterError(.notOwned, "the certificates are somebody else's")
        }
        var access = self.cluster.access
        access.credentials = .token(secret, authority: certificates.authorityPath)
        return try access.client(timeout: .seconds(10))
    }
}

/// Every method of the client port as a call about somebody's objects.
enum EveryMethod {
    /// Calls `method` about `place`, and about `subject` where it is about one thing.
    static func call(
        _ method: ClientMethod,
        of place: EnvironmentID,
        _ subject: String,
        by client: AdministrationClient
    ) async throws {
        let owner = place.organization
        let (start, end) = (Timestamp(milliseconds: 0), Timestamp(milliseconds: 86_400_000))
        switch method {
        case .write: _ = try await client.write(.archiveFlag(place, FlagKey(subject)))
        case .getFlag: _ = try await client.getFlag(FlagKey(subject), in: place)
        case .listFlags: _ = try await client.listFlags(in: place)
        case .scanKeys: _ = try await client.call(ScanKeysRequest(environment: place))
        case .codeScans: _ = try await client.call(CodeScansRequest(environment: place))
        case .codeReferences: _ = try await client.call(CodeReferencesRequest(environment: place))
        case .removalList:
            _ = try await client.call(RemovalListRequest(environment: place, days: 1))
        case .staleFlags:
            _ = try await client.call(StaleFlagsRequest(environment: place, days: 1))
        case .history: _ = try await client.history(of: FlagKey(subject), in: place)
        case .evaluate:
            let context = EvaluationContext(targetingKey: "u")
            _ = try await client.evaluate(
                EvaluateRequest(environment: place, key: FlagKey(subject), context: context)
            )
        case .evaluateAll:
            let context = EvaluationContext(targetingKey: "u")
            _ = try await client.call(EvaluateAllRequest(environment: place, context: context))
        case .watch:
            for try await _ in try await client.watch(WatchRequest(environment: place)) { return }
        case .status: _ = try await client.status()
        case .clusterHealth: _ = try await client.call(ClusterHealthRequest())
        case .topology: _ = try await client.topology()
        case .relays: _ = try await client.call(RelaysRequest(organization: owner))
        case .syncRelay: _ = try await client.call(RelaySyncRequest(environment: place))
        case .subscribers: _ = try await client.call(SubscribersRequest(environment: place))
        case .flagReads: _ = try await client.call(FlagReadsRequest(environment: place))
        case .reportRoster:
            _ = try await client.call(
                SubscriberRoster(
                    environment: place,
                    id: "1",
                    sequence: 1,
                    membership: 1,
                    node: 0,
                    server: "",
                    revision: .zero,
                    madeAt: Timestamp(milliseconds: 0)
                )
            )
        case .forwardAcknowledgement:
            _ = try await client.call(
                StreamAcknowledgement(
                    environment: place,
                    server: 1,
                    stream: 1,
                    owner: 1,
                    progress: WatchAcknowledgement(revision: .zero)
                )
            )
        case .exchangeRosters: _ = try await client.call(RosterExchange())
        case .forwardUsage:
            _ = try await client.call(RelayedUsage(environment: place, sender: subject))
        case .administer: _ = try await client.administer(.transfer(to: nil))
        case .startBackup: _ = try await client.call(StartBackupRequest())
        case .readBackup: _ = try await client.call(ReadBackupRequest(id: 1, offset: 0))
        case .checkRemoval: _ = try await client.call(CheckRemovalRequest(id: 1))
        case .stateHash: _ = try await client.stateHash(StateHashRequest.hold)
        case .revocations: _ = try await client.call(RevocationsRequest())
        case .finalizeUpgrade: _ = try await client.call(FinalizeUpgradeRequest(isDryRun: true))
        case .change:
            _ = try await client.call(
                ChangeRequest(
                    organization: owner,
                    changes: [WriteRequest(command: .archiveFlag(place, FlagKey(subject)))],
                    terms: ChangeTerms()
                )
            )
        case .promote:
            _ = try await client.call(
                PromoteRequest(
                    organization: owner,
                    from: place.environment,
                    to: "other",
                    flags: [FlagKey(subject).rawValue],
                    terms: ChangeTerms()
                )
            )
        case .cloneFlag:
            _ = try await client.call(
                CloneFlagRequest(
                    organization: owner,
                    environment: place.environment,
                    key: FlagKey(subject),
                    newKey: FlagKey("copy"),
                    terms: ChangeTerms()
                )
            )
        case .resubmit:
            _ = try await client.call(
                ResubmitRequest(organization: owner, id: Revision(1), terms: ChangeTerms())
            )
        case .editSegment:
            _ = try await client.call(
                EditSegmentRequest(
                    organization: owner,
                    environment: place.environment,
                    key: "list",
                    ids: ["ana"],
                    terms: ChangeTerms()
                )
            )
        case .switchFlag:
            _ = try await client.call(
                SwitchFlagRequest(
                    organization: owner,
                    environment: place.environment,
                    key: FlagKey("flag"),
                    isOn: true,
                    terms: ChangeTerms()
                )
            )
        case .retryRelease:
            _ = try await client.call(
                RetryReleaseRequest(
                    organization: owner,
                    environment: place.environment,
                    key: FlagKey("flag"),
                    terms: ChangeTerms()
                )
            )
        case .undo:
            _ = try await client.call(
                UndoRequest(organization: owner, id: Revision(1), terms: ChangeTerms())
            )
        case .rawEvents: _ = try await client.call(RawEventsRequest(environment: place))
        case .exportEvents: _ = try await client.call(ExportEventsRequest(environment: place))
        case .breakdown:
            _ = try await client.call(BreakdownRequest(environment: place, flag: subject))
        case .eventSettings: _ = try await client.call(EventSettingsRequest(environment: place))
        case .putEventSettings:
            _ = try await client.call(PutEventSettingsRequest(environment: place, days: 1))
        case .eraseEvents:
            _ = try await client.call(EraseEventsRequest(organization: owner, users: ["ana"]))
        case .budget: _ = try await client.call(BudgetRequest(organization: owner))
        case .savedMetrics: _ = try await client.call(SavedMetricsRequest(organization: owner))
        case .saveMetric:
            _ = try await client.call(
                SaveMetricRequest(organization: owner, name: "m", definition: "click")
            )
        case .removeMetric:
            _ = try await client.call(RemoveMetricRequest(organization: owner, name: "m"))
        case .handOverEvents:
            _ = try await client.call(HandoverRequest(parcel: EventParcel(origin: 0, through: 0)))
        case .localEvents:
            _ = try await client.call(
                LocalEventsRequest(selection: EventSelection(), reading: .gaps)
            )
        case .releasePlans: _ = try await client.call(ReleasePlansRequest(organization: owner))
        case .fitReleasePlan:
            _ = try await client.call(
                FitReleasePlanRequest(environment: place, key: FlagKey(subject), name: "quick")
            )
        case .previewRelease:
            let plan = ReleasePlan(steps: [ReleaseStep(rollout: .all)])
            _ = try await client.call(
                PreviewReleaseRequest(environment: place, key: FlagKey(subject), plan: plan)
            )
        case .saveReleasePlan:
            let plan = ReleasePlan(steps: [ReleaseStep(rollout: .all)])
            _ = try await client.call(
                SaveReleasePlanRequest(organization: owner, name: "p", plan: plan)
            )
        case .removeReleasePlan:
            _ = try await client.call(RemoveReleasePlanRequest(organization: owner, name: "p"))
        case .compareEnvironments:
            _ = try await client.call(CompareRequest(environment: place, other: "other"))
        case .apply:
            let file = FileText(name: "flags.yaml", content: Array("flags: []".utf8))
            _ = try await client.call(
                ApplyRequest(
                    organization: owner,
                    files: [file],
                    environment: place.description,
                    terms: ChangeTerms()
                )
            )
        case .exportFile: _ = try await client.call(ExportRequest(environment: place))
        case .changeSets: _ = try await client.call(ChangeSetsRequest(organization: owner))
        case .inbox: _ = try await client.call(InboxRequest(organization: owner))
        case .transfer: _ = try await client.call(TransferRequest())
        case .inject: _ = try await client.call(InjectRequest(fault: .none))
        case .tenancy: _ = try await client.tenancy(organization: owner)
        case .invite: _ = try await client.call(InviteRequest(organization: owner, name: subject))
        case .withdrawInvitation:
            _ = try await client.call(WithdrawInvitationRequest(organization: owner, name: subject))
        case .accounts: _ = try await client.call(AccountsRequest(organization: owner))
        case .signInLink: _ = try await client.call(SignInLinkRequest())
        case .notifications: _ = try await client.call(NotificationsRequest())
        case .testNotification: _ = try await client.call(TestNotificationRequest(channel: "ops"))
        case .channels: _ = try await client.call(ChannelsRequest(organization: owner))
        case .putChannel:
            _ = try await client.call(
                PutChannelRequest(organization: owner, name: "ops", kind: "slack")
            )
        case .removeChannel:
            _ = try await client.call(RemoveChannelRequest(organization: owner, name: "ops"))
        case .testChannel:
            _ = try await client.call(TestChannelRequest(organization: owner, name: "ops"))
        case .whoAmI: _ = try await client.whoAmI()
        case .segments: _ = try await client.segments(in: place)
        case .rules: _ = try await client.call(RulesRequest(environment: place))
        case .audit: _ = try await client.audit(AuditRequest(organization: owner))
        case .callCounts:
            _ = try await client.call(
                CallCountsRequest(organization: owner, since: start, until: end)
            )
        case .oldRows: _ = try await client.call(OldRowsRequest(organization: owner, before: end))
        case .retention: _ = try await client.call(RetentionRequest())
        case .oldUsage: _ = try await client.call(OldUsageRequest(organization: owner, before: end))
        case .rankOrganizations: _ = try await client.call(RankOrganizationsRequest())
        case .diskUse: _ = try await client.call(DiskUseRequest())
        case .diagnose: _ = try await client.call(DiagnoseRequest())
        case .verifyHistory: _ = try await client.verifyHistory(of: owner)
        case .releases:
            _ = try await client.releases(ReleasesRequest(environment: place, flag: subject))
        case .waitForRelease:
            _ = try await client.call(ReleaseWaitRequest(environment: place, key: FlagKey(subject)))
        case .experiments: _ = try await client.call(ExperimentsRequest(environment: place))
        case .proposals: _ = try await client.call(ProposalsRequest(environment: place))
        case .alerts: _ = try await client.alerts(AlertsRequest(organization: owner))
        case .reportUsage:
            _ = try await client.reportUsage(UsageReport(environment: place, start: start))
        case .queryUsage:
            _ = try await client.usage(
                UsageQuery(environment: place, from: start, to: end, resolution: .hour)
            )
        case .metrics: _ = try await client.metrics(MetricsRequest(environment: place))
        case .overview: _ = try await client.overview(OverviewRequest(organization: owner))
        }
    }

    /// Those that are about nobody's objects.
    static let ofNobody: Set<ClientMethod> = [
        .retention, .oldRows, .oldUsage, .diskUse, .diagnose, .rankOrganizations,
        .notifications, .testNotification,
        .whoAmI, .topology, .status, .clusterHealth, .administer, .stateHash, .revocations, .inject,
        .finalizeUpgrade, .checkRemoval,
        .signInLink,
        .startBackup, .readBackup, .transfer, .localEvents, .handOverEvents, .exchangeRosters,
    ]
}

/// Every command as a change of somebody's objects.
enum EveryCommand {
    /// Commands about `place`; `subject` is the flag and everything else that is named.
    static func all(of place: EnvironmentID, _ subject: String) -> [Command] {
        let (owner, key) = (place.organization, FlagKey(subject))
        var patch = FlagPatch()
        patch.name = "mine now"
        let definition = ClusterTests.definition(subject)
        let token = AccessToken(
            id: subject,
            organization: owner,
            role: .viewer,
            sha256: String(repeating: "a", count: 64)
        )
        return [
            .putOrganization(Organization(id: owner, name: "mine now")),
            .putEnvironment(Environment(id: place, name: "mine now")),
            .putPlan(Plan(organization: owner, id: subject, name: "mine now")),
            .putCompany(
                Company(organization: owner, id: subject, name: "", plan: "", region: "")
            ),
            .putMember(TeamMember(organization: owner, name: subject, role: .viewer)),
            .removePlan(owner, subject), .removeCompany(owner, subject),
            .removeMember(owner, subject), .createToken(token), .revokeToken(owner, subject),
            .createFlag(place, definition), .updateFlag(place, key, patch),
            .archiveFlag(place, key),
            .restoreFlag(place, key, definition, from: Revision(3)),
            .setOverride(place, key, Override(level: .user, subject: "u", variation: "on")),
            .removeOverride(place, key, .user, subject: "u"),
            .putSegment(place, SegmentDefinition(key: subject)),
            .removeSegment(place, key: subject), .emergencyRollback(place, key),
            .startRelease(place, key, Tenants.plan),
            .controlRelease(place, key, .abort, step: 0),
            .acknowledgeAlert(owner, Revision(1)),
            .recordSchedule(place, key, .start, date: Timestamp(milliseconds: 0)),
            .advanceRelease(place, key, release: Revision(1), step: 0),
            .recordUsage(UsageBatch(node: 1)),
        ]
    }

    /// How many commands there are beside `openSession`, which belongs to nobody.
    static let count = 25
}
