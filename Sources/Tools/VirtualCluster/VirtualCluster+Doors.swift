package import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import Gateway
internal import NIOCore
internal import NIOEmbedded
internal import NIOHTTP1
internal import Node
internal import Relay
internal import Service

/// Calls through the doors of nodes and relays.
extension VirtualCluster {
    /// The methods of a node, for the holder of a token.
    package func endpoint(
        token: String = operatorToken,
        at id: UInt64? = nil
    ) throws -> VirtualEndpoint {
        VirtualEndpoint(node: try self.node(id), credentials: Credentials(token: Array(token.utf8)))
    }

    /// Calls a method; throws its `Status` if it fails.
    @discardableResult
    package func call<Request: MethodRequest>(
        _ request: Request,
        token: String = operatorToken,
        at id: UInt64? = nil
    ) throws -> Request.Answer where Request.Answer: Sendable {
        let endpoint = try self.endpoint(token: token, at: id)
        return try self.run { try await endpoint.call(request) }
    }

    /// Sends an HTTP request without waiting, for streams and for calls at the same time.
    package func open(
        _ method: String,
        _ path: String,
        headers: [String: String] = [:],
        body: [UInt8] = [],
        at id: UInt64? = nil,
        via relay: VirtualRelay? = nil
    ) throws -> VirtualConnection {
        var head = HTTPRequestHead(
            version: .http1_1,
            method: HTTPMethod(rawValue: method),
            uri: path
        )
        head.headers = ["host": Self.host, "content-length": "\(body.count)"]
        for (name, value) in headers { head.headers.replaceOrAdd(name: name, value: value) }
        let loop = self.runtime.loop
        guard let relay else {
            return try VirtualConnection(
                to: self.node(id).gateway(on: loop),
                on: loop,
                head,
                body: body
            )
        }
        guard let doors = relay.core?.doors.value else {
            throw Status(code: .unavailable, message: "the relay does not run")
        }
        let gateway = GatewayLoop(eventLoop: loop, service: doors.web, proxy: ReverseProxy())
        return try VirtualConnection(to: gateway, on: loop, head, body: body)
    }

    /// Waits for the whole response of a connection.
    package func response(of connection: VirtualConnection) throws -> VirtualResponse {
        let response = try self.runtime.advance(within: Self.patience) {
            try connection.response().flatMap { $0.isComplete ? $0 : nil }
        }
        guard let response else { throw Timeout(awaited: "an HTTP response") }
        return response
    }
}
