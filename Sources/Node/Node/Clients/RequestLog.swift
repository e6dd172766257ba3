internal import Flags
internal import Gateway
package import Logging
internal import NIOCore
internal import Service
internal import Synchronization

/// Logs HTTP requests and slow operations.
package final class RequestLog: Sendable {
    private let logger: Logger
    private let slowMilliseconds: Int64
    private let warnings = Mutex(LogRateLimit())

    package init(logger: Logger, slowMilliseconds: Int64) {
        self.logger = logger
        self.slowMilliseconds = slowMilliseconds
    }

    /// Logs the call when it is answered.
    func observe(_ call: WebCall) {
        let start = NIODeadline.now()
        call.willRespond = { self.answered($0, status: $1, since: start) }
    }

    /// Logs an operation that waited for other nodes or the disk, if it was slow.
    func finished(_ pending: PendingCall) {
        guard pending.call != nil else { return }
        let duration = Self.milliseconds(since: pending.startedAt)
        guard duration >= self.slowMilliseconds else { return }
        var metadata: Logger.Metadata = [
            "operation": "\(pending.operation.rawValue)",
            "duration_ms": .stringConvertible(duration),
        ]
        let call = (pending.call as? KeyedCall)?.outer ?? pending.call
        if let id = (call as? WebCall)?.requestID ?? (call as? GRPCCall)?.requestID {
            metadata["request_id"] = "\(id)"
        }
        self.warn("slow operation", metadata)
    }

    /// Logs a call of gRPC, with the HTTP status of the same meaning.
    func answered(_ call: GRPCCall, status: Int) {
        self.log(status: status, since: call.startedAt, isHeld: call.isHeld) {
            [
                "request_id": "\(call.requestID)", "method": "gRPC", "path": "\(call.path)",
                "client": "\(call.clientAddress)",
            ]
        }
    }

    private func answered(_ call: WebCall, status: Int, since start: NIODeadline) {
        let isUnready =
            status == 503 && call.request.address.path == [MonitoringPath.readyz.rawValue]
        self.log(status: status, since: start, isHeld: call.isHeld, isExpected: isUnready) {
            [
                "request_id": "\(call.requestID)", "method": "\(call.request.verb)",
                "path": "\(Self.redacted(call.request.address.path))",
                "client": "\(call.clientAddress)",
            ]
        }
    }

    /// - Parameter isExpected: whether a status of 500 or more is no failure.
    private func log(
        status: Int,
        since start: NIODeadline,
        isHeld: Bool,
        isExpected: Bool = false,
        request: () -> Logger.Metadata
    ) {
        let duration = Self.milliseconds(since: start)
        func metadata() -> Logger.Metadata {
            var metadata = request()
            metadata["status"] = .stringConvertible(status)
            metadata["duration_ms"] = .stringConvertible(duration)
            return metadata
        }
        if status >= 500, !isExpected {
            self.warn("request failed", metadata())
        } else if status == 401 || status == 403 {
            self.logger.info("request denied", metadata: metadata())
        } else if duration >= self.slowMilliseconds, !isHeld {
            self.warn("slow request", metadata())
        } else {
            self.logger.debug("request answered", metadata: metadata())
        }
    }

    private func warn(_ message: Logger.Message, _ metadata: Logger.Metadata) {
        let second = NIODeadline.now().uptimeNanoseconds / 1_000_000_000
        guard let suppressed = self.warnings.withLock({ $0.admit(in: second) }) else { return }
        var metadata = metadata
        if suppressed > 0 { metadata["suppressed"] = .stringConvertible(suppressed) }
        self.logger.warning(message, metadata: metadata)
    }

    private static func milliseconds(since start: NIODeadline) -> Int64 {
        (NIODeadline.now() - start).nanoseconds / 1_000_000
    }

    /// The start of a path, in printable ASCII: later parts can be tickets or names of people.
    private static func redacted(_ path: [String]) -> String {
        var count = 1
        if path.starts(with: APIRouter.root) {
            // Up to the kind of object, as in /api/v1/organizations/acme/members.
            let scope = path.dropFirst(APIRouter.root.count).first
            count =
                APIRouter.root.count
                + (scope == "environments" ? 4 : scope == "organizations" ? 3 : 1)
        }
        let bytes = path.prefix(count).joined(separator: "/").utf8
            .prefix(NodeLimits.loggedPathBytesMax)
            .map { (0x21...0x7e).contains($0) ? $0 : UInt8(ascii: "?") }
        return "/" + String(decoding: bytes, as: UTF8.self) + (path.count > count ? "/*" : "")
    }
}
