internal import BanderaWire
internal import Flags
internal import Gateway
internal import NIOCore
internal import Panel

/// Requests of people's browsers.
///
/// Pages are rendered in tasks, off the event loop, so that they never delay an evaluation or a push.
extension ClientLoop {
    /// A request that the panel works on.
    struct PanelJob {
        let task: Task<Void, Never>
        /// Whose limit it counts against, once the caller is known.
        var share: PanelShare?
        /// Of a live page: the organization that it shows, and how it is told to update.
        var live: (organization: String, changes: AsyncStream<Void>.Continuation)?
    }

    /// Live pages and other requests have separate limits, so that open tabs never block a change.
    struct PanelShare: Hashable {
        let organization: String
        let isLive: Bool
        /// Coding assistants have their own limit, so that they never block people.
        var isAssistant = false
    }

    func answerPanel(_ call: WebCall) {
        if let file = AssetRoute.response(for: call.request) { return call.respond(file) }
        let bridge = PanelBridge(self, call)
        let site = PanelSite(call.request, backend: bridge)
        let task = Task { await bridge.finish(with: await site.response()) }
        self.panelJobs[ObjectIdentifier(call)] = PanelJob(task: task)
    }

    /// Counts a request against the limits of its organization and of this loop.
    func admit(_ call: WebCall, to share: PanelShare) -> Bool {
        let others = self.panelJobs.values.compactMap(\.share).filter { $0.isLive == share.isLive }
        let ownMax =
            share.isLive
            ? NodeLimits.followedAnswersPerOrganizationMax : NodeLimits.answersPerOrganizationMax
        guard others.count < NodeLimits.followedAnswersMax,
            others.count(where: { $0 == share }) < ownMax
        else { return false }
        self.panelJobs[ObjectIdentifier(call)]?.share = share
        return true
    }

    /// Tells the live pages of some organizations to update; `nil` tells all.
    func updatePages(of organizations: Set<String>?) {
        for job in self.panelJobs.values {
            guard let live = job.live, organizations?.contains(live.organization) ?? true else {
                continue
            }
            live.changes.yield()
        }
    }
}
