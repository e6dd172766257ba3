package import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Gateway
internal import Service

/// A tool with the arguments that a model gave it.
package struct ToolCall {
    /// Arguments that say how a change is made.
    private static let terms = ["reason", "dry_run", "if_revision"]

    private let tool: Tool
    private let arguments: Value
    private let writesFloats: Bool

    /// Finds the tool that a `tools/call` request names.
    package init(_ request: RPCRequest) throws(RPCError) {
        let (name, arguments) = (request.parameters["name"], request.parameters["arguments"])
        guard let tool = Tool.declared.first(where: { $0.listing["name"] == name }) else {
            throw RPCError(.invalidParameters, "unknown tool: see tools/list", httpStatus: 200)
        }
        self.tool = tool
        self.arguments = arguments == .null ? [:] : arguments
        self.writesFloats = request.writesFloats
    }

    /// The request that the arguments describe.
    package func request() throws(ToolFailure) -> any MethodRequest { try self.parse().request }

    /// Runs the tool.
    func result(from backend: any ToolBackend) async -> ToolResult {
        do throws(ToolFailure) {
            let policy = WritePolicy(authority: try await backend.authority())
            let (request, packer) = try self.parse()
            if let write = request as? WriteRequest {
                return try await FlagChange(write, backend: backend).result(under: policy)
            }
            return try await self.read(request, packer, from: backend)
        } catch {
            return ToolResult(error)
        }
    }

    private func parse() throws(ToolFailure) -> (
        request: any MethodRequest, packer: any AnswerPacker
    ) {
        let (reader, web) = try ToolFailure.parsing { () throws(FlagsError) in
            let rest = self.arguments.keeping { !Self.terms.contains($0) }
            return (try self.tool.reader(of: self.arguments), try self.tool.request(with: rest))
        }
        let found: APIRouter.Found
        do throws(Status) {
            found = try APIRouter.read(web)
        } catch {
            throw ToolFailure(error.message)
        }
        guard case .write(var write) = found.asked else {
            return (found.asked.request, found.packer)
        }
        write.writesFloats = self.writesFloats
        try ToolFailure.parsing { () throws(FlagsError) in
            let reason = try reader.text("reason")
            guard !reason.allSatisfy(\.isWhitespace) else {
                throw FlagsError(.invalidText, "reason must not be empty")
            }
            write.reason = "Assistant: \(reason)"
            write.isDryRun = try reader.bool("dry_run", default: false)
            if reader.has("if_revision") { write.basedOn = try reader.revision("if_revision") }
        }
        return (write, found.packer)
    }

    private func read(
        _ request: some MethodRequest,
        _ packer: any AnswerPacker,
        from backend: any ToolBackend
    ) async throws(ToolFailure) -> ToolResult {
        let answer = try await backend.call(request)
        if let flags = answer as? ListFlagsResponse { return ResultPage(flags).result }
        if let history = answer as? HistoryResponse { return ResultPage(history).result }
        let packed = packer.pack(answer)
        if let refusal = packed.refusal { throw ToolFailure(refusal.message) }
        let document = try ToolFailure.parsing { () throws(FlagsError) in
            try JSONReader.value(packed.body)
        }
        let page = ResultPage(document, place: self.tool.place, hasMore: packed.next != nil)
        return page?.result ?? ToolResult(data: ToolResult.fitting(document))
    }
}
