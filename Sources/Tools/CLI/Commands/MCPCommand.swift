internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import Glibc
internal import MCP

/// The command `bandera mcp`.
struct MCPCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mcp",
        abstract: "Serve the Model Context Protocol to a coding assistant.",
        discussion: """
            The assistant starts this command and exchanges JSON-RPC messages with it over standard \
            input and output. It can read and explain flags. Changes require BANDERA_TOKEN with a \
            token of one organization; with a certificate, the assistant can only read. In \
            production, a change becomes a proposal that a person must approve.
            """
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("serve", "the assistant"),
            limiting: .request
        ) { session in
            if case .certificate? = session.settings.credentials {
                StandardStreams.warn(
                    "BANDERA_TOKEN is not in use: the assistant can read flags, but not change them"
                )
            }
            await Self.serve(
                MCPServer(
                    backend: ClientTools(client: session.client),
                    version: ProgramVersion.text,
                    environment: session.settings.environment
                )
            )
        }
    }

    /// Answers one message after the other, until standard input ends.
    private static func serve(_ server: MCPServer) async {
        var lines = MessageLines()
        var buffer = [UInt8](repeating: 0, count: 64 << 10)
        while true {
            let count = unsafe read(STDIN_FILENO, &buffer, buffer.count)
            if count < 0, errno == EINTR { continue }
            // The last line may lack its line feed.
            for line in lines.take(count > 0 ? buffer[..<count] : [0x0A]) {
                guard let reply = await server.reply(to: line) else { continue }
                StandardStreams.output(reply.json + "\n")
            }
            if count <= 0 { return }
        }
    }
}

/// Sends the calls of tools to any node that answers.
private struct ClientTools: ToolBackend {
    let client: AdministrationClient

    var staleAnswerCount: Int { self.client.staleAnswerCount }

    func call<Request: MethodRequest>(
        _ request: Request
    ) async throws(ToolFailure) -> Request.Answer {
        do throws(BanderaError) {
            return try await self.client.call(request)
        } catch {
            throw ToolFailure(error.message, isConflict: error.code == .refused)
        }
    }

    /// Writes in a session, so that a retry on another node is applied once.
    func write(_ request: WriteRequest) async throws(ToolFailure) -> WriteResponse {
        do throws(BanderaError) {
            return try await self.client.write(request)
        } catch {
            throw ToolFailure(error.message)
        }
    }
}
