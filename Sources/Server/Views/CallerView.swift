package import Accounts
internal import Advice
package import BanderaClientProtocol
package import BanderaReleases
package import BanderaWire
package import Changes
package import FlagStore
package import Flags
package import Service

/// The part of the replicated state that one caller may read.
///
/// Queries have the names of those of `FlagStore`. Each requires the permission of the method that
/// returns the same objects, and without it answers as if they did not exist. The view shares the
/// store's memory, so creating one copies nothing.
package struct CallerView: Sendable {
    @Indirect package private(set) var caller: Caller
    /// The cluster's time.
    package let now: Timestamp
    @Indirect private var store: FlagStore
    private let node: NodeProfile
    let forecasts = Forecasts()

    package init(of store: FlagStore, for caller: Caller, on node: NodeProfile, now: Timestamp) {
        self.store = store
        self.caller = caller
        self.node = node
        self.now = now
    }

    /// The revision of the state.
    package var applied: Revision { self.store.applied }

    /// The cluster's format level.
    package var format: UInt32 { self.store.cluster.format }

    /// Whether restoring a revision undoes the completion of a flag.
    package var undoesCompletion: Bool { self.store.undoesCompletion }

    /// The fingerprints of the identity providers, by organization.
    var providers: [String: String] { self.node.access.providers }

    /// The store, if the caller has a permission in an environment.
    func store(_ action: AccessAction, in environment: EnvironmentID) -> FlagStore? {
        self.caller.authority.permits(action, in: environment) ? self.store : nil
    }

    /// The store, if the caller has a permission in the whole of an organization.
    private func store(_ action: AccessAction, of organization: String) -> FlagStore? {
        self.caller.authority.permits(action, organization: organization) ? self.store : nil
    }

    private func belongs(to organization: String) -> Bool {
        let own = self.caller.authority.organization
        return own.isEmpty || own == organization
    }
}

// MARK: Permissions and dry runs

extension CallerView {
    /// Whether the caller may make a call.
    package func permits(_ call: MethodCall) -> Bool {
        (try? self.node.access.check(self.caller, makes: call)) != nil
    }

    /// Rejects a call that the caller may not make, and says who may.
    package func check(_ call: MethodCall) throws(Status) {
        try self.node.access.check(self.caller, makes: call, in: self.store)
    }

    /// The plan of writes that are made one by one, with the caller's permissions.
    package func plan(_ writes: [WriteRequest]) throws(Status) -> PlanView {
        let completed = try writes.map { write throws(Status) in
            try write.checkCommand(at: self.format)
            return try write.completed(on: self.store, node: self.node) ?? write
        }
        return try self.proposingIfNeeded { isProposal throws(Status) in
            var writes = completed
            for index in writes.indices where isProposal { writes[index].isProposal = true }
            let plan = try ChangePlan(writes: writes, in: self.planning)
            let waits = plan.writes.contains(where: \.isProposal)
            try self.node.admission.admit(plan.growth(isProposal: waits), in: self.store)
            return plan
        }
    }

    /// Throws the refusal that completed writes would meet even if they were approved; this is cheaper than their plan.
    package func check(_ writes: [WriteRequest]) throws(Status) {
        var store = self.store
        for write in writes {
            let stamp = write.stamp(after: store, by: self.caller, at: self.now)
            do { _ = try store.dryRun(write.command, stamp) } catch {
                throw Status(error, to: self.caller.authority, in: self.store)
            }
        }
    }

    /// The plan of a request, with the caller's permissions.
    package func plan(
        _ request: some ChangeSetRequest,
        records: EnvironmentRecords? = nil
    ) throws(Status) -> PlanView {
        var context = self.planning
        context.ledger = records?.ledger
        return try self.proposingIfNeeded { isProposal throws(Status) in
            var request = request
            request.terms.isProposal = request.terms.isProposal || isProposal
            return try request.plan(in: context)
        }
    }

    /// The writes that a request asks for, before they are checked.
    package func writes(
        of request: some ChangeSetRequest,
        records: EnvironmentRecords?
    ) throws(Status) -> [WriteRequest] {
        var context = self.planning
        context.ledger = records?.ledger
        return try request.draft(in: context).writes
    }

