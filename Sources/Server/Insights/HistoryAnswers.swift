internal import BanderaChecksum
package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import PeerProtocol
internal import Raft
package import Service

extension HistoryRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> HistoryResponse {
        guard context.store.flag(self.environment, self.key) != nil else {
            throw .noFlag(self.key, self.environment)
        }
        let bytesMax = context.pageBytesMax
        let revision = context.store.applied
        return try await context.records(of: self.environment.organization) {
            ledger throws(Status) in
            let found = try Status.reading { () throws(LedgerError) in
                try ledger.history(
                    self.environment,
                    self.key,
                    before: self.before,
                    limit: ServiceLimits.rows(self.limit)
                )
            }
            let page = AnswerPage(found.rows, bytesMax: bytesMax) {
                HistoryResponse(rows: [$0], revision: revision)
            }
            return HistoryResponse(
                rows: page.elements,
                revision: revision,
                hasMore: page.hasMore || found.hasMore,
                isPruned: found.isPruned && !page.hasMore
            )
        }
    }
}

extension AuditRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> AuditResponse {
        let selection = self.selection(for: context.caller)
        return try await context.records(of: self.organization) { ledger throws(Status) in
            let page = try Status.reading { () throws(LedgerError) in try ledger.audit(selection) }
            return AuditResponse(
                revision: page.revision,
                rows: page.rows.map {
                    AuditRow($0, changeSet: page.changeSets[$0.link.id] ?? .zero)
                },
                hasMore: page.hasMore,
                prunedThrough: page.prunedThrough
            )
        }
    }

}

extension CallCountsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> CallCountsResponse {
        var selection = CallSelection(
            organization: self.organization,
            since: self.since,
            until: self.until
        )
        selection.actor = self.actor
        selection.namesOthers = context.caller.authority.organization.isEmpty
        if !self.after.isEmpty {
            guard let place = CallPlace(self.after) else {
                throw Status(
                    code: .invalidArgument,
                    message: "'\(self.after)' is not the place of a count"
                )
            }
            selection.after = place
        }
        let bytesMax = context.pageBytesMax
        return try await context.records(of: self.organization) {
            [selection] ledger throws(Status) in
            let found = try Status.reading { () throws(LedgerError) in try ledger.calls(selection) }
            let page = AnswerPage(
                found.rows.map { HourlyCalls($0) },
                limit: self.limit,
                bytesMax: bytesMax
            ) {
                CallCountsResponse(revision: found.revision, calls: [$0])
            }
            return CallCountsResponse(
                revision: found.revision,
                calls: page.elements,
                hasMore: page.hasMore || found.hasMore
            )
        }
    }
}

extension HourlyCalls {
    fileprivate init(_ row: CallRow) {
        self.init(
            start: row.place.start,
            last: row.last,
            actor: row.place.actor,
            method: row.place.method,
            count: row.count,
            isDenied: row.place.isDenied
        )
    }
}

extension VerifyHistoryRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> VerifyHistoryResponse {
        let node = context.node.local.id.rawValue
        return try await context.records(of: self.organization) { ledger throws(Status) in
            let found = try Status.reading { () throws(LedgerError) in
                try ledger.verifyHistory(
                    self.organization,
                    through: self.through > .zero ? self.through : nil
                )
            }
            return VerifyHistoryResponse(
                revision: found.revision,
                rows: found.rows,
                firstBad: found.firstBad ?? 0,
                head: found.head.description,
                node: node,
                erased: found.erased,
                pruned: found.pruned
            )
        }
    }
}
