internal import BanderaClientProtocol
internal import BanderaWire
internal import MCP

/// Lines of the Model Context Protocol, up to the request that a tool sends to the cluster.
enum MCPFuzz {
    static func run(_ input: [UInt8]) {
        var lines = MessageLines()
        for line in lines.take(input + [0x0A]) {
            guard let request = try? RPCRequest(line), let call = try? ToolCall(request) else {
                continue
            }
            _ = try? call.request().encode()
        }
    }
}
