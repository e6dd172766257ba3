internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Service

/// How everything is, of one organization or of all.
extension OverviewRequest {
    func answer(
        in context: ServiceContext,
        startedAt: Duration
    ) async throws(Status) -> OverviewResponse {
        let organization = context.caller.scope(self.organization)
        let counted = context.store.overview(of: organization)
        let record = UptimeRecord(in: context.store)
        let report = try await context.host.nodes()
        return OverviewResponse(
            revision: context.store.applied,
            activeFeatures: UInt64(counted.activeFeatures),
            pendingReleases: UInt64(counted.pendingReleases),
            rollbackAlerts: UInt64(counted.rollbackAlerts),
            healthyNodes: UInt64(
                report.nodes.count { report.health($0, seenFrom: context.node.local) == .healthy }
            ),
            nodes: UInt64(report.nodes.count),
            companies: UInt64(counted.companies),
            users: counted.users,
            uptimeMilliseconds: UInt64(
                (context.host.runtime.uptime - startedAt) / .milliseconds(1)
            ),
            // It is of the whole cluster: what other tenants do is nobody's business.
            droppedUsage: organization == nil ? context.store.dropped : 0,
            uptime: record?.uptime(
                from: self.from?.milliseconds,
                to: self.to?.milliseconds,
                now: context.now.milliseconds,
                unrecorded: report.outage
            )
        )
    }
}
