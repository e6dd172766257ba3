import BanderaClientProtocol
import BanderaWire
import Flags
import Service
import Testing

/// Every method against every role, in the caller's organization and in another one.
///
/// What is not listed here is denied.
struct AccessTableTests {
    static let own = EnvironmentID(organization: "acme", environment: "production")
    static let foreign = EnvironmentID(organization: "globex", environment: "production")
    static let nowhere = EnvironmentID(organization: "nobody", environment: "nowhere")

    /// What each role may call on its own organization's things.
    static let allowed: [Role: Set<ClientMethod>] = {
        let everybody: Set<ClientMethod> = [.whoAmI, .topology, .evaluate, .evaluateAll, .transfer]
        let reads: Set<ClientMethod> = [
            .getFlag, .listFlags, .staleFlags, .segments, .rules, .history, .audit, .verifyHistory,
            .watch, .codeScans, .codeReferences, .removalList,
            .releases, .proposals, .waitForRelease, .experiments, .releasePlans, .fitReleasePlan,
            .alerts, .queryUsage, .metrics, .overview, .tenancy, .status,
            .compareEnvironments, .changeSets, .inbox, .exportFile, .clusterHealth, .previewRelease,
            .rawEvents, .exportEvents, .breakdown, .eventSettings, .savedMetrics, .budget,
            .relays, .syncRelay, .forwardUsage, .subscribers, .flagReads, .reportRoster,
            .forwardAcknowledgement,
        ]
        let viewer = everybody.union(reads).union([.signInLink])
        let developer = viewer.union([
            .write, .scanKeys, .change, .promote, .cloneFlag, .undo, .resubmit, .retryRelease,
            .apply, .switchFlag, .editSegment,
        ])
        let releaseManager = developer.union([
            .saveReleasePlan, .removeReleasePlan, .saveMetric, .removeMetric,
        ])
        let administrator = releaseManager.union([.callCounts, .putEventSettings, .eraseEvents])
            .union([.channels, .putChannel, .removeChannel, .testChannel])
            .union([.invite, .withdrawInvitation, .accounts])
        return [
            .clientSDK: everybody.union([.reportUsage]),
            .serverSDK: everybody.union(
                [
                    .getFlag, .listFlags, .staleFlags, .segments, .rules, .watch, .reportUsage,
                    .compareEnvironments, .exportFile, .syncRelay, .forwardUsage, .reportRoster,
                    .forwardAcknowledgement,
                ]
            ),
            .viewer: viewer,
            .developer: developer,
            .releaseManager: releaseManager,
            .organizationAdmin: administrator,
            .superAdmin: Set(ClientMethod.allCases),
        ]
    }()

    @Test(arguments: Role.allCases)
    func aRoleMayCallWhatIsListedAndNothingElse(_ role: Role) throws {
        let caller = Self.caller(role)
        for method in ClientMethod.allCases {
            let isAllowed = Self.allowed[role]?.contains(method) == true
            let call = try Self.call(method, in: Self.own)
            #expect(Self.permits(caller, call) == isAllowed, "\(role) \(method)")
        }
    }

    @Test(arguments: Role.allCases.filter { $0 != .superAdmin })
    func nobodyReachesAnotherOrganization(_ role: Role) throws {
        let caller = Self.caller(role)
        // About the caller and the nodes only.
        // A transfer is checked as the call that it makes.
        let placeless: Set<ClientMethod> = [
            .whoAmI, .topology, .status, .clusterHealth, .signInLink, .transfer,
        ]
        for method in ClientMethod.allCases where !placeless.contains(method) {
            let call = try Self.call(method, in: Self.foreign)
            #expect(!Self.permits(caller, call), "\(role) \(method)")
            // Whether there is such a thing makes no difference to what is said.
            let other = try Self.call(method, in: Self.nowhere)
            #expect(Self.refusal(caller, call) == Self.refusal(caller, other))
        }
    }

    @Test func aRefusalNamesNoForeignObject() throws {
        for method in ClientMethod.allCases where ![.whoAmI, .topology, .transfer].contains(method)
        {
            let call = try Self.call(method, in: Self.foreign)
            let status = Self.refusal(Self.caller(.clientSDK), call)
            #expect(status?.code == .permissionDenied, "\(method)")
            #expect(status?.message.contains("globex") == false)
        }
    }

