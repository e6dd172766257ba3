internal import ArgumentParser

/// A command or a group, with the words that lead to it.
struct CommandPath {
    private(set) var command: any ParsableCommand.Type = Bandera.self
    /// Without the name of the program.
    private(set) var names: [String] = []

    var name: String { self.names.last ?? "" }

    /// The words as they are typed.
    var text: String { (["bandera"] + self.names).joined(separator: " ") }

    var isGroup: Bool { !self.command.configuration.subcommands.isEmpty }

    /// The command that these words run; `nil` for a group without a default.
    var runnable: (any ParsableCommand.Type)? {
        self.isGroup ? self.command.configuration.defaultSubcommand : self.command
    }

    var children: [CommandPath] { self.command.configuration.subcommands.map(self.appending) }

    /// The subcommand with this name or alias.
    func child(_ word: String) -> CommandPath? {
        self.command.configuration.subcommands
            .first { $0._commandName == word || $0.configuration.aliases.contains(word) }
            .map(self.appending)
    }

    /// Parses the arguments that follow its words.
    func parse(_ arguments: [String]) async throws -> any ParsableCommand {
        guard let asynchronous = self.command as? any AsyncParsableCommand.Type else {
            return try self.command.parseAsRoot(arguments)
        }
        return try await asynchronous.asyncParseAsRoot(arguments)
    }

    private func appending(_ command: any ParsableCommand.Type) -> CommandPath {
        CommandPath(command: command, names: self.names + [command._commandName])
    }
}

extension CommandPath {
    /// The command or the group that the first arguments name.
    init(leading arguments: some Sequence<String>) {
        self.init()
        for word in arguments {
            guard let child = self.child(word) else { return }
            self = child
        }
    }
}
