internal import ArgumentParser
internal import Node

/// `bandera probe`.
struct ProbeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "probe",
        abstract: "Ask one node whether it is ready, as the health check of a container.",
        discussion: """
            Needs no credentials, and waits at most 5 seconds. Exit status: 0 if the node is \
            ready, 1 if it is not or does not answer.
            """
    )

    private static let variable = "BANDERA__PROBES__ADDRESS"
    private static let timeoutMilliseconds = 5_000

    @Option(
        help: ArgumentHelp(
            "The node's \"probes.address\". The default is $\(ProbeCommand.variable).",
            valueName: "host:port"
        )
    )
    var address: String?

    @Flag(help: "Succeed while the node lives, even if it is not ready.")
    var live = false

    func run() async throws {
        let text = self.address ?? Files.environment[Self.variable]
        guard let endpoint = text.flatMap({ SocketEndpoint($0) }) else {
            throw CommandFailure.usage(
                "pass the node's \"probes.address\" as host:port, with --address or \(Self.variable)"
            )
        }
        let (isWell, answer) = await ProbeServer.ask(
            endpoint,
            isLivenessEnough: self.live,
            timeoutMilliseconds: Self.timeoutMilliseconds
        )
        guard isWell else { throw CommandFailure(.failed, answer) }
        StandardStreams.output(answer + "\n")
    }
}
