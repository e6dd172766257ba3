internal import BanderaWire
internal import Flags
internal import Gateway

/// The Streamable HTTP transport, without sessions and without event streams.
enum MCPEndpoint {
    /// The address on every node.
    static let path = ["mcp"]

    /// Rejects requests of web pages, and all verbs but `POST`.
    static func check(_ request: WebRequest) throws(Status) {
        // Comparing Origin with Host would not stop DNS rebinding, where both name the same site.
        guard request.header("origin") == nil else {
            throw Status(
                code: .permissionDenied,
                message: "web pages cannot use /mcp: send the request without the header Origin"
            )
        }
        guard request.verb == "POST" else { throw .notAllowed(["POST"]) }
    }

    /// Answers the request of an authenticated caller.
    static func response(
        to request: WebRequest,
        from server: MCPServer
    ) async -> WebResponse {
        let reply = await server.reply(to: request.body, headers: request.header)
        return reply.map(self.response(with:)) ?? WebResponse(status: 202)
    }

    /// Rejects a request before its body is parsed.
    static func response(to status: Status) -> WebResponse {
        let code: RPCError.Code = status.httpStatus < 500 ? .invalidRequest : .server
        let error = RPCError(code, status.message, httpStatus: status.httpStatus)
        var response = self.response(with: RPCReply(id: .null, error: error))
        response.headers += status.headers
        return response
    }

    private static func response(with reply: RPCReply) -> WebResponse {
        .json(reply.httpStatus, Array(reply.json.utf8))
    }
}
