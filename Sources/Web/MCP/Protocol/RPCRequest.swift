internal import BanderaClientProtocol
internal import Flags
internal import Gateway

/// A JSON-RPC request or notification of the Model Context Protocol.
package struct RPCRequest: Sendable {
    /// The protocol versions that begin with `initialize`, newest first.
    static let handshakeVersions: [Value] = [
        "2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05",
    ]
    /// The protocol version that each request names in its `_meta`.
    static let statelessVersion: Value = "2026-07-28"
    static let versions = [Self.statelessVersion] + Self.handshakeVersions

    /// Null for a notification.
    let id: Value
    let method: String
    let parameters: Value
    /// Whether the arguments of a tool write a variation as a float.
    let writesFloats: Bool
    /// The same for the changes of a set: their positions.
    let floatParts: [Int]

    /// Parses one message.
    package init(_ bytes: [UInt8]) throws(RPCError) {
        let message: Value
        do throws(FlagsError) {
            message = try Self.message(bytes)
        } catch {
            throw RPCError(.parse, error.message)
        }
        guard message["jsonrpc"] == "2.0", case .string(let method) = message["method"] else {
            throw RPCError(
                .invalidRequest,
                "expected one JSON-RPC 2.0 request with a method, not a batch"
            )
        }
        switch message.objectFields.first(where: { $0.name == "id" })?.value {
        case nil, .string?, .number?: break
        default: throw RPCError(.invalidRequest, "id must be a string or a number")
        }
        (self.id, self.method, self.parameters) = (message["id"], method, message["params"])
        self.writesFloats = message.writesFloats(in: bytes, flagAt: ["params", "arguments"])
        let isSet = message["params"]["arguments"]["changes"] != .null
        self.floatParts =
            isSet ? ChangeRequest.floatParts(in: bytes, at: ["params", "arguments"]) : []
    }

    /// Long numbers keep their digits in a context, and are refused in a flag.
    private static func message(_ bytes: [UInt8]) throws(FlagsError) -> Value {
        let bounds = JSONReader.Bounds(bytesMax: AssistantLimits.messageBytesMax)
        do {
            return try JSONReader.typed(bytes, within: bounds)
        } catch {
            let message = try JSONReader.context(bytes, within: bounds)
            guard message["params"]["arguments"]["context"] != .null else { throw error }
            return message
        }
    }

    /// Whether the client uses the protocol without a handshake.
    var isStateless: Bool { self.meta("protocolVersion") != .null }

    private func meta(_ name: String) -> Value {
        self.parameters["_meta"]["io.modelcontextprotocol/\(name)"]
    }

    /// Checks what a request without a handshake must say about its client.
    func checkVersion() throws(RPCError) {
        guard self.isStateless else { return }
        guard case .string(let version) = self.meta("protocolVersion"),
            case .object = self.meta("clientCapabilities")
        else {
            throw RPCError(.invalidParameters, "_meta needs protocolVersion and clientCapabilities")
        }
        guard .string(version) == Self.statelessVersion else { throw Self.unsupported(version) }
    }

    /// Checks that the HTTP headers agree with the body, because proxies may decide by them.
    func checkHeaders(_ header: (String) -> String?) throws(RPCError) {
        let version = header("mcp-protocol-version")
        guard self.isStateless || version.map(Value.string) == Self.statelessVersion else {
            guard let version, !Self.handshakeVersions.contains(.string(version)) else { return }
            throw Self.unsupported(version)
        }
        var expected = [
            ("mcp-protocol-version", self.meta("protocolVersion")),
            ("mcp-method", .string(self.method)),
        ]
        if self.method == "tools/call" { expected.append(("mcp-name", self.parameters["name"])) }
        for (name, value) in expected where header(name).map(Value.string) != value {
            throw RPCError(.headerMismatch, "the header \(name) does not match the body")
        }
    }

    private static func unsupported(_ version: String) -> RPCError {
        RPCError(
            .unsupportedVersion,
            "this protocol version is not supported",
            data: ["supported": .array(self.versions), "requested": .string(version)]
        )
    }
}
