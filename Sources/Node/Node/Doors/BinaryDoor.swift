internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaTransport
internal import BanderaWire
package import Doors
package import Logging
internal import NIOCore

/// The binary protocol on the client port.
package final class BinaryDoor: TransportService {
    private let host: any DoorHost
    private let metrics: ClientMetrics
    private let logger: Logger
    private let drills: DrillFaults?
    private let founders: FounderDoor?
    /// Memory for decoding one acknowledgement at a time.
    private let arena = Arena()
    /// The revoked certificates that were logged.
    private var refusedCertificates = KnownCauses()

    package init(
        host: any DoorHost,
        metrics: ClientMetrics,
        logger: Logger,
        drills: DrillFaults?,
        founders: FounderDoor?
    ) {
        self.host = host
        self.metrics = metrics
        self.logger = logger
        self.drills = drills
        self.founders = founders
    }

    // MARK: Calls

    func received(call: ServerCall, request: Request) {
        self.host.collect()
        if request.method == MemberCaller.Method.checkFounder.rawValue, let founders = self.founders
        {
            return founders.answer(call)
        }
        guard self.host.needsCatchUp(for: call) else { return self.dispatch(call, request) }
        self.host.catchUp(for: call) { self.dispatch(call, request) }
    }

    private func dispatch(_ call: ServerCall, _ request: Request) {
        self.host.dispatch(call, method: request.method) { _ throws(Status) in
            (try MethodCall(reading: request.body, of: request.method), request.body)
        } watch: { watch throws(Status) in
            try self.host.watch(call, watch)
        }
    }

    func received(call: ServerCall, message: ByteBuffer) {
        do throws(WireError) {
            let progress = try unsafe message.withReading { bytes throws(WireError) in
                unsafe try WatchAcknowledgement.decode(bytes, using: self.arena)
            }
            if self.host.acknowledge(progress, of: call) { call.grantCredit(1) }
        } catch {
            guard call.connection.watches.contains(where: { $0 === call }) else { return }
            self.host.abandon(call)
            call.refuse(
                Status(
                    code: .invalidArgument,
                    message: "the acknowledgement cannot be read: \(error)"
                )
            )
        }
    }

    func cancelled(_ call: ServerCall) { self.host.abandon(call) }

    func creditAvailable(_ call: ServerCall) { self.host.resumeWatch(of: call) }

    // MARK: Connections

    func connectionOpened(_ connection: ServerConnection) {
        self.metrics.count { $0.connections += 1 }
        self.drills?.place(connection)
    }

    func connectionClosed(_ connection: ServerConnection, reason: TransportError) {
        self.metrics.count { $0.connections -= 1 }
    }

    func connectionRefused(_ reason: TransportError, from address: SocketAddress?) {
        self.metrics.count { $0.handshakeFailures += 1 }
        // Most other failures are probes of the port.
        guard (reason.cause as? TLSError)?.code == .revoked,
            self.refusedCertificates.isNews("\(reason)")
        else { return }
        self.logger.warning(
            "a client with a revoked certificate was refused",
            metadata: [
                "address": "\(address?.ipAddress ?? "unknown")", "reason": "\(reason)",
            ]
        )
    }

    func writabilityChanged(_ connection: ServerConnection) {
        guard connection.isWritable else { return }
        for call in connection.watches { self.host.resumeWatch(of: call) }
    }

    /// Sends the watches to another node.
    func drainStarted(_ connection: ServerConnection) {
        for call in connection.watches {
            self.host.abandon(call)
            call.refuse(
                Status(
                    code: .unavailable,
                    message: "this node is stopping; go on at another from the last revision",
                    detail: ErrorDetail(reason: .shuttingDown)
                )
            )
        }
    }
}

@available(*, unavailable)
extension BinaryDoor: Sendable {}
