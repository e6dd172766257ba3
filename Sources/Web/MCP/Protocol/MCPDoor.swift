internal import BanderaClientProtocol
internal import BanderaWire
package import Doors
internal import Flags
package import Gateway
internal import NIOCore
internal import Service

/// The Model Context Protocol at `/mcp`, for coding assistants.
package struct MCPDoor: WebDoor {
    private let host: any DoorHost
    private let tasks: RequestTasks
    private let version: String

    /// - Parameter version: the release that the server reports.
    package init(host: any DoorHost, tasks: RequestTasks, version: String) {
        self.host = host
        self.tasks = tasks
        self.version = version
    }

    package func serves(_ path: [String]) -> Bool { path == MCPEndpoint.path }

    package func answer(_ call: WebCall) {
        do throws(Status) {
            try MCPEndpoint.check(call.request)
            try self.admit(call)
        } catch {
            if error.code == .unauthenticated { self.host.countUnauthenticated(method: "mcp") }
            return call.respond(MCPEndpoint.response(to: error))
        }
        let tools = HostTools(
            host: NIOLoopBound(self.host, eventLoop: self.host.eventLoop),
            credentials: call.credentials
        )
        let server = MCPServer(backend: tools, version: self.version)
        let bound = NIOLoopBound((tasks: self.tasks, call: call), eventLoop: self.host.eventLoop)
        let task = self.host.runtime.spawn { [request = call.request] in
            let response = await MCPEndpoint.response(to: request, from: server)
            bound.eventLoop.execute {
                let (tasks, call) = bound.value
                tasks.remove(call)
                call.respond(response)
            }
        }
        self.tasks.add(task, for: call)
    }

    package func cancelled(_ call: WebCall) { self.tasks.cancel(call) }

    /// Authenticates the caller, and counts the request against the limit of its organization.
    private func admit(_ call: WebCall) throws(Status) {
        let authority = try self.host.caller(of: call).authority
        // The token of a web page is public: it must not use up the limit of its organization.
        guard authority.role.isHuman else {
            throw Status(code: .permissionDenied, message: ToolFailure.applicationToken.message)
        }
        try self.host.checkCurrent(isWrite: Self.isWrite(call.request.body))
        let share = RequestTasks.Share(.assistant, of: authority.organization)
        guard self.tasks.admit(call, to: share) else {
            throw Status(code: .unavailable, message: "too many requests are running; try again")
        }
    }

    /// Whether a message calls a tool that changes something.
    private static func isWrite(_ body: [UInt8]) -> Bool {
        guard let request = try? RPCRequest(body), request.method == "tools/call" else {
            return false
        }
        return Tool.declared.contains {
            !$0.isReadOnly && $0.listing["name"] == request.parameters["name"]
        }
    }
}

/// Sends the calls of tools to the host, with the token of the HTTP request.
private struct HostTools: ToolBackend {
    let host: NIOLoopBound<any DoorHost>
    let credentials: Credentials

    func call<Request: MethodRequest>(
        _ request: Request
    ) async throws(ToolFailure) -> Request.Answer {
        let bytes: [UInt8]
        do throws(Status) {
            bytes = try await TaskCall.perform(
                Request.method,
                request.encode(),
                as: self.credentials,
                isRepeated: false,
                on: self.host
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
