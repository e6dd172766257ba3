internal import BanderaWire
internal import Flags
internal import Gateway
internal import NIOCore
internal import NIOPosix
internal import Service
internal import Synchronization
internal import WebClient

/// The plain port at `probes.address`, which serves probes and metrics and nothing else.
///
/// It has a thread of its own and needs no node, so that it answers while one waits or starts.
package final class ProbeServer: Sendable {
    private let server: GatewayServer
    private let subject: Subject

    private init(server: GatewayServer, subject: Subject) {
        self.server = server
        self.subject = subject
    }

    /// Opens the port; `nil` if the configuration has none.
    package static func open(_ configuration: NodeConfiguration) async throws -> ProbeServer? {
        guard let endpoint = configuration.probesAddress.flatMap({ SocketEndpoint($0) }) else {
            return nil
        }
        let subject = Subject(tokenHash: configuration.web?.metricsTokenHash)
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        do {
            let server = try await GatewayServer.bind(
                host: endpoint.host,
                port: endpoint.port,
                tls: nil,
                group: group
            ) { Door(subject, on: $0) }
            return ProbeServer(server: server, subject: subject)
        } catch {
            try? await group.shutdownGracefully()
            throw NodeError(
                .listener,
                "cannot listen for probes on \(endpoint): \(error); end what listens there, or "
                    + "change \"probes.address\" in the configuration"
            )
        }
    }

    /// Sets the body of `/readyz` for the time without a node; at first it is `starting`.
    package func report(_ reason: String) { self.subject.state.withLock { $0.reason = reason } }

    /// Lets a node answer from now on.
    package func attach(_ node: Node) { self.subject.state.withLock { $0.node = node } }

    /// Closes the port; the thread stays, because an answer may still be on its way to it.
    package func close() async { await self.server.shutdown(grace: .zero) }

    /// Asks the probe or HTTP port of a node whether it is ready, or only whether it lives.
    ///
    /// - Returns: whether it is, and its answer or the reason why there is none.
    package static func ask(
        _ endpoint: SocketEndpoint,
        isLivenessEnough: Bool,
        timeoutMilliseconds: Int
    ) async -> (isWell: Bool, answer: String) {
        let host = ["0.0.0.0": "127.0.0.1", "::": "::1"][endpoint.host] ?? endpoint.host
        let address = "\(host.contains(":") ? "[\(host)]" : host):\(endpoint.port)"
        let path: MonitoringPath = isLivenessEnough ? .livez : .readyz
        guard let url = RemoteURL("http://\(address)/\(path.rawValue)", allowsPlaintext: true)
        else { return (false, "\(address) is not an address") }
        do {
            let client = WebClient(timeoutMilliseconds: timeoutMilliseconds)
            let response = try await client.send(OutgoingRequest(url))
            let line = response.body.prefix(200).prefix { (0x20...0x7E).contains($0) }
            let text = String(decoding: line, as: UTF8.self)
            return response.status == 200
                ? (true, text) : (false, "\(url.text) answers \(response.status): \(text)")
        } catch {
            return (false, "no answer from \(url.text): \(error.message); check \"probes.address\"")
        }
    }

    /// Whom the port speaks for.
    private final class Subject: Sendable {
        let state = Mutex<(node: Node?, reason: String)>((nil, Readiness.State.starting.rawValue))
        let tokenHash: String?

        init(tokenHash: String?) { self.tokenHash = tokenHash }
    }

    private final class Door: GatewayService {
        private let subject: Subject
        private let eventLoop: any EventLoop

        init(_ subject: Subject, on eventLoop: any EventLoop) {
            self.subject = subject
            self.eventLoop = eventLoop
        }

        func received(_ call: WebCall) {
            let parts = call.request.address.path
            guard parts.count == 1, let path = MonitoringPath(rawValue: parts[0]) else {
                return call.respond(.text(404, "this port only has /livez, /readyz and /metrics"))
            }
            guard call.request.verb == "GET" else {
                return call.refuse(.notAllowed(["GET", "HEAD"]))
            }
            if path == .metrics, let hash = self.subject.tokenHash,
                hash != call.credentials.tokenHash
            {
                return call.refuse(
                    Status(code: .unauthenticated, message: "/metrics needs the metrics token")
                )
            }
            let (node, reason) = self.subject.state.withLock { ($0.node, $0.reason) }
            let isAsked = node?.probe(path, on: self.eventLoop) { call.respond($0) }
            guard isAsked != true else { return }
            let isLiveness = path == .livez || path == .healthz
            call.respond(
                isLiveness ? .text(200, "ok") : .text(503, node == nil ? reason : "stopping")
            )
        }

        func cancelled(_ call: WebCall) {}
        func writable(_ call: WebCall) {}
        func stopping(_ call: WebCall) {}
        func responds(status: Int, to call: WebCall?) {}
    }
}
