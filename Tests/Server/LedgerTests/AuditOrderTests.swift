import BanderaChecksum
import Ledger
import Testing

struct AuditOrderTests {
    @Test(arguments: ["", "PLAIN"])
    func pagesFromTheNewestHaveEveryRowOnce(search: String) throws {
        let folder = try TemporaryFolder()
        let ledger = try folder.open()
        var log = RecordedLog.complete()
        try log.record(in: ledger)
        var selection = AuditSelection(organization: "acme")
        selection.search = search
        let all = try ledger.audit(selection).rows
        selection.isNewestFirst = true
        selection.limit = 3
        var found: [ChainedRow] = []
        while case let rows = try ledger.audit(selection).rows, let last = rows.last {
            found += rows
            selection.before = last.link.id
        }
        #expect(!all.isEmpty && found == all.reversed())
    }
}
