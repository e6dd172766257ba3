internal import Administration
internal import ArgumentParser
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera subscriber`.
struct SubscriberCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "subscriber",
        abstract: "List connected applications, and the flags that they read.",
        subcommands: [List.self, Reads.self]
    )

    /// The command `bandera subscriber list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the subscribers of an environment, by application.",
            discussion: """
                The list covers all nodes and relays, and keeps a subscriber for 10 minutes after it \
                is lost or has disconnected. Applications set their name with BANDERA_APPLICATION.

                JSON fields: revision, complete, subscribers (id, application, host, sdk, token, \
                region, server, relay, state, revision, heard_at, count), omitted and unconfirmed \
                (node, region, down).
                """
        )

        @Option(help: ArgumentHelp("Only the subscribers of this application.", valueName: "name"))
        var application = ""

        @Option(
            help: ArgumentHelp(
                "Only the subscribers that lack a change, such as a rollback.",
                valueName: "revision"
            )
        )
        var lacking: UInt64?

        @OptionGroup var watch: WatchOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await self.watch.show(self.connection, doing: Texts.cannot("list", "subscribers")) {
                session in
                let request = SubscribersRequest(
                    environment: try session.settings.requiredEnvironment(),
                    lacking: Revision(self.lacking ?? 0),
                    application: self.application
                )
                return SubscriberRendering.document(
                    try await session.client.call(request),
                    for: request
                )
            }
        }
    }

    /// The command `bandera subscriber reads`.
    struct Reads: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "reads",
            abstract: "List the applications that read a flag, or all failed evaluations.",
            discussion: """
                Nodes keep these counts in memory until an application has not repeated them for a \
                day. A node that is down or has restarted lacks its part. A flag that is only read as \
                a prerequisite of another has no rows.

                JSON fields: reads (flag, application, error, count, read_at).
                """
        )

        @Argument(
            help: ArgumentHelp(
                "The flag's key (default: the failed evaluations of all flags, and unknown keys).",
                valueName: "key"
            )
        )
        var key = ""

        @OptionGroup var watch: WatchOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await self.watch.show(self.connection, doing: Texts.cannot("list", "reads")) {
                session in
                let environment = try session.settings.requiredEnvironment()
                let found = try await session.client.call(
                    FlagReadsRequest(environment: environment, flag: self.key)
                )
                guard found.reads.isEmpty else {
                    return Document(table: SubscriberRendering.table(found.reads), json: found)
                }
                let what =
                    self.key.isEmpty
                    ? "a failed evaluation" : "an evaluation of \(Table.printable(self.key))"
                return Document(
                    text:
                        "the running nodes have no report of \(what) since they started, or in the last day",
                    json: found
                )
            }
        }
    }
}
