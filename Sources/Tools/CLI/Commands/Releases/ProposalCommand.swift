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

            A proposal that is approved is made only if what it changes is still as it was. An \
            emergency rollback needs no approval.
            """,
        subcommands: [
            List.self, Show.self, Decide<ProposalDecisions.Approve>.self,
            Decide<ProposalDecisions.Reject>.self,
        ]
    )

    /// The command `bandera proposal list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the proposals of an environment that wait for approvals, newest first.",
            discussion:
                "JSON fields: proposals (in the format of 'proposal show', without changes)."
        )

        @ArgumentParser.Flag(help: "Include proposals that were applied or rejected.")
        var finished = false

        @OptionGroup var watch: WatchOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let doing = Texts.cannot("list", "proposals")
            try await self.watch.show(self.connection, doing: doing) { session in
                let environment = try session.settings.requiredEnvironment()
                let request = ProposalsRequest(
                    environment: environment,
                    includeFinished: self.finished
                )
                let response = try await session.client.portions(request)
                let environments = try await session.client.tenancy(
                    organization: environment.organization
                ).environments
                let needed = environments.first { $0.id == environment }?.approvals
                return ProposalRendering.document(response, needed: Int(needed ?? 1))
            }
        }
    }

    /// The command `bandera proposal show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show what a proposal would change, and for which users.",
            discussion: """
                JSON fields: proposal (id, environment, kind, subject, action, based_on, state, \
                reason, proposed_by, proposed_at, approvals, finished_at, finished_by, \
                finished_reason), changes \
                (kind, subject, differences (path, before, after)), effects (kind, flag, message).
                """
        )

        @OptionGroup var proposal: ProposalArgument
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let doing = Texts.cannot("show", "proposal \(self.proposal.id)")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                let environment = try session.settings.requiredEnvironment()
                let (found, effects) = try await session.client.proposal(
                    self.proposal.revision,
                    in: environment
                )
                let difference = try await session.client.difference(of: found)
                session.answer(ProposalRendering.document(found, difference, effects))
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
            try await Mutation.run(self.connection, doing: doing, on: terms) { session in
                let environment = try session.settings.requiredEnvironment()
                let kind = TenancyCommand.Kind.decideProposal(
                    environment,
                    id,
                    isApproved: Decision.isApproved
                )
                return Mutation(
                    Decision.name,
                    "proposal",
                    id.description,
                    in: environment,
                    .tenancy(TenancyCommand(kind: kind))
                )
            }
        }
    }
}

/// The proposal that a command is about.
struct ProposalArgument: ParsableArguments {
    @Argument(help: "The proposal's ID. See 'bandera proposal list'.")
    var id: UInt64

    var revision: Revision { Revision(self.id) }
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
            "Approve a proposal of somebody else. The last approval that it needs applies it."
        static let isApproved = true
    }

    enum Reject: ProposalDecision {
        static let name = "reject"
        static let abstract = "Reject a proposal, or withdraw your own."
        static let isApproved = false
    }
}
