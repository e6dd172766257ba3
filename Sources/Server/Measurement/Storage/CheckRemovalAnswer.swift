package import BanderaClientProtocol
package import BanderaWire
package import Service

/// The node answers from its own view: it forwards nothing to the leader, and starts no handover.
///
/// The method and its URL are separate from the removal, because an earlier release would ignore `dry_run` there.
extension CheckRemovalRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> CheckRemovalResponse {
        let report = try await context.host.nodes()
        _ = try self.action.isNew(to: report.statuses(seenFrom: context.node.local), leader: nil)
        let isLoss = context.store.losesEvents(without: self.id, of: report)
        return CheckRemovalResponse(
            warnings: isLoss ? [CheckRemovalResponse.warning(ofEventsOn: self.id)] : []
        )
    }
}
