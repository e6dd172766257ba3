internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags

/// The command `bandera proposal`.
struct ProposalCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "proposal",
        abstract: "Approve changes that others propose.",
        discussion: """
            An environment can ask for approvals of every change of what users get. Such a change is \
            proposed, and made when enough others have approved it:

              bandera environment put acme/production --approvals 1
              bandera flag rollout new_checkout 50 --propose --reason "half of the users"
              bandera proposal list
              bandera proposal show 120
              bandera proposal approve 120

            A later change that conflicts with it, or a rollback of the flag, outdates a proposal. An \
            emergency rollback needs no approval.
            """,
        subcommands: [
            List.self, Show.self, Comment.self, Decide<ProposalDecisions.Approve>.self,
            Decide<ProposalDecisions.Reject>.self, TakeOverCommand.self,
        ]
    )

    /// The command `bandera proposal list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the proposals of an environment that wait for approvals, newest first.",
            discussion:
                "JSON fields: proposals (in the format of 'proposal show', without changes)."
        )

        @ArgumentParser.Flag(help: "Include proposals that were approved or rejected.")
        var finished = false

        @ArgumentParser.Flag(
            help: "List the proposals of all environments that you can approve, oldest first."
        )
        var inbox = false

        @OptionGroup var watch: WatchOptions
        @OptionGroup var connection: ConnectionOptions

        func validate() throws {
            guard self.inbox, self.finished else { return }
            throw ValidationError("--inbox cannot be combined with --finished")
        }

        func run() async throws {
            let doing = Texts.cannot("list", "proposals")
            try await self.watch.show(self.connection, doing: doing) { session in
                let environment = try session.settings.requiredEnvironment()
                let zone = await session.tableZone(of: environment.organization)
                func sets(of proposals: [Proposal]) async throws -> [ChangeSet] {
                    guard proposals.contains(where: { $0.kind == ChangeSet.kind }) else {
                        return []
                    }
                    var request = ChangeSetsRequest(organization: environment.organization)
                    request.includeFinished = self.finished
                    return try await session.client.portions(request).changeSets
                }
                if self.inbox {
                    let request = InboxRequest(organization: environment.organization)
                    let found = try await session.client.portions(request).proposals
                    return ProposalRendering.inbox(found, sets: try await sets(of: found), in: zone)
                }
                let request = ProposalsRequest(
                    environment: environment,
                    includeFinished: self.finished
                )
                let response = try await session.client.portions(request)
                let environments = try await session.client.tenancy(
                    organization: environment.organization
                ).environments
                let needed = environments.first { $0.id == environment }?.approvals
                return ProposalRendering.document(
                    response,
                    needed: Int(needed ?? 1),
                    sets: try await sets(of: response.proposals),
                    in: zone
                )
            }
        }
    }

    /// The command `bandera proposal show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show what a proposal would change, and for which users.",
            discussion: """
                JSON fields: proposal (id, environment, kind, subject, action, based_on, state, \
                reason, proposed_by, proposed_at, approvals, finished_at, finished_by, \
                finished_reason, comments), changes \
                (kind, subject, differences (path, before, after)), effects (kind, flag, message), \
                warnings, and for a change set: change_set, problem.
                """
        )

        @OptionGroup var proposal: ProposalArgument
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let doing = Texts.cannot("show", "proposal \(self.proposal.id)")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                let environment = try await self.proposal.environment(in: session, isRead: true)
                let (found, plan) = try await session.client.proposal(
                    self.proposal.revision,
                    in: environment
                )
                guard found.kind != ChangeSet.kind else {
                    let set = try await session.changeSet(found.id, of: environment.organization)
                    let zone = await session.displayZone(of: environment.organization)
                    session.answer(
                        ProposalRendering.document(found, set, ScheduleRendering(zone: zone))
                    )
                    return
                }
                let difference = try await session.client.difference(of: found)
                session.answer(ProposalRendering.document(found, difference, plan))
            }
        }
    }

    /// The command `bandera proposal comment`.
    struct Comment: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "comment",
            abstract: "Comment on a proposal."
        )

        @OptionGroup var proposal: ProposalArgument

        @Argument(help: "The comment. 'bandera proposal show' and the panel show it.")
        var text: String

        @OptionGroup var trial: TrialOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let id = self.proposal.revision
            let doing = Texts.cannot("comment on", "proposal \(id)")
            let terms = CommandTerms(ChangeTerms(isDryRun: self.trial.isDryRun))
            try await Mutation.run(self.connection, doing: doing, on: terms) { session in
                let environment = try await self.proposal.environment(in: session)
                let command = TenancyCommand(kind: .commentOnProposal(environment, id, self.text))
                return Mutation(
                    "comment",
                    "proposal",
                    id.description,
                    in: environment,
                    .tenancy(command)
                )
            }
        }
    }

    /// `bandera proposal approve` and `reject`.
    struct Decide<Decision: ProposalDecision>: AsyncParsableCommand {
        static var configuration: CommandConfiguration {
            CommandConfiguration(
                commandName: Decision.name,
                abstract: Decision.abstract
            )
        }

        @OptionGroup var proposal: ProposalArgument
        @OptionGroup var why: ReasonOptions
        @OptionGroup var confirmation: YesOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let id = self.proposal.revision
            let doing = Texts.cannot(Decision.name, "proposal \(self.proposal.id)")
            var terms = self.why.terms
            terms.asksBeforeLoss = !self.confirmation.yes
            try await ClusterSession.run(self.connection, doing: doing) { session in
                let environment = try await self.proposal.environment(in: session)
                let kind = TenancyCommand.Kind.decideProposal(
                    environment,
                    id,
                    isApproved: Decision.isApproved
                )
                let mutation = Mutation(
                    Decision.name,
                    "proposal",
                    id.description,
                    in: environment,
                    .tenancy(TenancyCommand(kind: kind))
                )
                // Only the plan has a set's differences, and an applied set has no plan.
                let organization = environment.organization
                guard Decision.isApproved, !terms.isDryRun, session.format == .table,
                    let plan = try? await session.changeSet(id, of: organization).plans.first
                else {
                    try await mutation.run(in: session, on: terms)
                    return
                }
                let response = try await mutation.write(in: session, on: terms)
                session.answer(WriteRendering.document(mutation.answer(response, on: terms)))
                let set = await self.proposal.changeSet(
                    of: organization,
                    in: session,
                    atLeast: response.revision
                )
                guard let set else { return }
                let rendering = ScheduleRendering(zone: await session.displayZone(of: organization))
                StandardStreams.output(rendering.text(plan, approved: set) + "\n")
            }
        }
    }
}

