package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
package import Service

extension BudgetRequest: ServedRequest {
    package func answer(in context: ServiceContext) throws(Status) -> BudgetResponse {
        guard context.store.organization(self.organization) != nil else {
            throw Status(.noOrganization(self.organization))
        }
        return context.node.admission.budget(of: self.organization, in: context.store)
    }
}

extension ByteBudget {
    /// Whether 90 % of it are used.
    package var isTight: Bool { OpenWork.isTight(self.usedBytes, of: self.budgetBytes) }
}