    @Test func aClientSDKSeesValuesAndNoRules() throws {
        let caller = Self.caller(.clientSDK)
        var watch = WatchRequest(environment: Self.own)
        #expect(!Self.permits(caller, .watch(watch)))
        watch.context = EvaluationContext(targetingKey: "u1")
        #expect(Self.permits(caller, .watch(watch)))
        var evaluate = EvaluateRequest(
            environment: Self.own,
            key: FlagKey("f"),
            context: EvaluationContext(targetingKey: "u1")
        )
        #expect(Self.permits(caller, .evaluate(evaluate)))
        evaluate.wantsExplanation = true
        #expect(!Self.permits(caller, .evaluate(evaluate)))
        evaluate.wantsExplanation = false
        evaluate.asOf = Revision(3)
        #expect(!Self.permits(caller, .evaluate(evaluate)))
    }

    @Test func anEnvironmentsAuthorityDoesNotReachTheNextOne() throws {
        let staging = EnvironmentID(organization: "acme", environment: "staging")
        for role in [Role.serverSDK, .clientSDK, .releaseManager] {
            let caller = Caller(
                actor: "token/acme/t",
                authority: Authority(
                    role: role,
                    organization: "acme",
                    environment: "production"
                )
            )
            for method in [ClientMethod.evaluate, .getFlag, .watch, .write, .reportUsage] {
                #expect(!Self.permits(caller, try Self.call(method, in: staging)))
            }
        }
    }

    @Test("What is asked of no organization is asked of one's own, and of all by who may see all")
    func requestsWithoutOrganization() {
        let viewer = Self.caller(.viewer)
        for call in [
            MethodCall.alerts(AlertsRequest()), .overview(OverviewRequest()),
            .tenancy(TenancyRequest()),
        ] {
            #expect(call.question(own: viewer.authority).organization == "acme")
            #expect(Self.permits(viewer, call))
            #expect(Self.permits(Caller(node: 1), call))
        }
        // The platform's own history is not theirs.
        #expect(!Self.permits(viewer, .audit(AuditRequest(organization: ""))))
        let calls = CallCountsRequest(
            organization: "",
            since: Timestamp(milliseconds: 0),
            until: Timestamp(milliseconds: 1)
        )
        #expect(!Self.permits(Self.caller(.organizationAdmin), .callCounts(calls)))
    }

