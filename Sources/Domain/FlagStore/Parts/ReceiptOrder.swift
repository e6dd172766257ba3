internal import Flags

/// The receipts in the order of their writes, all together and each organization's own.
///
/// It follows from the resources alone, so a restored store ends the same receipts as any other.
struct ReceiptOrder: Sendable {
    /// The place of a receipt; no two have the same revision.
    struct Entry: Comparable, Sendable {
        let revision: Revision
        let organization: String
        let key: String
        let time: Timestamp
        let bytes: Int

        /// `nil` for another kind of resource.
        init?(_ resource: Resource) {
            guard let receipt = Receipt(resource) else { return nil }
            self.revision = resource.revision
            self.organization = resource.organization
            self.key = resource.name
            self.time = receipt.time
            self.bytes = receipt.note.utf8.count
        }

        static func < (lhs: Entry, rhs: Entry) -> Bool { lhs.revision < rhs.revision }
    }

    /// The receipts of one organization.
    struct Share: Sendable {
        var entries = SortedChunks<Entry>()
        var count = 0
        var bytes = 0
    }

    private var all = SortedChunks<Entry>()
    private var shares: PersistentDictionary<String, Share> = [:]

    var oldest: Entry? { self.all.first }

    /// `nil` if the organization has no receipt.
    func share(of organization: String) -> Share? { self.shares[organization] }

    mutating func insert(_ entry: Entry) {
        self.all.insert(entry)
        var share = self.shares[entry.organization] ?? Share()
        share.entries.insert(entry)
        share.count += 1
        share.bytes += entry.bytes
        self.shares[entry.organization] = share
    }

    mutating func remove(_ entry: Entry) {
        self.all.remove(entry)
        guard var share = self.shares[entry.organization] else { return }
        share.entries.remove(entry)
        share.count -= 1
        share.bytes -= entry.bytes
        self.shares[entry.organization] = share.count > 0 ? share : nil
    }
}
