package import BanderaClient
package import BanderaClientProtocol
internal import Flags

extension AdministrationClient {
    /// Deletes an organization's history up to a revision; returns the revision of the last step.
    ///
    /// Each step waits until a node has recorded the previous one.
    @discardableResult
    package func pruneHistory(
        of organization: String,
        through end: Revision,
        reason: String
    ) async throws(BanderaError) -> Revision {
        let step = Command.tenancy(TenancyCommand(kind: .pruneHistory(organization, end)))
        var oldest = AuditRequest(organization: organization, limit: 1)
        while true {
            oldest.atLeast = try await self.write(step, on: ChangeTerms(reason: reason)).revision
            guard end < oldest.atLeast, let row = try await self.audit(oldest).rows.first,
                row.revision <= end
            else { return oldest.atLeast }
        }
    }

    /// The disk use of a node; `nil` if it does not answer, or runs an earlier release.
    package func diskUse(of node: NodeStatus, within milliseconds: Int64) async -> DiskUseResponse?
    {
        guard let endpoint = Endpoint(node.clientAddress, region: node.region),
            let client = try? self.only(endpoint, timeout: .milliseconds(milliseconds))
        else { return nil }
        defer { client.shutdown() }
        return try? await client.call(DiskUseRequest())
    }
}