    /// Whether a change that needs a permission would become the caller's proposal.
    package func mayPropose(_ action: AccessAction, in environment: EnvironmentID) -> Bool {
        self.store.invitesProposal(action, by: self.caller.authority, in: environment)
    }

    /// Plans a change that the caller may not make as a proposal, if it needs approvals anyway.
    private func proposingIfNeeded(
        _ plan: (_ isProposal: Bool) throws(Status) -> ChangePlan
    ) throws(Status) -> PlanView {
        do { return self.view(of: try plan(false)) } catch {
            let own = self.caller.authority
            guard error.code == .permissionDenied, self.store.proposing(as: own) != own else {
                throw error
            }
            let proposed = try plan(true)
            guard
                proposed.environmentToAsk != nil
                    || proposed.writes.isEmpty && proposed.summary != nil
            else { throw error }
            return self.view(of: proposed)
        }
    }

    var planning: PlanningContext {
        PlanningContext(store: self.store, caller: self.caller, now: self.now, on: self.node)
    }

    func view(of plan: ChangePlan) -> PlanView {
        PlanView(
            plan: plan,
            before: CallerView(of: plan.before, for: self.caller, on: self.node, now: self.now),
            after: CallerView(of: plan.after, for: self.caller, on: self.node, now: self.now)
        )
    }

    /// The command that replaces a member, and removes the environment roles that it omits.
    package func replacement(of member: TeamMember) -> Command {
        let command = Command.putMember(member)
        return self.store(.readAccess, of: member.organization).map(command.replacing) ?? command
    }
}

// MARK: Tenancy

extension CallerView {
    /// The caller's organization, or all for the platform; sorted by id.
    package var organizations: [Organization] {
        let own = self.caller.authority.organization
        return (own.isEmpty ? self.store.organizations.map(\.id) : [own])
            .compactMap(self.organization)
    }

    /// Everybody in an organization sees its name and branding; quotas require `readTenancy`.
    package func organization(_ id: String) -> Organization? {
        guard self.belongs(to: id), var organization = self.store.organization(id) else {
            return nil
        }
        if self.store(.readTenancy, of: id) == nil { organization.quotas = Quotas() }
        return organization
    }

    package func environments(of organization: String) -> [Environment] {
        self.store.environments(of: organization).filter {
            self.caller.authority.permits(.readFlags, in: $0.id)
        }
    }

    package func environment(_ id: EnvironmentID) -> Environment? {
        self.store(.readFlags, in: id)?.environment(id)
    }

    package func hasEnvironment(_ id: EnvironmentID) -> Bool { self.environment(id) != nil }

    package func plans(of organization: String) -> [Plan] {
        self.store(.readTenancy, of: organization)?.plans(of: organization) ?? []
    }

    package func company(_ id: String, of organization: String) -> Company? {
        self.store(.readTenancy, of: organization)?.company(id, of: organization)
    }

    package func visitCompanies(of organization: String, _ body: (Company) -> Void) {
        self.store(.readTenancy, of: organization)?.visitCompanies(of: organization, body)
    }

    package func size(of organization: String) -> (environments: Int, companies: Int, members: Int)
    {
        guard var size = self.store(.readTenancy, of: organization)?.size(of: organization) else {
            return (0, 0, 0)
        }
        if self.store(.readAccess, of: organization) == nil { size.members = 0 }
        return size
    }

    package func overview(of organization: String) -> StoreOverview? {
        self.store(.readUsage, of: organization)?.overview(of: organization)
    }
}

// MARK: Members, tokens and sessions

extension CallerView {
    package func members(of organization: String) -> [TeamMember] {
        self.store(.readAccess, of: organization)?.members(of: organization) ?? []
    }

    package func member(_ name: String, of organization: String) -> TeamMember? {
        self.store(.readAccess, of: organization)?.member(name, of: organization)
    }

