package import BanderaChecksum
internal import BanderaClientProtocol
package import Flags
package import Ledger

extension AuditRequest {
    package func selection(for caller: Caller) -> AuditSelection {
        var selection = AuditSelection(
            organization: self.organization,
            environment: self.environment,
            kind: self.kind,
            subject: self.subject,
            after: self.after,
            limit: ServiceLimits.rows(self.limit)
        )
        selection.actor = self.actor
        selection.since = self.since
        selection.until = self.until
        selection.isNewestFirst = self.newestFirst
        selection.before = self.before
        selection.search = self.search
        if !caller.authority.permits(.readAccess, organization: self.organization) {
            selection.hiddenKinds = [ObjectHistoryRow.Kind.member, .token].map(\.rawValue)
        }
        return selection
    }
}

extension AuditRow {
    package init(_ row: ChainedRow, changeSet: Revision) {
        let link = row.link
        self.init(
            id: link.id,
            revision: Revision(link.revision),
            organization: link.organization,
            environment: link.environment,
            kind: link.kind,
            subject: link.subject,
            time: Timestamp(milliseconds: link.time),
            actor: link.actor,
            action: link.action,
            reason: link.reason,
            before: link.before,
            after: link.after,
            previousHash: row.previousHash,
            hash: row.hash,
            isErased: row.isErased,
            changeSet: changeSet
        )
    }
}
