internal import ArgumentParser
internal import Glibc
internal import Logging
internal import Node
internal import Relay

/// `bandera relay`.
struct RelayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "relay",
        abstract: "Run a relay, which serves applications without being a member of the cluster.",
        discussion: """
            Without a configuration, the relay is a sidecar: it serves OFREP, gRPC and the HTTP SDKs \
            at 127.0.0.1:8016, for the environment of BANDERA_ENDPOINTS, BANDERA_CA, \
            BANDERA_ENVIRONMENT and BANDERA_TOKEN (a server_sdk token). A relay that the SDKs of a \
            region find by themselves has a configuration file:

              {"region": "PE", "client": "lima-1.example:7001", "data": "data",
               "endpoints": ["flags-1.example:7001"], "ca": "ca.pem",
               "tls": {"certificate": "relay-lima-1.pem",
                       "key": "relay-lima-1-key.pem"},
               "environments": [{"environment": "acme/production",
                                 "token_file": "production.token"}]}

            Optional settings: "name", "listen" (client) and "web", as for a node. Every setting can \
            come from a variable: BANDERA__WEB__ADDRESS sets "web.address". 'bandera cluster relays' \
            lists the running relays.
            """
    )

    @Option(help: "The configuration file.")
    var config: String?

    @Flag(help: "Check the configuration, certificates and keys, and exit. Changes nothing.")
    var check = false

    @OptionGroup var log: LogOptions

    @Flag(
        help: ArgumentHelp(
            "Stop when the process that started the relay ends.",
            visibility: .hidden
        )
    )
    var withParent = false

    func run() async throws {
        // A relay follows its files by itself.
        signal(SIGHUP, SIG_IGN)
        let logger = try self.log.logger()
        do {
            let configuration = try RelayConfiguration.load(path: self.config)
            guard self.check else { return try await self.serve(configuration, logger: logger) }
            try Relay.check(configuration, logger: logger)
            StandardStreams.output("\(self.config ?? "the configuration") is valid\n")
        } catch let error as NodeError {
            try self.log.fail("relay failed", error, logger: logger)
        }
    }

    private func serve(_ configuration: RelayConfiguration, logger: Logger) async throws {
        // The first process of a container gets only the signals that it handles.
        for number in [SIGINT, SIGTERM] { signal(number) { _ in _exit(0) } }
        OpenFiles.raiseLimit()
        if self.withParent { ParentProcess.endsThisOne() }
        let relay = try await Relay(
            configuration,
            slowMilliseconds: Int64(self.log.slowMilliseconds),
            logger: logger
        )
        try await NodeService { await relay.run() }.runUntilSignal(logger: logger)
    }
}
