internal import ArgumentParser
internal import Flags
internal import FoundationEssentials
internal import LocalCluster

/// The options that say where the files of this machine's node are.
struct NodeFolderOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The folder for the node's configuration, keys and data (default: "
                + "~/.local/state/bandera/node).",
            valueName: "folder"
        ),
        completion: .directory
    )
    var directory: String?

    @ArgumentParser.Flag(
        help: "Use the package's systemd unit, with /etc/bandera and /var/lib/bandera."
    )
    var systemd = false

    func folder() throws(CommandFailure) -> NodeFolder {
        guard !self.systemd else {
            guard self.directory == nil else {
                throw .usage(Texts.cannotCombine("--directory", "--systemd"))
            }
            return .ofService
        }
        guard let path = self.directory ?? Files.stateFolder.map({ "\($0)/node" }), !path.isEmpty
        else { throw .usage("there is no home folder for the node's files; set --directory") }
        let base = path.hasPrefix("/") ? "" : "\(FileManager.default.currentDirectoryPath)/"
        return NodeFolder(path: base + path)
    }
}

/// The options that say where other machines reach this machine's node.
struct NodePlaceOptions: ParsableArguments {
    @Option(help: "The name or IP address at which other nodes and clients reach this machine.")
    var host: String

    @Option(help: "The region of this machine, such as MX.")
    var region: String

    @Option(help: "The client port. Peers use this port + 100, HTTP + 200, and joins + 300.")
    var port = 7_001

    func place() throws(CommandFailure) -> NodePlace {
        try NodePlace(host: self.host, port: self.port, region: self.region)
    }
}

/// The option of commands that create join tokens.
struct JoinTokenOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "How long the join tokens are valid; at most a day.",
            valueName: "duration"
        )
    )
    var expires = "60m"

    func lifetime() throws(CommandFailure) -> Duration {
        try DurationText.checked(self.expires, from: "--expires")
    }

    /// Tells the operator how to use new tokens.
    static func instructions(for tokens: [JoinToken], of node: LocalSetup) -> String {
        guard let first = tokens.first else { return "" }
        let command =
            node.folder.isService ? "sudo bandera cluster join --systemd" : "bandera cluster join"
        if node.client.isLoopback {
            StandardStreams.warn(
                "other machines cannot join: \(node.own.client) is a loopback address"
            )
        }
        return """
            On each new machine, run this command and paste one of the tokens:

              \(command) --host HOST --region REGION

            \(tokens.map { "\($0.text)\n" }.joined(separator: "\n"))
            Each token works once, until \(first.expiry.rfc3339), while this command listens on \
            \(first.address). A token gives full control of the cluster: keep it secret.

            """
    }
}