    @Test func writesTakeTheRightOfTheirCommand() {
        let key = FlagKey("f")
        let least: [(Command, Role)] = [
            (.openSession, .developer),
            (.putSegment(Self.own, SegmentDefinition(key: "s")), .developer),
            (.createFlag(Self.own, FlagDefinition(key: key)), .developer),
            (.createFlag(Self.own, FlagDefinition(key: key, status: .active)), .releaseManager),
            (.emergencyRollback(Self.own, key), .releaseManager),
            (.tenancy(.init(kind: .startExperiment(Self.own, key, .init()))), .releaseManager),
            (.tenancy(.init(kind: .stopExperiment(Self.own, key, winner: ""))), .releaseManager),
            (
                .tenancy(.init(kind: .changeGuardrails(Self.own, key, [], requireProof: false))),
                .releaseManager
            ),
            (.controlRelease(Self.own, key, .pause, step: 0), .releaseManager),
            (
                .setOverride(
                    Self.own,
                    key,
                    Override(level: .company, subject: "c", variation: "on")
                ),
                .releaseManager
            ),
            (
                .setOverride(Self.own, key, Override(level: .organization, variation: "on")),
                .organizationAdmin
            ),
            (
                .putCompany(
                    Company(organization: "acme", id: "c", name: "C", plan: "", region: "")
                ),
                .organizationAdmin
            ),
            (.removeCompany("acme", "c"), .organizationAdmin),
            (
                .putMember(TeamMember(organization: "acme", name: "ana", role: .viewer)),
                .organizationAdmin
            ),
            (.setOverride(Self.own, key, Override(level: .platform, variation: "on")), .superAdmin),
            (
                .createToken(AccessToken(id: "t", organization: "", role: .superAdmin, sha256: "")),
                .superAdmin
            ),
            (.cluster(.revoke(.holder("operator/ana"))), .superAdmin),
            (
                .tenancy(
                    .init(
                        kind: .setRetention(
                            Retention(historyDays: 1, usageMinutes: 1, usageHours: 1, usageDays: 1)
                        )
                    )
                ), .superAdmin
            ),
        ]
        for (command, role) in least {
            for other in Role.allCases where other.isHuman {
                let call = MethodCall.write(WriteRequest(command: command))
                let isAllowed = other.rank <= role.rank
                #expect(
                    Self.permits(Self.caller(other), call) == isAllowed,
                    "\(other) \(command)"
                )
            }
            for sdk in [Role.serverSDK, .clientSDK] {
                let call = MethodCall.write(WriteRequest(command: command))
                #expect(!Self.permits(Self.caller(sdk), call), "\(sdk) \(command)")
            }
        }
    }

    // MARK: Helpers

    private static func caller(_ role: Role) -> Caller {
        let isEverywhere = role == .superAdmin
        return Caller(
            actor: "member/acme/ana",
            authority: Authority(role: role, organization: isEverywhere ? "" : "acme")
        )
    }

    private static func permits(_ caller: Caller, _ call: MethodCall) -> Bool {
        Self.refusal(caller, call) == nil
    }

    private static func refusal(_ caller: Caller, _ call: MethodCall) -> Status? {
        guard let policy = try? AccessPolicy(cluster: "dev", tokens: []) else {
            return Status(code: .internal)
        }
        do throws(Status) {
            try policy.check(caller, makes: call)
            return nil
        } catch {
            return error
        }
    }

    /// A call of a method, as it comes over the wire.
    static func call(
        _ method: ClientMethod,
        in environment: EnvironmentID
    ) throws -> MethodCall {
        try MethodCall(method, Self.body(method, environment))
    }

    private static func body(_ method: ClientMethod, _ environment: EnvironmentID) -> [UInt8] {
        let key = FlagKey("f")
        let organization = environment.organization
        let context = EvaluationContext(targetingKey: "u1")
        let start = Timestamp(milliseconds: 0)
        return switch method {
        case .write:
            WriteRequest(command: .putSegment(environment, SegmentDefinition(key: "s"))).encode()
        case .getFlag: GetFlagRequest(environment: environment, key: key).encode()
        case .listFlags: ListFlagsRequest(environment: environment).encode()
        case .scanKeys: ScanKeysRequest(environment: environment).encode()
        case .codeScans: CodeScansRequest(environment: environment).encode()
        case .codeReferences: CodeReferencesRequest(environment: environment).encode()
        case .removalList: RemovalListRequest(environment: environment, days: 1).encode()
        case .staleFlags: StaleFlagsRequest(environment: environment, days: 1).encode()
        case .segments: SegmentsRequest(environment: environment).encode()
        case .rules: RulesRequest(environment: environment).encode()
        case .history: HistoryRequest(environment: environment, key: key).encode()
        case .audit: AuditRequest(organization: organization).encode()
        case .callCounts:
            CallCountsRequest(organization: organization, since: start, until: start).encode()
        case .oldRows: OldRowsRequest(organization: organization, before: start).encode()
        case .oldUsage: OldUsageRequest(organization: organization, before: start).encode()
        case .retention: RetentionRequest().encode()
        case .diskUse: DiskUseRequest().encode()
        case .diagnose: DiagnoseRequest().encode()
        case .verifyHistory: VerifyHistoryRequest(organization: organization).encode()
        case .evaluate:
            EvaluateRequest(environment: environment, key: key, context: context).encode()
        case .evaluateAll:
            EvaluateAllRequest(environment: environment, context: context).encode()
        case .watch: WatchRequest(environment: environment).encode()
        case .releases: ReleasesRequest(environment: environment).encode()
        case .waitForRelease: ReleaseWaitRequest(environment: environment, key: key).encode()
        case .experiments: ExperimentsRequest(environment: environment).encode()
        case .proposals: ProposalsRequest(environment: environment).encode()
        case .alerts: AlertsRequest(organization: organization).encode()
        case .reportUsage: UsageReport(environment: environment, start: start).encode()
        case .queryUsage:
            UsageQuery(environment: environment, from: start, to: start, resolution: .minute)
                .encode()
        case .metrics: MetricsRequest(environment: environment).encode()
        case .rankOrganizations: RankOrganizationsRequest().encode()
        case .overview: OverviewRequest(organization: organization).encode()
        case .tenancy: TenancyRequest(organization: organization).encode()
        case .invite: InviteRequest(organization: environment.organization, name: "ana").encode()
        case .withdrawInvitation:
            WithdrawInvitationRequest(organization: environment.organization, name: "ana").encode()
        case .accounts: AccountsRequest(organization: environment.organization).encode()
        case .signInLink: SignInLinkRequest().encode()
        case .notifications: NotificationsRequest().encode()
        case .testNotification: TestNotificationRequest(channel: "ops").encode()
        case .channels: ChannelsRequest(organization: organization).encode()
        case .putChannel:
            PutChannelRequest(organization: organization, name: "ops", kind: "slack").encode()
        case .removeChannel: RemoveChannelRequest(organization: organization, name: "ops").encode()
        case .testChannel: TestChannelRequest(organization: organization, name: "ops").encode()
        case .whoAmI: WhoAmIRequest().encode()
        case .status: StatusRequest().encode()
        case .clusterHealth: ClusterHealthRequest().encode()
        case .topology: TopologyRequest().encode()
        case .relays: RelaysRequest(organization: organization).encode()
        case .syncRelay: RelaySyncRequest(environment: environment).encode()
        case .subscribers: SubscribersRequest(environment: environment).encode()
        case .flagReads: FlagReadsRequest(environment: environment).encode()
        case .reportRoster:
            SubscriberRoster(
                environment: environment,
                id: "1",
                sequence: 1,
                membership: 1,
                node: 0,
                server: "",
                revision: .zero,
                madeAt: Timestamp(milliseconds: 0)
            ).encode()
        case .forwardAcknowledgement:
            StreamAcknowledgement(
                environment: environment,
                server: 1,
                stream: 1,
                owner: 1,
                progress: WatchAcknowledgement(revision: .zero)
            ).encode()
        case .exchangeRosters: RosterExchange().encode()
        case .forwardUsage:
            RelayedUsage(environment: environment, sender: "token/acme/app").encode()
        case .administer: AdministerRequest(command: .transfer(to: nil)).encode()
        case .startBackup: StartBackupRequest().encode()
        case .readBackup: ReadBackupRequest(id: 1, offset: 0).encode()
        case .checkRemoval: CheckRemovalRequest(id: 1).encode()
        case .stateHash: StateHashRequest.hold.encode()
        case .revocations: RevocationsRequest().encode()
        case .finalizeUpgrade: FinalizeUpgradeRequest().encode()
        case .inject: InjectRequest(fault: .none).encode()
        case .change:
            ChangeRequest(
                organization: organization,
                changes: [WriteRequest(command: .archiveFlag(environment, key))],
                terms: ChangeTerms()
            ).encode()
        case .promote:
            PromoteRequest(
                organization: organization,
                from: environment.environment,
                to: "other",
                flags: [key.rawValue],
                terms: ChangeTerms()
            ).encode()
        case .rawEvents: RawEventsRequest(environment: environment).encode()
        case .exportEvents: ExportEventsRequest(environment: environment).encode()
        case .breakdown: BreakdownRequest(environment: environment).encode()
        case .eventSettings: EventSettingsRequest(environment: environment).encode()
        case .putEventSettings: PutEventSettingsRequest(environment: environment, days: 1).encode()
        case .eraseEvents: EraseEventsRequest(organization: organization, users: ["u"]).encode()
        case .budget: BudgetRequest(organization: organization).encode()
        case .savedMetrics: SavedMetricsRequest(organization: organization).encode()
        case .saveMetric:
            SaveMetricRequest(organization: organization, name: "m", definition: "click").encode()
        case .removeMetric: RemoveMetricRequest(organization: organization, name: "m").encode()
        case .handOverEvents: HandoverRequest().encode()
        case .localEvents: LocalEventsRequest(selection: EventSelection(), reading: .gaps).encode()
        case .releasePlans: ReleasePlansRequest(organization: organization).encode()
        case .fitReleasePlan:
            FitReleasePlanRequest(environment: environment, key: key, name: "quick").encode()
        case .previewRelease:
            PreviewReleaseRequest(
                environment: environment,
                key: key,
                plan: ReleasePlan(steps: [ReleaseStep(rollout: .all)])
            ).encode()
        case .saveReleasePlan:
            SaveReleasePlanRequest(
                organization: organization,
                name: "p",
                plan: ReleasePlan(steps: [ReleaseStep(rollout: .all)])
            ).encode()
        case .removeReleasePlan:
            RemoveReleasePlanRequest(organization: organization, name: "p").encode()
        case .cloneFlag:
            CloneFlagRequest(
                organization: organization,
                environment: environment.environment,
                key: key,
                newKey: FlagKey("copy"),
                terms: ChangeTerms()
            ).encode()
        case .resubmit:
            ResubmitRequest(organization: organization, id: Revision(1), terms: ChangeTerms())
                .encode()
        case .editSegment:
            EditSegmentRequest(
                organization: organization,
                environment: environment.environment,
                key: "list",
                ids: ["ana"],
                terms: ChangeTerms()
            ).encode()
        case .switchFlag:
            SwitchFlagRequest(
                organization: organization,
                environment: environment.environment,
                key: FlagKey("flag"),
                isOn: true,
                terms: ChangeTerms()
            ).encode()
        case .retryRelease:
            RetryReleaseRequest(
                organization: organization,
                environment: environment.environment,
                key: FlagKey("flag"),
                terms: ChangeTerms()
            ).encode()
        case .undo:
            UndoRequest(organization: organization, id: Revision(1), terms: ChangeTerms()).encode()
        case .compareEnvironments: CompareRequest(environment: environment, other: "other").encode()
        case .apply:
            ApplyRequest(organization: organization, files: [], terms: ChangeTerms()).encode()
        case .exportFile: ExportRequest(environment: environment).encode()
        case .changeSets: ChangeSetsRequest(organization: organization).encode()
        case .inbox: InboxRequest(organization: organization).encode()
        case .transfer: TransferRequest().encode()
        }
    }
}
