internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import NIOCore
internal import Replica
internal import Service
internal import Synchronization

/// Measures writes, and notices drills.
extension ClientLoop {
    /// The id of the drill that is running; a node that allows no drills does not look for one.
    var drill: String? { self.surroundings.drills == nil ? nil : self.store.drill(at: self.now) }

    func countRefusedWrite(_ status: Status) {
        self.metrics.count { counts in
            switch status.code {
            case .unavailable, .deadlineExceeded, .internal: counts.writesFailed += 1
            default: counts.writesRejected += 1
            }
        }
    }

    /// Ends a call before anything was submitted for it.
    func refuse(_ call: any ServiceCall, _ request: some MethodRequest, with status: Status) {
        if (request as? WriteRequest)?.isDryRun == false { self.countRefusedWrite(status) }
        call.refuse(status)
    }

    /// - Parameter reply: `nil` if the client stopped waiting.
    func measureWrite(_ pending: PendingCall?, _ reply: Reply?) {
        guard case .write(let call, _, _) = pending else { return }
        if let ticket = call.userState as? PendingTicket {
            self.metrics.writes.record(since: ticket.startedAt.uptimeNanoseconds)
        }
        self.metrics.count { counts in
            switch reply?.result {
            case .judged(.done): counts.writesApplied += 1
            case .judged(.refused): counts.writesRejected += 1
            default: counts.writesFailed += 1
            }
        }
    }
}
