package import BanderaClientProtocol
package import BanderaWire
internal import Flags
internal import Ledger
package import Service

extension UsageQuery: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> UsageQueryResponse {
        let selection = UsageSelection(
            environment: self.environment,
            flag: self.flag,
            from: self.from,
            to: self.to,
            resolution: self.resolution,
            dimension: self.dimension,
            value: self.value
        )
        return try await context.records(of: self.environment.organization) {
            ledger throws(Status) in
            let page = try Status.reading { () throws(LedgerError) in try ledger.usage(selection) }
            var response = UsageQueryResponse(
                revision: page.revision,
                rows: page.rows,
                isCut: page.isCut
            )
            response.hasExpired = page.hasExpired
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
