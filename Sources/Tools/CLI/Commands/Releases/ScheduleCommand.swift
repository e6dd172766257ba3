internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera schedule`.
struct ScheduleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "schedule",
        abstract: "Manage changes that are scheduled with --at.",
        discussion: """
            Commands that change flags or segments take a time:

              bandera flag rollout new_checkout 50 --at '2027-03-01 09:00'
              bandera schedule list
              bandera schedule move 120 --at 2d
              bandera schedule cancel 121

            The cluster makes the change once, in your name. If a later change conflicts with it, \
            the flag was rolled back or you lost the permission, it raises an alert instead.
            """,
        subcommands: [List.self, Show.self, Move.self, TakeOverCommand.self, Cancel.self]
    )

    /// The change set that a command is about.
    struct SetArgument: ParsableArguments {
        @Argument(help: "The change set's ID. See 'bandera schedule list'.")
        var id: UInt64

        func validate() throws {
            guard self.id > 0 else { throw ValidationError("no change set has the ID 0") }
        }
    }

    /// The command `bandera schedule list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the scheduled changes of an organization, the next one first.",
            discussion:
                "With --environment, only those that change that environment.\n\n"
                + "JSON fields: change_sets (id, state, at, author, reason, environments, flags, counts, problem)."
        )

        @ArgumentParser.Flag(help: "Include changes that were applied, were cancelled or failed.")
        var finished = false

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let doing = Texts.cannot("list", "scheduled changes")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                var request = ChangeSetsRequest(organization: try self.owner.id(session.settings))
                (request.scheduled, request.includeFinished) = (true, self.finished)
                let place = self.connection.narrowing(request.organization, in: session.settings)
                request.environment = place?.environment ?? ""
                var response = try await session.client.portions(request)
                response.changeSets.sort {
                    ($0.at ?? $0.createdAt, $0.id) < ($1.at ?? $1.createdAt, $1.id)
                }
                let zone = await session.displayZone(of: request.organization)
                session.answer(ScheduleRendering(zone: zone).list(response))
            }
        }
    }

    /// The command `bandera schedule show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show what a scheduled change would do now, or why it did not run.",
            discussion:
                "JSON fields: change_sets (as in 'schedule list'), plans (changes, warnings, effects), problem."
        )

        @OptionGroup var set: SetArgument
        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let doing = Texts.cannot("show", "change set \(self.set.id)")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                let organization = try self.owner.id(session.settings)
                let response = try await session.changeSet(Revision(self.set.id), of: organization)
                let zone = await session.displayZone(of: organization)
                session.answer(ScheduleRendering(zone: zone).details(response))
            }
        }
    }

    /// The command `bandera schedule move`.
    struct Move: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "move",
            abstract: "Move a scheduled change to the time of --at, which can be 'now'.",
            discussion:
                "A change set in your name replaces it. A change that was approved needs new approvals."
        )

        @OptionGroup var replacement: Resubmission

        func run() async throws {
            guard self.replacement.change.waiting.at != nil else {
                throw CommandFailure.usage("--at needs the new time, such as '2027-03-01 09:00'")
            }
            try await self.replacement.run()
        }
    }

    /// The command `bandera schedule cancel`.
    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "Cancel a scheduled change."
        )

        @OptionGroup var set: SetArgument
        @OptionGroup var owner: OrganizationOption
        @OptionGroup var why: ReasonOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let id = Revision(self.set.id)
            let doing = Texts.cannot("cancel", "change set \(id)")
            try await Mutation.run(self.connection, doing: doing, on: self.why.terms) { session in
                let organization = try self.owner.id(session.settings)
                let command = Command.tenancy(
                    TenancyCommand(kind: .cancelChangeSet(organization, id))
                )
                var mutation = Mutation(
                    "cancel",
                    ChangeSet.kind,
                    id.description,
                    of: organization,
                    command
                )
                do {
                    let sets = try await session.changeSet(id, of: organization).changeSets
                    mutation.places = sets.flatMap(\.places).map(\.description)
                } catch {
                    // Without an environment to check, the write reports the problem.
                    if session.typedEnvironment != nil { throw error }
                }
                try session.checkEnvironment(ofChange: id, in: mutation.places)
                return mutation
            }
        }
    }
}
