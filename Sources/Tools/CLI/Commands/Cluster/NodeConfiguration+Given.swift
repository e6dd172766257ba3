internal import Node

/// The settings of a node for commands that work beside it.
extension NodeConfiguration {
    /// The settings of `--config` and of the variables; `nil` if they configure no cluster or backups.
    static func given(_ path: String?) throws(NodeError) -> NodeConfiguration? {
        guard path != nil || Self.hasVariables else { return nil }
        let configuration = try Self.load(path: path)
        return configuration.standalone != nil && configuration.backup == nil ? nil : configuration
    }

    /// The settings for a command that changes a data folder, which must not guess that folder.
    static func required(_ path: String?) throws -> NodeConfiguration {
        guard path != nil || Self.hasVariables else {
            throw CommandFailure.usage(
                "no node is configured",
                next: "add --config, or set the node's variables, such as BANDERA__DATA"
            )
        }
        return try Self.load(path: path)
    }

    private static var hasVariables: Bool {
        Files.environment.keys.contains { $0.hasPrefix("BANDERA__") }
    }
}
