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

    /// Refuses a setting with too few underscores: without it, the node would be a new cluster of its own.
    static func rejectMisspelledVariables(beside path: String?) throws(CommandFailure) {
        guard path == nil || Self.hasVariables else { return }
        let parts = ["BACKUP", "EVENTS", "GROUP", "LISTEN", "PROBES", "TLS", "WEB"]
        for name in Files.environment.keys.sorted() {
            let part = parts.first { name.hasPrefix("BANDERA_\($0)_") }
            // Kubernetes sets variables such as BANDERA_WEB_PORT for a service named bandera-web.
            let isForeign =
                name == "BANDERA_WEB_TOKEN"
                || !name.contains("__") && (name.contains("_PORT") || name.contains("_SERVICE_"))
            guard ["BANDERA_DATA", "BANDERA_HOST"].contains(name) || part != nil && !isForeign
            else { continue }
            let start = part.map { "\($0)__" } ?? ""
            let rest = name.dropFirst("BANDERA_\(part ?? "")".count).drop { $0 == "_" }
            throw .usage(
                "the variable \(name) is no setting",
                next: "write BANDERA__\(start)\(rest), with two underscores between its parts"
            )
        }
    }

    private static var hasVariables: Bool {
        Files.environment.keys.contains { $0.hasPrefix("BANDERA__") }
    }
}
