internal import ArgumentParser
internal import BanderaClient
internal import Flags
internal import TimeZones

/// The file of a command.
struct FileOption: ParsableArguments {
    @Option(
        name: [.short, .long],
        help: ArgumentHelp("A YAML or JSON file.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml", "json"])
    )
    var file: String

    @ArgumentParser.Flag(
        help: ArgumentHelp(
            "Also archive flags and remove segments that are not in the file, in the environments "
                + "that the file contains."
        )
    )
    var prune = false

    /// The desired state that the file describes.
    ///
    /// Only --environment can contradict the file. A variable or a profile is a default for many
    /// commands, and the file takes precedence over it.
    private func desired(
        _ session: ClusterSession,
        _ connection: ConnectionOptions
    ) async throws -> DesiredState {
        let environment = session.settings.environment
        let file = try DeclarativeFile.read(self.file)
        let desired = try DesiredState(file, in: environment)
        if connection.place.environment != nil, let environment {
            try desired.check(environment, path: self.file)
        }
        guard !desired.zoned.isEmpty else { return desired }
        var zones: [String: TimeZoneRules] = [:]
        for id in desired.zoned {
            let own = desired.organizations.first { $0.id == id }?.timeZone ?? ""
            zones[id] =
                own.isEmpty
                ? try await OrganizationTime.zone(of: id, in: session)
                : try OrganizationTime.named(own)
        }
        return try DesiredState(file, in: environment, zones: zones)
    }
}

extension FileOption {
    /// What the file asks for, what there is, and the steps from one to the other.
    struct Plan {
        let desired: DesiredState
        let current: CurrentState
        let steps: [ApplyStep]
    }

    /// Compares the file with the cluster, and prints the warnings about it.
    func plan(
        _ session: ClusterSession,
        _ connection: ConnectionOptions
    ) async throws -> Plan {
        let desired = try await self.desired(session, connection)
        let current = try await CurrentState(for: desired, from: session.client)
        let steps = try ApplyPlan.steps(from: current, to: desired, isPruning: self.prune)
        let warnings =
            ApplyWarnings.ignored(desired, current) + ApplyWarnings.lostFloats(desired, current)
            + ApplyWarnings.all(about: steps, from: current)
        warnings.forEach(StandardStreams.warn)
        session.announce(desired)
        return Plan(desired: desired, current: current, steps: steps)
    }
}

extension ClusterSession {
    /// Tells a person who reads JSON what the file is about; tables contain it.
    fileprivate func announce(_ desired: DesiredState) {
        guard self.format == .json, StandardStreams.isErrorTerminal else { return }
        StandardStreams.error("comparing the file with \(desired.subject)\n")
    }
}
