internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera notification`.
struct NotificationCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "notification",
        abstract: "Show and test the channels that send alerts.",
        discussion: """
            The operator's channels are declared under "notifications" in the configuration of each \
            node; status, log and test require the role super_admin. Organizations manage their own \
            with 'bandera notification channel'.
            """,
        subcommands: [
            NotificationStatusCommand.self, NotificationLogCommand.self,
            NotificationTestCommand.self, NotificationChannelCommand.self,
        ]
    )
}

/// The command `bandera notification status`.
struct NotificationStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show the channels and the open incidents.",
        discussion: """
            MISSING ON lists the nodes whose configuration lacks the channel.

            JSON fields: revision, channels (name, cursor, delivered, dropped, error), senders \
            (node, channels), incidents, deliveries, warnings.
            """
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("list", "the notification channels"),
            about: .node
        ) { session in
            let answer = try await session.client.call(NotificationsRequest())
            session.answer(NotificationRendering.status(answer))
            for warning in answer.warnings { StandardStreams.warn(Table.printable(warning)) }
        }
    }
}

/// The command `bandera notification log`.
struct NotificationLogCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "log",
        abstract: "List the latest deliveries, newest first.",
        discussion: """
            JSON fields: deliveries (channel, id, event, count, row, result, attempts, node, \
            attempted_at, error).
            """
    )

    @Argument(help: "List only the deliveries of this channel.")
    var channel: String?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("read", "the delivery log")
        ) { session in
            let answer = try await session.client.call(NotificationsRequest())
            if let channel, !answer.channels.contains(where: { $0.name == channel }) {
                throw CommandFailure(unknownChannel: "there is no notification channel \(channel)")
            }
            let deliveries = answer.deliveries.filter {
                self.channel == nil || $0.channel == self.channel
            }
            session.answer(NotificationRendering.log(deliveries))
        }
    }
}

/// The command `bandera notification test`.
struct NotificationTestCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "test",
        abstract: "Send a test message to a channel.",
        discussion: """
            The node that answers sends the message once. Use --endpoint to test each node. The \
            command waits up to 30 seconds, and its exit status is 1 if the delivery fails.

            JSON fields: delivery (as in 'bandera notification log'), warnings.
            """
    )

    /// The first node gets half of it, which must exceed the timeout of a delivery.
    static let waitMilliseconds: Int64 = 30_000

    @Argument(help: "The name of the channel.")
    var channel: String

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("test", "the channel \(self.channel)"),
            about: .node,
            limiting: .request
        ) { session in
            let request = TestNotificationRequest(channel: self.channel)
            let answer: TestNotificationResponse
            do throws(BanderaError) {
                answer = try await session.client.call(request, until: .now + Self.waitMilliseconds)
            } catch {
                guard error.code == .notFound else { throw error }
                throw CommandFailure(unknownChannel: error.message)
            }
            let delivery = answer.delivery
            session.answer(Document(table: NotificationRendering.table([delivery]), json: answer))
            for warning in answer.warnings { StandardStreams.warn(Table.printable(warning)) }
            guard delivery.result != .delivered else { return }
            throw CommandFailure(
                .failed,
                "node \(delivery.node) cannot deliver to \(self.channel): \(delivery.error)",
                next: "check the receiver, and the channel in the node's configuration"
            )
        }
    }
}

extension CommandFailure {
    fileprivate init(unknownChannel message: String) {
        self.init(
            .failed,
            code: .notFound,
            message,
            next: "list the channels with 'bandera notification status'"
        )
    }
}
