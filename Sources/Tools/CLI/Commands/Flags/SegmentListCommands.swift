internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Changes
internal import FlagStore
internal import Flags
internal import Spreadsheets

/// The command `bandera segment add`.
struct SegmentAddCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add IDs to a segment, which is created if necessary.",
        discussion: """
            A segment holds up to \(FlagsLimits.listedEntriesMax) IDs. Companies and plans can also be given by name.

            JSON fields: summary, and those of 'bandera undo'.
            """
    )

    @OptionGroup var list: IDOptions

    @Option(
        help: ArgumentHelp(
            "For a new segment, the attribute that the IDs are values of, such as company or email (default: the user).",
            valueName: "attribute"
        )
    )
    var attribute = ""

    @ArgumentParser.Flag(help: "Also remove all other IDs.")
    var only = false

    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard !self.list.isEmpty else {
            throw CommandFailure.usage(
                "name some IDs, or a file with --file",
                next: "for a segment with rules, use 'bandera segment put'"
            )
        }
        var request = try self.list.request()
        (request.attribute, request.isExclusive) = (self.attribute, self.only)
        try await request.run(self.connection, on: self.change.terms)
    }
}

/// The command `bandera segment remove`.
struct SegmentRemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract:
            "Remove IDs from a segment; without any, remove the segment, if no rule refers to it.",
        aliases: ["rm"]
    )

    @OptionGroup var list: IDOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let (key, terms) = (self.list.segment.key, self.change.terms)
        guard self.list.isEmpty else {
            var request = try self.list.request()
            request.isRemoval = true
            return try await request.run(self.connection, on: terms)
        }
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("remove", "segment \(key)")
        ) { session in
            let place = try session.settings.requiredEnvironment()
            let command = Command.removeSegment(place, key: key)
            let lookup = try await session.client.segments(in: place).segments.lookup
            if let known = lookup(key), case let parts = known.partRemovals(in: place, lookup),
                !parts.isEmpty
            {
                let all = [ChangePart(command, basedOn: known.revision)] + parts
                return try await session.submit(all, to: known.joined(lookup), in: place, on: terms)
            }
            try await Mutation("remove", "segment", key, in: place, command).run(
                in: session,
                on: terms
            )
        }
    }
}

/// The command `bandera segment exclude`.
struct SegmentExcludeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exclude",
        abstract: "Keep IDs out of a segment, whatever its list and its rules say.",
        discussion: "Other exclusions stay. To end one, use 'bandera segment add'."
    )

    @OptionGroup var list: IDOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        guard !self.list.isEmpty else {
            throw CommandFailure.usage("name some IDs, or a file with --file")
        }
        var request = try self.list.request()
        request.excludes = true
        try await request.run(self.connection, on: self.change.terms)
    }
}

/// A segment, and IDs that are typed or in a file.
struct IDOptions: ParsableArguments {
    /// The endings of files that can only be lists.
    static let extensions = [".txt", ".csv", ".tsv", ".xlsx", ".xls", ".ods"]

    @OptionGroup var segment: SegmentArgument

    @Argument(help: ArgumentHelp("IDs, such as ana luis.", valueName: "id"))
    var ids: [String] = []

    @Option(help: ArgumentHelp("The same, as an option.", valueName: "id[,…]"))
    var include: [String] = []

    @Option(
        name: [.short, .long],
        help: ArgumentHelp(
            "A text, CSV, JSON or Excel file with IDs; - for standard input.",
            valueName: "file"
        ),
        completion: .file()
    )
    var file: String?

    @Option(
        help: ArgumentHelp(
            "The heading of the file's column with the IDs, if it is not a usual one.",
            valueName: "heading"
        )
    )
    var column = ""

    var isEmpty: Bool { self.ids.isEmpty && self.include.isEmpty && self.file == nil }

    /// The request that adds them.
    func request() throws(CommandFailure) -> EditSegmentRequest {
        let ids = (self.ids + self.include).flatMap {
            $0.split { ",;".contains($0) || $0.isNewline }.map(\.trimmed)
        }.filter { !$0.isEmpty }
        if let name = ids.first(where: { id in
            Self.extensions.contains(where: id.lowercased().hasSuffix)
                && (Files.exist(id) || id.hasPrefix("@"))
        }) {
            throw .usage(
                "'\(Table.printable(name))' is a file, not an ID",
                next: "name it with --file"
            )
        }
        var request = try Self.request(for: self.segment.key, ids: ids, file: self.file)
        request.column = self.column
        return request
    }

    /// The request that adds IDs and those of a file; the cluster reads the file, because it knows the segment's attribute.
    static func request(
        for key: String,
        ids: [String],
        file: String?
    ) throws(CommandFailure) -> EditSegmentRequest {
        var request = EditSegmentRequest(
            organization: "",
            environment: "",
            key: key,
            ids: ids,
            terms: ChangeTerms()
        )
        guard let file else { return request }
        guard
            let bytes = file == "-"
                ? try Files.readInput(bytesMax: SheetLimits.bytesMax) : try Files.read(file)
        else {
            throw .unreadable(file, "the file does not exist")
        }
        guard !bytes.isEmpty else {
            throw .unreadable(file == "-" ? Files.inputName : file, "the file is empty")
        }
        request.file = bytes
        return request
    }
}

extension EditSegmentRequest {
    /// Makes the edit in the environment of some options, and prints the result.
    func run(_ connection: ConnectionOptions, on terms: CommandTerms) async throws {
        let doing = Texts.cannot("change", "segment \(self.key)")
        try await ClusterSession.run(connection, doing: doing, limiting: .bulk) { session in
            let place = try session.settings.requiredEnvironment()
            // Nodes before 0.5 ignore the revision.
            if terms.basedOn != nil {
                let lookup = try await session.client.segments(in: place).segments.lookup
                try lookup(self.key)?.joined(lookup).check(against: terms)
            }
            var (request, terms) = (self, terms)
            (request.organization, request.environment) = (place.organization, place.environment)
            // The loss is what a removal asks for.
            if self.isRemoval || self.excludes { terms.asksBeforeLoss = false }
            try await request.submit(in: session, on: terms)
        }
    }
}

extension ClusterSession {
    /// Changes a segment and its parts as one.
    func submit(
        _ parts: [ChangePart],
        to known: Segment?,
        in place: EnvironmentID,
        on terms: CommandTerms
    ) async throws {
        try known?.check(against: terms)
        try await ChangeRequest(
            organization: place.organization,
            changes: parts.map(WriteRequest.init),
            terms: ChangeTerms()
        )
        .submit(in: self, on: terms)
    }
}

extension Segment {
    /// Refuses a change that is based on an earlier revision.
    fileprivate func check(against terms: CommandTerms) throws(CommandFailure) {
        guard let basis = terms.basedOn, self.revision > basis else { return }
        let problem =
            basis == .zero
            ? "exists already" : "was changed at revision \(self.revision), after revision \(basis)"
        throw CommandFailure(.failed, code: .stale, "segment \(self.key) \(problem)")
    }
}
