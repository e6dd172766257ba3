package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Ledger
package import Service

extension OldRowsRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> OldRowsResponse {
        try await context.records(of: self.organization) { ledger throws(Status) in
            let found = try Status.reading { () throws(LedgerError) in
                try ledger.oldRows(of: self.organization, before: self.before)
            }
            return OldRowsResponse(
                through: found.through,
                historyRows: UInt64(found.history),
                usageRows: UInt64(found.usage)
            )
        }
    }
}

extension OldUsageRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> OldUsageResponse {
        try await context.records(of: self.organization) { ledger throws(Status) in
            try Status.reading { () throws(LedgerError) in
                OldUsageResponse(
                    lines: try ledger.oldUsage(of: self.organization, before: self.before)
                )
            }
        }
    }
}

extension RetentionRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> RetentionResponse {
        RetentionResponse(
            revision: context.store.applied,
            retention: context.store.cluster.retention.setting
        )
    }
}
