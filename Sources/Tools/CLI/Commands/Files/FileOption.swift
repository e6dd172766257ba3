internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import TimeZones

/// The files of a command.
struct FileOption: ParsableArguments {
    static var help: ArgumentHelp {
        ArgumentHelp(
            "A YAML or JSON file, a folder of such files, or - for standard input; several are merged.",
            valueName: "file"
        )
    }

    @Option(
        name: [.short, .long],
        help: FileOption.help,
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
        let files = try DeclarativeFile.readAll(self.file)
        func read(_ zones: [String: TimeZoneRules]) throws -> DesiredFiles {
            try DesiredFiles(files) { file throws(CommandFailure) in
                try DesiredState(file, in: environment, zones: zones)
            }
        }
        let desired = try read([:])
        if connection.place.environment != nil, let environment {
            for part in desired.parts { try part.state.check(environment, path: part.path) }
        }
        guard !desired.merged.zoned.isEmpty else { return desired }
        var zones: [String: TimeZoneRules] = [:]
        for id in desired.merged.zoned {
            let own = desired.merged.organizations.first { $0.id == id }?.timeZone ?? ""
            if own.isEmpty { try await session.requireTimeZone(of: id) }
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
        /// The warnings, which are already printed.
        let warnings: [String]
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
            files.warnings + ApplyWarnings.missing(in: steps, from: current)
            + ApplyWarnings.ignored(desired, current) + ApplyWarnings.lostFloats(desired, current)
            + ApplyWarnings.all(about: steps, from: current)
        warnings.forEach(StandardStreams.warn)
        session.announce(desired)
        return Plan(
            files: files.parts,
            desired: desired,
            current: current,
            steps: steps,
            warnings: warnings
        )
    }
}

extension ClusterSession {
    /// Refuses credentials that cannot read an organization's time zone: dates would be read in UTC.
    fileprivate func requireTimeZone(of organization: String) async throws {
        let authority = try await self.client.whoAmI().authority
        guard !authority.permits(.readTenancy, organization: organization) else { return }
        throw CommandFailure(
            .unauthorized,
            "the file has dates without an offset, and these credentials cannot read the time "
                + "zone of \(organization)",
            next: "write dates with an offset, such as 2026-12-24T00:00:00-06:00"
        )
    }

    /// Tells a person who reads JSON what the file is about; tables contain it.
    fileprivate func announce(_ desired: DesiredState) {
        guard self.format == .json, StandardStreams.isErrorTerminal else { return }
        StandardStreams.error("comparing the file with \(desired.subject)\n")
    }
}