    /// The full name of a member, if they have one; any person of the organization may ask.
    package func displayName(of actor: ActorID) -> String? {
        guard case .member(let organization, let name) = actor, self.caller.mayReadNames,
            self.belongs(to: organization)
        else { return nil }
        return self.store.member(name, of: organization)?.displayName
    }

    /// The names of a few members who have a permission; any person of the organization may ask.
    package func members(who question: AccessQuestion) -> [String] {
        self.caller.mayReadNames && self.belongs(to: question.organization)
            ? self.store.members(who: question) : []
    }

    /// The tokens of an organization, without the hashes of their secrets.
    package func tokens(of organization: String) -> [AccessToken] {
        (self.store(.readAccess, of: organization)?.tokens(of: organization) ?? []).map {
            var token = $0
            token.sha256 = ""
            return token
        }
    }

    /// The last known use of a token.
    package func lastUse(of token: AccessToken) -> Timestamp? {
        self.store(.readAccess, of: token.organization)?.lastUse(of: token)
    }

    /// Whether a token is neither revoked nor expired, and its member still exists.
    package func isValid(_ token: AccessToken) -> Bool {
        self.store(.readAccess, of: token.organization)?.authority(of: token, now: self.now) != nil
    }

    /// The start of the latest valid session of each person in an organization, by actor.
    package func sessionStarts(of organization: String) -> [String: Timestamp] {
        guard let store = self.store(.readAccess, of: organization) else { return [:] }
        let sessions = store.signIns(of: organization).filter {
            !$0.isLink && self.node.access.caller(of: $0, in: store, now: self.now) != nil
        }
        return Dictionary(sessions.map { ($0.actor, $0.openedAt) }) { $1 }
    }

    /// The invitations and kinds of credentials of some members of one organization.
    package func accounts(of members: [TeamMember]) -> [AccountSummary] {
        let store = members.first.flatMap { self.store(.readAccess, of: $0.organization) }
        return store?.accounts(of: members).map { $0.summary(at: self.now) } ?? []
    }

    /// The caller's own passkeys and password, without their secrets.
    package var ownCredentials: [(credential: AccountCredential, isValid: Bool)] {
        guard let account = self.store.account(of: self.caller.actor) else { return [] }
        return account.credentials.map {
            var shown = $0
            shown.material = ""
            shown.tokenHash = ""
            let owner = self.node.access.caller(of: $0, of: account, in: self.store, now: self.now)
            return (shown, owner != nil)
        }
    }

    /// One of the caller's own sessions, by the text of its cookie.
    package func session(secret: String) -> SignIn? {
        self.store.signIn(secret: secret).flatMap { $0.actor == self.caller.actor ? $0 : nil }
    }
}

// MARK: Releases, experiments and alerts

extension CallerView {
    package func releases(
        in environment: EnvironmentID,
        flag: FlagKey? = nil,
        includeFinished: Bool = true
    ) -> [Release] {
        self.store(.readReleases, in: environment)?
            .releases(in: environment, flag: flag, includeFinished: includeFinished) ?? []
    }

    package func proposals(
        in environment: EnvironmentID,
        includeFinished: Bool = true
    ) -> [Proposal] {
        self.store(.readReleases, in: environment)?
            .proposals(in: environment, includeFinished: includeFinished) ?? []
    }

    package func experiments(in environment: EnvironmentID) -> [StoredExperiment] {
        self.store(.readReleases, in: environment)?.experiments(in: environment) ?? []
    }

    package func experiment(_ id: Revision, of organization: String) -> Experiment? {
        self.store.experiment(id, of: organization).map(\.experiment).flatMap {
            self.caller.authority.permits(.readReleases, in: $0.environment) ? $0 : nil
        }
    }

    package func alerts(in environment: EnvironmentID, includeAcknowledged: Bool) -> [Alert] {
        self.store(.readReleases, in: environment)?
            .alerts(of: environment.organization, includeAcknowledged: includeAcknowledged)
            .filter { $0.environment == environment } ?? []
    }

    package func alert(_ id: Revision) -> Alert? {
        self.store.alert(id).flatMap {
            self.caller.authority.permits(.readReleases, in: $0.environment) ? $0 : nil
        }
    }
}
