internal import BanderaClientProtocol
package import FlagStore
package import Flags

extension WritePreview {
    /// What an effect changes for people; `nil` for what is only counted.
    package init?(_ effect: Effect) {
        switch effect {
        case .flag(let row):
            self.init(
                kind: "flag",
                subject: row.after.key.rawValue,
                before: row.before?.document ?? .null,
                after: row.after.document
            )
        case .history(let row):
            self.init(
                kind: row.kindName,
                subject: row.subject,
                before: row.before,
                after: row.after
            )
        case .codeScan(let scan):
            let after = scan.summary.document
            self.init(kind: "scan", subject: scan.repository, before: .null, after: after)
        case .codeScanRemoved(let scan):
            let before = scan.summary.document
            self.init(kind: "scan", subject: scan.repository, before: before, after: .null)
        default:
            return nil
        }
    }
}

extension CodeScan {
    /// The scan without its references.
    package var summary: CodeScan {
        var summary = self
        summary.flags = []
        return summary
    }
}
