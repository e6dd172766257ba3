internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol

/// The command `bandera cluster top`.
struct ClusterTopCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "top",
        abstract:
            "Show a live view of the cluster: leader, quorum, throughput and replication lag.",
        discussion: """
            Press q to quit. If a node fails, the view continues with another node.

            LAG is the number of committed log entries that a node has not applied. ENTRIES/S is \
            the rate at which it applied entries since the previous refresh. CLOCK is its offset \
            from the cluster's time.

            This command requires a terminal. In scripts, use 'bandera cluster status --watch'.
            """
    )

    @OptionGroup var refresh: IntervalOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let interval = try self.refresh.checked()
        guard Terminal.isAvailable, self.connection.place.output ?? "table" == "table" else {
            throw CommandFailure.usage(
                "'cluster top' requires a terminal and the output format table",
                next: "use 'bandera cluster status --watch'"
            )
        }
        var connection = self.connection
        connection.place.output = "table"
        let doing = Texts.cannot("show", "the cluster's status")
        try await ClusterSession.run(connection, doing: doing, about: .node, limiting: .request) {
            session in
            var previous: TopSample?
            let view = LiveView(interval: interval) { session in
                let sample = TopSample(status: try await session.client.status(), time: .now)
                defer { previous = sample }
                return Document(text: sample.text(after: previous), json: sample.status)
            }
            try await view.run(in: session)
        }
    }
}
