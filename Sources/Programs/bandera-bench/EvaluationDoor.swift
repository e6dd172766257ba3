internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaWire
internal import DrillRunner
internal import LocalCluster
internal import NIOCore

/// A protocol by which clients evaluate one flag, over TLS with a token.
enum EvaluationDoor: String, CaseIterable {
    case grpc, binary
    case ofrep = "ofrep_http1"
    case ofrepHTTP2 = "ofrep_http2"

    /// Prepares turns in which each connection has one call in flight.
    func turns(
        at site: EvaluationSite,
        connections: Int,
        seconds: Int,
        folder: String
    ) async throws -> CallTurns {
        let authority = site.cluster.certificates?.authorityPath ?? ""
        switch self {
        case .binary:
            var access = site.cluster.access
            access.credentials = .token(site.token, authority: authority)
            let eventLoop = BenchProcess.eventLoop
            let load = try await ReadLoad.make(
                connections: LoadDialer(access, on: eventLoop)
                    .dial(site.cluster.nodes[0].client, count: connections),
                clients: connections,
                on: eventLoop
            )
            return try await CallTurns(seconds: seconds, usage: site.usage) {
                {
                    CallOutcome(
                        try await load.run(site.request(user: ""), for: .seconds(Int64($0)))
                    )
                }
            }
        case .ofrep:
            let load = HTTPLoad(folder: folder, connections: connections)
            let address = "https://127.0.0.1:\(site.port)\(EvaluationSite.singlePath)"
            return try await CallTurns(seconds: seconds, usage: site.usage) {
                { try await load.run(address, token: site.token, seconds: $0) }
            }
        case .grpc, .ofrepHTTP2:
            let (isGRPC, user) = (self == .grpc, HTTP2Load.number)
            let request = HTTP2Load.Request(
                path: isGRPC ? "/\(ClientMethod.evaluate.rawValue)" : EvaluationSite.singlePath,
                isGRPC: isGRPC,
                token: site.token,
                body: isGRPC
                    ? site.request(user: user).encode()
                    : Array(EvaluationSite.body(user: user).utf8),
                numbers: EvaluationSite.users,
                expected: isGRPC ? "" : "variant"
            )
            return try await CallTurns(seconds: seconds, usage: site.usage) {
                let load = try HTTP2Load(
                    request,
                    port: site.port,
                    authority: authority,
                    connections: connections
                )
                return { CallOutcome(try load.run(clients: connections, seconds: $0)) }
            }
        }
    }
}
