/// The requests of one event loop that run in tasks, so that they never delay an evaluation or a push.
package final class RequestTasks {
    /// The limit that a request counts against.
    package struct Share: Hashable, Sendable {
        /// Kinds have separate limits, so that neither open tabs nor assistants block a change.
        package enum Kind: Sendable { case page, livePage, assistant, traces }

        let organization: String
        let kind: Kind

        package init(_ kind: Kind, of organization: String) {
            self.organization = organization
            self.kind = kind
        }

        var isLive: Bool { self.kind == .livePage }

        var limit: Int {
            switch self.kind {
            case .page, .assistant: GatewayLimits.tasksPerOrganizationMax
            case .livePage: GatewayLimits.followedAnswersPerOrganizationMax
            case .traces: OTLPLimits.batchesPerOrganizationMax
            }
        }
    }

    private var tasks: [ObjectIdentifier: Task<Void, Never>] = [:]
    private var shares: [ObjectIdentifier: Share] = [:]

    package init() {}

    /// Registers the task of a request, which MUST call `remove` on the event loop when it ends.
    package func add(_ task: Task<Void, Never>, for call: WebCall) {
        self.tasks[ObjectIdentifier(call)] = task
    }

    /// Counts a request against the limits of its organization and of this loop, if there is room.
    package func admit(_ call: WebCall, to share: Share) -> Bool {
        let others = self.shares.values
        guard others.count(where: { $0.isLive == share.isLive }) < GatewayLimits.followedAnswersMax,
            others.count(where: { $0 == share }) < share.limit
        else { return false }
        self.shares[ObjectIdentifier(call)] = share
        return true
    }

    /// Cancels the task of a request, which counts against its limits until it has ended.
    package func cancel(_ call: WebCall) { self.tasks[ObjectIdentifier(call)]?.cancel() }

    package func remove(_ call: WebCall) {
        self.tasks[ObjectIdentifier(call)] = nil
        self.shares[ObjectIdentifier(call)] = nil
    }
}

@available(*, unavailable)
extension RequestTasks: Sendable {}