/// The proposal that a command is about.
struct ProposalArgument: ParsableArguments {
    @Argument(help: "The proposal's ID. See 'bandera proposal list'.")
    var id: UInt64

    var revision: Revision { Revision(self.id) }

    /// The environment that lists the proposal: that of its change set, or else the chosen one.
    ///
    /// A change is refused if an option names an environment that the proposal is not for.
    func environment(in session: ClusterSession, isRead: Bool = false) async throws -> EnvironmentID
    {
        let chosen = try session.settings.requiredEnvironment()
        let set = await self.changeSet(of: chosen.organization, in: session)
        guard let set, !set.home.isEmpty else { return chosen }
        if !isRead {
            try session.checkEnvironment(ofChange: set.id, in: set.places.map(\.description))
        }
        return set.homeEnvironment
    }

    /// Its change set, without a plan; `nil` for a single change.
    func changeSet(
        of organization: String,
        in session: ClusterSession,
        atLeast: Revision = .zero
    ) async -> ChangeSet? {
        var request = ChangeSetsRequest(organization: organization)
        (request.includeFinished, request.atLeast) = (true, atLeast)
        request.after = Revision(min(self.id, .max - 1) + 1)
        // Nodes of earlier releases have no change sets.
        let set = try? await session.client.call(request).changeSets.first
        return set?.id == self.revision ? set : nil
    }
}

/// What can be said to a proposal.
protocol ProposalDecision {
    static var name: String { get }
    /// One sentence for the help.
    static var abstract: String { get }
    static var isApproved: Bool { get }
}

enum ProposalDecisions {
    enum Approve: ProposalDecision {
        static let name = "approve"
        static let abstract =
            "Approve a proposal of somebody else. The last approval that it needs applies or schedules it."
        static let isApproved = true
    }

    enum Reject: ProposalDecision {
        static let name = "reject"
        static let abstract = "Reject a proposal, or withdraw your own."
        static let isApproved = false
    }
}
