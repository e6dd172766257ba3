package import BanderaClientProtocol
package import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
package import Service

extension ExportRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> ExportResponse {
        try await context.compute(for: self.environment.organization, isPlan: true) {
            () throws(Status) in
            try self.file(in: PlanningContext(context))
        }
    }

    private func file(in context: PlanningContext) throws(Status) -> ExportResponse {
        let owner = self.environment.organization
        var state = CurrentState()
        state.read(at: context.store.applied)
        if self.all { try state.loadTenancy(of: owner, withCompanies: true, in: context) }
        for environment in self.all ? Array(state.environments.keys) : [self.environment] {
            try state.load(environment, in: context)
        }
        let hasHistory = context.caller.authority.permits(.readHistory, in: self.environment)
        let cluster = context.readableCluster ?? (hasHistory ? "" : nil)
        return try Status.declaring { () throws(FileFailure) in
            try ExportDocument.response(to: self, from: state, in: cluster)
        }
    }
}
