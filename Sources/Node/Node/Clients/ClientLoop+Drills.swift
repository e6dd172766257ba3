internal import BanderaClientProtocol
internal import BanderaWire
internal import Logging
internal import PeerProtocol
internal import Raft
internal import Service

// MARK: - Drills

extension ClientLoop {
    /// Has the node suffer a fault, and says how it is.
    func inject(
        _ request: InjectRequest,
        for call: any ServiceCall,
        _ caller: Caller
    ) throws(Status) {
        let node = self.surroundings.local.id.rawValue
        guard let drills = self.surroundings.drills else {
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
            self.surroundings.logger.notice(
                "a drill injects a fault",
                metadata: [
                    "fault": "\(request.fault.name)", "milliseconds": "\(request.milliseconds)",
                    "actor": "\(caller.actor)",
                ]
            )
        }
        do throws(NodeError) {
            try drills.inject(request.fault, milliseconds: request.milliseconds)
        } catch {
            throw Status(code: .failedPrecondition, message: error.message)
        }
        call.answer(drills.report(of: node))
    }
}
