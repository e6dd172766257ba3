import ArgumentParser
import BanderaClientProtocol
import BanderaReleases
import BanderaWire
import FlagStore
import Flags
import Service
import Testing

/// What each command asks a node, for a cluster with two organizations.
struct RoleTableSamples {
    private static let draft = FlagKey("draft")
    private static let live = FlagKey("live")
    private static let gone = FlagKey("gone")

    private let store: FlagStore
    private let policy: AccessPolicy

    init() {
        var store = FlagStore()
        func apply(_ command: Command, isProposal: Bool = false) {
            let stamp = CommandStamp(
                revision: Revision(store.applied.rawValue + 1),
                time: Timestamp(milliseconds: 1_000),
                actor: "operator/dev",
                isProposal: isProposal
            )
            let applied = store.apply(command, stamp: stamp)
            #expect(applied.outcome == .done(stamp.revision), "\(command)")
        }
        for raise in Command.formatRaises { apply(raise) }
        for organization in ["acme", "globex"] {
            let place = EnvironmentID(organization: organization, environment: "production")
            apply(.putOrganization(Organization(id: organization, name: "")))
            apply(.putEnvironment(Environment(id: place, name: "")))
            apply(.createFlag(place, FlagDefinition(key: Self.draft)))
            for key in [Self.live, Self.gone] {
                apply(.createFlag(place, FlagDefinition(key: key, enabled: true, status: .active)))
            }
            apply(.archiveFlag(place, Self.gone))
            apply(.putSegment(place, SegmentDefinition(key: "beta")))
        }
        self.store = store
        do {
            self.policy = try AccessPolicy(cluster: "dev", tokens: [])
        } catch {
            preconditionFailure("\(error)")
        }
    }

    /// Why a role of the organization acme may not make a call; `nil` when it may.
    ///
    /// What else is wrong with the call does not matter.
    func refusal(_ call: MethodCall, to role: Role) -> String? {
        let authority =
            role == .superAdmin
            ? .platform
            : Authority(
                role: role,
                organization: "acme",
                environment: role.isHuman ? "" : "production"
            )
        do throws(Status) {
            try self.policy.check(
                Caller(actor: "ana", authority: authority),
                makes: call,
                in: self.store
            )
        } catch {
            return error.message
        }
        guard case .write(let write) = call else { return nil }
        var store = self.store
        let stamp = CommandStamp(
            revision: Revision(store.applied.rawValue + 1),
            time: Timestamp(milliseconds: 2_000),
            actor: "ana",
            authority: authority
        )
        guard case .refused(let refusal) = store.apply(write.command, stamp: stamp).outcome,
            refusal.code == .permissionDenied
        else { return nil }
        return refusal.message
    }

    /// Whether a call is about the caller or the nodes only.
    static func isPlaceless(_ call: MethodCall) -> Bool {
        switch call {
        case .whoAmI, .topology, .status, .signInLink: true
        default: false
        }
    }

    typealias Calls = @Sendable (EnvironmentID) -> [MethodCall]

    private static func write(_ command: @escaping @Sendable (EnvironmentID) -> Command) -> Calls {
        { [.write(WriteRequest(command: command($0)))] }
    }

    private static func patch(
        _ key: FlagKey,
        _ change: @escaping @Sendable (inout FlagPatch) -> Void
    ) -> Calls {
        Self.write { place in
            var patch = FlagPatch()
            change(&patch)
            return .updateFlag(place, key, patch)
        }
    }

    private static func control(_ action: ReleaseAction) -> Calls {
        Self.write { .controlRelease($0, Self.live, action, step: 0) }
    }

    private static func tenancy(
        _ kind: @escaping @Sendable (EnvironmentID) -> TenancyCommand.Kind
    ) -> Calls {
        Self.write { .tenancy(TenancyCommand(kind: kind($0))) }
    }

    private static func decide(_ isApproved: Bool) -> Calls {
        Self.tenancy { .decideProposal($0, Revision(1), isApproved: isApproved) }
    }

    private static func administer(_ action: ClusterAction) -> Calls {
        { _ in [.administer(AdministerRequest(command: action))] }
    }

    private static func token(_ organization: String) -> AccessToken {
        let hash = String(repeating: "ab", count: 32)
        return AccessToken(id: "t", organization: organization, role: .viewer, sha256: hash)
    }

