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

    /// Refuses a setting with one underscore too few: without it, the node would be a new cluster of its own.
    static func rejectMisspelledVariables(beside path: String?) throws(CommandFailure) {
        guard path == nil || Self.hasVariables else { return }
        let parts = ["BACKUP", "GROUP", "LISTEN", "PROBES", "TLS", "WEB"]
        let misspelled = Files.environment.keys.filter { name in
            ["BANDERA_DATA", "BANDERA_HOST"].contains(name)
                || parts.contains { name.hasPrefix("BANDERA_\($0)__") }
        }
        guard let name = misspelled.min() else { return }
        throw .usage(
            "the variable \(name) is no setting",
            next: "write BANDERA_\(name.dropFirst("BANDERA".count)), with two underscores"
        )
    }

    private static var hasVariables: Bool {
        Files.environment.keys.contains { $0.hasPrefix("BANDERA__") }
    }
}
