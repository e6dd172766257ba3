internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import Flags

/// The command `bandera segment`.
struct SegmentCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "segment",
        abstract: "Manage segments: named groups of users for targeting rules.",
        subcommands: [Put.self, Get.self, List.self, Remove.self]
    )

    /// The command `bandera segment put`.
    struct Put: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create or update a segment. Fields that are not set keep their values.",
            discussion: """
                A rule is a list of clauses. A user is in the segment if all clauses of at least \
                one rule match:

                  bandera segment put beta --include ana,luis --rule \\
                    '[{"attribute":"plan","operator":"in","values":["ENTERPRISE"]}]'
                """
        )

        @OptionGroup var segment: SegmentArgument

        @OptionGroup var fields: SegmentFieldOptions

        @Option(
            name: [.short, .long],
            help: ArgumentHelp(
                "A YAML or JSON file that replaces the whole segment, instead of the options for "
                    + "its fields.",
                valueName: "file"
            ),
            completion: .file(extensions: ["yaml", "yml", "json"])
        )
        var file: String?

        @OptionGroup var change: ChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let key = self.segment.key
            let changes = try self.fields.changes()
            let replacement = try self.connection.reading { () throws(CommandFailure) in
                try self.replacement(changes)
            }
            try await Mutation.run(
                self.connection,
                doing: Texts.cannot("put", "segment \(key)"),
                on: self.change.terms
            ) { session in
                let environment = try session.settings.requiredEnvironment()
                let (definition, basis) =
                    if let replacement {
                        (replacement, nil as Revision?)
                    } else {
                        try await self.changed(by: changes, in: environment, session)
                    }
                let command = Command.putSegment(environment, definition)
                var mutation = Mutation("put", "segment", key, in: environment, command)
                mutation.basis = basis
                return mutation
            }
        }

        /// The segment in the file; `nil` if there is no file.
        private func replacement(
            _ changes: SegmentChanges
        ) throws(CommandFailure) -> SegmentDefinition? {
            guard let file else { return nil }
            guard changes == SegmentChanges() else {
                throw .usage(Texts.cannotCombine("--file", "options for the fields of the segment"))
            }
            return try CommandFailure.catching {
                try DeclarativeFile.read(file).segment(self.segment.key)
            }
        }

        /// The current segment, or a new one, with the changes; and the revision that it had.
        private func changed(
            by changes: SegmentChanges,
            in environment: EnvironmentID,
            _ session: ClusterSession
        ) async throws -> (SegmentDefinition, Revision?) {
            let key = self.segment.key
            let known = try await session.client.segments(in: environment).segments
                .first { $0.key == key }
            let definition = changes.applied(to: known?.definition ?? SegmentDefinition(key: key))
            do throws(FlagsError) {
                try definition.validate()
            } catch {
                throw CommandFailure.usage(error.message)
            }
            return (definition, known?.revision ?? .zero)
        }
    }

    /// The command `bandera segment get`.
    struct Get: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show a segment.")

        @OptionGroup var segment: SegmentArgument
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let key = self.segment.key
            let doing = Texts.cannot("show", "segment \(key)")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                let environment = try session.settings.requiredEnvironment()
                let found = try await session.client.segments(in: environment).segments
                guard let segment = found.first(where: { $0.key == key }) else {
                    throw CommandFailure(
                        .failed,
                        code: .notFound,
                        "segment \(key) does not exist in \(environment.description)",
                        next: "'bandera segment list' lists the segments of an environment"
                    )
                }
                session.answer(SegmentRendering.document(segment))
            }
        }
    }

    /// The command `bandera segment list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the segments of an environment.",
            discussion: "JSON fields: revision, segments (in the format of 'segment get')."
        )

        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "segments")) {
                session in
                let environment = try session.settings.requiredEnvironment()
                let found = try await session.client.segments(in: environment)
                session.answer(SegmentRendering.document(found))
            }
        }
    }

    /// The command `bandera segment remove`.
    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Remove a segment. No rule may refer to it.",
            aliases: ["rm"]
        )

        @OptionGroup var segment: SegmentArgument
        @OptionGroup var change: ChangeOptions
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let key = self.segment.key
            try await Mutation.run(
                self.connection,
                doing: Texts.cannot("remove", "segment \(key)"),
                on: self.change.terms
            ) { session in
                let environment = try session.settings.requiredEnvironment()
                let command = Command.removeSegment(environment, key: key)
                return Mutation("remove", "segment", key, in: environment, command)
            }
        }
    }
}

/// The segment that a command is about.
struct SegmentArgument: ParsableArguments {
    @Argument(help: ArgumentHelp("The segment's key, such as beta.", valueName: "key"))
    var key: String
}
