internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import Flags
internal import NIOCore
internal import Service

/// A call that waits for a release.
struct ReleaseWaiter {
    let call: any ServiceCall
    let request: ReleaseWaitRequest
    let deadline: NIODeadline
    let ticket = WaitingTicket()
}

/// Holds calls until their release reaches a state.
extension ClientLoop {
    /// Holds a call for at most `milliseconds`; a call with a deadline of its own ends before that.
    func wait(
        for request: ReleaseWaitRequest,
        milliseconds: Int64,
        _ call: any ServiceCall
    ) throws(Status) {
        let organization = request.environment.organization
        let own = self.waiters.count { $0.request.environment.organization == organization }
        guard self.waiters.count < NodeLimits.waitersMax,
            own < NodeLimits.waitersPerOrganizationMax
        else { throw .tooManyWaiters }
        var time = TimeAmount.milliseconds(milliseconds)
        if let held = call as? any HoldableCall {
            guard held.isOpen else { return }
            held.hold(for: time)
        } else {
            time = .milliseconds(min(milliseconds, max(0, call.millisecondsRemaining / 2)))
        }
        let waiter = ReleaseWaiter(call: call, request: request, deadline: .now() + time)
        call.userState = waiter.ticket
        self.waiters.append(waiter)
    }

    /// Answers the calls whose wait is over.
    func checkWaiters() {
        guard !self.waiters.isEmpty else { return }
        self.collect()
        // An answer can start the next request of its connection, which may wait too.
        let waiters = self.waiters
        self.waiters = []
        let now = NIODeadline.now()
        for waiter in waiters where waiter.ticket.isWaitedFor {
            do throws(Status) {
                // The token may have been revoked since.
                let caller = try self.caller(of: waiter.call)
                try self.surroundings.access.check(caller, makes: .waitForRelease(waiter.request))
                try self.checkCurrent()
                let progress = try waiter.request.progress(
                    in: self.store,
                    isLast: now >= waiter.deadline
                )
                if progress.outcome == .timedOut, now < waiter.deadline {
                    self.waiters.append(waiter)
                } else {
                    waiter.call.answer(progress)
                }
            } catch {
                waiter.call.refuse(error)
            }
        }
    }
}

extension Status {
    fileprivate static let tooManyWaiters = Status(
        code: .unavailable,
        message: "too many calls wait for releases on this node; try again, or ask another node",
        detail: ErrorDetail(
            reason: "OVERLOADED",
            retryAfterMilliseconds: NodeLimits.behindRetryMilliseconds
        )
    )
}
