internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import Flags
internal import Synchronization

/// The settings, the client and the output format of a command that connects to a cluster.
struct ClusterSession: Sendable {
    let settings: ConnectionSettings
    let client: AdministrationClient
    let format: OutputFormat
    /// The environment of --environment; a default one does not count.
    var typedEnvironment: EnvironmentID?
    /// A JSON object whose members are added to the answer; empty for none.
    var addedJSON = ""

    /// Takes the settings from options, environment and profile, connects, and runs `body`.
    ///
    /// Errors of the client become a ``CommandFailure`` that starts with `what`.
    static func run(
        _ options: some ConnectionSource,
        doing what: String,
        about subject: CommandSubject = .cluster,
        limiting limit: TimeLimit = .command,
        _ body: (ClusterSession) async throws -> Void
    ) async throws {
        let settings = try options.settings(environment: Files.environment, read: Files.read)
            .about(subject)
        Interruption.endsProgram()
        Invocation.current.isWide.store(settings.isWide, ordering: .relaxed)
        Invocation.current.environment.withLock { $0 = settings.environment }
        SecretWarnings.check(settings.credentials)
        if limit == .command || limit == .bulk && options.given.timeout != nil {
            CommandClock.start(settings.timeout)
        } else {
            CommandClock.stop()
        }
        do {
            var configuration = try settings.administration()
            let memory = Self.configure(&configuration, for: settings)
            let client = try AdministrationClient(configuration)
            defer { client.shutdown() }
            let session = ClusterSession(
                settings: settings,
                client: client,
                format: OutputFormat.chosen(settings.output),
                typedEnvironment: options.narrowing("", in: settings)
            )
            try await body(session)
            if let memory, let topology = await client.knownTopology() {
                memory.store(topology, now: SystemClock.now)
            }
            if let memory, let writes = client.releaseSession() {
                memory.session.store(writes, now: SystemClock.now)
            }
            await SecretWarnings.announceExpiry(in: session)
        } catch let failure as CommandFailure {
            failure.printProblems(settings.output)
            throw failure
        } catch let error as FileFailure {
            let failure = CommandFailure(error)
            failure.printProblems(settings.output)
            throw failure
        } catch let error as BanderaError {
            throw CommandFailure(error, doing: what)
        }
    }

    /// Lets a client choose its node, keep the command's time and print its warnings.
    ///
    /// - Returns: the memory of the cluster's nodes, if one is used.
    @discardableResult
    static func configure(
        _ configuration: inout AdministrationConfiguration,
        for settings: ConnectionSettings
    ) -> NodeMemory? {
        configuration.localNode = Invocation.current.sandbox?.node
        configuration.deadline = { CommandClock.deadline }
        configuration.report = { StandardStreams.warn($0.message) }
        configuration.reportStale = { StaleWarning.tell(of: $0) }
        configuration.reportWaiting = { findings in
            guard StandardStreams.isErrorTerminal, CommandClock.deadline != nil else { return }
            StandardStreams.warn("\(findings); trying again until the timeout")
        }
        configuration.choice = settings.choice
        guard configuration.choice == .nearest, let folder = Files.stateFolder else { return nil }
        let memory = NodeMemory(settings, in: "\(folder)/nodes", now: SystemClock.now)
        configuration.topology = memory.topology
        configuration.takeSession = { memory.session.take(now: SystemClock.now) }
        return memory
    }

    /// Refuses what the nodes would not refuse: a trial, or what they answer in part.
    func require(_ action: AccessAction) async throws(BanderaError) {
        try await self.client.require(action)
    }

    /// Prints the answer of the command, with `stale` if any part of it is.
    func answer(_ document: Document, in format: OutputFormat? = nil) {
        var document = document
        if !self.addedJSON.isEmpty, document.json.hasPrefix("{\"") {
            let json = "\(self.addedJSON.dropLast()),\(document.json.dropFirst())"
            document = Document(text: document.text, jsonText: json)
        }
        let marked = self.client.staleAnswerCount > 0 ? document.markedStale() : document
        StandardStreams.output(marked.rendered(format ?? self.format))
    }
}

extension AdministrationClient {
    /// Refuses a caller who has no right to an action.
    func require(_ action: AccessAction) async throws(BanderaError) {
        let caller = try await self.whoAmI()
        guard !caller.authority.permits(action) else { return }
        var error = BanderaError(
            .unauthorized,
            "\(caller.actor) has the role \(caller.authority.role.rawValue); this requires the role "
                + action.leastRole.rawValue
        )
        error.status = Status(code: .permissionDenied)
        throw error
    }
}

extension OutputFormat {
    /// The requested format, or the default: a table on a terminal, otherwise JSON.
    static func chosen(_ asked: OutputFormat?) -> OutputFormat {
        asked ?? (StandardStreams.isOutputTerminal ? .table : .json)
    }
}
