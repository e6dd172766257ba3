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
    private var arguments: Value
    private let writesFloats: Bool
    private let floatParts: [Int]

    /// Finds the tool that a `tools/call` request names.
    package init(_ request: RPCRequest) throws(RPCError) {
        let (name, arguments) = (request.parameters["name"], request.parameters["arguments"])
        guard let tool = Tool.declared.first(where: { $0.listing["name"] == name }) else {
            throw RPCError(.invalidParameters, "unknown tool: see tools/list", httpStatus: 200)
        }
        self.tool = tool
        self.arguments = tool.namingFlag(in: arguments == .null ? [:] : arguments)
        self.writesFloats = request.writesFloats
        self.floatParts = request.floatParts
    }

    /// The request that the arguments describe.
    package func request() throws(ToolFailure) -> any MethodRequest { try self.parse().request }

    /// Runs the tool.
    func result(from backend: any ToolBackend) async -> ToolResult {
        do throws(ToolFailure) {
            let authority = try await backend.authority()
            let policy = WritePolicy(authority: authority)
            var call = self
            call.arguments = self.tool.naming(authority.organization, in: self.arguments)
            let (request, packer) = try call.parse()
            if let write = request as? WriteRequest {
                return try await FlagChange(write, backend: backend).result(under: policy)
            }
            if let set = request as? any ChangeSetMessage {
                return try await backend.result(of: set, under: policy)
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
        guard !self.tool.isReadOnly else { return (found.asked.request, found.packer) }
        let request = try ToolFailure.parsing { () throws(FlagsError) in
            try self.change(found.asked, with: reader)
        }
        return (request, found.packer)
    }

    /// The write or the change set, with the arguments that say how it is made.
    private func change(
        _ asked: MethodCall,
        with reader: DocumentReader
    ) throws(FlagsError) -> any MethodRequest {
        let given = try reader.text("reason")
        guard !given.allSatisfy(\.isWhitespace) else {
            throw FlagsError(.invalidText, "reason must not be empty")
        }
        let (reason, isDryRun) = ("Assistant: \(given)", try reader.bool("dry_run", default: false))
        var request = asked.request
        switch asked {
        case .write(var write):
            (write.reason, write.isDryRun, write.writesFloats) = (
                reason, isDryRun, self.writesFloats
            )
            if reader.has("if_revision") { write.basedOn = try reader.revision("if_revision") }
            return write
        case .change(var set):
            set.markFloats(at: self.floatParts)
            request = set
        case .apply(var set):
            set.files = [FileText(name: "file", content: Array(try reader.text("file").utf8))]
            // The policy checks each change.
            set.terms.listed = .max
            request = set
        default: break
        }
        guard var set = request as? any ChangeSetMessage else {
            throw FlagsError(.invalidDocument, "assistants cannot make this change")
        }
        (set.terms.reason, set.terms.isDryRun) = (reason, isDryRun)
        return set
    }

    private func read(
        _ request: some MethodRequest,
        _ packer: any AnswerPacker,
        from backend: any ToolBackend
    ) async throws(ToolFailure) -> ToolResult {
        let answer = try await backend.call(request)
        if let flags = answer as? ListFlagsResponse { return ResultPage(flags).result }
        if let history = answer as? HistoryResponse { return ResultPage(history).result }
        if let compared = answer as? CompareResponse { return ResultPage(compared).result }
        let packed = packer.pack(answer)
        if let refusal = packed.refusal { throw ToolFailure(refusal.message) }
        let document = try ToolFailure.parsing { () throws(FlagsError) in
            try JSONReader.value(packed.body)
        }
        let page = ResultPage(document, place: self.tool.place, hasMore: packed.next != nil)
        return page?.result ?? ToolResult(data: ToolResult.fitting(document))
    }
}
