internal import FlagStore
package import Flags

/// The elements of lists that a named source has sent: its files can end an "off" only among these.
package struct SentElements: Sendable {
    private let source: String
    /// By the name of their record.
    private let resources: [String: [Resource]]

    /// - Parameter records: those of all sources of the organization.
    package init(by source: String, records: [Resource]) {
        self.source = source
        self.resources = Dictionary(grouping: records) { SourceRecord.owner(of: $0.name) }
    }

    /// The items that neither its last files nor those that still wait had in a list of an object.
    package func unsent(_ items: [Value], in list: String, of object: ChangedObject) -> [Value] {
        guard let record = SourceRecord(self.resources[SourceRecord.name(of: object)] ?? []),
            record.source == self.source
        else { return items }
        let sent = Set(record.versions(of: list).flatMap(\.entries).map { $0.key + $0.content })
        return items.filter { item in
            !ListElement.all(in: [item]).allSatisfy { sent.contains($0.key + $0.content) }
        }
    }
}
