internal import BanderaClientProtocol
internal import BanderaWire
internal import Logging
internal import Service

/// Injects the faults of drills.
struct DrillsFeature: Feature {
    /// `nil` unless the configuration allows drills.
    let faults: DrillFaults?

    func addMethods(to methods: inout MethodTable) {
        methods.add(InjectRequest.self, readsState: false) { try self.inject($0, in: $1) }
    }

    private func inject(
        _ request: InjectRequest,
        in context: ServiceContext
    ) throws(Status) -> InjectResponse {
        let node = context.node.id
        guard let drills = self.faults else {
            throw Status(
                code: .failedPrecondition,
                message: "node \(node) does not allow drills: set \"drills\": true in its "
                    + "configuration, and restart it"
            )
        }
        guard request.milliseconds <= DrillLimits.faultMillisecondsMax else {
            throw Status(
                code: .invalidArgument,
                message: "a fault lasts at most \(DrillLimits.faultMillisecondsMax) ms"
            )
        }
        if let excess = request.fault.excess {
            throw Status(code: .invalidArgument, message: excess)
        }
        // A drill renews its distances all the time.
        if request.fault != .none, !drills.suffers(request.fault) {
            context.node.logger.notice(
                "a drill injects a fault",
                metadata: [
                    "fault": "\(request.fault.name)", "milliseconds": "\(request.milliseconds)",
                    "actor": "\(context.caller.actor)",
                ]
            )
        }
        do throws(NodeError) {
            context.afterAnswer = try drills.inject(
                request.fault,
                milliseconds: request.milliseconds
            )
        } catch {
            throw Status(code: .failedPrecondition, message: error.message)
        }
        return drills.report(of: node)
    }
}
