internal import BanderaClientProtocol
internal import BanderaWire
package import Doors
internal import FlagStore
internal import Flags
internal import NIOCore
internal import Service

/// OpenTelemetry traces at `/v1/traces` (OTLP over HTTP), which become usage reports.
package struct OTLPDoor: WebDoor {
    private static let method = "v1/traces"

    private let host: any DoorHost
    private let joiner: TraceJoiner
    private let tasks = RequestTasks()

    /// - Parameter joiner: the same for all event loops, because an exporter can have several connections.
    package init(host: any DoorHost, joiner: TraceJoiner) {
        self.host = host
        self.joiner = joiner
    }

    package func serves(_ path: [String]) -> Bool { path == ["v1", "traces"] }

    package func answer(_ call: WebCall) {
        guard call.request.verb == "POST" else { return call.refuse(.notAllowed(["POST"])) }
        guard let encoding = OTLPEncoding(of: call.request) else {
            let message = "send application/x-protobuf or application/json, plain or with gzip"
            var response = OTLPEncoding.json.response(
                to: Status(code: .invalidArgument, message: message),
                of: call.request,
                requestID: call.requestID
            )
            response.status = 415
            return call.respond(response)
        }
        call.dialect = encoding
        let environment: EnvironmentID
        do throws(Status) {
            environment = try self.admit(call)
        } catch {
            // The host counts and audits the refusal.
            return self.host.dispatch(call, method: Self.method) { _ throws(Status) in throw error }
        }
        // Reading megabytes would delay the other calls of the event loop.
        let bound = NIOLoopBound((door: self, call: call), eventLoop: self.host.eventLoop)
        let (body, joiner, now) = (call.request.body, self.joiner, self.host.now)
        self.host.runtime.spawn {
            let result = Result { () throws(Status) in
                joiner.join(try TraceBatch(body, as: encoding), in: environment, now: now)
            }
            bound.eventLoop.execute {
                let (door, call) = bound.value
                door.tasks.remove(call)
                switch result {
                case .success(let report): door.submit(report, for: call, encoding)
                case .failure(let status): call.refuse(status)
                }
            }
        }
    }

    /// Checks the caller before the body is read, and returns the environment.
    private func admit(_ call: WebCall) throws(Status) -> EnvironmentID {
        let caller = try self.host.caller(of: call)
        guard caller.authority.role != .clientSDK else {
            throw Status(code: .permissionDenied, message: "traces need a server_sdk token")
        }
        let environment = try OFREPRouter.environment(of: call.request, caller.authority)
        let empty = UsageReport(environment: environment, start: self.host.now)
        try self.host.authorize(.reportUsage(empty), by: caller)
        guard self.host.store.environment(environment) != nil else {
            throw self.host.refusal(ofUnknown: environment)
        }
        try self.host.checkCurrent()
        guard self.tasks.admit(call, to: .init(.traces, of: environment.organization)) else {
            throw Status(code: .unavailable, message: "too many batches are in progress; try again")
        }
        return environment
    }

    private func submit(_ report: TraceReport, for call: WebCall, _ encoding: OTLPEncoding) {
        guard call.isOpen else { return }
        call.packer = ExportPacker(report: report, encoding: encoding)
        call.willAnswer = { [joiner = self.joiner] _ in joiner.accepted(report) }
        // Most spans have no flags, and need no entry in the log.
        guard !report.usage.units.isEmpty else { return call.answer(UsageReceipt(dropped: 0)) }
        self.host.collect()
        self.host.dispatch(call, method: Self.method) { _ throws(Status) in
            (.reportUsage(report.usage), [])
        }
    }
}

/// Writes the intake's receipt as an `ExportTraceServiceResponse`.
private struct ExportPacker: AnswerPacker {
    let report: TraceReport
    let encoding: OTLPEncoding

    func pack(_ message: some WireMessage) -> PackedAnswer {
        let warning = self.report.warning(
            given: message as? UsageReceipt ?? UsageReceipt(dropped: 0)
        )
        return PackedAnswer(
            body: self.encoding.success(rejectedSpans: self.report.rejectedSpans, warning: warning)
        )
    }
}
