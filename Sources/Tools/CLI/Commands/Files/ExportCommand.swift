internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera export`.
struct ExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Export the flags and segments of an environment as a file for 'bandera apply'.",
        discussion: """
            The format is YAML, or JSON with -o json. Archived flags are not included. The file \
            contains the revision that it was exported at. If others change an object after that, \
            'bandera apply' reports it and does not change it back.

              bandera export > flags.yaml
            """
    )

    @ArgumentParser.Flag(
        help: "Export the whole organization: all environments, plans and companies."
    )
    var all = false

    @ArgumentParser.Flag(
        help:
            "Add the compiled regular expressions that the Node, Python and Go SDKs need. Prints JSON."
    )
    var compiled = false

    @Option(
        name: .customLong("flag"),
        help: ArgumentHelp(
            "Export only this flag, with the prerequisites and segments that it needs. May be repeated.",
            valueName: "key"
        )
    )
    var flags: [String] = []

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard !self.all || self.flags.isEmpty else {
            throw CommandFailure.usage("--all and --flag cannot be used together")
        }
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("export", "flags"),
            limiting: .bulk
        ) {
            session in
            let environment = try session.settings.requiredEnvironment()
            var state = CurrentState()
            if self.all {
                let owner = environment.organization
                let tenancy = try await session.client.tenancy(organization: owner)
                state.read(at: tenancy.revision)
                for item in tenancy.organizations { state.organizations[item.id] = item }
                for item in tenancy.environments {
                    state.environments[item.id] = item
                    try await state.load(item.id, from: session.client)
                }
                for item in tenancy.plans { state.plans[item.id] = item }
                for item in try await session.client.companies(of: owner) {
                    state.companies[item.id] = item
                }
            } else {
                try await state.load(environment, from: session.client)
            }
            if !self.flags.isEmpty {
                try state.keep(self.flags.map { FlagKey($0) }, in: environment)
            }
            try await state.loadExperiments(from: session.client)
            state.exportWarnings.forEach(StandardStreams.warn)
            let origin = try await self.origin(
                of: environment,
                at: state.revision ?? .zero,
                in: session
            )
            var document = ExportDocument.value(state, environment: environment, from: origin)
            if self.compiled { document = ExportDocument.withPrograms(document) }
            // YAML is the default also when the output is not a terminal: people edit the file.
            let isJSON = session.settings.output == .json || self.compiled
            // Without the member `stale`, which `apply` would refuse.
            StandardStreams.output(
                ExportDocument.document(document).rendered(isJSON ? .json : .table)
            )
        }
    }

    /// The origin of the export; `nil` for an SDK's credentials, which cannot read the history.
    private func origin(
        of environment: EnvironmentID,
        at revision: Revision,
        in session: ClusterSession
    ) async throws -> ExportOrigin? {
        let cluster = try? await session.client.status().cluster
        if cluster == nil {
            let authority = try await session.client.whoAmI().authority
            guard authority.permits(.readHistory, in: environment) else { return nil }
        }
        let name = self.all ? environment.organization : environment.description
        return ExportOrigin(
            cluster: cluster ?? "",
            revision: revision,
            source: ExportOrigin.fingerprint(name)
        )
    }
}
