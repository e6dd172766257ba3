internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Gateway
internal import MCP
internal import Service

/// Requests of coding assistants. Like pages of the panel, they run in tasks, off the event loop.
extension ClientLoop {
    func answerAssistant(_ call: WebCall) {
        let share: PanelShare
        do throws(Status) {
            try MCPEndpoint.check(call.request)
            share = try self.assistantShare(of: call)
        } catch {
            if error.code == .unauthenticated {
                self.surroundings.usage.denied(
                    CallCount(actor: "anonymous", organization: "", method: "mcp", count: 1)
                )
            }
            return call.respond(MCPEndpoint.response(to: error))
        }
        var bridge = PanelBridge(self, call)
        bridge.countsReads = true
        let server = MCPServer(
            backend: NodeTools(bridge: bridge, credentials: call.credentials),
            version: ProductVersion.text
        )
        let task = Task { [bridge, request = call.request] in
            await bridge.finish(with: await MCPEndpoint.response(to: request, from: server))
        }
        self.panelJobs[ObjectIdentifier(call)] = PanelJob(task: task, share: share)
    }

    /// Authenticates the caller, and returns the limit that the request counts against.
    private func assistantShare(of call: WebCall) throws(Status) -> PanelShare {
        let authority = try self.caller(of: call).authority
        // The token of a web page is public: it must not use up the limit of its organization.
        guard authority.role.isHuman else {
            throw Status(code: .permissionDenied, message: ToolFailure.applicationToken.message)
        }
        guard !self.isBehind else {
            throw .nodeBehind(retryAfter: NodeLimits.behindRetryMilliseconds)
        }
        let share = PanelShare(
            organization: authority.organization,
            isLive: false,
            isAssistant: true
        )
        guard self.admit(call, to: share) else {
            throw Status(code: .unavailable, message: "too many requests are running; try again")
        }
        return share
    }
}

/// Sends the calls of tools to this node's service layer, with the token of the HTTP request.
private struct NodeTools: ToolBackend {
    let bridge: PanelBridge
    let credentials: Credentials

    func call<Request: MethodRequest>(
        _ request: Request
    ) async throws(ToolFailure) -> Request.Answer {
        let bytes: [UInt8]
        do throws(Status) {
            bytes = try await self.bridge.call(
                Request.method,
                request.encode(),
                as: self.credentials
            )
        } catch {
            throw ToolFailure(error.message, isConflict: error.code == .failedPrecondition)
        }
        do throws(WireError) {
            return try Request.Answer.decode(bytes)
        } catch {
            throw ToolFailure(error.message)
        }
    }

    func write(_ request: WriteRequest) async throws(ToolFailure) -> WriteResponse {
        try await self.call(request)
    }
}
