internal import BanderaClientProtocol
package import Flags

/// Answers messages of the Model Context Protocol, for both transports.
///
/// It keeps no state between messages, so that any node can answer any of them.
package struct MCPServer: Sendable {
    private let backend: any ToolBackend
    private let information: Value
    private let introduction: Value

    /// Creates a server; `environment` is the one that the user has configured.
    package init(backend: any ToolBackend, version: String, environment: EnvironmentID? = nil) {
        self.backend = backend
        self.information = ["name": "bandera", "version": .string(version)]
        let start =
            environment.map { "The user's default environment is \($0)." }
            ?? "Find environments with whoami and list_environments."
        self.introduction = [
            "capabilities": ["tools": [:]],
            "instructions": .string("\(Self.instructions) \(start)"),
        ]
    }

    private static let instructions = """
        Bandera manages feature flags. Results are JSON. \(ToolResult.notice) If a result has `next`, \
        repeat the call with those arguments added to get the next page. Preview a change with \
        dry_run. In production a change becomes a proposal: tell the user, and leave the approval \
        to a person.
        """

    /// Answers one message; returns `nil` for a notification.
    ///
    /// - Parameters:
    ///   - message: the JSON text.
    ///   - headers: looks up a header, if the message came over HTTP.
    /// - Returns: the response to send.
    package func reply(
        to message: [UInt8],
        headers: ((String) -> String?)? = nil
    ) async -> RPCReply? {
        var id = Value.null
        do throws(RPCError) {
            let request = try RPCRequest(message)
            guard request.id != .null else { return nil }
            id = request.id
            if let headers { try request.checkHeaders(headers) }
            try request.checkVersion()
            let result = try await self.result(of: request)
            return RPCReply(id: id, result: .document(result, and: self.envelope(for: request)))
        } catch {
            return RPCReply(id: id, error: error)
        }
    }

    private func result(of request: RPCRequest) async throws(RPCError) -> Value {
        switch request.method {
        case "initialize" where !request.isStateless:
            let (asked, known) = (
                request.parameters["protocolVersion"], RPCRequest.handshakeVersions
            )
            let version = known.contains(asked) ? asked : known[0]
            return .document(
                self.introduction,
                and: ["protocolVersion": version, "serverInfo": self.information]
            )
        case "server/discover" where request.isStateless:
            return self.introduction.setting("supportedVersions", to: .array(RPCRequest.versions))
        case "ping": return [:]
        case "tools/list": return ["tools": .array(try await self.tools().map(\.listing))]
        case "tools/call":
            let before = self.backend.staleAnswerCount
            var result = try await ToolCall(request).result(from: self.backend)
            if self.backend.staleAnswerCount > before { result.markStale() }
            return result.document
        default:
            // After a handshake, 404 would mean that the session has ended.
            throw RPCError(
                .unknownMethod,
                "unknown method: this server has only tools",
                httpStatus: request.isStateless ? 404 : 200
            )
        }
    }

    /// The tools that the caller can use.
    private func tools() async throws(RPCError) -> [Tool] {
        do throws(ToolFailure) {
            let canWrite = WritePolicy(authority: try await self.backend.authority()).allowsChanges
            return Tool.declared.filter { $0.isReadOnly || canWrite }
        } catch {
            throw RPCError(.server, error.message, httpStatus: 200)
        }
    }

    /// The members that results have in the protocol without a handshake.
    private func envelope(for request: RPCRequest) -> Value {
        guard request.isStateless else { return [:] }
        let isCached = ["server/discover", "tools/list"].contains(request.method)
        return .document([
            "resultType": "complete",
            "_meta": ["io.modelcontextprotocol/serverInfo": self.information],
            "cacheScope": isCached ? "private" : .null,
            "ttlMs": isCached ? .whole(AssistantLimits.cacheMilliseconds) : .null,
        ])
    }
}
