internal import BanderaClientProtocol
package import FlagStore
package import Flags

/// The records of all sources of an organization.
package struct SourceRecords: Sendable {
    /// The resources of each record, by its name.
    let resources: [String: [Resource]]
    /// The change sets of sources that have not been applied.
    private let unapplied: Set<Revision>

    package init(of organization: String, in store: FlagStore) {
        let all = store.resources(Resource.sourceKind, of: organization)
        self.resources = Dictionary(grouping: all) { SourceRecord.owner(of: $0.name) }
        let sets = all.isEmpty ? [] : store.changeSets(of: organization)
        self.unapplied = Set(
            sets.filter { !$0.sourceName.isEmpty && $0.state != .applied }.map(\.id)
        )
    }

    /// The elements that its source has sent for an object; `nil` if it has no source.
    package func elements(of object: ChangedObject) -> SentElements? {
        SourceRecord(self.resources[SourceRecord.name(of: object)] ?? []).map {
            var record = $0
            record.sets = record.sets.filter { self.unapplied.contains($0.value) }
            return SentElements(record, of: object.kind)
        }
    }
}
