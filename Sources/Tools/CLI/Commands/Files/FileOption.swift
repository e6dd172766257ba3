internal import ArgumentParser
internal import BanderaClient
internal import Flags
internal import TimeZones

/// The files of a command.
struct FileOption: ParsableArguments {
    @Option(
        name: [.short, .long],
        help: ArgumentHelp("A YAML or JSON file; several are merged.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml", "json"])
    )
    var file: [String]

    @ArgumentParser.Flag(
        help: ArgumentHelp(
            "Also archive flags and remove segments that are not in the file, in the environments "
                + "that the file contains."
        )
    )
    var prune = false

    /// The files in a message.
    var names: String { self.file.joined(separator: ", ") }

    /// The desired state that the files describe.
    ///
    /// Only --environment can contradict a file. A variable or a profile is a default for many
    /// commands, and the file takes precedence over it.
    private func desired(
        _ session: ClusterSession,
        _ connection: ConnectionOptions
    ) async throws -> DesiredFiles {
        let environment = session.settings.environment
        var seen: Set<String> = []
        let files = try self.file.filter { seen.insert($0).inserted }.map(DeclarativeFile.read)
        func read(_ zones: [String: TimeZoneRules]) throws -> DesiredFiles {
            let states = try files.map { try DesiredState($0, in: environment, zones: zones) }
            return try DesiredFiles(zip(files, states).map { .init(path: $0.path, state: $1) })
        }
        let desired = try read([:])
        if connection.place.environment != nil, let environment {
            for part in desired.parts { try part.state.check(environment, path: part.path) }
        }
        guard !desired.merged.zoned.isEmpty else { return desired }
        var zones: [String: TimeZoneRules] = [:]
        for id in desired.merged.zoned {
            let own = desired.merged.organizations.first { $0.id == id }?.timeZone ?? ""
            zones[id] =
                own.isEmpty
                ? try await OrganizationTime.zone(of: id, in: session)
                : try OrganizationTime.named(own)
        }
        return try read(zones)
    }
}

extension FileOption {
    /// What the file asks for, what there is, and the steps from one to the other.
    struct Plan {
        let files: [DesiredFiles.Part]
        let desired: DesiredState
        let current: CurrentState
        let steps: [ApplyStep]
    }

    /// Compares the file with the cluster, and prints the warnings about it.
    func plan(
        _ session: ClusterSession,
        _ connection: ConnectionOptions
    ) async throws -> Plan {
        let files = try await self.desired(session, connection)
        let desired = files.merged
        let current = try await CurrentState(for: desired, from: session.client)
        let steps = try ApplyPlan.steps(from: current, to: desired, isPruning: self.prune)
        let warnings =
            ApplyWarnings.ignored(desired, current) + ApplyWarnings.lostFloats(desired, current)
            + ApplyWarnings.all(about: steps, from: current)
        (files.warnings + warnings).forEach(StandardStreams.warn)
        session.announce(desired)
        return Plan(files: files.parts, desired: desired, current: current, steps: steps)
    }
}

extension ClusterSession {
    /// Tells a person who reads JSON what the file is about; tables contain it.
    fileprivate func announce(_ desired: DesiredState) {
        guard self.format == .json, StandardStreams.isErrorTerminal else { return }
        StandardStreams.error("comparing the file with \(desired.subject)\n")
    }
}