    private static let list: Calls = { [.listFlags(ListFlagsRequest(environment: $0))] }
    private static let get: Calls = { [.getFlag(GetFlagRequest(environment: $0, key: Self.live))] }
    private static let segments: Calls = { [.segments(SegmentsRequest(environment: $0))] }
    private static let tenants: Calls = {
        [.tenancy(TenancyRequest(organization: $0.organization))]
    }
    private static let access: Calls = {
        [.tenancy(TenancyRequest(organization: $0.organization, wantsAccess: true))]
    }
    private static let releases: Calls = { [.releases(ReleasesRequest(environment: $0))] }
    private static let proposals: Calls = { [.proposals(ProposalsRequest(environment: $0))] }
    private static let sets: Calls = {
        [.changeSets(ChangeSetsRequest(organization: $0.organization))]
    }
    private static let draftFlag = Self.write {
        .createFlag($0, FlagDefinition(key: FlagKey("new")))
    }
    private static let experiments: Calls = { [.experiments(ExperimentsRequest(environment: $0))] }
    private static let activeFlag = Self.write {
        .createFlag($0, FlagDefinition(key: FlagKey("new"), enabled: true, status: .active))
    }

    static let calls: [String: Calls] = Self.reads.merging(Self.changes) { $1 }
        .merging(Self.administration) { $1 }

    private static let reads: [String: Calls] = [
        "panel": { _ in [.signInLink(SignInLinkRequest())] },
        "mcp": Self.proposals,
        "whoami": { _ in [.whoAmI(WhoAmIRequest())] },
        "evaluate": { place in
            let context = EvaluationContext(targetingKey: "u")
            return [
                .evaluate(EvaluateRequest(environment: place, key: Self.live, context: context))
            ]
        },
        "flag get": Self.get, "flag list": Self.list, "flag override list": Self.get,
        "flag explain": {
            [
                .evaluate(
                    EvaluateRequest(environment: $0, key: Self.live, wantsExplanation: true)
                )
            ]
        },
        "flag stale": { [.staleFlags(StaleFlagsRequest(environment: $0, days: 30))] },
        "flag references": Self.list,
        "flag types": Self.list,
        "flag scans list": { [.codeScans(CodeScansRequest(environment: $0))] },
        "flag removal-list": { [.removalList(RemovalListRequest(environment: $0, days: 30))] },
        "flag watch": { [.watch(WatchRequest(environment: $0))] },
        "segment get": Self.segments, "segment list": Self.segments,
        "export": { Self.list($0) + Self.segments($0) },
        "diff": { Self.list($0) + Self.segments($0) + Self.tenants($0) },
        "flag history": { [.history(HistoryRequest(environment: $0, key: Self.live))] },
        "flag diff": Self.get,
        "history export": { [.audit(AuditRequest(organization: $0.organization))] },
        "audit": { [.audit(AuditRequest(organization: $0.organization))] },
        "history verify": {
            [.verifyHistory(VerifyHistoryRequest(organization: $0.organization))]
        },
        "release list": Self.releases, "release show": Self.releases,
        "experiment list": Self.experiments, "experiment show": Self.experiments,
        "release preview": Self.get,
        "events list": { [.rawEvents(RawEventsRequest(environment: $0))] },
        "events tail": { [.rawEvents(RawEventsRequest(environment: $0, isTail: true))] },
        "events export": { [.exportEvents(ExportEventsRequest(environment: $0))] },
        "events breakdown": { [.breakdown(BreakdownRequest(environment: $0))] },
        "metric list": { [.savedMetrics(SavedMetricsRequest(organization: $0.organization))] },
        "release plan list": {
            [.releasePlans(ReleasePlansRequest(organization: $0.organization))]
        },
        "release wait": {
            [.waitForRelease(ReleaseWaitRequest(environment: $0, key: FlagKey("f")))]
        },
        "proposal list": Self.proposals, "proposal show": Self.proposals,
        "schedule list": Self.sets, "schedule show": Self.sets,
        "environment diff": { place in
            let other = EnvironmentID(organization: place.organization, environment: "staging")
            return Self.list(place) + Self.list(other)
        },
        "alert list": { [.alerts(AlertsRequest(organization: $0.organization))] },
        "usage query": { place in
            let start = Timestamp(milliseconds: 0)
            return [
                .queryUsage(
                    UsageQuery(environment: place, from: start, to: start, resolution: .day)
                )
            ]
        },
        "subscriber list": { [.subscribers(SubscribersRequest(environment: $0))] },
        "subscriber reads": { [.flagReads(FlagReadsRequest(environment: $0))] },
        "metrics": { [.metrics(MetricsRequest(environment: $0))] },
        "cluster top": { _ in [.status(StatusRequest())] },
        "overview": { [.overview(OverviewRequest(organization: $0.organization))] },
        "organization budget": { [.budget(BudgetRequest(organization: $0.organization))] },
        "organization list": Self.tenants, "environment list": Self.tenants,
        "plan list": Self.tenants, "plan show": Self.tenants, "company list": Self.tenants,
        "member list": Self.access, "token list": Self.access,
        "cluster status": { _ in [.status(StatusRequest())] },
    ]

