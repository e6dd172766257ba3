internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Gateway
internal import NIOCore
internal import Service

/// Answers that go on: whoever asks for a stream of events at an address of the API gets the answer again each
/// time that it has changed.
///
/// Asking again costs as much as the first time, so that it happens at most every `followInterval`.
extension ClientLoop {
    /// Whether the call asks for a stream of an answer, which has begun then.
    func follows(_ call: WebCall) -> Bool {
        let path = call.request.address.path
        guard call.request.verb == "GET", path.last != "events",
            call.request.header("accept")?.contains(ServerSentEvent.type) == true
        else { return false }
        guard self.followed.count < NodeLimits.followedAnswersMax else {
            call.refuse(
                Status(
                    code: .unavailable,
                    message: "this node follows as many answers as it may; ask another node",
                    detail: ErrorDetail(
                        reason: "OVERLOADED",
                        retryAfterMilliseconds: NodeLimits.behindRetryMilliseconds
                    )
                )
            )
            return true
        }
        let followed = FollowedAnswer(call)
        self.followed[ObjectIdentifier(call)] = followed
        self.updateWatching()
        self.ask(again: followed)
        self.scheduleFollowing()
        return true
    }

    func stopFollowing(_ call: WebCall) {
        guard let followed = self.followed.removeValue(forKey: ObjectIdentifier(call)) else {
            return
        }
        self.abandon(followed)
        self.updateWatching()
    }

    private func scheduleFollowing() {
        guard !self.isFollowing, !self.followed.isEmpty else { return }
        self.isFollowing = true
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.eventLoop.scheduleTask(in: NodeLimits.followInterval) {
            let loop = bound.value
            loop.isFollowing = false
            loop.collect()
            for followed in loop.followed.values { loop.ask(again: followed) }
            loop.scheduleFollowing()
        }
    }

    /// Refuses a new one of an organization that follows as many as it may.
    private func countFollowed(
        _ followed: FollowedAnswer,
        by organization: String
    ) throws(Status) {
        guard followed.organization == nil else { return }
        let count = self.followed.values.count { $0.organization == organization }
        guard organization.isEmpty || count < NodeLimits.followedAnswersPerOrganizationMax else {
            throw Status(
                code: .resourceExhausted,
                message:
                    "\(organization) follows \(count) answers on this node, as many as it may; end some",
                detail: ErrorDetail(reason: Refusal.Code.quotaExceeded.rawValue)
            )
        }
        followed.organization = organization
    }

    /// Answers the request once more, unless it still waits for an answer or nothing can have changed.
    private func ask(again followed: FollowedAnswer) {
        guard followed.web.isOpen else { return self.stopFollowing(followed.web) }
        guard followed.isDue(at: self.store.applied, .now()) else { return }
        self.dispatch(followed, method: "api/v1") { caller throws(Status) in
            try self.countFollowed(followed, by: caller.authority.organization)
            let found = try APIRouter.read(followed.web.request)
            guard !self.isBehind else {
                throw .nodeBehind(retryAfter: NodeLimits.behindRetryMilliseconds)
            }
            followed.packer = found.packer
            return (found.asked, [])
        } watch: { _ throws(Status) in
            preconditionFailure("a stream of events is not followed")
        }
        if !followed.web.isOpen { self.stopFollowing(followed.web) }
    }
}
