internal import ArgumentParser

/// The command `bandera cluster invite`.
struct ClusterInviteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "invite",
        abstract: "Print join tokens for more nodes, and wait until they are used.",
        discussion: """
            Run the command on the machine that created the cluster: it needs the CA's key. The exit \
            status is 7 if a token expires unused.
            """
    )

    @Option(help: "The number of join tokens to print.")
    var tokens = 1

    @OptionGroup var token: JoinTokenOptions
    @OptionGroup var files: NodeFolderOptions

    func run() async throws {
        let (folder, lifetime) = (try self.files.folder(), try self.token.lifetime())
        guard (1...JoinDesk.tokensMax).contains(self.tokens) else {
            throw CommandFailure.usage("--tokens must be from 1 to \(JoinDesk.tokensMax)")
        }
        Interruption.endsProgram()
        try await LocalSetup.explaining("cannot create a join token") {
            let node = try LocalSetup(folder)
            let desk = try JoinDesk(node)
            let tokens = try await desk.makeTokens(self.tokens, lifetime: lifetime)
            try await desk.openPort()
            StandardStreams.output(JoinTokenOptions.instructions(for: tokens, of: node))
            try await desk.serve(tokens)
        }
    }
}
