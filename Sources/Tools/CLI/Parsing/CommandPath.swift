internal import ArgumentParser

/// A command or a group, with the words that lead to it.
struct CommandPath {
    private(set) var command: any ParsableCommand.Type = Bandera.self
    /// Without the name of the program.
    private(set) var names: [String] = []

    var name: String { self.names.last ?? "" }

    /// The words as they are typed.
    var text: String { (["bandera"] + self.names).joined(separator: " ") }

    var children: [CommandPath] {
        self.command.configuration.subcommands.map {
            CommandPath(command: $0, names: self.names + [$0._commandName])
        }
    }

    /// The subcommand with this name or alias.
    func child(_ word: String) -> CommandPath? {
        self.children.first { $0.name == word || $0.command.configuration.aliases.contains(word) }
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