    private static let changes: [String: Calls] = [
        "flag create": Self.write { .createFlag($0, FlagDefinition(key: FlagKey("new"))) },
        "flag update": Self.patch(Self.draft) { $0.rollout = .all },
        "flag enable": Self.patch(Self.draft) { $0.enabled = true },
        "flag disable": Self.patch(Self.draft) { $0.enabled = false },
        "flag rollout": Self.patch(Self.draft) { $0.rollout = .all },
        "flag archive": Self.write { .archiveFlag($0, Self.draft) },
        "segment put": Self.write { .putSegment($0, SegmentDefinition(key: "new")) },
        "segment add": Self.write { .putSegment($0, SegmentDefinition(key: "new")) },
        "segment exclude": Self.write { .putSegment($0, SegmentDefinition(key: "new")) },
        "segment remove": Self.write { .removeSegment($0, key: "beta") },
        "apply": Self.write { .createFlag($0, FlagDefinition(key: FlagKey("new"))) },
        "import": Self.draftFlag, "flag promote": Self.draftFlag, "flag clone": Self.draftFlag,
        "undo": Self.write { .archiveFlag($0, Self.draft) },
        "schedule cancel": Self.decide(false), "schedule move": Self.decide(false),
        "schedule take-over": Self.decide(false),
        "proposal take-over": Self.decide(false),
        "flag on": Self.patch(Self.draft) { $0.status = .active },
        "flag off": Self.patch(Self.live) { $0.enabled = false },
        "flag remove-exception": Self.patch(Self.live) { $0.enabled = false },
        "release retry": Self.patch(Self.draft) { $0.status = .active },
        "proposal comment": Self.tenancy { .commentOnProposal($0, Revision(1), "why?") },
        "flag activate": Self.patch(Self.draft) { $0.status = .active },
        "flag pause": Self.patch(Self.live) { $0.status = .paused },
        "flag resume": Self.patch(Self.live) { $0.status = .active },
        "flag complete": Self.patch(Self.live) { $0.status = .completed },
        "flag reopen": Self.patch(Self.live) { $0.status = .rolledBack },
        "flag unarchive": Self.restore(Self.gone), "flag rollback": Self.restore(Self.live),
        "flag emergency-rollback": Self.write { .emergencyRollback($0, Self.live) },
        "flag override set": Self.write {
            .setOverride($0, Self.live, Override(level: .user, subject: "u", variation: "on"))
        },
        "flag override remove": Self.write {
            .removeOverride($0, Self.live, .user, subject: "u")
        },
        "events keep": { [.putEventSettings(PutEventSettingsRequest(environment: $0, days: 1))] },
        "events erase": {
            [.eraseEvents(EraseEventsRequest(organization: $0.organization, users: ["u"]))]
        },
        "metric save": {
            [
                .saveMetric(
                    SaveMetricRequest(organization: $0.organization, name: "m", definition: "click")
                )
            ]
        },
        "metric remove": {
            [.removeMetric(RemoveMetricRequest(organization: $0.organization, name: "m"))]
        },
        "release plan save": {
            let plan = ReleasePlan(steps: [ReleaseStep(rollout: .all)])
            return [
                .saveReleasePlan(
                    SaveReleasePlanRequest(organization: $0.organization, name: "p", plan: plan)
                )
            ]
        },
        "release plan remove": {
            [.removeReleasePlan(RemoveReleasePlanRequest(organization: $0.organization, name: "p"))]
        },
        "release start": Self.write {
            .startRelease($0, Self.live, ReleasePlan(steps: [ReleaseStep(rollout: .all)]))
        },
        "release guardrails": Self.tenancy {
            .changeGuardrails($0, Self.live, [Guardrail(metric: .errorRate)], requireProof: false)
        },
        "experiment start": Self.tenancy {
            .startExperiment($0, Self.live, ExperimentPlan(goal: .conversion))
        },
        "experiment stop": Self.tenancy { .stopExperiment($0, Self.live, winner: "") },
        "experiment create-group": Self.activeFlag, "experiment create-holdout": Self.activeFlag,
        "release approve": Self.control(.approve), "release pause": Self.control(.pause),
        "release resume": Self.control(.resume), "release skip": Self.control(.skip),
        "release abort": Self.control(.abort),
        "proposal approve": Self.decide(true), "proposal reject": Self.decide(false),
        "alert acknowledge": Self.write { .acknowledgeAlert($0.organization, Revision(1)) },
        "flag delete": Self.tenancy { .deleteFlag($0, Self.gone) },
    ]

