internal import Flags

/// A JSON-RPC error: the message is wrong, as opposed to a tool that failed.
package struct RPCError: Error {
    enum Code: Int {
        case parse = -32_700
        case invalidRequest = -32_600
        case unknownMethod = -32_601
        case invalidParameters = -32_602
        case server = -32_603
        case headerMismatch = -32_020
        case unsupportedVersion = -32_022
    }

    let document: Value
    let httpStatus: Int

    init(_ code: Code, _ message: String, data: Value = .null, httpStatus: Int = 400) {
        self.document = .document([
            "code": .whole(code.rawValue), "message": .string(message), "data": data,
        ])
        self.httpStatus = httpStatus
    }
}

/// A JSON-RPC response.
package struct RPCReply: Sendable {
    /// The response, on one line.
    package let json: String
    let httpStatus: Int

    init(id: Value, result: Value) {
        let document: Value = ["jsonrpc": "2.0", "id": id, "result": result]
        (self.json, self.httpStatus) = (document.json, 200)
    }

    init(id: Value, error: RPCError) {
        let document: Value = ["jsonrpc": "2.0", "id": id, "error": error.document]
        (self.json, self.httpStatus) = (document.json, error.httpStatus)
    }
}
