internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Operations

/// The command `bandera cluster health`.
struct ClusterHealthCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "health",
        abstract: "Check the cluster's leader, nodes, links, disks, certificates and backups.",
        discussion: """
            Also checks clocks, timing, notification channels and the storage of raw events. A cluster without scheduled \
            backups passes, and the check says so.

            For this command, -o also accepts text (the same as table), nagios and prometheus.

            Exit status: 0 if all checks pass, 1 if a check fails, 5 if no node answers. With -o \
            nagios: 0 ok, 1 warning, 2 critical, 3 unknown. With -o prometheus: 0, because the \
            result is in the metrics.

            JSON fields: status, checks (name, status, message).
            """
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let format = try self.format()
        var connection = self.connection
        connection.place.output = OutputFormat.table.rawValue
        do {
            try await ClusterSession.run(
                connection,
                doing: Texts.cannot("check", "the cluster's health"),
                about: .node
            ) { session in
                let status = try await session.client.status()
                let health = ClusterHealthResponse(
                    status,
                    expiries: await session.certificateExpiries(status),
                    channels: await session.notificationChannels(),
                    relays: try? await session.client.call(RelaysRequest()),
                    now: status.clusterTime ?? SystemClock.now
                )
                let exit: ExitStatus = health.status == .ok ? .success : .failed
                try Self.finish(health, of: status.nodes, in: format, status: exit)
            }
        } catch let failure as CommandFailure {
            guard format == .nagios || format == .prometheus || failure.status == .unavailable
            else { throw failure }
            let level: HealthLevel = failure.status == .unavailable ? .critical : .unknown
            let check = HealthFinding(name: "connection", status: level, message: failure.what)
            try Self.finish(
                ClusterHealthResponse([check]),
                of: [],
                in: format,
                status: failure.status
            )
        }
    }

    private func format() throws(CommandFailure) -> HealthFormat {
        guard let name = self.connection.place.output else {
            let settings = try self.connection.settings(
                environment: Files.environment,
                read: Files.read
            )
            return OutputFormat.chosen(settings.output) == .json ? .json : .table
        }
        guard let format = HealthFormat(rawValue: name) else {
            throw .usage(
                Texts.invalidChoice(name, option: "--output", HealthFormat.allCases.map(\.rawValue))
            )
        }
        return format
    }

    /// Prints the result, and ends the command if it must report a failure.
    private static func finish(
        _ health: ClusterHealthResponse,
        of nodes: [NodeStatus],
        in format: HealthFormat,
        status: ExitStatus
    ) throws {
        StandardStreams.output(HealthRendering.text(health, of: nodes, in: format))
        guard status != .success, format != .prometheus else { return }
        throw SilentExit(
            status: format == .nagios ? ExitStatus(rawValue: health.status.code) ?? .failed : status
        )
    }
}
