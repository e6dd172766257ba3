internal import ArgumentParser
internal import FlagStore
internal import Flags
internal import Node

/// The command `bandera version`.
struct VersionCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version",
        abstract: "Show the version, commit, kind of build, format levels and protocol of bandera.",
        discussion: """
            Only programs from a package contain their commit.

            JSON fields: program, version, commit, build, format_level_min, format_level_max, protocol.
            """
    )

    @OptionGroup var output: OutputOptions

    func run() throws {
        let format = try self.output.format()
        StandardStreams.output(ProgramVersion.document.rendered(format))
        if format == .table { StandardStreams.error(ProgramVersion.details) }
    }
}

/// The version of the program.
enum ProgramVersion {
    static let text = ProductVersion.text

    /// The lines after the version, for standard error: scripts expect one line of output.
    static var details: String {
        """
        commit: \(ProductVersion.commit ?? "unknown (not built by cluster/package)")
        build: \(BuildKind.current.rawValue)
        format levels: \(FormatLevel.first) to \(FormatLevel.newest)
        protocol: \(ProductVersion.wireProtocol)

        """
    }

    /// The version, with all details in JSON.
    static var document: Document { Document(text: "bandera \(Self.text)", json: Self.value) }

    /// All details.
    static var value: Value {
        .document([
            "program": .string("bandera"),
            "version": .string(Self.text),
            "commit": ProductVersion.commit.map { .string($0) } ?? .null,
            "build": .string(BuildKind.current.rawValue),
            "format_level_min": .whole(FormatLevel.first),
            "format_level_max": .whole(FormatLevel.newest),
            "protocol": .string(ProductVersion.wireProtocol),
        ])
    }
}
