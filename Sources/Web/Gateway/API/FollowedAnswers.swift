internal import BanderaClientProtocol
internal import BanderaWire
internal import Doors
internal import FlagStore
internal import Flags
internal import NIOCore
internal import Service

/// The followed answers of one event loop.
///
/// A client that asks for an event stream at a URL of the API receives the response again whenever it
/// changes. Each repetition costs as much as the first call, so it runs at most every `followInterval`.
final class FollowedAnswers {
    private let host: any DoorHost
    private var followed: [ObjectIdentifier: FollowedAnswer] = [:]
    private var isScheduled = false

    init(host: any DoorHost) { self.host = host }

    /// Whether a request asks to follow its response.
    static func isAskedFor(_ request: WebRequest) -> Bool {
        request.verb == "GET" && request.address.path.last != "events"
            && request.header("accept")?.contains(ServerSentEvent.type) == true
    }

    func follow(_ call: WebCall) {
        guard self.followed.count < GatewayLimits.followedAnswersMax else {
            call.refuse(
                Status(
                    code: .unavailable,
                    message: "this node follows as many answers as it may; ask another node",
                    detail: ErrorDetail(
                        reason: .overloaded,
                        retryAfterMilliseconds: GatewayLimits.followRetryMilliseconds
                    )
                )
            )
            return
        }
        call.explainsEnd = true
        let followed = FollowedAnswer(call)
        self.followed[ObjectIdentifier(call)] = followed
        self.ask(again: followed)
        self.scheduleFollowing()
    }

    func stopFollowing(_ call: WebCall) {
        guard let followed = self.followed.removeValue(forKey: ObjectIdentifier(call)) else {
            return
        }
        self.host.abandon(followed)
    }

    private func scheduleFollowing() {
        guard !self.isScheduled, !self.followed.isEmpty else { return }
        self.isScheduled = true
        let bound = NIOLoopBound(self, eventLoop: self.host.eventLoop)
        self.host.eventLoop.scheduleTask(in: GatewayLimits.followInterval) {
            let answers = bound.value
            answers.isScheduled = false
            answers.host.collect()
            for followed in answers.followed.values { answers.ask(again: followed) }
            answers.scheduleFollowing()
        }
    }

    /// Counts a new answer against the limit of its organization.
    private func countFollowed(
        _ followed: FollowedAnswer,
        by organization: String
    ) throws(Status) {
        guard followed.organization == nil else { return }
        let count = self.followed.values.count { $0.organization == organization }
        guard organization.isEmpty || count < GatewayLimits.followedAnswersPerOrganizationMax else {
            throw Status(
                code: .resourceExhausted,
                message:
                    "\(organization) follows \(count) answers on this node, as many as it may; end some",
                detail: ErrorDetail(reason: .quotaExceeded)
            )
        }
        followed.organization = organization
    }

    /// Answers the request once more, unless it still waits for an answer or nothing can have changed.
    private func ask(again followed: FollowedAnswer) {
        guard followed.web.isOpen else { return self.stopFollowing(followed.web) }
        guard followed.isDue(at: self.host.store.applied, .now()) else { return }
        self.host.dispatch(followed, method: "api/v1") { caller throws(Status) in
            try self.countFollowed(followed, by: caller.authority.organization)
            let found = try APIRouter.read(followed.web.request)
            try self.host.checkCurrent()
            followed.packer = found.packer
            return (found.asked, [])
        }
        if !followed.web.isOpen { self.stopFollowing(followed.web) }
    }
}
