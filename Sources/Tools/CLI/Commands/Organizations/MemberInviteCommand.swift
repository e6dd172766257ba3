internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera member invite`.
struct MemberInviteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "invite",
        abstract: "Print a one-time link with which a member makes a passkey or a password.",
        discussion: """
            With --role, the command also adds the member. The link works once, within 7 days, and replaces the member's \
            earlier link. Using it replaces the member's passkeys and password, and ends their sessions.

            JSON fields: link, expires_at, revision. With --withdraw: revision.
            """
    )

    @Argument(help: "The member's name, such as ana@acme.example.")
    var name: String

    @ArgumentParser.Flag(help: "Make the member's unused link invalid, instead of creating one.")
    var withdraw = false

    @Option(
        help: ArgumentHelp(
            "Add the member first, with this role: organization_admin, release_manager, developer or viewer.",
            valueName: "role"
        )
    )
    var role: String?

    @OptionGroup var shown: FullNameOption
    @OptionGroup var panel: PanelURLOption
    @OptionGroup var owner: OrganizationOption
    @OptionGroup var why: ReasonOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try self.panel.check()
        let role = try self.role.map(RoleOption.role)
        guard role == nil || !self.withdraw else {
            throw CommandFailure.usage(Texts.cannotCombine("--role", "--withdraw"))
        }
        guard role != nil || self.shown.name == nil else {
            throw CommandFailure.usage(
                "--name is for a new member, who also needs --role",
                next: "for an existing member, use 'bandera member put'"
            )
        }
        let doing = Texts.cannot(
            self.withdraw ? "withdraw" : "create",
            "the invitation of \(self.name)"
        )
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let request = InviteRequest(
                organization: try self.owner.id(session.settings),
                name: self.name,
                reason: self.why.reason,
                isDryRun: self.why.trial.isDryRun
            )
            if let role {
                // The role of an existing member does not change by the way.
                var terms = self.why.terms
                terms.basedOn = .zero
                let member = TeamMember(
                    organization: request.organization,
                    name: self.name,
                    role: role,
                    displayName: self.shown.name
                )
                let response = try await session.client.write(.putMember(member), on: terms.change)
                response.warnings.forEach(StandardStreams.warn)
                guard !terms.isDryRun else {
                    return session.answer(
                        WriteRendering.document(
                            WriteAnswer(.putMember(member), isDryRun: true, response)
                        )
                    )
                }
            }
            if self.withdraw {
                session.answer(try await self.revoke(request, in: session))
            } else {
                session.answer(try await self.invite(request, in: session))
                guard session.format == .table, !request.isDryRun else { return }
                StandardStreams.error(
                    "send this link to \(Table.printable(self.name)) yourself; it works once\n"
                )
            }
        }
    }

    private func invite(
        _ request: InviteRequest,
        in session: ClusterSession
    ) async throws -> Document {
        let answer = try await session.client.call(request)
        var link = ""
        if !request.isDryRun { link = try self.panel.origin(default: answer.origin) + answer.path }
        let json = Value.document([
            "link": .text(link), "expires_at": .moment(answer.expiresAt),
            "revision": .revision(answer.revision),
        ])
        let text = request.isDryRun ? "Dry run: would invite \(self.name)." : link
        return Document(text: text) { $0.value(json) }
    }

    private func revoke(
        _ request: InviteRequest,
        in session: ClusterSession
    ) async throws -> Document {
        let answer = try await session.client.call(
            WithdrawInvitationRequest(
                organization: request.organization,
                name: request.name,
                reason: request.reason,
                isDryRun: request.isDryRun
            )
        )
        let verb = request.isDryRun ? "Dry run: would withdraw" : "Withdrew"
        return Document(text: "\(verb) the invitation of \(self.name).", json: answer)
    }
}

/// The command `bandera member accounts`.
struct MemberAccountsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "accounts",
        abstract: "List the invitation, passkeys and password of each member.",
        discussion:
            "JSON fields: revision, accounts (name, passkeys, password, invitation, expires_at)."
    )

    @OptionGroup var owner: OrganizationOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "accounts")) {
            session in
            let request = AccountsRequest(organization: try self.owner.id(session.settings))
            let answer = try await session.client.call(request)
            let table = Table(
                [
                    .words("MEMBER"), .numbers("PASSKEYS"), .words("PASSWORD"),
                    .words("INVITATION"),
                    .words("EXPIRES"),
                ],
                rows: answer.accounts.map { account -> [String] in
                    [
                        account.name, String(account.passkeys), account.hasPassword ? "yes" : "no",
                        account.invitation, account.expiresAt?.rfc3339 ?? "",
                    ]
                }
            )
            session.answer(Document(table: table, json: answer))
        }
    }
}
