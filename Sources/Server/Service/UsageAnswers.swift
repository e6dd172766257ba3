package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Replica

extension UsageQuery: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<UsageQueryResponse> {
        let selection = UsageSelection(
            environment: self.environment,
            flag: self.flag,
            from: self.from,
            to: self.to,
            resolution: self.resolution,
            dimension: self.dimension,
            value: self.value
        )
        return .records(of: self.environment.organization) { ledger, _ throws(Status) in
            let page = try Status.reading { () throws(LedgerError) in try ledger.usage(selection) }
            var response = UsageQueryResponse(
                revision: page.revision,
                rows: page.rows,
                isCut: page.isCut
            )
            guard !["", UsageRow.others].contains(self.value) else { return response }
            var others = selection
            others.value = UsageRow.others
            _ = try Status.reading { () throws(LedgerError) in
                try ledger.visitUsage(others, rowsMax: 1) { _ in response.mayBeInOthers = true }
            }
            return response
        }
    }
}

/// How everything is, of one organization or of all.
extension OverviewRequest: ServedRequest {
    package func answer(
        in context: ServiceContext
    ) throws(Status) -> AnswerSource<OverviewResponse> {
        let organization = context.caller.scope(self.organization)
        let counted = context.store.overview(of: organization)
        let record = UptimeRecord(in: context.store)
        return .nodes { report in
            OverviewResponse(
                revision: context.store.applied,
                activeFeatures: UInt64(counted.activeFeatures),
                pendingReleases: UInt64(counted.pendingReleases),
                rollbackAlerts: UInt64(counted.rollbackAlerts),
                healthyNodes: UInt64(
                    report.nodes.count { report.health($0, seenFrom: context.local) == .healthy }
                ),
                nodes: UInt64(report.nodes.count),
                companies: UInt64(counted.companies),
                users: counted.users,
                uptimeMilliseconds: context.uptimeMilliseconds,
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
}
