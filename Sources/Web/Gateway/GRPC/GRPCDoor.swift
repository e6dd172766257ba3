internal import BanderaClientProtocol
package import BanderaWire
package import Doors
internal import Flags
internal import GRPCProtocol
internal import NIOCore
internal import Service

/// gRPC on the HTTP port, on one event loop: the methods of the service, health and reflection.
package final class GRPCDoor {
    private enum Backend {
        case host(any DoorHost)
        /// The node serves nothing yet, for this reason.
        case absent(() -> Status)
    }

    private let backend: Backend
    private let health: HealthWatches
    private let observe: (GRPCCall, Int) -> Void

    /// - Parameter observe: sees each call as its response begins, with the HTTP status of the same meaning.
    package init(host: any DoorHost, observe: @escaping (GRPCCall, Int) -> Void) {
        self.backend = .host(host)
        self.observe = observe
        self.health = HealthWatches {
            host.collect()
            return host.isStale ? .notServing : .serving
        }
    }

    /// Creates the door of a node that answers every method of the service with `refusal`.
    package init(refusal: @escaping () -> Status) {
        self.backend = .absent(refusal)
        self.observe = { _, _ in }
        self.health = HealthWatches { .notServing }
    }

    private var host: (any DoorHost)? {
        guard case .host(let host) = self.backend else { return nil }
        return host
    }

    // MARK: Requests

    func received(_ message: GRPCMessage, of call: GRPCCall) throws(Status) {
        if let method = call.method?.served {
            guard call.hasStarted else { return self.start(message, to: method, of: call) }
            let step = try WatchStep(try message.content(encoding: call.encoding))
            guard case .acknowledgement(let progress) = step else { throw .notOneStart }
            // A watch that still waits for its revision has sent nothing that could be acknowledged.
            _ = self.host?.acknowledge(progress, of: call)
            return
        }
        let request = try message.content(encoding: call.encoding)
        switch call.method {
        case .healthCheck:
            guard try ServingStatus.isKnown(askedBy: request) else {
                throw Status(code: .notFound, message: "this node has no such service")
            }
            call.answer(PackedAnswer(body: self.health.status().response))
        case .healthList: call.answer(PackedAnswer(body: self.health.status().listResponse))
        case .healthWatch:
            guard try ServingStatus.isKnown(askedBy: request) else {
                return call.send(ServingStatus.serviceUnknown.response)
            }
            self.health.add(call)
        default: call.send(try Reflection.response(to: request))
        }
    }

    /// The client of a method that takes a stream will send no more.
    func requestEnded(_ call: GRPCCall) throws(Status) {
        guard call.method != .reflection else { return call.stream?.end(.ok) ?? () }
        guard call.hasStarted else { throw .notOneStart }
    }

    /// Ends a call without valid credentials, before its request is complete.
    func refuseUnlessAuthenticated(_ call: GRPCCall) {
        guard let method = call.method?.served, !call.hasStarted else { return }
        self.host?.collect()
        guard (try? self.host?.caller(of: call)) == nil else { return }
        self.dispatch(nil, to: method, of: call)
    }

    private func start(_ message: GRPCMessage, to method: ClientMethod, of call: GRPCCall) {
        self.host?.collect()
        guard let host = self.host, host.needsCatchUp(for: call),
            message.bytes.count <= GatewayLimits.anonymousMessageBytesMax
                || (try? host.caller(of: call)) != nil
        else { return self.dispatch(message, to: method, of: call) }
        call.hasStarted = true
        host.catchUp(for: call) { self.dispatch(message, to: method, of: call) }
    }

    /// - Parameter message: `nil` only to have the host count and refuse a stranger.
    private func dispatch(_ message: GRPCMessage?, to method: ClientMethod, of call: GRPCCall) {
        call.hasStarted = true
        switch self.backend {
        case .absent(let refusal): call.refuse(refusal())
        case .host(let host):
            host.dispatch(call, method: method.rawValue) { _ throws(Status) in
                guard let message else { throw Status(code: .unauthenticated) }
                let body = try message.content(encoding: call.encoding)
                guard call.method == .acknowledgedWatch else { return try Self.read(body, method) }
                guard case .start(let request) = try WatchStep(body) else { throw .notOneStart }
                return (.watch(request), [])
            } watch: { request throws(Status) in
                guard let stream = call.stream else { return }
                try host.watch(GRPCWatch(call, on: stream, of: request.environment), request)
            }
        }
    }

    /// The call of a method, and a write as it goes into the log.
    private static func read(
        _ body: [UInt8],
        _ method: ClientMethod
    ) throws(Status) -> (asked: MethodCall, packed: [UInt8]) {
        let asked = try MethodCall(reading: body, of: method.rawValue)
        if case .reportUsage(let report) = asked {
            return (.reportUsage(try report.withDefaults()), [])
        }
        guard method.isWrite else { return (asked, []) }
        // A field that this node does not know must not reach the log: a newer node would apply it unchecked.
        let packed = asked.request.encode()
        return (try MethodCall(reading: packed, of: method.rawValue), packed)
    }

    // MARK: Responses

    func responds(to call: GRPCCall, _ status: Int) { self.observe(call, status) }

    func resumeWatch(of call: GRPCCall) { self.host?.resumeWatch(of: call) }

    /// Stops all work for a call.
    func abandon(_ call: GRPCCall) {
        self.health.remove(call)
        self.host?.abandon(call)
    }

    /// The node stops, and is about to end a call that has no end of its own.
    func stopping(_ call: GRPCCall) {
        if self.health.remove(call) { call.send(ServingStatus.notServing.response) }
    }
}

@available(*, unavailable)
extension GRPCDoor: Sendable {}

extension Status {
    fileprivate static let notOneStart = Status(
        code: .invalidArgument,
        message: "the first message of a watch must be a start, and all others acknowledgements"
    )
}
