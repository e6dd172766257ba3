package import BanderaClientProtocol
package import BanderaWire
internal import Ledger

extension OldRowsRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<OldRowsResponse>
    {
        .records(of: self.organization) { ledger, _ throws(Status) in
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
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<OldUsageResponse>
    {
        .records(of: self.organization) { ledger, _ throws(Status) in
            try Status.reading { () throws(LedgerError) in
                OldUsageResponse(
                    lines: try ledger.oldUsage(of: self.organization, before: self.before)
                )
            }
        }
    }
}

extension DiskUseRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> AnswerSource<DiskUseResponse>
    {
        .node(.diskUse)
    }
}
