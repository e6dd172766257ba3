internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaTLS
internal import Flags
internal import TimeZones

/// The command `bandera token`.
struct TokenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "token",
        abstract: "Manage access tokens.",
        subcommands: [Create.self, List.self, Revoke.self]
    )

    /// The command `bandera token create`.
    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Create a token and print its secret. The secret is shown only once.",
            discussion: """
                The secret is generated on your machine; the cluster stores only its SHA-256 hash. \
                SDK tokens and tokens with --scope are valid in the environment of --environment. \
                Other tokens are valid in the whole organization, unless you use --only-environment:

                  bandera token create panel-ana --role release_manager \\
                    --member ana@acme.example --expires 90d
                  bandera token create web --role client_sdk --no-expiry
                  bandera token create deploy --scope release --expires 90d

                JSON fields: action, kind, id, revision, secret.
                """
        )

        @Argument(help: "The name of the token, such as web.")
        var id: String

        @OptionGroup var role: TokenRoleOptions

        @Option(
            help: ArgumentHelp(
                "The member who uses the token. The member's role limits its permissions.",
                valueName: "name"
            )
        )
        var member: String = ""

        @Option(
            help: ArgumentHelp(
                "The expiry: a date, or a duration from now, such as 90d.",
                valueName: "when"
            )
        )
        var expires: String?

        @ArgumentParser.Flag(
            name: .customLong("no-expiry"),
            help: "Create a token that does not expire, without a warning."
        )
        var isPermanent = false

        @Option(
            name: .customLong("context-key"),
            help: ArgumentHelp(
                "For client_sdk: require contexts that your server signed with the Ed25519 key in this PEM "
                    + "file. The command creates the file if it does not exist.",
                valueName: "file"
            ),
            completion: .file(extensions: ["pem"])
        )
        var contextKey: String?

        @ArgumentParser.Flag(
            name: .customLong("only-environment"),
            help: ArgumentHelp(
                "Limit the token to the environment of --environment. SDK tokens always have "
                    + "this limit."
            )
        )
        var isOnlyEnvironment = false

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let role = try self.role.checked()
            guard self.expires == nil || !self.isPermanent else {
                throw CommandFailure.usage(Texts.cannotCombine("--expires", "--no-expiry"))
            }
            _ = try self.expiry(from: SystemClock.now, in: .utc)
            let zone = try await OrganizationTime.zone(
                for: [self.expires],
                of: self.owner,
                self.connection
            )
            let secret = TokenSecret.random(for: role.rawValue)
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("create", "token \(self.id)")
            ) { session in
                if self.expires == nil, !self.isPermanent {
                    StandardStreams.warn(
                        "token \(self.id) does not expire; set an end with --expires, such as "
                            + "--expires 90d, or use --no-expiry if you mean it"
                    )
                }
                // Nodes use the cluster's time, and this machine's clock may be wrong.
                let time = self.expires == nil ? 0 : try await session.client.topology().time
                let now = time == 0 ? SystemClock.now : Timestamp(milliseconds: time)
                let expiry = try self.expiry(from: now, in: zone)
                var token = try self.token(role, secret, expiry, session.settings)
                token.contextKey = try self.publicContextKey(for: role)
                var mutation = Mutation(
                    "create",
                    "token",
                    self.id,
                    of: token.organization,
                    .createToken(token)
                )
                mutation.places = token.places
                let terms = self.change.terms
                guard !terms.isDryRun else {
                    try await mutation.run(in: session, on: terms)
                    return
                }
                if !token.scopes.isEmpty { try await Self.checkScopes(of: token, session.client) }
                let change = mutation.answer(try await mutation.write(in: session, on: terms))
                session.answer(WriteRendering.document(TokenAnswer(change: change, secret: secret)))
            }
        }

        /// Nodes of an earlier release would ignore the scopes, and give the token its whole role.
        private static func checkScopes(
            of token: AccessToken,
            _ client: AdministrationClient
        ) async throws {
            let trial = try await client.write(.createToken(token), on: ChangeTerms(isDryRun: true))
            for case .object(let fields) in trial.previews.map(\.after)
            where fields.contains(where: { $0.name == "scopes" }) {
                return
            }
            throw CommandFailure(
                .failed,
                code: .formatLevel,
                "cannot create token \(token.id): the cluster does not support scopes",
                next: "upgrade all nodes first"
            )
        }

        /// The public key of --context-key; the file is created if there is none.
        private func publicContextKey(for role: Role) throws(CommandFailure) -> String {
            guard let contextKey else { return "" }
            guard role == .clientSDK else {
                throw .usage("--context-key can only be used with --role client_sdk")
            }
            do throws(TLSError) {
                if !Files.exist(contextKey) {
                    // A dry run writes nothing: any key will do for the nodes to judge.
                    if self.change.terms.isDryRun {
                        return try ContextSignature.publicKey(of: .text(ContextSignature.makeKey()))
                    }
                    try ContextSignature.writeKey(to: contextKey)
                }
                return try ContextSignature.publicKey(of: .file(contextKey))
            } catch {
                throw CommandFailure(.failed, error.description)
            }
        }

        private func expiry(
            from now: Timestamp,
            in zone: TimeZoneRules
        ) throws(CommandFailure) -> Timestamp? {
            guard let expires else { return nil }
            return try MomentText.checked(expires, .ahead, from: "--expires", now: now, in: zone)
        }

        /// The token that the cluster stores, without the secret.
        private func token(
            _ role: Role,
            _ secret: TokenSecret,
            _ expiry: Timestamp?,
            _ settings: ConnectionSettings
        ) throws(CommandFailure) -> AccessToken {
            var environment = ""
            if !role.isHuman || !self.role.scopes.isEmpty || self.isOnlyEnvironment {
                environment = try settings.requiredEnvironment().environment
            }
            let token = AccessToken(
                id: self.id,
                organization: role == .superAdmin ? "" : try self.owner.id(settings),
                environment: environment,
                role: role,
                member: self.member,
                sha256: secret.sha256,
                expiresAt: expiry,
                scopes: self.role.scopes
            )
            do throws(FlagsError) {
                try token.validate()
                return token
            } catch {
                throw .usage(error.message)
            }
        }
    }

    /// The command `bandera token list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the tokens of an organization, without their secrets.",
            discussion:
                "JSON fields: tokens (id, organization, environment, role, member, expires_at, "
                + "created_at, created_by, revoked_at, revision, scopes, last_used_at)."
        )

        @ArgumentParser.Flag(help: "List the platform's tokens, those of super admins.")
        var platform = false

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "tokens")) {
                session in
                let owner = self.platform ? "" : try self.owner.id(session.settings)
                if self.platform { try await session.require(.managePlatform) }
                let tenancy = try await session.client.tenancy(
                    organization: owner,
                    wantsAccess: true
                )
                let tokens = tenancy.tokens.filter { $0.organization == owner }
                session.answer(TenancyRendering.document(tokens, of: tenancy))
            }
        }
    }

    /// The command `bandera token revoke`.
    struct Revoke: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "revoke",
            abstract: "Revoke a token. This cannot be undone."
        )

        @Argument(help: "The name of the token.")
        var id: String

        @ArgumentParser.Flag(help: "Revoke a token of the platform, that of a super admin.")
        var platform = false

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var change: ImmediateChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await TenancyChange.run(
                self.connection,
                "revoke",
                "token",
                self.id,
                on: self.change.terms
            ) { session in
                let owner = self.platform ? "" : try self.owner.id(session.settings)
                return (owner, .revokeToken(owner, self.id))
            }
        }
    }
}
