internal import ArgumentParser
internal import FoundationEssentials

/// The declaration of a command, as the argument parser exports it.
struct CommandDescription: Decodable {
    /// An option, a flag or a positional argument.
    struct Parameter: Decodable {
        let kind: String
        let names: [Name]?
        let valueName: String?
        let abstract: String?
        let discussion: String?
        let defaultValue: String?
        let allValues: [String]?
        let isOptional: Bool
        let isRepeating: Bool
        let shouldDisplay: Bool

        var isPositional: Bool { self.kind == "positional" }

        /// The names of an option, with their hyphens.
        var spellings: [String] {
            (self.names ?? []).map { ($0.kind == "long" ? "--" : "-") + $0.name }
        }

        /// The description, the possible values and the default.
        var sentences: [String] {
            let saysRepeating = self.abstract?.contains("be repeated") == true
            let sentences: [String?] = [
                self.abstract, self.discussion,
                self.allValues.flatMap {
                    $0.isEmpty ? nil : "Values: \($0.joined(separator: ", "))."
                },
                self.defaultValue.flatMap { $0.isEmpty ? nil : "Default: \($0)." },
                self.isRepeating && !saysRepeating ? "Can be repeated." : nil,
            ]
            return sentences.compactMap(\.self)
        }
    }

    /// One spelling of an option.
    struct Name: Decodable {
        let kind: String
        let name: String
    }

    private struct Export: Decodable {
        let command: CommandDescription
    }

    let commandName: String
    let abstract: String?
    private(set) var discussion: String?
    private let shouldDisplay: Bool?
    private let arguments: [Parameter]?
    private var subcommands: [CommandDescription]?

    /// The parameters that the help shows.
    var parameters: [Parameter] { (self.arguments ?? []).filter(\.shouldDisplay) }

    /// The subcommands that the help shows.
    var children: [CommandDescription] {
        (self.subcommands ?? []).filter { $0.shouldDisplay != false && $0.commandName != "help" }
    }

    /// The whole program, with the examples of its commands.
    static func program() throws -> CommandDescription {
        try self.of(Bandera.self).withExamples(at: [])
    }

    private func withExamples(at path: [String]) -> CommandDescription {
        var command = self
        let examples = CommandExamples.lines(of: path, beside: self.discussion ?? "").map {
            "  " + $0
        }
        let paragraphs = [self.discussion ?? "", examples.joined(separator: "\n")].filter {
            !$0.isEmpty
        }
        command.discussion = paragraphs.isEmpty ? nil : paragraphs.joined(separator: "\n\n")
        command.subcommands = self.subcommands?.map { $0.withExamples(at: path + [$0.commandName]) }
        return command
    }

    /// A command and its subcommands.
    static func of(_ command: any ParsableCommand.Type) throws -> CommandDescription {
        try JSONDecoder().decode(Export.self, from: Data(command._dumpHelp().utf8)).command
    }
}
