internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import Notifications

/// The command `bandera notification channel`.
struct NotificationChannelCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "channel",
        abstract: "Manage an organization's own channels: webhook, Slack and e-mail.",
        discussion: "These commands require the role organization_admin.",
        subcommands: [Put.self, List.self, Log.self, Test.self, Remove.self]
    )

    /// The command `bandera notification channel put`.
    struct Put: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "put",
            abstract: "Create or update a channel. Fields that are not set keep their values.",
            discussion: """
                A new webhook gets a signing secret, which is printed once. The URL is never shown again.

                JSON fields: action, channel, revision, dry_run, secret.
                """,
            aliases: ["create"]
        )

        @Argument(help: "The name of the channel.")
        var name: String

        @Option(help: "webhook, slack or email; required for a new channel.")
        var kind: String?

        @Option(
            help:
                "The receiver's URL; - reads it from standard input, which keeps it out of the shell's history."
        )
        var url: String?

        @ArgumentParser.Flag(help: "Replace the signing secret of a webhook.")
        var newSecret = false

        @Option(help: "The recipients of an e-mail channel, separated by commas.")
        var to: String?

        @Option(
            help:
                "The events, separated by commas, such as alerts,approvals,flag_changed (default for a new channel: alerts)."
        )
        var events: String?

        @Option(help: "The environments, separated by commas, such as production; '' selects all.")
        var only: String?

        @Option(help: "The language of the messages: en or es.")
        var language: String?

        @Option(help: "Whether the channel sends messages: true or false.")
        var enabled: Bool?

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var why: ReasonOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let url = try self.readURL()
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("put", "channel \(self.name)")
            ) { session in
                let owner = try self.owner.id(session.settings)
                let known = try await session.client.call(ChannelsRequest(organization: owner))
                    .channels.first { $0.name == self.name }
                let request = try self.request(of: owner, url: url, known)
                let answer = try await session.client.call(request)
                var document = request.document(of: answer)
                var text = request.isDryRun ? "Would save" : "Saved"
                text += " channel \(self.name) of \(owner).\n"
                if !request.isDryRun, !request.secret.isEmpty {
                    document.secret = request.secret
                    text += "Its signing secret is shown only now:\n\(request.secret)\n"
                }
                session.answer(Document(text: text, json: document))
            }
        }

        private func readURL() throws -> String {
            guard self.url == "-" else { return self.url ?? "" }
            let bytes = try Files.readInput(bytesMax: NotificationLimits.secretBytesMax)
            let text = String(decoding: bytes, as: UTF8.self).filter { !$0.isWhitespace }
            guard !text.isEmpty else { throw CommandFailure.usage("standard input has no URL") }
            return text
        }

        private func request(
            of owner: String,
            url: String,
            _ known: ChannelSummary?
        ) throws -> PutChannelRequest {
            guard let kind = self.kind ?? known?.kind else {
                throw CommandFailure.usage("a new channel needs --kind webhook, slack or email")
            }
            func list(_ text: String?, or kept: [String]?) -> [String] {
                guard let text else { return kept ?? [] }
                return text.split { $0 == "," || $0.isWhitespace }.map { String($0) }
            }
            let same = known?.kind == kind ? known : nil
            let needsSecret =
                self.newSecret || same == nil && kind == TenantChannel.Kind.webhook.rawValue
            return PutChannelRequest(
                organization: owner,
                name: self.name,
                kind: kind,
                url: url,
                secret: needsSecret ? TenantChannel.newSecret() : "",
                recipients: list(self.to, or: same?.recipients),
                events: list(self.events, or: known?.events),
                environments: list(self.only, or: known?.environments),
                language: self.language ?? known?.language ?? "",
                isDisabled: self.enabled.map { !$0 } ?? known?.isDisabled ?? false,
                reason: self.why.reason,
                isDryRun: self.why.trial.isDryRun,
                basedOn: known?.revision ?? Revision.zero
            )
        }
    }

    /// The command `bandera notification channel list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the channels with the result of their last delivery.",
            discussion: """
                JSON fields: revision, can_send_email, channels (name, kind, origin, recipients, events, \
                environments, language, disabled, revision, deliveries).
                """
        )

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("list", "the channels")
            ) { session in
                let request = ChannelsRequest(organization: try self.owner.id(session.settings))
                let answer = try await session.client.call(request)
                session.answer(
                    Document(table: NotificationRendering.channels(answer.channels), json: answer)
                )
            }
        }
    }

    /// The command `bandera notification channel log`.
    struct Log: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "log",
            abstract: "List the latest deliveries of a channel, newest first.",
            discussion: "JSON fields: as in 'bandera notification log'."
        )

        @Argument(help: "The name of the channel.")
        var name: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("read", "the delivery log")
            ) { session in
                let request = ChannelsRequest(organization: try self.owner.id(session.settings))
                let channels = try await session.client.call(request).channels
                guard let channel = channels.first(where: { $0.name == self.name }) else {
                    throw CommandFailure(
                        .failed,
                        code: .notFound,
                        "the organization has no notification channel \(self.name)",
                        next: "list the channels with 'bandera notification channel list'"
                    )
                }
                session.answer(NotificationRendering.log(channel.deliveries))
            }
        }
    }

    /// The command `bandera notification channel test`.
    struct Test: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "test",
            abstract: "Send a test message to a channel.",
            discussion: """
                The exit status is 1 if the delivery fails.

                JSON fields: delivery (as in 'bandera notification log').
                """
        )

        @Argument(help: "The name of the channel.")
        var name: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("test", "the channel \(self.name)"),
                limiting: .request
            ) { session in
                let request = TestChannelRequest(
                    organization: try self.owner.id(session.settings),
                    name: self.name
                )
                let answer = try await session.client.call(
                    request,
                    until: .now + NotificationTestCommand.waitMilliseconds
                )
                session.answer(
                    Document(table: NotificationRendering.table([answer.delivery]), json: answer)
                )
                guard let cause = answer.delivery.cause else { return }
                throw CommandFailure(
                    .failed,
                    "the test did not reach \(self.name). \(cause.english)"
                )
            }
        }
    }

    /// The command `bandera notification channel remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a channel with its pending messages and its log.",
            discussion: "JSON fields: action, channel, revision, dry_run."
        )

        @Argument(help: "The name of the channel.")
        var name: String

        @OptionGroup var owner: OrganizationOption
        @OptionGroup var why: ReasonOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("remove", "channel \(self.name)")
            ) { session in
                let request = RemoveChannelRequest(
                    organization: try self.owner.id(session.settings),
                    name: self.name,
                    reason: self.why.reason,
                    isDryRun: self.why.trial.isDryRun
                )
                let answer = try await session.client.call(request)
                let verb = request.isDryRun ? "Would remove" : "Removed"
                let text = "\(verb) channel \(self.name) of \(request.organization).\n"
                session.answer(Document(text: text, json: request.document(of: answer)))
            }
        }
    }
}
