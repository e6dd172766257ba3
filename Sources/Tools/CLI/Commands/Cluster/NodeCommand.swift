internal import ArgumentParser
internal import BanderaValues
internal import Glibc
internal import Logging
internal import Node
internal import Synchronization
internal import UnixSignals
internal import WebClient

/// `bandera node`.
struct NodeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Run a node of a cluster, until SIGTERM or SIGINT.",
        discussion: """
            Without a configuration, the node is a cluster of its own, and prints a sign-in link. \
            Every setting can come from a variable: BANDERA__WEB__ADDRESS sets "web.address". The \
            configuration file is JSON:

              {"cluster": "acme-flags", "node": 1, "data": "data",
               "members": [{"id": 1, "region": "MX", "peer": "10.0.0.1:7101",
                            "client": "10.0.0.1:7001"}, …],
               "tls": {"ca": "ca.pem", "certificate": "node-1.pem",
                       "key": "node-1-key.pem"}}

            Optional settings: "zone", "name" and "priority" for each member, "join" (true: wait \
            until the node is added to a running cluster), "priorities" by region, "tokens", \
            "timing" (heartbeat_ms, election_ms_min, election_ms_max), "reads" (lease_ms, \
            clock_drift_permille), "compaction" (tail_entries, tail_bytes, step_entries, \
            step_bytes), "snapshots" (bytes_per_second), "listen" (peer, client), \
            "backup" (interval, keep, folder or s3, passphrase_file), \
            "client_threads" and "drills" (true: operators can inject faults, see 'bandera help \
            drill').

            Relative paths are relative to the file's folder. "members" is only used to start the \
            cluster; later changes are made with 'bandera cluster'. Logs are written to standard \
            error. SIGHUP reloads the certificates and "notifications" (the channels for alerts); \
            connections stay open.
            """
    )

    @Option(help: "The configuration file.")
    var config: String?

    @Flag(
        help: ArgumentHelp(
            "Initialize an empty data folder for a new cluster.",
            discussion:
                "Use it once, or use 'bandera cluster init' instead. Without it, a node that "
                + "lost its disk cannot start a second cluster."
        )
    )
    var initialize = false

    @Flag(help: "Check the configuration, certificates and keys, and exit. Changes nothing.")
    var check = false

    @OptionGroup var log: LogOptions

    @Flag(
        help: ArgumentHelp("Stop when the process that started the node ends.", visibility: .hidden)
    )
    var withParent = false

    func run() async throws {
        // A reload during the start must not end the process.
        signal(SIGHUP, SIG_IGN)
        // Later, the node could lack file descriptors, or find libraries that need a newer OpenSSL.
        for library in LazyLibrary.allCases { library.load() }
        let logger = try self.log.logger()
        try NodeConfiguration.rejectMisspelledVariables(beside: self.config)
        do {
            let configuration = try NodeConfiguration.load(path: self.config)
            for warning in configuration.warnings { logger.warning("\(warning)") }
            guard self.check else { return try await self.serve(configuration, logger: logger) }
            if StandaloneSetup(configuration)?.exists != false {
                try NodeCheck.run(configuration, logger: logger)
            }
            StandardStreams.output("\(self.config ?? "the configuration") is valid\n")
        } catch let error as NodeError {
            try self.log.fail("node failed", error, logger: logger)
        }
    }

    private func serve(_ configuration: NodeConfiguration, logger: Logger) async throws {
        // The first process of a container gets only the signals that it handles.
        for number in [SIGINT, SIGTERM] { signal(number) { _ in _exit(0) } }
        let standalone = StandaloneSetup(configuration)
        try standalone?.prepare()
        try NodeCheck.rejectExpiredCertificate(of: configuration, now: SystemClock.now)
        OpenFiles.raiseLimit()
        if self.withParent { ParentProcess.endsThisOne() }
        let isStartedAgain = Atomic(false)
        let process = NodeProcess {
            isStartedAgain.store(true, ordering: .relaxed)
            kill(getpid(), SIGTERM)
        }
        var environment = NodeEnvironment(process: process)
        environment.slowMilliseconds = self.log.slowMilliseconds
        let hangups = await UnixSignalsSequence(trapping: .sighup)
        let probes = try await ProbeServer.open(configuration)
        let firstStart = FirstStart(configuration: configuration)
        let start = try await FirstSteps.wait(
            configuration,
            mayInitialize: self.initialize || firstStart.isPermitted || standalone != nil,
            logger: logger
        ) { probes?.report($0) }
        let node = try await Node.start(
            start.configuration,
            mayInitialize: start.mayInitialize,
            in: environment,
            logger: logger
        )
        firstStart.complete()
        probes?.attach(node)
        let reloads = Task {
            for await _ in hangups {
                node.reloadCertificates()
                node.reloadSettings(from: self.config)
            }
        }
        defer { reloads.cancel() }
        let lastSteps = Task {
            await standalone?.greet()
            await FirstSteps.obtainVote(node.configuration, logger: logger)
        }
        defer { lastSteps.cancel() }
        logger.notice(
            "node serves",
            metadata: [
                "node": "\(node.id)",
                "version": "\(ProductVersion.text)", "build": "\(BuildKind.current.rawValue)",
                "client_port": "\(node.clientPort)", "peer_port": "\(node.peerPort)",
            ]
        )
        try await NodeService { try await node.run() }.runUntilSignal(logger: logger)
        await probes?.close()
        if isStartedAgain.load(ordering: .relaxed) { NodeProcess.startAgain() }
    }
}
