internal import ArgumentParser
internal import BanderaClient

/// The node of a command.
struct NodeArgument: ParsableArguments {
    @Argument(help: ArgumentHelp("The node ID.", valueName: "id"))
    var id: UInt64

    /// The id, checked.
    func checked() throws(CommandFailure) -> UInt64 { try Self.checked(self.id) }

    static func checked(_ id: UInt64) throws(CommandFailure) -> UInt64 {
        guard id > 0 else { throw .usage(Texts.invalidNode("\(id)")) }
        return id
    }
}
