internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera member`.
struct MemberCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "member",
        abstract: "Manage the members of an organization and their roles.",
        subcommands: [
            Put.self, MemberInviteCommand.self, Remove.self, List.self, MemberAccountsCommand.self,
            SignOut.self, Erase.self,
        ]
    )

    /// Asks a person on a terminal before a change with warnings, such as the loss of the last administrator.
    ///
    /// A script gets the warnings with the answer.
    fileprivate static func confirm(
        _ command: Command,
        in session: ClusterSession,
        on terms: CommandTerms
    ) async throws {
        guard Confirmation.isPossible, terms.asksBeforeLoss, !terms.isDryRun else { return }
        let trial = try await session.client.write(command, on: ChangeTerms(isDryRun: true))
        guard !trial.warnings.isEmpty else { return }
        guard Confirmation.ask("\(trial.warnings.joined(separator: ".\n")). Continue?") else {
            throw CommandFailure.cancelled()
        }
    }

    /// The command `bandera member put`.
    struct Put: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "put",
            abstract: "Add a member or change a member's role.",
            discussion: """
                A member's tokens are limited to the permissions of the member's current role.

                A member can have another role in some environments, more or less than elsewhere:

                  bandera member put luis@acme.example --role viewer \\
                    --environment-role staging=release_manager
                """
        )

        @Argument(help: "The member's name, such as ana@acme.example.")
        var name: String

        @OptionGroup var role: RoleOption

        @Option(
            name: .customLong("environment-role"),
            help: ArgumentHelp(
                "The role in one environment, instead of --role; an empty role removes the exception. "
                    + "May be repeated.",
                valueName: "environment=role"
            )
        )
        var exceptions: [String] = []

        @OptionGroup var shown: FullNameOption
        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let role = try self.role.checked()
            let exceptions = try self.exceptions.map { try Self.exception($0, otherwise: role) }
            try await TenancyChange.run(
                self.connection,
                "put",
                "member",
                self.name,
                on: self.change.terms
            ) { session in
                let member = TeamMember(
                    organization: try self.owner.id(session.settings),
                    name: self.name,
                    role: role,
                    environmentRoles: exceptions.sorted { $0.environment < $1.environment },
                    displayName: self.shown.name
                )
                try member.validate()
                let command = Command.putMember(member)
                try await MemberCommand.confirm(command, in: session, on: self.change.terms)
                return (member.organization, command)
            }
        }

        /// Reads `environment=role`; the role that a member has elsewhere is no exception.
        private static func exception(
            _ text: String,
            otherwise role: Role
        ) throws(CommandFailure) -> EnvironmentRole {
            let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard parts.count == 2, !parts[0].isEmpty else {
                throw .usage(
                    "invalid value '\(text)' for --environment-role: expected environment=role, such as "
                        + "staging=release_manager"
                )
            }
            let name = String(parts[1])
            return EnvironmentRole(
                environment: String(parts[0]),
                role: name.isEmpty ? role : try RoleOption.role(named: name)
            )
        }
    }

    /// The command `bandera member remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a member and revoke their tokens.",
            discussion: """
                Also revokes the administrator tokens that the member created, except the one that you use. \
                Lists the other tokens that they created, their waiting changes, releases and flags. \
                Use --dry-run to see the list first.
                """,
            aliases: ["rm"]
        )

        @Argument(help: "The member's name.")
        var name: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await TenancyChange.run(
                self.connection,
                "remove",
                "member",
                self.name,
                on: self.change.terms
            ) { session in
                let owner = try self.owner.id(session.settings)
                let command = Command.removeMember(owner, self.name)
                try await MemberCommand.confirm(command, in: session, on: self.change.terms)
                return (owner, command)
            }
        }
    }

    /// The command `bandera member sign-out`.
    struct SignOut: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "sign-out",
            abstract: "End all sessions of a member in the panel, such as on a lost phone.",
            discussion:
                "Their tokens, passkeys and password stay valid: see 'token revoke' and 'member invite'."
        )

        @Argument(help: "The member's name.")
        var name: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await TenancyChange.run(
                self.connection,
                "sign-out",
                "member",
                self.name,
                on: self.change.terms
            ) { session in
                let owner = try self.owner.id(session.settings)
                return (owner, .tenancy(TenancyCommand(kind: .signOutMember(owner, self.name))))
            }
        }
    }

    /// The command `bandera member erase`.
    struct Erase: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "erase",
            abstract: "Erase the name of a former member from the records of an organization.",
            discussion: """
                An alias replaces the name in the history, and as the author of flags, segments, releases \
                and tokens. 'history verify' reports these rows as erased, not as altered. This cannot be \
                undone. Remove the member first, and change targets and segments that contain the name.
                """
        )

        @Argument(help: "The former member's name, such as ana@acme.example.")
        var name: String

        @OptionGroup var removal: RemovalOption
        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try self.removal.check(
                self.name,
                on: self.change.terms,
                "This erases the name \(self.name) from the records and cannot be undone."
            )
            try await TenancyChange.run(
                self.connection,
                "erase",
                "member",
                self.name,
                on: self.change.terms
            ) { session in
                let owner = try self.owner.id(session.settings)
                guard try await self.isRecorded(in: owner, session) else {
                    throw CommandFailure(
                        .failed,
                        code: .notFound,
                        "the records of \(owner) do not name a member \(self.name)",
                        next: "'bandera history export --kind member' shows all former members"
                    )
                }
                return (owner, .tenancy(TenancyCommand(kind: .erasePerson(owner, self.name))))
            }
        }

        /// Whether there is anything to erase: a typing error must not pass for an erasure.
        private func isRecorded(
            in organization: String,
            _ session: ClusterSession
        ) async throws -> Bool {
            let members = AuditRequest(
                organization: organization,
                kind: ObjectHistoryRow.Kind.member.rawValue,
                subject: self.name,
                limit: 1
            )
            let history = try await session.client.audit(members)
            if !history.rows.isEmpty { return true }
            let calls = CallCountsRequest(
                organization: organization,
                since: Timestamp(milliseconds: 0),
                until: Timestamp(milliseconds: .max),
                actor: self.name
            )
            if try await !session.client.call(calls).calls.isEmpty { return true }
            guard history.prunedThrough > .zero else { return false }
            // Flags and other objects can still contain the name.
            StandardStreams.warn(
                "cannot check that \(self.name) was a member, because old history was pruned: "
                    + "check the spelling"
            )
            return true
        }
    }

    /// The command `bandera member list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the members of an organization.",
            discussion:
                "JSON fields: members (organization, name, display_name, role, environment_roles (environment, role), "
                + "revision)."
        )

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "members")) {
                session in
                let owner = try self.owner.id(session.settings)
                let tenancy = try await session.client.tenancy(
                    organization: owner,
                    wantsAccess: true
                )
                session.answer(TenancyRendering.document(tenancy.members))
            }
        }
    }
}

/// The option that gives a member a full name.
struct FullNameOption: ParsableArguments {
    @Option(
        name: .customLong("name"),
        help: ArgumentHelp(
            "The full name that the panel shows, such as 'Ana López'; an empty one removes it.",
            valueName: "text"
        )
    )
    var name: String?
}
