internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Declarative
internal import FlagStore
internal import Flags

/// The command `bandera segment`.
struct SegmentCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "segment",
        abstract: "Manage segments: named groups of users for targeting rules.",
        subcommands: [
            SegmentAddCommand.self, SegmentRemoveCommand.self, SegmentExcludeCommand.self, Put.self,
            Get.self, List.self,
        ]
    )

    /// The command `bandera segment put`.
    struct Put: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "put",
            abstract: "Create or update a segment. Fields that are not set keep their values.",
            discussion: """
                A user is in the segment if it lists them, or if one of its rules matches. \
                To edit some IDs, use 'bandera segment add', 'bandera segment remove' and 'bandera segment exclude'.
                """
        )

        @OptionGroup var segment: SegmentArgument

        @OptionGroup var fields: SegmentFieldOptions

        @Option(
            name: [.short, .long],
            help: ArgumentHelp(
                "A YAML or JSON file that replaces the whole segment, instead of the options for "
                    + "its fields. A text, CSV or Excel file replaces only its IDs.",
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
            guard self.file == nil || changes == SegmentChanges() else {
                throw CommandFailure.usage(
                    Texts.cannotCombine("--file", "options for the fields of the segment")
                )
            }
            let whole = self.file.map { file in
                Result {
                    let read = try DeclarativeFile.read(file)
                    return (segment: try read.segment(key), revision: read.readRevision)
                }
            }
            // The file of a list can also hold a whole segment, as any other does.
            if let file, case .failure = whole,
                IDOptions.extensions.contains(where: file.lowercased().hasSuffix)
            {
                var request = try IDOptions.request(for: key, ids: [], file: file)
                // A new segment loses no ID, even if somebody creates it at the same moment.
                request.isExclusive = self.change.basis.ifRevision != 0
                return try await request.run(self.connection, on: self.change.terms)
            }
            let replacement = try self.connection.reading { () throws(CommandFailure) in
                try CommandFailure.catching { try whole?.get() }
            }
            try await ClusterSession.run(
                self.connection,
                doing: Texts.cannot("put", "segment \(key)")
            ) { session in
                let place = try session.settings.requiredEnvironment()
                let lookup = try await session.client.segments(in: place).segments.lookup
                let known = lookup(key)?.joined(lookup)
                let wanted =
                    replacement?.segment
                    ?? changes.applied(to: known?.definition ?? SegmentDefinition(key: key))
                // Scripts also restore saved files, so this is no refusal.
                if let known, let read = replacement?.revision, read < known.revision,
                    wanted != known.definition, self.change.basis.ifRevision == nil
                {
                    StandardStreams.warn(
                        "\(known.updatedBy) changed segment \(key) after the file was read from it, and this replaces that change; "
                            + "'--if-revision \(read)' refuses such a file"
                    )
                }
                let parts = try CommandFailure.checking { () throws(FlagsError) in
                    try wanted.changes(in: place, lookup)
                }
                guard parts.count <= 1, lookup(key)?.definition.parts(lookup).isEmpty != false
                else {
                    return try await session.submit(
                        parts.isEmpty
                            ? lookup(key).map { [$0.restatement(in: place)] } ?? [] : parts,
                        to: known,
                        in: place,
                        on: self.change.terms
                    )
                }
                var mutation = Mutation(
                    "put",
                    "segment",
                    key,
                    in: place,
                    .putSegment(place, wanted)
                )
                // Today's IDs for a later time are no edit: they replace those of earlier schedules.
                let restatesIDs =
                    changes.included != nil && wanted == known?.definition
                    && self.change.waiting.at != nil
                mutation.basis = replacement == nil && !restatesIDs ? known?.revision ?? .zero : nil
                try await mutation.run(in: session, on: self.change.terms)
            }
        }
    }

    /// The command `bandera segment get`.
    struct Get: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "get",
            abstract: "Show a segment."
        )

        @OptionGroup var segment: SegmentArgument
        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            let key = self.segment.key
            let doing = Texts.cannot("show", "segment \(key)")
            try await ClusterSession.run(self.connection, doing: doing) { session in
                let environment = try session.settings.requiredEnvironment()
                let lookup = try await session.client.segments(in: environment).segments.lookup
                guard let segment = lookup(key)?.joined(lookup) else {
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
            commandName: "list",
            abstract: "List the segments of an environment.",
            discussion: "JSON fields: revision, segments (in the format of 'segment get')."
        )

        @OptionGroup var connection: ConnectionOptions

        func run() async throws {
            try await ClusterSession.run(self.connection, doing: Texts.cannot("list", "segments")) {
                session in
                let environment = try session.settings.requiredEnvironment()
                var found = try await session.client.segments(in: environment)
                found.segments = found.segments.joined
                session.answer(SegmentRendering.document(found))
            }
        }
    }
}

/// The segment that a command is about.
struct SegmentArgument: ParsableArguments {
    @Argument(
        help: ArgumentHelp("The segment's key, such as beta.", valueName: "key"),
        completion: .segments
    )
    var key: String
}