    private static func restore(_ key: FlagKey) -> Calls {
        Self.write {
            .restoreFlag(
                $0,
                key,
                FlagDefinition(key: key, enabled: true, status: .active),
                from: Revision(1)
            )
        }
    }

    private static let administration: [String: Calls] = [
        "organization put": Self.write {
            .putOrganization(Organization(id: $0.organization, name: "New name"))
        },
        "environment put": Self.write { .putEnvironment(Environment(id: $0, name: "New name")) },
        "environment remove": Self.tenancy { .removeEnvironment($0) },
        "plan put": Self.write { .putPlan(Plan(organization: $0.organization, id: "P", name: "")) },
        "plan remove": Self.write { .removePlan($0.organization, "P") },
        "company put": Self.company, "company import": Self.company,
        "company remove": Self.write { .removeCompany($0.organization, "c") },
        "member put": Self.write {
            .putMember(TeamMember(organization: $0.organization, name: "eva", role: .viewer))
        },
        "flag scans remove": Self.tenancy { .removeCodeScan($0, "shop") },
        "history prune": Self.tenancy { .pruneHistory($0.organization, Revision(1)) },
        "cluster retention": Self.tenancy { _ in .setRetention(.standard) },
        "member invite": { [.invite(InviteRequest(organization: $0.organization, name: "eva"))] },
        "member accounts": { [.accounts(AccountsRequest(organization: $0.organization))] },
        "member erase": Self.tenancy { .erasePerson($0.organization, "eva") },
        "member sign-out": Self.tenancy { .signOutMember($0.organization, "eva") },
        "member remove": Self.write { .removeMember($0.organization, "eva") },
        "token create": Self.write { .createToken(Self.token($0.organization)) },
        "example shop": Self.write { .createToken(Self.token($0.organization)) },
        "token revoke": Self.write { .revokeToken($0.organization, "t") },
        "organization remove": Self.tenancy { .removeOrganization($0.organization) },
        "example load": Self.write { _ in
            .putOrganization(Organization(id: "another", name: "Another"))
        },
        "cluster add": Self.administer(.transfer(to: nil)),
        "notification status": { _ in [.notifications(NotificationsRequest())] },
        "notification log": { _ in [.notifications(NotificationsRequest())] },
        "notification test": { _ in [.testNotification(TestNotificationRequest(channel: "ops"))] },
        "notification channel list": {
            [.channels(ChannelsRequest(organization: $0.organization))]
        },
        "notification channel log": { [.channels(ChannelsRequest(organization: $0.organization))] },
        "notification channel put": {
            [
                .putChannel(
                    PutChannelRequest(organization: $0.organization, name: "ops", kind: "slack")
                )
            ]
        },
        "notification channel remove": {
            [.removeChannel(RemoveChannelRequest(organization: $0.organization, name: "ops"))]
        },
        "notification channel test": {
            [.testChannel(TestChannelRequest(organization: $0.organization, name: "ops"))]
        },
        "cluster promote": Self.administer(.promote(1)),
        "cluster remove": Self.administer(.remove(1)),
        "cluster replace": Self.administer(.replace(1, with: 2)),
        "cluster transfer": Self.administer(.transfer(to: nil)),
        "cluster backup": { _ in
            [.startBackup(StartBackupRequest()), .readBackup(ReadBackupRequest(id: 1, offset: 0))]
        },
        "cluster relays": { [.relays(RelaysRequest(organization: $0.organization))] },
        "cluster diagnose": { _ in [.diagnose(DiagnoseRequest())] },
        "cluster verify": { _ in [.stateHash(.hold)] },
        "certificates revoke": Self.write { _ in
            .cluster(.revoke(.holder("operator/eva"), CertificateRevocationTerms()))
        },
        "certificates revoked": { _ in [.revocations(RevocationsRequest())] },
        "cluster health": { _ in [.status(StatusRequest())] },
        "cluster correct-time": Self.write { _ in .cluster(.correctTime) },
        "cluster finalize-upgrade": { _ in [.finalizeUpgrade(FinalizeUpgradeRequest())] },
        "drill run": { _ in [.inject(InjectRequest(fault: .none))] },
    ]

    private static let company = Self.write {
        .putCompany(
            Company(organization: $0.organization, id: "c", name: "", plan: "", region: "")
        )
    }
}

extension ParsableCommand {
    /// The commands without subcommands below this one, by the words that are typed.
    static func leaves(_ path: String) -> [String] {
        let commands = self.configuration.subcommands
        guard !commands.isEmpty else { return [path] }
        return commands.flatMap { command in
            let name = command.configuration.commandName ?? command._commandName
            return command.leaves(path.isEmpty ? name : "\(path) \(name)")
        }
    }
}
